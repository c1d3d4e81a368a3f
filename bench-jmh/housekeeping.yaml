# What does the generator spend by the second, beside a light load?
runs: 1
members: 3
warmup: { iterations: 1, time: 15s }
measurement: { iterations: 1, time: 20s }
scenarios:
  - { operation: put, rate: 500 }
