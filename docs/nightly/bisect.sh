#!/bin/sh
# Builds the current commit of etcd and compares it with a good binary, for git bisect run:
#
#   git bisect run /opt/etcd-bench/docs/nightly/bisect.sh ../good-etcd [OPTION...]
#
# The options go to etcd-bench run. BUILD is the command that creates bin/etcd.
#
# Each commit is built with the good binary's Go version, unless you set GO_VERSION, GOTOOLCHAIN or
# FORCE_HOST_GO. A commit that needs a newer Go is built with its own, and the script warns of it.
set -u

BENCH=${BENCH:-$(dirname "$(readlink -f "$0")")/../../etcd-bench}
PROFILE=${PROFILE:-regression}
BUILD=${BUILD:-make build}
SKIP=125
ABORT=255

if [ ! -x "${1:-}" ]; then
  echo "usage: bisect.sh GOOD_ETCD_BINARY [OPTION...]" >&2
  exit $ABORT
fi
good=$1
shift

go_of() {
  "$(readlink -f "$1")" --version 2>/dev/null | sed -n 's/^Go Version: go\([^ -]*\).*/\1/p'
}
good_go=$(go_of "$good")

# etcd's build script takes GO_VERSION before the commit's .go-version. GOTOOLCHAIN and
# FORCE_HOST_GO override both.
if [ -n "${GO_VERSION:-}" ] || [ -z "$good_go" ] || [ "$good_go" = "$(cat .go-version 2>/dev/null)" ]; then
  sh -c "$BUILD" || exit $SKIP
elif ! GO_VERSION=$good_go sh -c "$BUILD"; then
  # Skipping would leave every commit after a rise of the version in go.mod untested.
  echo "bisect.sh: the build failed with GO_VERSION=$good_go; trying again without it." >&2
  sh -c "$BUILD" || exit $SKIP
fi

results=$(mktemp -d) || exit $ABORT
"$BENCH" run "$PROFILE" --etcd "$good,$PWD/bin/etcd" --out "$results" "$@"
code=$?

built_go=$(go_of bin/etcd)
if [ -n "$good_go" ] && [ -n "$built_go" ] && [ "$good_go" != "$built_go" ]; then
  echo "bisect.sh: the good binary was built with Go $good_go and this commit with Go $built_go," >&2
  echo "so the comparison includes the change of Go. To exclude it, build the good binary with" >&2
  echo "the Go version of the bad commit, and bisect again." >&2
fi

case $code in
  0) exit 0 ;;
  10) exit 1 ;;
  1 | 11 | 12 | 13) exit $SKIP ;;
  *) exit $ABORT ;;
esac
