# The label of the dedicated runner in docs/nightly/github-workflow.yml.
self-hosted-runner:
  labels: [bench]
