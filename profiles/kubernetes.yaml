# Is this etcd cluster sufficient for a Kubernetes cluster of 100, 1,000 or 5,000 nodes?
#
#   etcd-bench run kubernetes                          # 100 nodes, about 3 minutes
#   etcd-bench run kubernetes -p nodes=1000
#   etcd-bench capacity kubernetes                     # how many nodes does it support?
#   etcd-bench disturb kubernetes --event kill-leader@30s
#
# Sends what kube-apiserver 1.34 sends directly to etcd, in five phases: normal operation, a
# rollout, a restart of the API servers, an event storm, and a compaction with the API servers'
# periodic lists. The rates and sizes, with their sources:
#
#   node leases    renewed every 10 s (kubelet default); 0.87 kB each (NVIDIA/NVSentinel#1789)
#   node status    updated every 5 min if unchanged (kubelet default); 15 kB (assumed)
#   pods           30 per node (ClusterLoader2); 10 kB each (kubernetes/perf-tests#3978); 20 new
#                  pods per second at 5,000 nodes (the rate that SIG Scalability supports);
#                  1 create, 7 updates, 1 delete and 2 reads per pod (measured for a simple pod)
#   events         5 per pod, 1 kB each (assumed); one hour of them is stored (API server default)
#   owners         ReplicaSets and EndpointSlices change twice per new pod; 3 kB (assumed)
#   elections      10 controllers (assumed) renew their leases every 2 s (default)
#
# Guide: docs/guides/kubernetes.md. All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

nodes: 100
api-servers: 3
members: 3
runs: 1                  # use --runs 5 for results that can support a decision

scenarios:
  - mix-name: kubernetes-1-34
    target: all
    conns: 12
    arrival: poisson
    timeout: 30s         # one page of a list can be 100 MB
    key-size: 48         # /registry/<type>/<namespace>/<name>
    rewatch: restart
    housekeeping: compaction

    # The first four phases write about as much history as five minutes of normal operation.
    phases:
      - { name: steady, time: 60s }
      - { name: rollout, time: 60s, factor: { pods: 10, owners: 10, events: 10 } }
      - { name: restart, time: 20s }
      - { name: event-storm, time: 20s, factor: { events: 50 } }
      - { name: compaction, time: 20s }

    mix:
      - { operation: txn,    keys: leases, rate: 0.1/node, key-space: 1/node, value-size: 870 }
      - { operation: txn,    keys: nodes,  rate: 0.0033/node, key-space: 1/node, value-size: 15KiB }

      - { operation: create, keys: pods,   rate: 0.004/node, key-space: 30/node, value-size: 10KiB }
      - { operation: txn,    keys: pods,   rate: 0.028/node }
      - { operation: remove, keys: pods,   rate: 0.004/node }
      - { operation: range,  keys: pods,   rate: 0.008/node }

      - { operation: create-leased, keys: events, rate: 0.02/node, key-space: 72/node, value-size: 1KiB }
      - { operation: txn,    keys: owners, rate: 0.008/node, key-space: 10/node, value-size: 3KiB }
      - { operation: txn,    keys: elections, rate: 5, key-space: 10, value-size: 500 }
