# shellcheck shell=bash disable=SC2154
# Sourced by logs: causes faults on three members of $etcd, with files in $case and ports from $port.

url() { echo "http://127.0.0.1:$((port + $1))"; }
# v3beta is the path that 3.3 to 3.7 share
post() { curl -s --noproxy '*' -m "${wait_s:-30}" "$(url "$1")/v3beta/$2" -d "$3"; }
healthy() { curl -sf --noproxy '*' "$(url "$1")/health"; }
leader() {
  local i
  for i in 0 1 2; do
    if post $i maintenance/status '{}' | jq -e '.leader == .header.member_id' >/dev/null; then echo $i; fi
  done
}

peer() { echo "${peer_scheme:-http}://127.0.0.1:$((port + 3 + $1))"; }

# member INDEX [FLAG...]: starts or restarts a member. The array "through" may hold a wrapper.
member() {
  "${through[@]}" "$etcd" --name "m$1" --data-dir "$case/m$1" \
    --listen-client-urls "$(url "$1")" --advertise-client-urls "$(url "$1")" \
    --listen-peer-urls "$(peer "$1")" --initial-advertise-peer-urls "$(peer "$1")" \
    --initial-cluster "m0=$(peer 0),m1=$(peer 1),m2=$(peer 2)" "${@:2}" </dev/null >>"$case/m$1.log" 2>&1 &
  started_pids+=($!)
  pid[$1]=$!
}
through=()
pid=()

# members [FLAG...]
members() {
  local i
  for i in 0 1 2; do member $i "$@"; done
  for i in 0 1 2; do await 60 "m$i" healthy $i; done
}

# stop INDEX [SIGNAL]
stop() {
  kill -"${2:-TERM}" "${pid[$1]}"
  wait "${pid[$1]}" 2>/dev/null || true
}

follower() { echo $((($(leader) + 1) % 3)); }
logged() { cat "$case"/m?.log | grep -E "$1"; }

# overwrite FILE OFFSET BYTES
overwrite() { head -c "$3" /dev/zero | tr '\0' '\252' | dd of="$1" bs=1 seek="$2" conv=notrunc status=none; }

# certificate NAME END [CA]: valid for 127.0.0.1 from 2020 to END, as in 20210101000000Z
certificate() (
  cd "$case" || exit
  local ca=${3:-ca}
  [ -f "$ca.crt" ] || openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=$ca" -keyout "$ca.key" -out "$ca.crt"
  printf '%s\n' '[ca]' default_ca=own '[own]' database=index serial=serial new_certs_dir=. default_md=sha256 \
    policy=any x509_extensions=use '[any]' commonName=supplied '[use]' subjectAltName=IP:127.0.0.1 >ca.conf
  touch index
  openssl req -newkey rsa:2048 -nodes -subj "/CN=$1" -keyout "$1.key" -out "$1.csr"
  openssl ca -batch -rand_serial -config ca.conf -cert "$ca.crt" -keyfile "$ca.key" \
    -startdate 20200101000000Z -enddate "$2" -in "$1.csr" -out "$1.crt"
) >/dev/null 2>&1

# tls_member INDEX CERTIFICATE
tls_member() {
  member "$1" --peer-client-cert-auth --peer-trusted-ca-file "$case/ca.crt" \
    --peer-cert-file "$case/$2.crt" --peer-key-file "$case/$2.key"
}

# tls_members CERTIFICATE: m2 presents this one to its peers, and the others a valid one
tls_members() {
  peer_scheme=https
  certificate valid 20990101000000Z
  tls_member 0 valid && tls_member 1 valid && tls_member 2 "$1"
  await 60 m0 healthy 0
  sleep 8
}

# load SECONDS: small reads and writes on every member
load() {
  local until=$((SECONDS + $1)) i
  while [ $SECONDS -lt $until ]; do
    for i in 0 1 2; do
      post $i kv/put '{"key":"L2FwcC9zbWFsbC9h","value":"eA=="}' || true
      post $i kv/range '{"key":"L2FwcC9zbWFsbC9h"}' || true
    done
    sleep 0.05
  done >/dev/null
}

# puts FROM TO BYTES [LEASE]: a transaction on each line, for 100 keys below /app/large/
puts() {
  jq -nc --argjson from "$1" --argjson to "$2" --arg lease "${4:-0}" --arg value "$(head -c "$3" /dev/zero | base64 -w0)" \
    'range($from; $to; 100) | {success: [range(.; . + 100) | {request_put: {key: ("/app/large/\(.)" | @base64), $value, $lease}}]}'
}

# fill KEYS BYTES [LEASE]
fill() {
  puts 0 "$@" | split -l 1 -a 4 - "$case/txn."
  local txn
  for txn in "$case"/txn.*; do post 0 kv/txn "@$txn" >/dev/null; done
  rm "$case"/txn.*
}

# rewrite TIMES: builds up history
rewrite() { puts 0 100 8 | curl -s --noproxy '*' -d @- "$(url 0)/v3beta/kv/txn?[1-$1]" >/dev/null; }

# Leaves the slow requests of the preparation out of the analysis.
forget() {
  local i
  for i in 0 1 2; do wc -l <"$case/m$i.log" >"$case/m$i.skip"; done
}

# Over gRPC, as clients list: a frame of 26 bytes with the key and the range's end.
list() {
  printf '\0\0\0\0\x1a\x0a\x0b/app/large/\x12\x0b/app/large0' |
    curl -s --noproxy '*' -m 60 --http2-prior-knowledge -H 'content-type: application/grpc' -H 'te: trailers' \
      --data-binary @- "$(url 0)/etcdserverpb.KV/Range"
}

# delay_syncs MICROSECONDS
delay_syncs() {
  background "$case/strace.out" timeout 15 strace -f -o /dev/null -e trace=fdatasync -e "inject=fdatasync:delay_exit=$1" -p "${pid[$(leader)]}"
}

# Each function is named fault_CODE or fault_CODE.VARIANT, by the expected likelyCause.
fault_none() { members && load 15; }
fault_none.rolling-restart() {
  local i
  members && load 2
  for i in 0 1 2; do stop $i && sleep 2 && member $i && await 60 "m$i" healthy $i && load 2; done
}
fault_none.tls-restart() {
  local i
  tls_members valid
  for i in 0 1 2; do stop $i && sleep 6 && tls_member $i valid && await 60 "m$i" healthy $i && load 2; done
}
fault_none.staggered-start() { member 0 && sleep 12 && member 1 && sleep 6 && member 2 && await 60 m2 healthy 2 && load 8; }
fault_none.long-restart() { members && load 2 && stop 2 && sleep 20 && member 2 && await 60 m2 healthy 2 && load 8; }
fault_none.shutdown() { members && load 2 && stop 0 && stop 1 && stop 2; }
fault_none.replaced-member() {
  local id
  members && sleep 6
  id=$(post 2 maintenance/status '{}' | jq .header.member_id)
  stop 2
  post 0 cluster/member/remove "{\"ID\":$id}" >/dev/null
  post 0 cluster/member/add "{\"peerURLs\":[\"$(peer 2)\"]}" >/dev/null
  rm -r "$case/m2"
  member 2 --initial-cluster-state existing
  await 60 m2 healthy 2 && load 6
}
# Removes a running follower, which then stops by itself, and prints its index.
remove_follower() {
  local index
  index=$(follower)
  post "$(leader)" cluster/member/remove "{\"ID\":$(post "$index" maintenance/status '{}' | jq .header.member_id)}" >/dev/null
  await 60 'the removal' logged 'must be removed'
  sleep 2
  echo "$index"
}
fault_none.planned-replacement() {
  local index
  members && sleep 6
  index=$(remove_follower)
  post $(((index + 1) % 3)) cluster/member/add "{\"peerURLs\":[\"$(peer "$index")\"]}" >/dev/null
  emptied "$index" --initial-cluster-state existing && load 2
}
fault_membership-rejected.removed() {
  local index
  members && sleep 6
  index=$(remove_follower)
  for _ in 1 2 3; do member "$index" && sleep 3; done
}
# clients: watches, expiring leases and health checks on every member, as Kubernetes causes them
clients() {
  local i wait_s=1
  while sleep 0.1; do
    for i in 0 1 2; do
      wait_s=0.1 post $i watch '{"create_request":{"key":"L2FwcC9zbWFsbC9h"}}' || true
      post $i lease/grant '{"TTL":2}' || true
      curl -s --noproxy '*' -m 1 "$(url $i)"/{health,readyz,livez} || true
    done
  done
}
fault_none.failover() {
  local first
  members && background /dev/null clients
  for _ in 1 2 3; do
    first=$(leader)
    stop "$first" && sleep 4 && member "$first" && await 60 "m$first" healthy "$first" && sleep 3
  done
}
fault_none.maintenance() {
  members && load 2
  post 0 kv/compaction '{"revision":5,"physical":true}' >/dev/null
  post 0 maintenance/defragment '{}' >/dev/null
  post 0 maintenance/snapshot '{}' >/dev/null
  # requests that fail through the client's own mistake
  for _ in 1 2 3 4; do
    post 0 kv/compaction '{"revision":5}'
    post 0 kv/lease/revoke '{"ID":7}'
    post 0 kv/put '{"key":"YQ==","lease":7}'
  done >/dev/null
}
add_learner() { post 0 cluster/member/add "{\"peerURLs\":[\"$(peer "$1")\"],\"isLearner\":true}" | jq -e .member.ID >"$case/id"; }
promote() { post 0 cluster/member/promote "{\"ID\":$(cat "$case/id")}" | jq -e .header; }
fault_none.scale-out() {
  local i cluster
  cluster=m0=$(peer 0)
  member 0 --initial-cluster "$cluster"
  for i in 1 2; do
    cluster+=,m$i=$(peer $i)
    await 60 "the addition of m$i" add_learner $i
    member $i --initial-cluster "$cluster" --initial-cluster-state existing
    await 60 "the promotion of m$i" promote
  done
  # a restart applies the changes of membership again
  load 2 && stop 1 && member 1 && await 60 m1 healthy 1 && load 2
}
fault_membership.learner() {
  member 0 --initial-cluster "m0=$(peer 0)"
  await 60 'the addition of m1' add_learner 1
  member 1 --initial-cluster "m0=$(peer 0),m1=$(peer 1)" --initial-cluster-state existing
  sleep 7 && ! add_learner 2
}
add_voter() { post 0 cluster/member/add "{\"peerURLs\":[\"$(peer "$1")\"]}" | jq -e .member.ID >"$case/id"; }
fault_membership.unstarted-voter() { members && await 60 'the addition' add_voter 3 && sleep 45; }
fault_membership.lost-quorum() { member 0 --initial-cluster "m0=$(peer 0)" && await 60 'the addition' add_voter 1 && sleep 45; }
fault_membership.refused-addition() { members && sleep 6 && stop 2 && sleep 3 && ! add_voter 3 && sleep 5 && ! add_voter 3; }
# before 3.6, a leader logs only the refusals that a follower has forwarded to it
fault_membership.refused-promotion() {
  members && await 60 'the addition' add_learner 3
  for _ in 1 2 3; do sleep 2 && post "$(follower)" cluster/member/promote "{\"ID\":$(cat "$case/id")}" >/dev/null; done
}
fault_none.withdrawn-voter() {
  members && await 60 'the addition' add_voter 3 && sleep 8
  post 0 cluster/member/remove "{\"ID\":$(cat "$case/id")}" >/dev/null
  stop 1 && member 1 && await 60 m1 healthy 1 && load 2
}
fault_restarts() {
  members
  for _ in 1 2 3 4; do stop 2 && member 2 && await 60 m2 healthy 2; done
}
fault_near-quota() {
  members --quota-backend-bytes $((16 << 20)) && fill 3500 4000 && sleep 1
  post 0 maintenance/defragment '{}' >/dev/null
}
fault_large-lists() {
  members && fill 20000 4000
  background "$case/load.out" load 15
  local lists=()
  for _ in 1 2 3 4 5 6 7 8; do
    list >/dev/null &
    lists+=($!)
  done
  wait "${lists[@]}" "${started_pids[3]}"
}
fault_slow-disk() { members --election-timeout 5000 && delay_syncs 1200000 && load 15; }
fault_late-heartbeats() { members && delay_syncs 400000 && load 15; }
fault_elections() { members && load 3 && stop "$(leader)" KILL && load 8; }
fault_no-leader() {
  members && load 3
  local first
  first=$(leader)
  stop "$first" KILL && stop $(((first + 1) % 3)) KILL
  wait_s=2 load 20
}
fault_defragmentation() {
  members && fill 50000 4000 && forget
  background "$case/load.out" load 10
  post 0 maintenance/defragment '{}' >/dev/null
  load 2
}
fault_compaction() {
  # one batch for the whole history blocks the backend
  local revision
  members "$batch_flag=10000000"
  rewrite 5000 && forget
  background "$case/load.out" load 10
  revision=$(post 0 maintenance/status '{}' | jq .header.revision)
  post 0 kv/compaction "{\"revision\":$revision,\"physical\":true}" >/dev/null
  load 2
}
fault_quota() { members --quota-backend-bytes $((8 << 20)) && fill 3000 4000 && load 2; }

fault_authentication() {
  members
  post 0 auth/user/add '{"name":"root","password":"secret"}' >/dev/null
  post 0 auth/role/add '{"name":"root"}' >/dev/null
  post 0 auth/user/grant '{"user":"root","role":"root"}' >/dev/null
  post 0 auth/enable '{}' >/dev/null
  curl -s --noproxy '*' -Z --parallel-immediate --parallel-max 40 -d '{"name":"root","password":"secret"}' \
    "$(url 0)/v3beta/auth/authenticate?[1-120]" >/dev/null 2>&1
}
fault_lease-revocations() {
  members
  post 0 lease/grant '{"ID":7,"TTL":600}' >/dev/null
  fill 120000 8 7 && forget
  background "$case/load.out" load 6
  post 0 kv/lease/revoke '{"ID":7}' >/dev/null
  load 3
}
fault_corruption() {
  members
  post 0 maintenance/alarm "{\"action\":\"ACTIVATE\",\"alarm\":\"CORRUPT\",\"memberID\":$(post 1 maintenance/status '{}' | jq .header.member_id)}" >/dev/null
  load 2
}
fault_disk-full() {
  member 0 && member 1
  mkdir "$case/m2"
  # a file system of its own, which needs no root; it has room for two WAL files
  through=(unshare -rm sh -c 'mount -t tmpfs -o size=140m none "$0" && exec "$@"' "$case/m2")
  member 2 && await 60 m2 healthy 2
  fill 6000 4000
  sleep 3
}
fault_disk-error() {
  members
  background "$case/strace.out" timeout 5 strace -f -o /dev/null -e trace=fdatasync -e inject=fdatasync:error=EIO -p "${pid[2]}"
  wait_s=2 load 4
}
fault_damaged-data.wal() { members && load 2 && stop 2 && overwrite "$case"/m2/member/wal/*.wal 600 64 && member 2 && sleep 3; }
fault_damaged-data.database() { members && fill 500 4000 && stop 2 && overwrite "$case/m2/member/snap/db" 8192 400000 && member 2 && sleep 3; }
fault_damaged-data.truncated() { members && fill 500 4000 && stop 2 && truncate -s 64K "$case/m2/member/snap/db" && member 2 && sleep 3; }
fault_damaged-data.no-database() { members --snapshot-count 10 && load 2 && stop 2 && rm "$case/m2/member/snap/db" && member 2 && sleep 3; }
fault_damaged-data.no-log() { members && load 2 && sleep 4 && stop "$(follower | tee "$case/index")" && emptied "$(cat "$case/index")" --initial-cluster-state existing; }
fault_membership-rejected() { members && load 2 && stop 2 && emptied 2; }
fault_cluster-mismatch() { members && stop 2 && emptied 2 --initial-cluster "m2=$(peer 2)"; }
emptied() { rm -r "$case/m$1" && member "$@" && sleep 8; }
fault_certificate-expired() { certificate old 20210101000000Z && tls_members old; }
fault_peer-tls() { certificate foreign 20990101000000Z other && tls_members foreign; }
fault_out-of-files() {
  local fd
  members && prlimit --nofile=64:64 --pid "${pid[2]}"
  (
    for _ in $(seq 80); do exec {fd}<>"/dev/tcp/127.0.0.1/$((port + 2))" && : "$fd"; done
    await 45 'the error' logged 'too many open files'
  )
}
fault_out-of-memory() {
  members && fill 20000 4000 && forget
  prlimit --as="$(awk '/VmSize/ { print $2 * 1024 }' "/proc/${pid[0]}/status")" --pid "${pid[0]}"
  for _ in 1 2 3 4; do background /dev/null list; done
  sleep 6
}
fault_crash() { members && load 2 && stop 2 ABRT && sleep 2; }
fault_bad-configuration.port-in-use() { members && stop 2 && member 2 --listen-client-urls "$(url 0)" && sleep 2; }
fault_bad-configuration.flag() { members && stop 2 && member 2 --heartbeat-interval 5000 && sleep 2; }
fault_bad-configuration.removed-flag() { members && stop 2 && member 2 --experimental-removed && sleep 2; }
fault_bad-configuration.no-certificate() { peer_scheme=https tls_member 0 missing && sleep 2; }
fault_bad-configuration.no-cluster() { member 0 --initial-cluster-state existing && sleep 3; }
fault_bad-configuration.peer-url() { member 0 --initial-advertise-peer-urls "$(url 7)" && sleep 2; }
fault_killed() { members && load 2 && stop "$(follower | tee "$case/index")" KILL && member "$(cat "$case/index")" && sleep 4 && load 2; }
fault_data-locked() { members && member 2 --listen-client-urls "$(url 6)" --listen-peer-urls "$(url 7)" && sleep 13; }
fault_unresolved-name() {
  # no resolver is asked for a name with an empty label
  member 0 --initial-advertise-peer-urls "http://m0..test:$((port + 3))" && sleep 4
}
fault_no-leader.start() { member 0 && sleep 40; }
fault_peers() { members && load 2 && stop "$(follower)" KILL && sleep 35; }
fault_snapshot-failed() {
  members --snapshot-count 100 && stop 2
  fill 2000 4000
  curl -s --noproxy '*' -Z -d '{"key":"YQ=="}' "$(url 0)/v3beta/kv/put?[1-5500]" >/dev/null 2>&1
  forget
  # the snapshot's temporary file cannot be renamed
  through=(strace -f -o /dev/null -e 'trace=/^rename' -e 'inject=/^rename:error=EACCES' timeout 8)
  member 2 && sleep 7
}
fault_clock-drift() {
  # A clock cannot be set for one process, so a stand-in answers the probes of a stopped member.
  members && stop 2
  background /dev/null python3 -c '
import datetime, http.server, json, sys
class Probe(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        now = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(seconds=47)
        self.send_response(200 if self.path.endswith("probing") else 404)
        self.end_headers()
        self.wfile.write(json.dumps({"OK": True, "Now": now.isoformat()}).encode())
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Probe).serve_forever()' $((port + 5))
  await 70 'the warning' logged 'clock (drift|difference)'
}
