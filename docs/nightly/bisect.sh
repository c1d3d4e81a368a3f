#!/bin/sh
# Builds the current commit of etcd and compares it with a good binary, for git bisect run:
#
#   git bisect run /opt/etcd-bench/docs/nightly/bisect.sh ../good-etcd [OPTION...]
#
# The options go to etcd-bench run. BUILD is the command that creates bin/etcd.
set -u

BENCH=${BENCH:-$(dirname "$(readlink -f "$0")")/../../etcd-bench}
PROFILE=${PROFILE:-regression}
SKIP=125
ABORT=255

if [ ! -x "${1:-}" ]; then
  echo "usage: bisect.sh GOOD_ETCD_BINARY [OPTION...]" >&2
  exit $ABORT
fi
good=$1
shift

sh -c "${BUILD:-make build}" || exit $SKIP
results=$(mktemp -d) || exit $ABORT
"$BENCH" run "$PROFILE" --etcd "$good,$PWD/bin/etcd" --out "$results" "$@"
case $? in
  0) exit 0 ;;
  10) exit 1 ;;
  1 | 11 | 12 | 13) exit $SKIP ;;
  *) exit $ABORT ;;
esac
