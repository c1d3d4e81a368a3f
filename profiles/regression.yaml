# Is a new etcd build slower than the old one, or does it need more memory?
#
#   etcd-bench run regression --etcd OLD,NEW          # two binaries
#   etcd-bench run regression --etcd-version 3.5,3.6
#
# Throughput tests load both builds at the same time, so that a noisy machine affects them equally,
# and compare the members' CPU time per request and their memory. Write tests send a fixed number
# of requests, so that both builds store the same data. See docs/guides/regression.md.
# All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

description: Is a new etcd build slower than the old one, or does it need more memory?
pairing: side-by-side
max-time: 285s           # a slower machine makes fewer runs; the rest of 5 minutes is for reports
fresh-members: repetition
generator-warmup: 5s

members: 1               # both builds share one CPU, which gives the most precise ratio
target: leader
load: "8/96"
key-space: 2000
warmup: { iterations: 1, requests: 500 }

scenarios:
  # These three tests must rule out a loss of 4%, so they get most of the time.
  - operation: put
    measurement: { iterations: 1, requests: 6000 }

  - operation: range
    consistency: [linearizable, serializable]
    measurement: { iterations: 1, time: 1200ms }

  - operation: txn
    measurement: { iterations: 1, requests: 3000 }

  # etcd walks the index to the end of the range. With more keys, CPU caches add noise.
  - operation: list
    limit: 100
    key-space: 200
    load: "8/48"
    warmup:      { iterations: 1, requests: 200 }
    measurement: { iterations: 1, time: 800ms }

  - operation: put
    watchers: 10
    measurement: { iterations: 1, requests: 3000 }

  # Three members on all CPUs show the cost of replication and of parallel execution.
  - operation: put
    members: 3
    key-space: 1500      # keeps the write tests distinct if an override sets members or load
    measurement: { iterations: 1, requests: 2000 }

  # One client waits for every sync and round trip, which CPU time cannot show. The builds take turns.
  - operation: put
    members: 3
    load: "1/1"
    key-space: 200
    warmup:      { iterations: 1, requests: 50 }
    measurement: { iterations: 1, requests: 200 }
