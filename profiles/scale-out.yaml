# How does growing a cluster from 3 to 5 members affect clients, and how long does it take?
#
#   etcd-bench disturb scale-out
#   etcd-bench disturb scale-out -p value-size=4096 -p key-space=100000     # more data to copy
#
# Each member joins as a learner and is promoted to a voter once it has caught up. kubeadm and the
# etcd documentation use the same procedure.
# All keys: docs/reference/profile-keys.md. Events: docs/guides/disturb.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3
events:
  - add-member@20s
  - promote@caught-up
  - add-member@+20s
  - promote@caught-up

etcd:
  args: [--snapshot-count=5000]  # makes new members catch up from a snapshot, not from the log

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
