# The runner needs Maven 3.8 or newer, which setup-java does not install. It keeps the results in
# ~/etcd-bench/results, so back that directory up.
#
# Copy this file to .github/workflows/, set runs-on, and create the branch for the charts:
#
#   git switch --orphan gh-pages
#   git commit --allow-empty -m "Create the charts branch"
#   git push origin gh-pages
#   git switch -
name: etcd-bench nightly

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

      - name: Measure
        run: |
          rm -rf tonight gate.xml action
          ./etcd-bench run cluster-size --runs 7 --out tonight

      # Save invalid and interrupted results too, because their reports explain what happened.
      # The workspace is wiped and caches are evicted, so the history is kept outside both.
      - name: Save the result
        if: always()
        run: |
          results=$HOME/etcd-bench/results
          result=$(readlink tonight/latest)
          mkdir -p "$results"
          cp -R "tonight/$result" "$results/"
          echo "RESULTS=$results" >>"$GITHUB_ENV"
          echo "RESULT=tonight/$result" >>"$GITHUB_ENV"

      - name: Decide
        run: |
          # The first five results establish the baseline.
          nights=$(find -H "$RESULTS" -mindepth 2 -maxdepth 2 -name run.json | wc -l)
          if [ "$nights" -gt 5 ]; then
            ./etcd-bench gate --baseline "$RESULTS" --junit gate.xml --markdown "$GITHUB_STEP_SUMMARY" --benchmark-action action "$RESULT"
          else
            message="Not checked: $RESULTS has $nights of 5 baseline results. If it had more, restore them."
            echo "::warning::$message"
            echo "$message" >>"$GITHUB_STEP_SUMMARY"
          fi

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
