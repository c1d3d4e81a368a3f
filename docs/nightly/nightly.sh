#!/bin/sh
# Measures etcd, and reports the decision by mail and exit code. Example crontab entry:
#
#   30 2 * * *  REFERENCE=/opt/released/etcd UNDER_TEST='--etcd /opt/mine/etcd' MAIL_TO=team@example.org /opt/etcd-bench/docs/nightly/nightly.sh
#
# With a reference, both builds are loaded at the same time, and the first night decides. Without
# one, the result is compared with earlier ones, and the first five only establish the baseline. A
# loss then fails every night, until it ends or you run the gate --accept command in the mail.
#
# These variables change the defaults below:
#
#   BENCH                      the launcher
#   REFERENCE                  the etcd binary to compare with; replace it to accept a change
#   UNDER_TEST                 the options that select the etcd under test. With a reference, they
#                              begin with --etcd PATH. Otherwise they can also be --etcd-version
#                              VERSION, or --endpoints URL,... with the profile writes; without
#                              any, the job measures a stock release of etcd.
#   PROFILE                    the profile to run
#   RESULTS, REPORTS           the directories for the results and for the latest reports. Pairs
#                              are kept in RESULTS/pairs.
#   RUN_OPTIONS, GATE_OPTIONS  additional options
#   MAIL_TO                    the recipient of notifications, which need `mail`
set -u

BENCH=${BENCH:-$(dirname "$(readlink -f "$0")")/../../etcd-bench}
REFERENCE=${REFERENCE:-}
UNDER_TEST=${UNDER_TEST:-}
# Service managers may not set HOME.
export HOME="${HOME:-$(getent passwd "$(id -u)" | cut -d : -f 6)}"
RESULTS=${RESULTS:-$HOME/etcd-bench/results}
REPORTS=${REPORTS:-$HOME/etcd-bench/reports}
GATE_OPTIONS=${GATE_OPTIONS:-}
MAIL_TO=${MAIL_TO:-}
if [ -n "$REFERENCE" ]; then
  PROFILE=${PROFILE:-regression}
  RUN_OPTIONS=${RUN_OPTIONS:-}
  history=$RESULTS/pairs
else
  PROFILE=${PROFILE:-cluster-size}
  RUN_OPTIONS=${RUN_OPTIONS:---runs 7}
  history=$RESULTS
fi

mkdir -p "$history" "$REPORTS" || exit 1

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

# Reports a run that left nothing to judge, with the end of each log of a member that did not start.
fail() {
  cat "$REPORTS/last.err" >>"$REPORTS/last.txt"
  find -H "$history" -newer "$RESULTS/.started" -type f -path '*Z-*/members/*' -exec tail -v -n 40 {} + >>"$REPORTS/last.txt"
  notify "the run failed with exit code $1"
  exit "$1"
}

# Some tools copy a link as a directory. Runs cannot move that, so gate would check an old result.
if [ -e "$history/latest" ] && [ ! -L "$history/latest" ]; then
  echo "Remove $history/latest, so that the next run can create it as a link." >"$REPORTS/last.txt"
  notify "$history/latest is not a link"
  exit 1
fi

# The options are unquoted so that they split into words.
# shellcheck disable=SC2086
case ${REFERENCE:+paired}:$UNDER_TEST in
  :*) set -- $UNDER_TEST ;;
  paired:--etcd[\ =]*) set -- --etcd "$REFERENCE",${UNDER_TEST#--etcd?} ;;
  *)
    echo "Name tonight's binary, as in UNDER_TEST='--etcd /opt/mine/etcd', or unset REFERENCE." >"$REPORTS/last.txt"
    notify "REFERENCE needs a binary to compare with"
    exit 2
    ;;
esac

touch "$RESULTS/.started"
# shellcheck disable=SC2086
"$BENCH" run "$PROFILE" "$@" --out "$history" $RUN_OPTIONS >"$REPORTS/last.txt" 2>"$REPORTS/last.err"
code=$?
case ${REFERENCE:+paired}:$code in
  # gate repeats the decision on a pair, and also writes the JUnit file.
  *:0 | paired:10 | paired:11 | paired:13) ;;
  :10) notify "a target was missed"; exit 10 ;;
  :11) notify "a target could not be checked"; exit 11 ;;
  :13) notify "the result is invalid"; exit 13 ;;
  *) fail $code ;;
esac

"$BENCH" trend "$history" --html "$REPORTS/trend.html" --fail-on-regression >"$REPORTS/trend.txt" 2>"$REPORTS/trend.err"
lasting=$?

nights=$(find -H "$RESULTS" -mindepth 2 -maxdepth 2 -name run.json | wc -l)
if [ -z "$REFERENCE" ] && [ "$nights" -le 5 ]; then
  echo "collected $nights of 5 baseline results"
  exit 0
fi

# The baseline of a pair is its own reference, so a new version number restarts nothing.
# shellcheck disable=SC2086
"$BENCH" gate --baseline "$history" $GATE_OPTIONS --junit "$REPORTS/gate.xml" "$history/latest" \
  >"$REPORTS/last.txt" 2>"$REPORTS/last.err"
code=$?
decision=$(head -n 1 "$REPORTS/last.txt")
decision=${decision%.}
# Of the trend, only a lasting loss adds to the decision. Its first paragraph says when that began.
{
  cat "$REPORTS/last.err"
  printf '\nPage: %s\n' "$REPORTS/trend.html"
  cat "$REPORTS/trend.err"
  [ $lasting -ne 10 ] || sed '/^$/q' "$REPORTS/trend.txt"
} >>"$REPORTS/last.txt"
case $code in
  0) problem= ;;
  # Without a baseline, gate prints no decision, and only a target can fail.
  10) problem=${decision:-a target was missed} ;;
  11) problem=${decision:-inconclusive} ;;
  12) problem="not comparable with the baseline" ;;
  13) problem="the result is invalid" ;;
  *) problem="gate failed with exit code $code" ;;
esac

# A new etcd version restarts the baseline, so only trend finds a loss that arrives with it. An
# alarm lasts until it is accepted, so the limits are stricter than the defaults.
if [ -z "$REFERENCE" ] && [ $code -ne 10 ]; then
  "$BENCH" trend "$RESULTS" --p-value 0.00001 --min-change 15 --metrics qps,latency.p50,cpu,memory.resident --fail-on-regression >"$REPORTS/lasting.txt" 2>&1
  if [ $? -eq 10 ]; then
    problem="lasting loss${problem:+; $problem}"
    { cat "$REPORTS/lasting.txt"; printf '\nTonight against its own baseline:\n'; cat "$REPORTS/last.txt"; } >"$REPORTS/last.new"
    mv "$REPORTS/last.new" "$REPORTS/last.txt"
    code=10
  fi
fi

if [ -n "$problem" ]; then notify "$problem"; else head -n 1 "$REPORTS/last.txt"; fi
exit $code
