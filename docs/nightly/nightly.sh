#!/bin/sh
# Runs a profile, compares the result with the last ten, and reports the decision by mail and exit
# code. The first five results only establish the baseline. Example crontab entry:
#
#   30 2 * * *  UNDER_TEST='--etcd /opt/mine/etcd' MAIL_TO=team@example.org /opt/etcd-bench/docs/nightly/nightly.sh
#
# These variables change the defaults below:
#
#   BENCH                      the launcher
#   UNDER_TEST                 the options that select the etcd under test: --etcd PATH,
#                              --etcd-version VERSION, or --endpoints URL,... with the profile
#                              writes. Without them, the job measures a stock release of etcd.
#   PROFILE                    the profile to run
#   RESULTS, REPORTS           the directories for the results and for the latest report
#   RUN_OPTIONS, GATE_OPTIONS  additional options
#   MAIL_TO                    the recipient of notifications, which need `mail`
set -u

BENCH=${BENCH:-$(dirname "$(readlink -f "$0")")/../../etcd-bench}
UNDER_TEST=${UNDER_TEST:-}
PROFILE=${PROFILE:-cluster-size}
# Service managers may not set HOME.
export HOME="${HOME:-$(getent passwd "$(id -u)" | cut -d : -f 6)}"
RESULTS=${RESULTS:-$HOME/etcd-bench/results}
REPORTS=${REPORTS:-$HOME/etcd-bench/reports}
RUN_OPTIONS=${RUN_OPTIONS:---runs 7}
GATE_OPTIONS=${GATE_OPTIONS:-}
MAIL_TO=${MAIL_TO:-}

mkdir -p "$RESULTS" "$REPORTS" || exit 1

# Concurrent runs would distort the results. Exit instead of queuing behind a run that hangs.
exec 9>"$RESULTS/.lock"
if ! flock -n 9; then
  echo "another nightly run is still in progress" >&2
  exit 1
fi

# Remove the previous decision so that it is not mistaken for this one.
rm -f "$REPORTS/gate.xml"

notify() {
  echo "$1; see $REPORTS/last.txt" >&2
  if [ -n "$MAIL_TO" ]; then
    mail -s "etcd-bench: $1" "$MAIL_TO" <"$REPORTS/last.txt"
  fi
}

# Some tools copy a link as a directory. Runs cannot move that, so gate would check an old result.
if [ -e "$RESULTS/latest" ] && [ ! -L "$RESULTS/latest" ]; then
  echo "Remove $RESULTS/latest, so that the next run can create it as a link." >"$REPORTS/last.txt"
  notify "$RESULTS/latest is not a link"
  exit 1
fi

# The options are unquoted so that they split into words.
# shellcheck disable=SC2086
"$BENCH" run "$PROFILE" $UNDER_TEST --out "$RESULTS" $RUN_OPTIONS >"$REPORTS/last.txt" 2>"$REPORTS/last.err"
code=$?
case $code in
  0) ;;
  13) notify "the result is invalid"; exit 13 ;;
  *) cat "$REPORTS/last.err" >>"$REPORTS/last.txt"; notify "the run failed with exit code $code"; exit $code ;;
esac

nights=$(find -H "$RESULTS" -mindepth 2 -maxdepth 2 -name run.json | wc -l)
if [ "$nights" -le 5 ]; then
  echo "collected $nights of 5 baseline results"
  exit 0
fi

# shellcheck disable=SC2086
"$BENCH" gate --baseline "$RESULTS" $GATE_OPTIONS --junit "$REPORTS/gate.xml" "$RESULTS/latest" \
  >"$REPORTS/last.txt" 2>"$REPORTS/last.err"
code=$?
cat "$REPORTS/last.err" >>"$REPORTS/last.txt"
case $code in
  0) head -n 1 "$REPORTS/last.txt" ;;
  10) notify "performance regression or too many errors" ;;
  11) notify "inconclusive" ;;
  12) notify "not comparable with the baseline" ;;
  13) notify "the result is invalid" ;;
  *) notify "gate failed with exit code $code" ;;
esac
exit $code
