# How does etcd serve a Kubernetes cluster of 100, 1,000 or 5,000 nodes?
#
#   etcd-bench run kubernetes                          # 100 nodes, 3 minutes
#   etcd-bench run kubernetes -p nodes=1000
#   etcd-bench run kubernetes -p members=3,5           # what would two more members cost?
#
# The calls are those that the API server makes, straight to etcd, in four phases: an ordinary
# minute, a rollout, a restart of the API servers, which read everything again, and a storm of
# events. Rates and sizes, and where they are from:
#
#   node leases    every 10 s (kubelet's default); 0.87 kB each (NVIDIA/NVSentinel#1789)
#   node status    every 5 min if unchanged (kubelet's default); 15 kB, assumed
#   pods           30 a node (ClusterLoader2); 10 kB (kubernetes/perf-tests#3978); 20 new ones a
#                  second with 5,000 nodes is what SIG Scalability supports; 8 writes in a pod's
#                  life, assumed: one creates it, 6 change it, one deletes it
#   events         5 for a pod, 1 kB each, assumed; kept for an hour (the API server's default)
#   owners         replica sets and endpoint slices, a quarter of the pods' changes, 3 kB, assumed
#   elections      10 controllers write every 2 s, and API servers renew their records
#   reads          a read for each change, assumed; each API server looks at each of some 100 types
#                  once a minute; in the 20 s of a restart each of 3 lists all keys, in pages of 10,000
#   watches        each of 3 API servers is told of every change, with the value before, and
#                  connects anew when it restarts
#
# Left out: leases of events (one a minute), watches of types that nobody changes, and compaction,
# which comes every 5 minutes: with longer phases add -p etcd.args=--auto-compaction-retention=5m.
# Every key: docs/reference/profiles.md.
# yaml-language-server: $schema=../docs/profile.schema.json

nodes: 100
members: 3
runs: 1                  # --runs 5 to decide by

scenarios:
  - mix-name: kubernetes
    target: all
    conns: 30
    arrival: poisson
    key-size: 48         # /registry/<type>/<namespace>/<name>
    watchers: 3
    prev-kv: true
    rewatch: restart

    phases:
      - { name: steady, time: 60s }
      - { name: rollout, time: 60s, factor: { pods: 10, owners: 10, events: 10 } }
      - { name: restart, time: 20s }
      - { name: event-storm, time: 20s, factor: { events: 50 } }

    mix:
      - { operation: txn,    keys: leases, rate: 0.1/node, key-space: 1/node, value-size: 870 }
      - { operation: txn,    keys: nodes,  rate: 0.0033/node, key-space: 1/node, value-size: 15KiB }

      - { operation: create, keys: pods,   rate: 0.004/node, key-space: 30/node, value-size: 10KiB }
      - { operation: txn,    keys: pods,   rate: 0.024/node }
      - { operation: remove, keys: pods,   rate: 0.004/node }
      - { operation: range,  keys: pods,   rate: 0.032/node }

      - { operation: create, keys: events, rate: 0.02/node, key-space: 72/node, value-size: 1KiB }
      - { operation: remove, keys: events, rate: 0.02/node }

      - { operation: txn,    keys: owners, rate: 0.008/node, key-space: 10/node, value-size: 3KiB }
      - { operation: txn,    keys: elections, rate: 6, key-space: 13, value-size: 500 }
      - { operation: range,  keys: elections, rate: 5 }

      - { operation: list-all, keys: leases, rate: 0.15, limit: 10_000, phase: restart }
      - { operation: list-all, keys: nodes,  rate: 0.15, limit: 10_000, phase: restart }
      - { operation: list-all, keys: pods,   rate: 0.15, limit: 10_000, phase: restart }
      - { operation: list-all, keys: events, rate: 0.15, limit: 10_000, phase: restart }
      - { operation: list-all, keys: owners, rate: 0.15, limit: 10_000, phase: restart }
