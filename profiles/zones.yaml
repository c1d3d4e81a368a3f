# What do writes and reads cost when 3 or 5 members are spread across three zones?
#
#   etcd-bench run profiles/zones.yaml
#   etcd-bench run profiles/zones.yaml -p peer-delay=0.5ms     # your own round-trip time
#   etcd-bench run profiles/zones.yaml -p peer-delay=0ms       # no delay, for comparison
#
# All members run on this machine, and traffic between them is delayed to simulate the network.
# The delay is the same for every pair of members, although with 5 members some would share a zone.
# This is still accurate: a write needs a quorum, and no single zone has one, so every write waits
# for another zone.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: [3, 5]          # cluster sizes; every scenario runs at each size
runs: 5                  # repetitions, each on new members; the basis of the confidence intervals

peer-delay: 1ms          # round trip between members; 0.5 to 2 ms is typical within a region

warmup:      { iterations: 1, time: 1s }    # at the start of each run; not measured
measurement: { iterations: 1, time: 4s }    # measured

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 10_000        # distinct keys

# The load "100/100" means 100 connections and 100 clients, each with one request in flight at a
# time. "1/1" measures the latency of a single request on an idle cluster.
scenarios:
  # A single client's writes take one round trip in the leader's zone and two in other zones.
  - operation: put
    target: [leader, followers]
    load: "1/1"

  # Concurrent writes wait in parallel, so throughput is almost as high as without a delay.
  - operation: put
    target: leader
    load: "100/100"

  # The leader contacts a quorum before it responds to a linearizable read.
  - operation: range
    target: [leader, followers]
    consistency: linearizable
    load: "1/1"

  # Serializable reads may be stale. The nearest member serves them locally, with no peer delay.
  - operation: range
    target: followers
    consistency: serializable
    load: "1/1"
