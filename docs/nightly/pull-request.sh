#!/bin/sh
# Builds the current commit of etcd and the commit that it branched from, and compares them:
#
#   /opt/etcd-bench/docs/nightly/pull-request.sh origin/main [OPTION...]
#
# The options go to etcd-bench run, whose exit code this script returns: 0 for a pass, 10 for a
# regression, and 11 if the comparison is inconclusive. BUILD is the command that creates bin/etcd.
# The clone must not be shallow.
set -eu

BENCH=${BENCH:-$(dirname "$(readlink -f "$0")")/../../etcd-bench}
PROFILE=${PROFILE:-regression}
BUILD=${BUILD:-make build}

branch=${1:?usage: pull-request.sh BASE_BRANCH [OPTION...]}
shift
if ! commit=$(git merge-base "$branch" HEAD); then
  echo "pull-request.sh: cannot find the commit at which HEAD branched from $branch." >&2
  echo "It needs that branch and the full history: set 'fetch-depth: 0' for actions/checkout," >&2
  echo "or run 'git fetch --unshallow origin \"+refs/heads/*:refs/remotes/origin/*\"'." >&2
  exit 2
fi

base=$(mktemp -d)
git worktree add --quiet --detach "$base" "$commit"
trap 'git worktree remove --force "$base"' EXIT
trap 'exit 130' INT TERM

(cd "$base" && sh -c "$BUILD")
sh -c "$BUILD"
"$BENCH" run "$PROFILE" --etcd "$base/bin/etcd,$PWD/bin/etcd" "$@"
