# shellcheck shell=bash
# Sourced by the scripts whose arguments are DIR SET PORT: starts members on 20 loopback ports from
# PORT, and changes their membership.
. "$(dirname -- "$0")/common.sh"
. "$home/.ci/api-server"
# shellcheck disable=SC2034 # for the scripts
launcher=${ETCD_BENCH:-$home/etcd-bench}
etcd=${ETCD_BENCH_ETCD:-${ETCD_BENCH_CACHE:-$HOME/.cache/etcd-bench}/etcd/3.5.30/etcd}
port=${3:-24300}
mkdir -p "$1"
dir=$(cd "$1" && pwd)
trap stop_started EXIT

# The index of each running member's ports, by name.
declare -A index
url() { echo "http://127.0.0.1:$((port + ${index[$1]}))"; }
peer() { echo "http://127.0.0.1:$((port + 10 + ${index[$1]}))"; }
post() { curl -sf --noproxy '*' -m 10 "$(url "$1")/v3/$2" -d "$3"; }
id_of() { post "$1" maintenance/status '{}' | jq .header.member_id; }
healthy() { await 60 "$1" curl -sf --noproxy '*' "$(url "$1")/health"; }

# start_member NAME DISK STATE. The disk 12 delays every sync by 12 ms, and 30@20 delays every 20th
# sync by 30 ms. With 0+40, the member is a round trip of 40 ms away from the others and from clients.
start_member() {
  local client peer
  client=$(url "$1")
  peer=$(peer "$1")
  if [[ $2 == *+* ]]; then
    client=http://127.0.0.2:${client##*:}
    peer=http://127.0.0.2:${peer##*:}
    # a member reads its peers' messages from connections that it opens, so only those that it sends pass the relay
    background "$dir/data/$1-peer.log" "$home/bench-jmh/relay.py" "${peer##*:}" "${2#*+}"
    background "$dir/data/$1-client.log" "$home/bench-jmh/relay.py" "${client##*:}" "${2#*+}"
    set -- "$1" "${2%+*}" "$3"
  fi
  local name peers='' delay=(strace -D -f -qq -o /dev/null --seccomp-bpf -e trace=fdatasync -e signal=none -e)
  for name in "${!index[@]}"; do peers+=,$name=$(peer "$name"); done
  case $2 in
    0) delay=() ;;
    *@*) delay+=("inject=fdatasync:delay_exit=${2%@*}ms:when=$((1 + RANDOM % ${2#*@}))+${2#*@}") ;;
    *) delay+=("inject=fdatasync:delay_exit=${2}ms") ;;
  esac
  background "$dir/data/$1.log" "${delay[@]}" "$etcd" --name "$1" --data-dir "$dir/data/$1" \
    --listen-client-urls "$client" --advertise-client-urls "$(url "$1")" \
    --listen-peer-urls "$peer" --initial-advertise-peer-urls "$(peer "$1")" \
    --initial-cluster "${peers#,}" --initial-cluster-state "$3"
}

# Only the leader accepts the request.
lead() {
  local name
  for name in "${!index[@]}"; do
    post "$name" maintenance/transfer-leadership "{\"targetID\":$(id_of "$1")}" >/dev/null || true
  done
  leader=$1
}

# start DISK...
start() {
  local i
  index=()
  rm -rf "$dir/data"
  mkdir "$dir/data"
  for ((i = 1; i <= $#; i++)); do index[m$i]=$((i - 1)); done
  for ((i = 1; i <= $#; i++)); do start_member "m$i" "${!i}" new; done
  for ((i = 1; i <= $#; i++)); do healthy "m$i"; done
  lead m1
}

# change PREDICTION DISK,...: makes the change that was predicted. The last disk is also that of any
# further new member. etcd refuses each step for a few seconds after the previous one.
change() {
  local i name assumed disks
  IFS=, read -r -a disks <<<"$2"
  assumed=$(jq '.tests[0].predictions[-1].assumed' "$1")
  for ((i = 1; i <= $(jq '.joining_sync_ms | length' <<<"$assumed"); i++)); do
    name=new-$i
    index[$name]=${#index[@]}
    await 60 "adding $name" post "$leader" cluster/member/add "{\"peerURLs\":[\"$(peer "$name")\"]}"
    start_member "$name" "${disks[i - 1]:-${disks[-1]}}" existing
    healthy "$name"
  done
  lead "$(jq -r .leader <<<"$assumed")"
  for name in $(jq -r '.leaving[]' <<<"$assumed"); do
    await 60 "removing $name" post "$leader" cluster/member/remove "{\"ID\":$(id_of "$name")}"
  done
}
