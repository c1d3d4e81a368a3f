# Runs the checks that every change must pass. CONTRIBUTING.md describes them.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  run:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        # together, all steps of .ci/run; on one machine, they would disturb each other's members
        include:
          - name: lint
            steps: shellcheck format checkstyle lint api
          - name: tests
            steps: package system-quick first-tier terminal
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      # .ci/run installs Debian's packages, and its tests take etcd from them
      image: debian:12
      # tests wait for killed members to disappear, which needs an init process to reap them
      options: --init
    steps:
      # without git, the checkout would be an archive without history
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates

      - uses: actions/checkout@v6
        with:
          # the compatibility check builds the release's commit
          fetch-depth: 0
          persist-credentials: false

      - name: Run the checks
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run install ${{ matrix.steps }}

      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-and-test-reports-${{ matrix.name }}
          path: target/ci
