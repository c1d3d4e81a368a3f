# shellcheck shell=sh
# Everything that etcd-bench does on a host. Each SSH session sends this file to "sh -s", followed by
# a call of "main". Nothing of it is stored on the host. It needs a POSIX shell and the programs in
# "lease", which coreutils and BusyBox both provide.

# main DIRECTORY RUN FUNCTION [ARGUMENT...]
# DIRECTORY is the user's choice, or empty. RUN names the directory of this connection.
main() {
  export LC_ALL=C
  umask 077
  case $1 in
    '') parent=$HOME base=$HOME/.cache/etcd-bench/ssh ;;
    /*) parent=$1 ;;
    *) parent=$HOME/${1#\~/} ;;
  esac
  [ -z "$1" ] || base=${parent%/}/etcd-bench-$(id -u)
  run=$base/${2:?}
  shift 2
  # login scripts may have printed anything before this line
  printf '\n%s\n' '--- etcd-bench ---'
  "$@"
}

fail() {
  echo "$*" >&2
  exit 1
}

pause() {
  sleep 0.02 2>/dev/null || sleep 1
}

# lease SECONDS: removes the run when stdin ends, or when no line arrives for that long
lease() {
  [ "$(uname -s)" = Linux ] || fail "it runs $(uname -s), but members need Linux"
  for program in awk cat date df find grep sha256sum sleep stat timeout tr; do
    command -v "$program" >/dev/null || fail "the program $program is missing; install it"
  done
  trap '' HUP PIPE
  trap '[ -e "$run/keep" ] || remove "$run" >/dev/null 2>&1; echo released' EXIT
  trap exit INT TERM
  echo connected
  while timeout "$1" sh -c 'read -r _'; do
    [ ! -e "$run/lease" ] || true >"$run/lease"
  done
}

# Prints KEY=VALUE lines, and writes nothing.
facts() {
  echo "arch=$(uname -m)"
  echo "kernel=$(uname -r)"
  echo "boot=$(cat /proc/sys/kernel/random/boot_id)"
  echo "now=$(date +%s)"
  echo "cpus=$(nproc 2>/dev/null || grep -c '^cpu[0-9]' /proc/stat)"
  awk -F ': *' '/^model name/ { print "model=" $2; exit }' /proc/cpuinfo
  awk '/^MemTotal:/ { print "memory=" $2 } /^MemAvailable:/ { print "available=" $2 }' /proc/meminfo
  awk '/^KernelPageSize:/ { print "page=" $2; exit }' /proc/self/smaps 2>/dev/null
  printf 'parent=%s\nrun=%s\n' "$parent" "$run"
  disk_facts
  network_facts
  for process in $(etcd_processes); do
    # both are one file if the process is in this network namespace
    # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
    if [ "/proc/$process/net/dev" -ef /proc/self/net/dev ]; then echo "etcd=$process"; fi
  done
}

etcd_processes() {
  grep -lsx etcd /proc/[0-9]*/comm | awk -F / '{ print $3 }'
}

# shellcheck disable=SC3067 # dash, bash and BusyBox have -O
disk_facts() {
  nearest=$base
  while [ ! -e "$nearest" ] && [ -n "${nearest%/*}" ]; do nearest=${nearest%/*}; done
  if [ ! -d "$parent" ]; then
    echo directory=missing
    return
  elif [ -e "$base" ] && [ ! -O "$base" ]; then
    echo directory=foreign
  elif [ ! -w "$nearest" ]; then
    echo directory=unwritable
  else
    echo directory=usable
  fi
  df -Pk "$nearest" | awk 'NR == 2 { for (i = 2; i <= NF; i++) if ($i ~ /%$/) { print "free=" $(i - 1); exit } }'
  number=$(stat -Lc %d "$nearest")
  number=$(((number >> 8) & 0xfff)):$(((number & 0xff) | ((number >> 12) & 0xfff00)))
  # btrfs has device numbers of its own
  source=$(readlink -f "$(df -P "$nearest" | awk 'NR == 2 { print $1 }')")
  awk -v number="$number" -v name="${source#/dev/}" \
    '$1 ":" $2 == number || $3 == name { print "device=" $3; exit }' /proc/diskstats
  awk -v number="$number" -v type="$(stat -fc %T "$nearest")" \
    '$3 == number { sub(/.* - /, ""); type = $1 } END { print "filesystem=" type }' /proc/self/mountinfo
}

network_facts() {
  # shellcheck disable=SC2086 # client address, client port, server address, server port
  set -- ${SSH_CONNECTION:-}
  echo "connection=${3:-}"
  awk '/32 host LOCAL/ { print "address=" last } { last = $2 }' /proc/net/fib_trie
  [ ! -r /proc/net/if_inet6 ] || awk '$4 != 20 { print "address6=" $1 }' /proc/net/if_inet6
  cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk '$4 == "0A" { sub(/.*:/, "", $2); print "port=" $2 }'
  grep -sH . /sys/class/net/*/speed | awk -F '[/:]' '{ print "speed=" $5 " " $NF }'
}

# Creates the run's directory. Removes runs whose lease has ended without a cleanup, as after a
# reboot, and binaries that have not been used for 30 days.
create() {
  mkdir -p "$base/bin" && mkdir "$run" && true >"$run/lease" || exit
  for old in "$base"/run-*; do
    [ -e "$old/keep" ] || [ -z "$(find "$old/lease" -mmin +5 2>/dev/null)" ] || remove "$old"
  done
  find "$base/bin" -mindepth 1 -maxdepth 1 -mtime +30 -exec rm -rf {} +
}

# store [PATH TEXT]...: writes files in the run's directory
store() {
  while [ $# -gt 0 ]; do
    file=$run/$1
    mkdir -p "${file%/*}" && printf %s "$2" >"$file" || exit
    shift 2
  done
}

# fetch DIRECTORY FILE: prints a file of the newest run that has this directory
fetch() {
  newest=
  for found in "$base"/run-*/"$1"; do
    # shellcheck disable=SC3013 # dash, bash and BusyBox have -nt
    if [ -d "$found" ] && { [ -z "$newest" ] || [ "$found" -nt "$newest" ]; }; then newest=$found; fi
  done
  [ -n "$newest" ] || fail "no run in $base has published its members; all workers need the same hosts and SSH user"
  [ ! -e "$newest/$2" ] || cat "$newest/$2"
}

has_checksum() {
  [ -f "$1" ] && [ "$(sha256sum <"$1")" = "$2  -" ]
}

# cached SHA256: prints whether the cache has an intact binary with this checksum
cached() {
  if has_checksum "$base/bin/$1/etcd" "$1"; then touch "$base/bin/$1" && echo yes; else echo no; fi
}

# accept SHA256: moves an uploaded binary to the cache
accept() {
  has_checksum "$run/upload" "$1" || fail "the copy does not have the SHA-256 checksum $1"
  chmod 700 "$run/upload" && mkdir -p "$base/bin/$1" && mv -f "$run/upload" "$base/bin/$1/etcd"
}

# restore FILE DIRECTORY: makes an uploaded database that of a new member
# cp and cat would clone the file on XFS and btrfs, where each first write to a page then costs more.
restore() {
  mkdir -p "$run/$2/member/snap" && dd if="$run/$1" of="$run/$2/member/snap/db" bs=1048576
}

# etcd would take options from these variables.
clear_environment() {
  for name in $(awk 'BEGIN { for (name in ENVIRON) if (name ~ /^ETCD_[A-Za-z0-9_]*$/) print name }'); do
    unset "$name"
  done
  # etcd 3.4 does not start on these architectures otherwise
  case $(uname -m) in
    aarch64) export ETCD_UNSUPPORTED_ARCH=arm64 ;;
    s390x) export ETCD_UNSUPPORTED_ARCH=s390x ;;
  esac
}

# version SHA256
version() {
  clear_environment
  "$base/bin/$1/etcd" --version
}

# member SHA256 DIRECTORY LOG [NAME=VALUE]... -- ARGUMENT...
# Runs etcd until it ends. Prints its process id, then a line when it listens. LOG is "stream" for
# stderr, or "file" for a member that outlives the connection.
member() {
  etcd=$base/bin/$1/etcd data=$run/$2 log=$3
  shift 3
  [ -e "$run/lease" ] || fail "the directory $run has been removed"
  clear_environment
  # env sets the variables, because export would overwrite those of this script
  [ "$1" = -- ] || set -- env "$@"
  # replace the first -- with the binary
  for word; do
    shift
    if [ "$word" = -- ] && [ -n "$etcd" ]; then word=$etcd etcd=; fi
    set -- "$@" "$word"
  done
  trap '' HUP
  if [ "$log" = stream ]; then
    "$@" </dev/null >&2 &
  else
    "$@" </dev/null >>"$data.log" 2>&1 &
  fi
  pid=$!
  echo "$pid"
  # etcd creates its WAL after opening its ports
  tries=100
  while [ ! -d "$data/member/wal" ] && [ $((tries -= 1)) -gt 0 ] && kill -0 "$pid" 2>/dev/null; do pause; done
  echo listening
  wait "$pid" 2>/dev/null
  code=$?
  [ "$log" = stream ] || tail -n 40 "$data.log" >&2
  exit "$code"
}

# is_member PID DIRECTORY: whether the process is our binary, with its data at or below this path
is_member() {
  case $(tr '\0' ' ' 2>/dev/null <"/proc/$1/cmdline") in
    *"$base/bin/"*"/etcd --name="*" --data-dir=$2"[/\ ]*) ;;
    *) return 1 ;;
  esac
}

# signal NAME PID
signal() {
  ! is_member "$2" "$run" || kill -s "$1" "$2"
}

# members_in DIRECTORY: prints the process IDs of the members with data in the directory
members_in() {
  for process in $(etcd_processes); do
    ! is_member "$process" "$1" || echo "$process"
  done
}

# remove DIRECTORY: kills the members with data in it, and deletes it
remove() {
  # without the lease file, no new member can start
  rm -f "${1:?}/lease"
  tries=250
  while pids=$(members_in "$1") && [ -n "$pids" ] && [ $((tries -= 1)) -gt 0 ]; do
    # shellcheck disable=SC2086 # a list of numbers
    kill -s KILL $pids 2>/dev/null
    pause
  done
  rm -rf "$1"
}

# discard DIRECTORY: like remove, with a path relative to the run's directory
discard() {
  remove "$run/${1:?}"
}

discard_run() {
  remove "$run"
}

# The shortest of five TCP handshakes with $1:$2 in microseconds, less the cost of reading the clock.
# shellcheck disable=SC2016 # bash expands it
HANDSHAKES='
now() { t=${EPOCHREALTIME:-$(date +%s.%6N)}; t=${t/./}; }
best=9999999 idle=9999999
for _ in 1 2 3 4 5; do
  now; a=$t; now; b=$t
  exec 3<>"/dev/tcp/$1/$2" || exit
  now; exec 3>&-
  ((t - b < best)) && best=$((t - b))
  ((b - a < idle)) && idle=$((b - a))
done
echo $((best > idle ? best - idle : 0))'

# reach [ADDRESS PORT]...: prints "INDEX RESULT" for each, in any order. The result is a round trip
# in microseconds, "open" if it could not be timed, "closed", or "unknown" without bash and nc.
reach() {
  index=0
  while [ $# -gt 0 ]; do
    {
      if command -v bash >/dev/null; then
        result=$(BASH_ENV='' timeout 5 bash --norc -c "$HANDSHAKES" bash "$1" "$2" 2>/dev/null) || result=closed
      elif command -v nc >/dev/null; then
        # some builds of BusyBox have no -z
        { timeout 5 nc -z "$1" "$2" || timeout 5 nc -w 2 "$1" "$2"; } >/dev/null 2>&1 && result=open || result=closed
      else
        result=unknown
      fi
      echo "$index $result"
    } </dev/null &
    index=$((index + 1))
    shift 2
  done
  wait
}

# observe DEVICE PORTS: prints the kernel's counters for each line on stdin. PORTS is a regular
# expression of hexadecimal port numbers. See proc(5) for the fields.
observe() {
  device=$1 ports=":($2)\$"
  set --
  for file in uptime stat diskstats net/dev net/tcp net/tcp6; do
    [ ! -r "/proc/$file" ] || set -- "$@" "/proc/$file"
  done
  echo ready
  while read -r _; do
    awk -v device="$device" -v ports="$ports" '
      FILENAME ~ /uptime/ { print "uptime", $1 }
      FILENAME ~ /\/stat/ && $1 == "cpu" { print }
      FILENAME ~ /diskstats/ && $3 == device { printf "disk %s %s %.0f\n", $10, $13, $7 + $11 + $18 + $20 }
      FILENAME ~ /dev/ && FNR > 2 { sub(/:/, " "); print "net", $1, $2, $10 }
      FILENAME ~ /tcp/ && $4 == "01" && $5 != "00000000:00000000" && ($2 ~ ports || $3 ~ ports) {
        print "tcp", $2, $3, $5
      }' "$@"
    echo end
  done
}
