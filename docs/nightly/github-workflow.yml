# Copy to .github/workflows/, change what is marked, and make the branch gh-pages once, as
# docs/guides/nightly.md shows.
name: etcd-bench nightly

on:
  schedule:
    - cron: "30 2 * * *"
  workflow_dispatch:

permissions:
  contents: write        # github-action-benchmark keeps its chart in the branch gh-pages

concurrency: etcd-bench  # two runs at a time would measure each other

jobs:
  measure:
    # change: one machine of your own. Machines that GitHub lends differ from night to night, and
    # the gate then refuses to compare them (exit code 12).
    runs-on: [self-hosted, bench]
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4

      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "17"

      # the nights before
      - uses: actions/cache/restore@v4
        with:
          path: results
          key: etcd-bench-${{ github.run_id }}
          restore-keys: etcd-bench-

      - name: Measure
        run: |
          rm -rf tonight gate.xml action
          ./etcd-bench run cluster-size --runs 7 --out tonight

      # also of a run that is not valid, or that was stopped: its report says why
      - name: Keep
        if: always()
        run: |
          result=$(readlink tonight/latest)
          mkdir -p results
          mv "tonight/$result" results/
          echo "RESULT=results/$result" >>"$GITHUB_ENV"

      - name: Decide
        run: |
          # the first five tell how much nights differ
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

      # charts over time; it compares single numbers, so it must not decide: that is the gate's work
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
