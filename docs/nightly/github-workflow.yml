# Builds etcd from your repository, measures it, and compares the result with earlier nights.
#
# 1. Install etcd-bench on the runner, and whatever your build needs. The job keeps the results in
#    ~/etcd-bench/results, so back that directory up.
# 2. Copy this file to .github/workflows/ in your repository, and set env and runs-on.
# 3. Create the branch for the charts:
#
#      git switch --orphan gh-pages
#      git commit --allow-empty -m "Create the charts branch"
#      git push origin gh-pages
#      git switch -
name: etcd-bench nightly

env:
  # The launcher on the runner.
  BENCH: /opt/etcd-bench/etcd-bench
  # The options that select the etcd under test: --etcd PATH, --etcd-version VERSION, or
  # --endpoints URL,... with the profile writes.
  UNDER_TEST: --etcd bin/etcd
  # The command that creates that binary; "" if there is nothing to build.
  BUILD: make build
  PROFILE: cluster-size
  RUN_OPTIONS: --runs 7

on:
  schedule:
    - cron: "30 2 * * *"
  workflow_dispatch:

permissions:
  contents: write        # github-action-benchmark stores its charts in the gh-pages branch.

concurrency: etcd-bench  # Concurrent runs would distort the results.

jobs:
  measure:
    # Set this to one dedicated runner. GitHub-hosted runners vary, and gate refuses to compare
    # results from different machines (exit code 12).
    runs-on: [self-hosted, bench]
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"

      - name: Build
        run: |
          rm -rf tonight gate.xml action
          sh -c "$BUILD"

      - name: Measure
        id: measure
        run: |
          # The options are unquoted so that they split into words.
          # shellcheck disable=SC2086
          "$BENCH" run "$PROFILE" $UNDER_TEST $RUN_OPTIONS --out tonight

      # Save invalid and interrupted results too, because their reports explain what happened.
      # The workspace is wiped and caches are evicted, so the history is kept outside both.
      - name: Save the result
        if: always() && steps.measure.outcome != 'skipped'
        run: |
          results=$HOME/etcd-bench/results
          result=$(readlink tonight/latest)
          mkdir -p "$results"
          cp -R "tonight/$result" "$results/"
          echo "RESULTS=$results" >>"$GITHUB_ENV"
          echo "RESULT=tonight/$result" >>"$GITHUB_ENV"

      # A regression or an invalid result fails the job. A night without a decision gets a warning.
      - name: Decide
        run: |
          code=0
          "$BENCH" gate --baseline "$RESULTS" --junit gate.xml --markdown "$GITHUB_STEP_SUMMARY" --benchmark-action action "$RESULT" || code=$?
          case $code in
            11) message="There are fewer than five earlier results, or a figure doubled but is too noisy to confirm (exit code 11)." ;;
            12) message="There is no comparable baseline in $RESULTS (exit code 12)." ;;
            *) exit "$code" ;;
          esac
          echo "::warning title=A regression is not ruled out::$message"
          printf '\n> [!WARNING]\n> A regression is not ruled out. %s\n' "$message" >>"$GITHUB_STEP_SUMMARY"

      - uses: actions/upload-artifact@v7
        if: always() && env.RESULT != ''
        with:
          name: etcd-bench
          path: |
            ${{ env.RESULT }}
            gate.xml

      # Use this action only for charts. It compares single values, so leave alerts to gate.
      - uses: benchmark-action/github-action-benchmark@v1
        if: always() && hashFiles('action/benchmark-action-bigger.json') != ''
        with:
          name: etcd throughput
          tool: customBiggerIsBetter
          output-file-path: action/benchmark-action-bigger.json
          github-token: ${{ secrets.GITHUB_TOKEN }}
          auto-push: true

      - uses: benchmark-action/github-action-benchmark@v1
        if: always() && hashFiles('action/benchmark-action-smaller.json') != ''
        with:
          name: etcd latency
          tool: customSmallerIsBetter
          output-file-path: action/benchmark-action-smaller.json
          github-token: ${{ secrets.GITHUB_TOKEN }}
          auto-push: true
