#!/bin/sh
# Builds the current commit of etcd and the commit that it branched from, and compares them:
#
#   /opt/etcd-bench/docs/nightly/pull-request.sh origin/main [OPTION...]
#
# The options go to etcd-bench run, whose exit code this script returns: 0 for a pass, 10 for a
# regression, and 11 if the comparison is inconclusive. BUILD is the command that creates bin/etcd.
# The clone must not be shallow.
#
# The two commits name different Go versions only if the branch changes the version. That is part of
# the change under test, so each is built with its own, and the script says so.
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
code=0
"$BENCH" run "$PROFILE" --etcd "$base/bin/etcd,$PWD/bin/etcd" "$@" || code=$?

go_of() {
  "$1/bin/etcd" --version 2>/dev/null | sed -n 's/^Go Version: go\([^ -]*\).*/\1/p'
}
base_go=$(go_of "$base")
built_go=$(go_of .)
if [ -n "$base_go" ] && [ -n "$built_go" ] && [ "$base_go" != "$built_go" ]; then
  echo "pull-request.sh: the base was built with Go $base_go and this commit with Go $built_go," >&2
  echo "so the comparison includes the change of Go. To exclude it, set GOTOOLCHAIN=go$built_go." >&2
fi
exit "$code"
