# How fast is a cluster at its planned load, and at what rate do requests start to queue?
#
#   etcd-bench run profiles/open-load.yaml
#   etcd-bench run profiles/open-load.yaml -p rate=1000,2000,4000   # your own rates
#   etcd-bench run profiles/open-load.yaml -p members=5             # a different cluster size
#   etcd-bench run profiles/open-load.yaml -p arrival=constant      # evenly spaced requests
#
# This is an open load: requests are scheduled at the specified rate whether or not earlier ones
# have completed, and latency is measured from the scheduled time. A stall therefore shows up in
# the latency of every request that it delayed, as it would for real users. Choose rates around the
# one you expect, and include one that is too high. That row gets the verdict OVERLOADED.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3               # cluster size
runs: 5                  # repetitions, each on new members; the basis of the confidence intervals

generator-warmup: 5s     # runs once, so that the JVM compiles the load generator before measuring
warmup:      { iterations: 1, time: 1s }    # at the start of each run, same rate; not measured
measurement: { iterations: 1, time: 5s }    # measured

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 10_000        # distinct keys

conns: 10                # connections
arrival: poisson         # random arrival times, as from many independent users
max-in-flight: 2000      # requests beyond this limit wait; none are dropped

scenarios:
  # Writes, sent directly to the leader.
  - operation: put
    target: leader
    rate: [250, 500, 1000]

  # Linearizable reads, spread across all members and confirmed by the leader.
  - operation: range
    consistency: linearizable
    target: all
    rate: [1000, 2000]
