# How large can the database be? For each size, a steady load runs while a member serves large
# lists, a member restarts, a new member joins, the history is compacted and a member is
# defragmented.
#
#   etcd-bench run storage                                   # about 9 minutes
#   etcd-bench run storage -p db-size=1GiB,4GiB,8GiB -p members=1
#   etcd-bench run storage --slo 'p99<100ms'                 # the largest size that meets a target
#
# Guide: docs/guides/storage.md. All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3
# The compact event pins etcd to 3.5.30. To measure your own version, add --etcd-version.

db-size: [256MiB, 1GiB, 2GiB]
db-value-size: 3KiB       # a typical Kubernetes object
db-history: 2             # a compaction removes half of the revisions
db-free: 10%

# The restart and the new member come first, because the last two events shrink the database.
events:
  - list@15s
  - paged-list@+4s
  - restart@+4s
  - add-member@+6s
  - remove-learner@caught-up
  - compact@+6s
  - defragment@+5s

generator-warmup: steady
timeout: 10s
key-space: 10_000
max-in-flight: 10_000     # requests accumulate while a member is blocked

scenarios:
  - operation: put
    target: all
    conns: 6
    rate: 500

  - operation: range
    consistency: linearizable
    target: all
    conns: 6
    rate: 500
