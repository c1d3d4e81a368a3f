# How quickly do watchers receive a write, and how much do they slow down writers?
#
#   etcd-bench run watch                               # 90 seconds
#   etcd-bench run watch -p watchers=0,1000 -p rate=20
#   etcd-bench run watch -p watchers=100 -p members=3,5
#
# Each watcher receives every write. Event latency is measured from the scheduled time of the write
# and reported for the first, median and last watcher. A missing, duplicate or out-of-order event
# makes the test invalid.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

description: How quickly do watchers receive a write, and how much do they slow down writers?
members: 3
runs: 1                  # use --runs 5 for results that can support a decision
measurement: { iterations: 1, time: 15s }

scenarios:
  - operation: put
    watchers: [0, 10, 100]
    target: all          # writers and watchers are spread across all members
    conns: 9
    rate: 200
