# Does a cluster pass "etcdctl check perf", at what latency, and what is the bottleneck?
#
#   etcd-bench run check-perf                                  # the small and medium loads
#   etcd-bench run check-perf -p rate=8000 -p conns=500        # large; for xLarge use 15000 and 1000
#   etcd-bench run check-perf --saturate --endpoints http://10.0.0.1:2379   # an existing cluster
#
# The loads match those of etcdctl: 1 KiB puts to all members for one minute. Here, requests are
# scheduled at a fixed rate whether or not earlier ones have completed, so a stall shows up in the
# latency of every request that it delayed. etcdctl passes a cluster that reaches 90% of the rate
# with no request slower than 0.5 s.
# On an existing cluster there is no verdict without --saturate, because the load is reduced.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3
runs: 1                  # same as etcdctl; use --runs 5 to see the variation between runs

generator-warmup: 5s
warmup:      { iterations: 1, time: 2s }
measurement: { iterations: 1, time: 60s }

slo: [put.max<500ms]

key-size: 256            # bytes
value-size: 1024

scenarios:
  - operation: put
    target: all
    conns: 50
    rate: 150

  - operation: put
    target: all
    conns: 200
    rate: 1000
