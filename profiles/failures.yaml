# How do member failures affect clients? Under a steady load, the leader is killed and restarted,
# leadership is transferred, and the new leader is stopped gracefully. Then a follower is killed.
#
#   etcd-bench disturb failures
#   etcd-bench disturb failures --event pause-leader@20s --event resume@+30s
#
# All keys: docs/reference/profile-keys.md. Events: docs/guides/disturb.md.
# yaml-language-server: $schema=../docs/profile.schema.json

members: 3
events:
  - kill-leader@20s
  - restart@+20s          # restarts the member that went down most recently
  - move-leader@+20s
  - stop-leader@+20s
  - restart@+20s
  - kill-follower@+20s
  - restart@+20s

timeout: 10s              # members that have lost their leader respond after 7 s
key-space: 10_000
max-in-flight: 10_000     # requests accumulate while the cluster is unavailable

# The load uses a fixed rate. Clients that wait for responses would send nothing during an outage.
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
