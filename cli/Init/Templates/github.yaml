# Validates every change, and shows the plan of each pull request.
# Repository variables: GITOPSKAFKA_URL is the URL of the linux-x64 archive, and GITOPSKAFKA_SHA256 is its checksum.
# The plan needs no cluster. For a live plan, put a read-only kubeconfig in the secret KUBECONFIG_CONTENT.
name: GitOpsKafka

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@df4cb1c069e1874edd31b4311f1884172cec0e10 # v6.0.3
        with:
          persist-credentials: false
          fetch-depth: 0 # The plan reads the base branch.

      - name: Install gitopskafka
        env:
          GITOPSKAFKA_URL: ${{ vars.GITOPSKAFKA_URL }}
          GITOPSKAFKA_SHA256: ${{ vars.GITOPSKAFKA_SHA256 }}
        run: |
          : "${GITOPSKAFKA_URL:?set this repository variable to the URL of the linux-x64 archive}"
          : "${GITOPSKAFKA_SHA256:?set this repository variable to the checksum of the archive}"
          mkdir "$RUNNER_TEMP/gitopskafka"
          cd "$RUNNER_TEMP/gitopskafka"
          curl --fail --silent --show-error --location --output archive.tar.gz "$GITOPSKAFKA_URL"
          echo "$GITOPSKAFKA_SHA256  archive.tar.gz" | sha256sum --check
          tar -xzf archive.tar.gz --strip-components 1
          echo "$PWD" >> "$GITHUB_PATH"

      - name: Validate
        run: gitopskafka validate .

      - name: Plan
        if: github.event_name == 'pull_request'
        env:
          KUBECONFIG_CONTENT: ${{ secrets.KUBECONFIG_CONTENT }}
        run: |
          target="--base=origin/$GITHUB_BASE_REF"
          if [ -n "$KUBECONFIG_CONTENT" ]; then
            (umask 077 && printf '%s\n' "$KUBECONFIG_CONTENT" > "$RUNNER_TEMP/kubeconfig")
            target="--kubeconfig=$RUNNER_TEMP/kubeconfig"
          fi
          # Exit code 1 means that the plan has changes. Exit code 3 means that it meets a condition of --fail-on.
          gitopskafka plan . --source __SOURCE__ "$target" --fail-on denied,blocked,data-loss || [ $? -eq 1 ]
