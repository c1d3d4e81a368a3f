# How fast are lock and election handovers, and how late do leases expire?
#
#   etcd-bench run locks                               # 90 seconds
#   etcd-bench run locks -p members=3,5
#
# A test is invalid if two clients hold a lock at the same time, a waiting client is skipped, or a
# lease expires early. An etcd lock protects an external resource only if that resource checks the
# lock's revision.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

description: How fast are lock and election handovers, and how late do leases expire?
members: 3
runs: 1                  # use --runs 5 for results that can support a decision
target: all
measurement: { iterations: 1 }

scenarios:
  - operation: [grant, keep-alive, lock, election]
    load: 3/12

  - operation: takeover  # the lock holder dies and stops renewing its lease
    load: 3/30
    ttl: 5s

  - operation: expiry    # key-space leases expire at once while other clients write
    key-space: 5000
    ttl: 5s
    conns: 3
    rate: 300
