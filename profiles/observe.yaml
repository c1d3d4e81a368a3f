# How do your own changes to a running cluster affect clients? Sends a light load and records a
# timeline of member events while you, kubeadm or a controller change the cluster. etcd-bench
# modifies only keys under /etcd-bench/.
#
#   etcd-bench disturb observe --endpoints http://etcd-1.example.org:2379,... --observe
#
# All keys: docs/reference/profile-keys.md. Output: docs/guides/disturb.md.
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
