# Hook definition for https://pre-commit.com. See docs/guides/ci-checks.md#pre-commit-hook.
- id: gitopskafka-validate
  name: gitopskafka validate
  description: Checks manifests by the rules of the webhook and the reconciler, among all others of the repository.
  entry: gitopskafka validate
  args: [--among, .]
  language: system
  # Matches the files that the reconciler reads: no path segment starts with a dot, and case is ignored.
  files: '(?i)^([^./][^/]*/)*[^./][^/]*\.(ya?ml|json)$'
  # Runs one process for all changed files, so that the rest of the repository is read only once.
  require_serial: true
