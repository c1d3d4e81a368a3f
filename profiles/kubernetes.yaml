# How does etcd perform for a Kubernetes cluster of 100, 1,000 or 5,000 nodes?
#
#   etcd-bench run kubernetes                          # 100 nodes, 3 minutes
#   etcd-bench run kubernetes -p nodes=1000
#   etcd-bench run kubernetes -p members=3,5           # what would two more members cost?
#
# Sends the calls that the API server makes directly to etcd, in four phases: a minute of normal
# operation, a rollout, a restart of the API servers (which then reread all keys), and an event
# storm. The rates and sizes, with their sources:
#
#   node leases    renewed every 10 s (kubelet default); 0.87 kB each (NVIDIA/NVSentinel#1789)
#   node status    updated every 5 min if unchanged (kubelet default); 15 kB (assumed)
#   pods           30 per node (ClusterLoader2); 10 kB each (kubernetes/perf-tests#3978); 20 new
#                  pods per second at 5,000 nodes (the rate that SIG Scalability supports);
#                  8 writes per pod: 1 create, 6 updates and 1 delete (assumed)
#   events         5 per pod, 1 kB each (assumed); retained for one hour (API server default)
#   owners         ReplicaSets and EndpointSlices change a quarter as often as pods; 3 kB (assumed)
#   elections      10 controllers write every 2 s, and the API servers renew their own records
#   reads          one read per change (assumed); each API server checks about 100 resource types
#                  once a minute; during the 20 s restart, each of the 3 API servers lists all
#                  keys in pages of 10,000
#   watches        each of the 3 API servers receives every change with the previous value, and
#                  reconnects when it restarts
#
# Not modeled: leases for events (one per minute), watches on resource types that never change,
# and compaction, which runs every 5 minutes. If you make the phases longer, add
# -p etcd.args=--auto-compaction-retention=5m.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

nodes: 100
members: 3
runs: 1                  # use --runs 5 for results that can support a decision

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
