# What do 7 members cost compared with 3, in a few minutes?
#
#   etcd-bench run profiles/quick.yaml
#
# This profile spends its time on the headline: the change in throughput with 100 clients. Its other
# figures are rough. For narrower intervals and for latencies, use cluster-size.yaml.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

# Top-level keys apply to all scenarios below, unless a scenario sets its own value.
# `-p key=value` on the command line overrides a key everywhere.

members: [3, 7]          # cluster sizes; every scenario runs at each size
# Each test gets 2 runs, and the estimated headline 5 extra ones. If members have their own cores or
# hosts, the tests with 100 clients get 5 runs.
size-runs: { headline: 5, others: 2 }
runs: 3                  # applies instead with a single size; `--runs N` applies to every test
fresh-members: repetition  # scenarios of the same size share a cluster to save startup time

generator-warmup: steady # runs once, until the JVM has compiled the load generator
warmup:      { iterations: 1, time: 400ms }    # at the start of each run; not measured
measurement: { iterations: 1, time: 1500ms }   # measured

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 1000          # distinct keys

# Seven tests. The load "100/100" means 100 connections and 100 clients, each with one request in
# flight at a time. "1/1" measures the latency of a single request on an idle cluster.
scenarios:
  # Writes, first to the leader only, then spread across all members. Followers forward writes.
  - operation: put
    target: leader
    load: "1/1"
    measurement: { iterations: 1, time: 500ms }   # one client has no queues that need to settle

  - operation: put
    target: leader
    load: "100/100"
    measurement: { iterations: 1, time: 2500ms }

  - operation: put
    target: all
    load: "100/100"
    measurement: { iterations: 1, time: 3500ms }  # spans several of etcd's garbage collections

  # Linearizable reads are confirmed by the leader. Serializable reads may be stale. The single
  # client targets the leader, because a fixed member would be the leader in only some runs.
  - operation: range
    target: leader
    consistency: [linearizable, serializable]
    load: "1/1"
    measurement: { iterations: 1, time: 500ms }

  - operation: range
    target: all
    consistency: [linearizable, serializable]
    load: "100/100"
