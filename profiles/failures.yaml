# What do clients notice when members fail? Under a steady load the leader is killed and comes back,
# hands over, and is stopped in order; then a follower is killed.
#
#   etcd-bench disturb failures
#   etcd-bench disturb failures --event pause-leader@20s --event resume@+30s
#
# Every key: docs/reference/profiles.md. Events: docs/guides/disturb.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3
events:
  - kill-leader@20s
  - restart@+20s          # the one that went down last
  - move-leader@+20s
  - stop-leader@+20s
  - restart@+20s
  - kill-follower@+20s
  - restart@+20s

timeout: 10s              # members that lost their leader answer after 7 s
key-space: 10_000
max-in-flight: 10_000     # while nobody answers, requests go on being due

# A load with a rate: clients that wait for their answers would send nothing while nobody answers.
scenarios:
  - operation: put
    target: all
    conns: 6
    rate: 300

  - operation: range
    consistency: linearizable
    target: all
    conns: 6
    rate: 300
