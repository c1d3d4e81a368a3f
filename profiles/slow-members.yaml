# What happens to writes when 3 members with fast disks are joined by 4 with slow ones?
#
#   etcd-bench run profiles/slow-members.yaml
#   etcd-bench run profiles/slow-members.yaml -p sync-delay=2ms                        # equal disks
#   etcd-bench run profiles/slow-members.yaml -p members=3,5                           # a slow minority
#   etcd-bench run profiles/slow-members.yaml -p sync-delay=2ms -p distance=m4-m7=20ms # another region
#
# All members run on this machine, and their disk syncs are delayed with strace, which must be
# installed. With these delays, one client's writes slow down from about 5 ms to about 35 ms.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: [3, 7]          # cluster sizes; every scenario runs at each size
runs: 5                  # repetitions, each on new members; the basis of the confidence intervals
fresh-members: repetition  # scenarios of the same size share a cluster to save startup time

sync-delay: [2ms, m4-m7=28ms]  # added to every disk sync: of all members, then of the new ones
leader: m1               # as after a real scale-out, one of the old members leads
member-cpus: shared      # no CPU quota, whose pauses would hide the disks

generator-warmup: steady # runs once, until the JVM has compiled the load generator
warmup:      { iterations: 1, time: 500ms }  # at the start of each run; not measured
measurement: { iterations: 1, time: 3s }     # measured

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 10_000        # distinct keys

# The load "100/100" means 100 connections and 100 clients, each with one request in flight at a
# time. "1/1" measures the latency of a single request on an idle cluster.
scenarios:
  - operation: put
    target: leader
    load: ["1/1", "100/100"]
