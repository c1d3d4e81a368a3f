# A first look, in a minute and a half: what do 7 members cost against 3?
#
#   etcd-bench run profiles/quick.yaml
#
# Short on purpose: two runs and windows of a second show that everything works and roughly where the
# figures lie. For figures to decide by, take cluster-size.yaml. Every key: docs/reference/profiles.md.
# yaml-language-server: $schema=../docs/profile.schema.json

# A key that stands here, at the top level, holds for all scenarios below; a scenario may say
# otherwise. `-p key=value` on the command line overrides it everywhere.

members: [3, 7]          # cluster sizes; every scenario is measured with each of them
runs: 2                  # repetitions; fewer than 5 are too few to decide by
fresh-members: repetition  # all scenarios of one size share a cluster, which takes long to start

generator-warmup: steady # once, until the JVM has compiled the load generator
warmup:      { iterations: 1, time: 400ms }    # at the start of each run, not counted
measurement: { iterations: 1, time: 1s }       # counted

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 1000          # distinct keys

# Seven rows. A load "100/100" is 100 connections and 100 clients, of which each has one request
# under way at a time; "1/1" shows the latency of one request on an idle cluster.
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
