# What do writes and reads cost when the members are in three zones, with 3 members and with 5?
#
#   etcd-bench run profiles/zones.yaml
#   etcd-bench run profiles/zones.yaml -p peer-delay=0.5ms     # your own distance, there and back
#   etcd-bench run profiles/zones.yaml -p peer-delay=0ms       # side by side, to compare with
#
# All members run on this machine; what one sends to another is held back as long as it would be
# under way. Every two of them are equally far apart, though with 5 some would share a zone: a write
# is done when a majority has it, and no zone has one, so it waits for another zone all the same.
# Every key: docs/reference/profiles.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: [3, 5]          # cluster sizes; every scenario is measured with each of them
runs: 5                  # repetitions, each on fresh members: what the intervals are made of

peer-delay: 1ms          # from one member to another and back: zones of one region are 0.5 to 2 ms apart

warmup:      { iterations: 1, time: 1s }    # at the start of each run, not counted
measurement: { iterations: 1, time: 4s }    # counted

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 10_000        # distinct keys

# A load "100/100" is 100 connections and 100 clients, of which each has one request under way at a
# time; "1/1" shows the latency of one request on an idle cluster.
scenarios:
  # writes by one client: in the leader's zone they wait for one round trip, elsewhere for two
  - operation: put
    target: [leader, followers]
    load: "1/1"

  # writes by many wait no longer, and so there are nearly as many as without a delay
  - operation: put
    target: leader
    load: "100/100"

  # reads: the leader asks a majority before it answers a linearizable one
  - operation: range
    target: [leader, followers]
    consistency: linearizable
    load: "1/1"

  # serializable ones may be stale: the nearest member answers by itself, however far the others are
  - operation: range
    target: followers
    consistency: serializable
    load: "1/1"
