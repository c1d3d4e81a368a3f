# How fast do locks and leaderships change hands, and how late do leases end?
#
#   etcd-bench run locks                               # 90 seconds
#   etcd-bench run locks -p members=3,5
#
# Two holders at a time, a waiter that is passed over, or a lease that ends early make a test
# invalid. A lock of etcd protects nothing outside etcd unless its revision is checked there.
# Every key: docs/reference/profiles.md.
# yaml-language-server: $schema=../docs/profile.schema.json

description: How fast do locks and leaderships change hands, and how late do leases end?
members: 3
runs: 1                  # --runs 5 to decide by
target: all
measurement: { iterations: 1 }

scenarios:
  - operation: [grant, keep-alive, lock, election]
    load: 3/12

  - operation: takeover  # the holder dies, and renews its lease no more
    load: 3/30
    ttl: 5s

  - operation: expiry    # so many leases end at once, while others write
    key-space: 5000
    ttl: 5s
    conns: 3
    rate: 300
