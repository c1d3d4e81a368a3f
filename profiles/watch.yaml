# How soon do watchers know of a write, and what do they cost the writers?
#
#   etcd-bench run watch                               # 90 seconds
#   etcd-bench run watch -p watchers=0,1000 -p rate=20
#   etcd-bench run watch -p watchers=100 -p members=3,5
#
# Each watcher is told of every write. An event is timed from the moment its write was due, at the
# first, the median and the last watcher; one that is missing, doubled or out of order makes the
# test invalid. Every key: docs/reference/profiles.md.
# yaml-language-server: $schema=../docs/profile.schema.json

description: How soon do watchers know of a write, and what do they cost the writers?
members: 3
runs: 1                  # --runs 5 to decide by
measurement: { iterations: 1, time: 15s }

scenarios:
  - operation: put
    watchers: [0, 10, 100]
    target: all          # writers and watchers are spread over all members
    conns: 9
    rate: 200
