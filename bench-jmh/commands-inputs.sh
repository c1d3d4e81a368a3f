# shellcheck shell=bash disable=SC2154 # variables of commands
# Sourced by commands: generates its inputs in the current directory, from real results and logs.

resources=$home/bench-cli/src/test/resources

# input GENERATOR SIZE: prints the path of an input. Unless that exists, calls GENERATOR SIZE PATH.
input() {
  local path=inputs/$1-$2
  [ "$1" != table ] || path+=.csv
  if [ ! -e "$path" ]; then
    rm -rf "$path.partial"
    mkdir -p inputs
    "$1" "$2" "$path.partial" >&2 || return
    mv "$path.partial" "$path"
    # writeback would disturb the measurement
    sync -f inputs
  fi
  echo "$path"
}

# Two tests with this many runs, measured by the release, so that both launchers can read them.
real_pair() {
  cat >inputs/nightly.yaml <<YAML
pairing: side-by-side
members: 1
runs: $1
load: "8/96"
generator-warmup: 0s
warmup: { iterations: 1, requests: 100 }
measurement: { iterations: 1, requests: 1000 }
scenarios: [{ operation: put }, { operation: range }]
YAML
  local etcd=${ETCD_BENCH_ETCD:-${ETCD_BENCH_CACHE:-$HOME/.cache/etcd-bench}/etcd/3.5.30/etcd} code=0
  "${launchers[release]}" run inputs/nightly.yaml -q --etcd "$etcd,$etcd" --out "$2" >/dev/null || code=$?
  [[ $code =~ ^(0|10|11)$ ]]
}

# Prints this many consecutive days.
days() { seq -f '2000-01-01 + %.0f days' "$1" | date -u -f - +%F; }

# A pair for each night. Throughput and CPU time vary by 3%, and the build loses 10% in the last third.
nights() {
  local pair side id
  pair=$(input real_pair 3) || return
  for side in a b; do
    id=$(basename "$pair"/*-$side)
    days "$1" | tr -d - | sed "s|.*|$2/&${id:8}|" | xargs mkdir -p
    days "$1" | awk -v dir="$2" -v id="$id" -v side=$side -v count="$1" '
      function scaled(line, factor, format,  number) {
        match(line, /[0-9.]+[,}]+$/)
        number = substr(line, RSTART)
        return substr(line, 1, RSTART - 1) sprintf(format, number * factor) substr(number, match(number, /[,}]/))
      }
      NR == FNR {
        lines[n = NR] = $0
        if (/^ *"(okPerSec|windowNs|cpu|scheduler_cpu_seconds_total)": .*,$/) figure[n] = $1
        else if (/"20[0-9-]+T[0-9]/) dated[n] = 1
        next
      }
      FNR == 1 { srand(side == "a") }
      {
        cost = exp(0.03 * sqrt(-2 * log(1 - rand())) * cos(6.2832 * rand()))
        if (side == "b" && FNR > count * 2 / 3) cost *= 1.1
        stamp = $0
        gsub(/-/, "", stamp)
        file = dir "/" stamp substr(id, 9) "/run.json"
        for (i = 1; i <= n; i++) {
          line = lines[i]
          if (i in dated) {
            gsub(/"20[0-9][0-9]-[0-9][0-9]-[0-9][0-9]T/, "\"" $0 "T", line)
            sub("\"" substr(id, 1, 9), "\"" stamp "T", line)
          } else if (i in figure) {
            line = scaled(line, figure[i] ~ /okPerSec/ ? 1 / cost : cost, figure[i] ~ /Ns/ ? "%.0f" : "%.6f")
          }
          print line >file
        }
        close(file)
      }' "$pair/$id/run.json" -
  done
}

# A pair whose two tests are repeated with other value sizes.
many_tests() {
  local pair result
  pair=$(input real_pair 3) || return
  for result in "$pair"/*-[ab]; do
    mkdir -p "$2/${result##*/}"
    awk -v copies=$(($1 / 2)) '
      /^  \]/ && inside {
        for (i = 0; i < copies; i++) {
          copy = tests
          gsub(/"valueSizeBytes": 256/, "\"valueSizeBytes\": " 256 + i, copy)
          printf "%s%s\n", copy, i < copies - 1 ? "," : ""
        }
        inside = 0
      }
      inside { tests = tests (tests ? "\n" : "") $0; next }
      /^  "scenarios": \[/ { inside = 1 }
      { print }' "$result/run.json" >"$2/${result##*/}/run.json"
  done
}

# A result of three members under mutual TLS, with each run repeated.
repeated_runs() {
  gzip -dc "$resources/predict/kubeadm-slow-disks.json.gz" | jq --argjson times "$1" \
    '.scenarios[].runs |= [length as $n | range($times) as $i | .[] | .run += $i * $n]' >"$2"
}

# A sweep over 2 cluster sizes, 50 numbers of clients, and value sizes.
table() {
  awk -v rows="$1" 'BEGIN {
    print "members,operation,conns,clients,value_size,latency_mean_ms,qps"
    # the header counts toward the limit of 20,000 lines
    for (i = 0; i < rows - 2; i++) {
      members = i % 2 ? 7 : 3
      clients = 10 * (1 + int(i / 2) % 50)
      size = 64 * (1 + int(i / 100))
      ms = (1 + clients / 20 + size / 4000) * (1 + members / 20) * (0.98 + rand() / 25)
      printf "%d,put,10,%d,%d,%.3f,%.0f\n", members, clients, size, ms, 1000 * clients / ms
    }
  }' >"$2"
}

# Real slow requests on each day, up to this many MiB.
long_log() {
  local log=$resources/recorded/3.6.14/slow-requests.log
  days $((($1 << 20) / $(wc -c <"$log"))) | awk '
    NR == FNR { day = day $0 "\n"; next }
    {
      text = day
      gsub(/"20[0-9][0-9]-[0-9][0-9]-[0-9][0-9]T/, "\"" $0 "T", text)
      printf "%s", text
    }' "$log" - >"$2"
}

# A log that was rotated after every 0.7 MiB. logs reads at most 100 files that name no member.
many_logs() {
  mkdir "$2" && split -d -n "l/$1" --additional-suffix .log "$(input long_log $((7 * $1 / 10)))" "$2/etcd-"
}

# The status of 60 clusters in turn, whose revisions grow.
transcript() {
  awk -v outputs="$1" '{
    for (i = 0; i < outputs; i++) {
      status = $0
      gsub(/192\.0\.2\./, "10." i % 60 ".0.", status)
      gsub(/"(cluster_id|member_id|leader)":/, "&@", status)
      gsub(/@1?[0-9][0-9][0-9]/, 100 + i % 60, status)
      gsub(/90412/, 90412 + i, status)
      gsub(/104233/, 104233 + i, status)
      print "$ etcdctl endpoint status --cluster -w json\n" status
    }
  }' "$resources/evidence/must-gather/etcd_info/endpoint_status.json" >"$2"
}

many_outputs() {
  mkdir "$2" && grep -v '^\$' "$(input transcript "$1")" | split -d -a 5 -l 1 --additional-suffix .json - "$2/status-"
}

# put_keys COUNT: writes keys with values of 258 bytes to the member
put_keys() {
  local first
  for ((first = 0; first < $1; first += 100)); do
    # digits are valid Base64, and L2tleXMv is /keys/
    awk -v first=$first 'BEGIN {
      printf "{\"success\":["
      for (i = 0; i < 100; i++) printf "%s{\"requestPut\":{\"key\":\"L2tleXMv%08d\",\"value\":\"%0344d\"}}", i ? "," : "", first + i, 0
      print "]}"
    }' | curl -sSf --noproxy '*' -o /dev/null -d @- "$member/v3/kv/txn"
  done
}
