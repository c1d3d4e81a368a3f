# How fast is a cluster at the load that it is planned for, and where does it begin to queue?
#
#   etcd-bench run profiles/open-load.yaml
#   etcd-bench run profiles/open-load.yaml -p rate=1000,2000,4000   # your own rates
#   etcd-bench run profiles/open-load.yaml -p members=5             # another size
#   etcd-bench run profiles/open-load.yaml -p arrival=constant      # evenly, not at random
#
# The load is open: requests are due at their rate whether earlier ones are answered or not, and each
# is timed from the moment it was due. A stall so shows in the latencies of all requests that it
# kept waiting, as it would with real users. Choose rates around the one that you expect, up to one
# that is too much: the verdict of that row says OVERLOADED. Every key: docs/reference/profiles.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3               # cluster size
runs: 5                  # repetitions, each on fresh members: what the intervals are made of

generator-warmup: 5s     # once, so that the JVM has compiled the load generator before it counts
warmup:      { iterations: 1, time: 1s }    # at the start of each run, at the same rate, not counted
measurement: { iterations: 1, time: 5s }    # counted

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 10_000        # distinct keys

conns: 10                # connections
arrival: poisson         # at random, as many independent users together send
max-in-flight: 2000      # requests under way at most; one that is due beyond it waits, none is dropped

scenarios:
  # writes, which end at the leader
  - operation: put
    target: leader
    rate: [250, 500, 1000]

  # reads that the leader confirms, spread over all members
  - operation: range
    consistency: linearizable
    target: all
    rate: [1000, 2000]
