# How long do writes to the leader take, before and after a change of membership?
#
#   etcd-bench predict --endpoints URL --members 5,7          # runs this profile, then predicts
#   etcd-bench run writes --endpoints URL --cluster-members -p target=leader,all   # after the change
#
# An existing cluster gets 50 writes/s instead of the loads below, unless you add --saturate.
# At that rate, predict adds the same writes over all members, with -p target=leader,all.
# See docs/guides/scale-out.md. All keys: docs/reference/profile-keys.md.
# yaml-language-server: $schema=../docs/profile.schema.json

description: How long do writes to the leader take, before and after a change of membership?
members: 3
runs: 3
fresh-members: repetition
generator-warmup: 3s

warmup:      { iterations: 1, time: 500ms }
measurement: { iterations: 1, time: 4s }

key-size: 8              # bytes
value-size: 256          # bytes
key-space: 1000          # as in the quick profile, so that their results can be compared

scenarios:
  - operation: put
    target: leader
    load: ["1/1", "100/100"]
