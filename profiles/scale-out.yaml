# What do clients notice while a cluster grows from 3 to 5 members, and how long does it take?
#
#   etcd-bench disturb scale-out
#   etcd-bench disturb scale-out -p value-size=4096 -p key-space=100000     # more data to copy
#
# Each member joins as a learner and becomes a voter once it has all data, as kubeadm and etcd's
# documents do it. Every key: docs/reference/profiles.md. Events: docs/guides/disturb.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3
events:
  - add-member@20s
  - promote@caught-up
  - add-member@+20s
  - promote@caught-up

etcd:
  args: [--snapshot-count=5000]  # or the log of a young cluster still has all that a new member needs

timeout: 10s
key-space: 10_000
max-in-flight: 10_000

scenarios:
  - operation: put
    target: all
    conns: 6
    rate: 300

  - operation: range
    consistency: linearizable
    target: all
    conns: 6
    rate: 300
