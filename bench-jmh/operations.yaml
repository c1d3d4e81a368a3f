# What do transactions and mixes cost the load generator, against puts of the same size?
runs: 6
fresh-members: repetition
generator-warmup: 20s
load: 100/100
key-space: 1000
warmup: { time: 1s }
measurement: { iterations: 1, time: 3s }
scenarios:
  - operation: [put, txn]
  - { mix: { txn: 50, put: 50 } }
