# What do clients notice while you, kubeadm or a controller change a running cluster? A light load,
# and a time line of what happens to the members. Nothing is changed but keys under /etcd-bench/.
#
#   etcd-bench disturb observe --endpoints http://etcd-1.example.org:2379,... --observe
#
# Every key: docs/reference/profiles.md. What it shows: docs/guides/disturb.md.
# yaml-language-server: $schema=../docs/profile.schema.json

timeout: 10s
key-space: 1000
max-in-flight: 2000

scenarios:
  - operation: put
    target: all
    conns: 6
    rate: 50

  - operation: range
    consistency: linearizable
    target: all
    conns: 6
    rate: 50
