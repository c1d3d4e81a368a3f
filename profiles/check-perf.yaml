# Does a cluster pass what "etcdctl check perf" asks, with which latency, and what limits it?
#
#   etcd-bench run check-perf                                  # the small and the medium load
#   etcd-bench run check-perf -p rate=8000 -p conns=500        # the large one; 15000 and 1000: xLarge
#   etcd-bench run check-perf --saturate --endpoints http://10.0.0.1:2379   # a cluster of your own
#
# The loads are those of etcdctl: puts of 1 KiB to all members for a minute. Here requests are due at
# their rate whether earlier ones are answered or not, so a stall shows in the latency of all that it
# kept waiting. etcdctl passes a cluster that does 90% of the rate with no request beyond 0.5 s.
# Every key: docs/reference/profiles.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3
runs: 1                  # as etcdctl does it; --runs 5 tells how much one minute differs from others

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
