# Builds etcd from your repository, and compares it with a reference build that is loaded at the
# same time. Without a reference, it compares the result with earlier nights.
#
# Use a private repository. In a public one, such as a fork of etcd, a stranger's pull request can
# run code on your runner. GitHub also turns the schedule off in a new fork, and in a public
# repository that has been idle for 60 days.
#
# 1. Install etcd-bench on the runner, and whatever your build needs. The job keeps the results in
#    ~/etcd-bench/results, so back that directory up.
# 2. Copy this file to .github/workflows/ on the default branch, because GitHub ignores schedules on
#    other branches. Set env and runs-on.
# 3. Tag the reference. To accept a change later, move the tag with the same commands:
#
#      git tag --force bench-reference COMMIT
#      git push --force origin bench-reference
#
#    Without a reference, change permissions to contents: write, and create the charts' branch:
#
#      git switch --orphan gh-pages
#      git commit --allow-empty -m "Create the charts branch"
#      git push origin gh-pages
#      git switch -
#
#    A loss then fails every night until it ends or you accept it. To accept it, run the command in
#    the job's summary on the runner, or start the workflow by hand with that result's name.
name: etcd-bench nightly

env:
  # The launcher on the runner.
  BENCH: /opt/etcd-bench/etcd-bench
  # The branch to measure, such as release-3.5; "" for the branch that the workflow runs on.
  BRANCH: ""
  # The Git tag or commit to compare with; "" to compare with earlier nights.
  REFERENCE: bench-reference
  # The options that select the etcd under test: --etcd PATH, with a path in the repository. Without
  # a reference, also --etcd-version VERSION, or --endpoints URL,... with the profile writes.
  UNDER_TEST: --etcd bin/etcd
  # The command that creates that binary; "" if there is nothing to build.
  BUILD: make build
  # "" selects regression with a reference, and otherwise cluster-size with --runs 7.
  PROFILE: ""
  RUN_OPTIONS: ""

on:
  schedule:
    - cron: "30 2 * * *"
  workflow_dispatch:
    inputs:
      accept:
        description: Without a reference, a failed result to accept as the new baseline, such as 20260131T023000Z-cluster-size
        type: string

permissions:
  contents: read         # Without a reference, write: the charts are pushed to the gh-pages branch.

concurrency: etcd-bench  # Concurrent runs would distort the results.

jobs:
  measure:
    # Set this to one runner that keeps its files. Without a reference it must be dedicated, because
    # gate refuses to compare results from different machines (exit code 12).
    runs-on: [self-hosted, bench]
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          ref: ${{ env.BRANCH }}
          fetch-depth: 0   # The reference is an earlier commit.

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"

      - name: Build
        run: |
          rm -rf tonight gate.xml action trend.html trend.txt
          if [ -n "$REFERENCE" ]; then
            if ! commit=$(git rev-parse --verify --quiet "$REFERENCE^{commit}"); then
              echo "::error::REFERENCE is $REFERENCE, which is not a tag or commit of this repository. Create or fetch it, or set REFERENCE to nothing."
              exit 2
            fi
            # etcd's build script would choose the Go version of each commit. Unlike GOTOOLCHAIN,
            # GO_VERSION leaves BUILD free to select another compiler with FORCE_HOST_GO.
            if [ -f .go-version ] && [ -z "${GO_VERSION:-}" ]; then
              GO_VERSION=$(cat .go-version)
              export GO_VERSION
            fi
            # Inside the workspace, Go would use tonight's go.work for the reference too.
            reference=$HOME/etcd-bench/reference
            rm -rf "$reference"
            git clone --quiet --shared --no-checkout . "$reference"
            git -C "$reference" checkout --quiet --detach "$commit"
            (cd "$reference" && sh -c "$BUILD")
          fi
          sh -c "$BUILD"
          # A build without etcd's script, such as a plain go build, ignores GO_VERSION.
          if [ -n "$REFERENCE" ]; then
            binary=${UNDER_TEST#--etcd }
            go_of() { "$1/${binary%% *}" --version 2>/dev/null | sed -n 's/^Go Version: //p'; }
            if [ "$(go_of "$reference")" != "$(go_of .)" ]; then
              echo "::warning::The reference was built with $(go_of "$reference") and tonight's etcd with $(go_of .), so the comparison includes the change of Go. Set GOTOOLCHAIN in BUILD to use one version."
            fi
          fi

      - name: Measure
        id: measure
        env:
          ACCEPT: ${{ inputs.accept }}
        run: |
          if [ -n "${ACCEPT:-}" ]; then
            "$BENCH" gate --accept "$HOME/etcd-bench/results${REFERENCE:+/pairs}/$ACCEPT"
          fi
          binary=${UNDER_TEST#--etcd }
          # The options are unquoted so that they split into words.
          # shellcheck disable=SC2086
          case ${REFERENCE:+paired}:$UNDER_TEST in
            :*) set -- "${PROFILE:-cluster-size}" $UNDER_TEST ${RUN_OPTIONS:---runs 7} ;;
            paired:--etcd" "[!/]*) set -- "${PROFILE:-regression}" --etcd "$HOME/etcd-bench/reference/"${binary%% *},$binary $RUN_OPTIONS ;;
            *) echo "::error::With a REFERENCE, UNDER_TEST must be --etcd and a path in the repository."; exit 2 ;;
          esac
          code=0
          "$BENCH" run "$@" --out tonight || code=$?
          # gate reports an invalid result or the verdict on a pair, and also writes the summary.
          case ${REFERENCE:+paired}:$code in
            *:0 | *:13 | paired:10 | paired:11) ;;
            *) exit "$code" ;;
          esac

      # Save invalid and interrupted results too, because their reports explain what happened.
      # The workspace is wiped and caches are evicted, so the history is kept outside both.
      - name: Save the results
        if: always() && steps.measure.outcome != 'skipped'
        run: |
          results=$HOME/etcd-bench/results${REFERENCE:+/pairs}
          mkdir -p "$results"
          echo "RESULTS=$results" >>"$GITHUB_ENV"
          if [ -L tonight/latest ]; then
            echo "RESULT=tonight/$(readlink tonight/latest)" >>"$GITHUB_ENV"
            rm tonight/latest
          fi
          for file in tonight/*/run.json; do
            if [ -f "$file" ]; then cp -R "${file%/*}" "$results/"; fi
          done

      - name: Draw the trend
        run: |
          "$BENCH" trend "$RESULTS" --html trend.html >trend.txt 2>&1 || echo "::warning::There is no trend page."
          cat trend.txt

      # Only a pair that passes leaves the job green. Without a reference, a night that cannot be
      # decided gets a warning instead, because that is normal while the baseline is collected.
      - name: Decide
        run: |
          if [ -n "$REFERENCE" ]; then
            set -- --baseline tonight/*-a
          else
            set -- --baseline "$RESULTS" --benchmark-action action
          fi
          code=0
          "$BENCH" gate "$@" --junit gate.xml --markdown "$GITHUB_STEP_SUMMARY" "$RESULT" || code=$?
          { printf '\n## Trend\n\n'; sed 's/^/    /' trend.txt || true; } >>"$GITHUB_STEP_SUMMARY"
          # A new etcd version restarts the baseline, so only trend finds a loss that arrives with
          # it. An alarm lasts until it is accepted, so the limits are stricter than the defaults.
          if [ -z "$REFERENCE" ] && [ "$code" -ne 10 ]; then
            lasting=0
            "$BENCH" trend "$RESULTS" --p-value 0.00001 --min-change 15 --metrics qps,latency.p50,cpu,memory.resident --fail-on-regression >lasting.txt || lasting=$?
            if [ "$lasting" -eq 10 ]; then
              cat lasting.txt
              echo "::error title=Lasting loss::A figure is at least 15% worse than it was. See the summary."
              { printf '\n## Lasting loss\n\n'; sed 's/^/    /' lasting.txt; } >>"$GITHUB_STEP_SUMMARY"
              exit 10
            fi
          fi
          case ${REFERENCE:+paired}:$code in
            :11) message="The result is suspicious, or there is too little data to check it (exit code 11)." ;;
            :12) message="There is no comparable baseline in $RESULTS (exit code 12)." ;;
            *) exit "$code" ;;
          esac
          echo "::warning title=A regression is not ruled out::$message"
          printf '\n> [!WARNING]\n> A regression is not ruled out. %s\n' "$message" >>"$GITHUB_STEP_SUMMARY"

      # If a build did not start, its log is in tonight/*/members.
      - uses: actions/upload-artifact@v7
        if: always() && steps.measure.outcome != 'skipped'
        with:
          name: etcd-bench
          path: |
            tonight
            gate.xml

      - uses: actions/upload-artifact@v7
        if: always() && hashFiles('trend.html') != ''
        with:
          path: trend.html
          archive: false

      # Use this action only for charts of nights without a reference. It compares single values, so
      # leave alerts to gate.
      - uses: benchmark-action/github-action-benchmark@v1
        if: always() && hashFiles('action/benchmark-action-bigger.json') != ''
        with:
          name: etcd throughput
          tool: customBiggerIsBetter
          output-file-path: action/benchmark-action-bigger.json
          ref: ${{ env.BRANCH }}
          github-token: ${{ secrets.GITHUB_TOKEN }}
          auto-push: true

      - uses: benchmark-action/github-action-benchmark@v1
        if: always() && hashFiles('action/benchmark-action-smaller.json') != ''
        with:
          name: etcd latency
          tool: customSmallerIsBetter
          output-file-path: action/benchmark-action-smaller.json
          ref: ${{ env.BRANCH }}
          github-token: ${{ secrets.GITHUB_TOKEN }}
          auto-push: true
