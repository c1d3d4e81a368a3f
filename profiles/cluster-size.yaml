# What does a bigger cluster cost? The same seven tests with 3 and with 7 members, to decide by.
#
#   etcd-bench run profiles/cluster-size.yaml
#   etcd-bench run profiles/cluster-size.yaml -p members=3,5,7     # another size
#   etcd-bench run profiles/cluster-size.yaml -p runs=10           # narrower intervals
#
# Every key: docs/reference/profiles.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: [3, 7]          # cluster sizes; every scenario is measured with each of them
runs: 5                  # repetitions, each on fresh members: what the intervals are made of

warmup:      { iterations: 1, time: 1s }            # at the start of each run, not counted
measurement: { iterations: 1, time: 6s }            # counted

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 10_000        # distinct keys

# A load "100/100" is 100 connections and 100 clients, of which each has one request under way at a
# time; "1/1" shows the latency of one request on an idle cluster.
scenarios:
  # writes: to the leader alone, and spread over all members, which pass them on to the leader
  - operation: put
    target: leader
    load: ["1/1", "100/100"]

  - operation: put
    target: all
    load: "100/100"

  # reads: linearizable ones are confirmed by the leader, serializable ones may be stale; the one
  # client reads from the leader, as another member would be leader in some runs only
  - operation: range
    target: leader
    consistency: [linearizable, serializable]
    load: "1/1"

  - operation: range
    target: all
    consistency: [linearizable, serializable]
    load: "100/100"
