#!/bin/sh
# Builds the current commit of etcd and the commit that it branched from, and compares them:
#
#   /opt/etcd-bench/docs/nightly/pull-request.sh origin/main [OPTION...]
#
# The options go to etcd-bench run, whose exit code this script returns. BUILD is the command that
# creates bin/etcd.
set -eu

BENCH=${BENCH:-$(dirname "$(readlink -f "$0")")/../../etcd-bench}
PROFILE=${PROFILE:-regression}
BUILD=${BUILD:-make build}

commit=$(git merge-base "${1:?usage: pull-request.sh BASE_BRANCH [OPTION...]}" HEAD)
shift

base=$(mktemp -d)
git worktree add --quiet --detach "$base" "$commit"
trap 'git worktree remove --force "$base"' EXIT
trap 'exit 130' INT TERM

(cd "$base" && sh -c "$BUILD")
sh -c "$BUILD"
"$BENCH" run "$PROFILE" --etcd "$base/bin/etcd,$PWD/bin/etcd" "$@"
