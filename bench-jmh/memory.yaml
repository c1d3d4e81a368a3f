# An open mix of nine calls, at 901 requests/s, for bench-jmh/memory.
runs: 1
generator-warmup: 0s
warmup: { iterations: 0 }
measurement: { iterations: 1, time: 40s }
scenarios:
  - conns: 16
    arrival: poisson
    key-space: 500
    mix:
      - { operation: txn, keys: pods, rate: 100, value-size: 6KiB }
      - { operation: range, keys: pods, rate: 100 }
      - { operation: list, keys: pods, rate: 1 }
      - { operation: txn, keys: leases, rate: 200 }
      - { operation: range, keys: leases, rate: 200 }
      - { operation: put, keys: events, rate: 100 }
      - { operation: count, keys: events, rate: 50 }
      - { operation: txn, keys: nodes, rate: 50 }
      - { operation: range, keys: nodes, rate: 100 }
