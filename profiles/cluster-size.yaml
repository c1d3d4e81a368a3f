# What does a larger cluster cost? Runs the same seven tests with 3 and 7 members, with enough
# repetitions to support a decision.
#
#   etcd-bench run profiles/cluster-size.yaml
#   etcd-bench run profiles/cluster-size.yaml -p members=3,5,7     # add a cluster size
#   etcd-bench run profiles/cluster-size.yaml --precision 3%       # narrower confidence intervals
#
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: [3, 7]          # cluster sizes; every scenario runs at each size
runs: 8                  # repetitions, each on new members; the basis of the confidence intervals

warmup:      { iterations: 1, time: 1s }            # at the start of each run; not measured
measurement: { iterations: 1, time: 6s }            # measured

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 10_000        # distinct keys

# The load "100/100" means 100 connections and 100 clients, each with one request in flight at a
# time. "1/1" measures the latency of a single request on an idle cluster.
scenarios:
  # Writes, first to the leader only, then spread across all members. Followers forward writes.
  - operation: put
    target: leader
    load: ["1/1", "100/100"]

  - operation: put
    target: all
    load: "100/100"

  # Linearizable reads are confirmed by the leader. Serializable reads may be stale. The single
  # client targets the leader, because a fixed member would be the leader in only some runs.
  - operation: range
    target: leader
    consistency: [linearizable, serializable]
    load: "1/1"

  - operation: range
    target: all
    consistency: [linearizable, serializable]
    load: "100/100"
