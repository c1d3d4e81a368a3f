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
      - uses: actions/checkout@v4

      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "17"

      # Restore earlier results.
      - uses: actions/cache/restore@v4
        with:
          path: results
          key: etcd-bench-${{ github.run_id }}
          restore-keys: etcd-bench-

      - name: Measure
        run: |
          rm -rf tonight gate.xml action
          ./etcd-bench run cluster-size --runs 7 --out tonight

      # Save invalid and interrupted results too, because their reports explain what happened.
      - name: Save the result
        if: always()
        run: |
          result=$(readlink tonight/latest)
          mkdir -p results
          mv "tonight/$result" results/
          echo "RESULT=results/$result" >>"$GITHUB_ENV"

      - name: Decide
        run: |
          # The first five results establish the baseline.
          if [ "$(find results -mindepth 2 -maxdepth 2 -name run.json | wc -l)" -gt 5 ]; then
            ./etcd-bench gate --baseline results --junit gate.xml --markdown "$GITHUB_STEP_SUMMARY" --benchmark-action action "$RESULT"
          fi

      - uses: actions/upload-artifact@v4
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

      - uses: actions/cache/save@v4
        if: always()
        with:
          path: results
          key: etcd-bench-${{ github.run_id }}
