# Runs the soak tier every night, in shards of less than an hour. See docs/testing.md.
name: soak

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions: {}

concurrency:
  group: ${{ github.workflow }}

defaults:
  run:
    shell: bash

env:
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  DOTNET_NOLOGO: "1"

jobs:
  soak:
    runs-on: ${{ vars.SOAK_RUNNER || 'ubuntu-24.04' }}
    # test.sh installs the test servers on Debian 12. The Kubernetes nodes need privileges, and their container engines
    # need a volume, because overlay file systems cannot be nested.
    container:
      image: debian:12
      options: --init --privileged
      volumes: [/var/lib/gitopskafka-nodes]
    timeout-minutes: 90
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24]
    steps:
      - name: Install system packages
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates curl git iproute2 libicu72 openjdk-17-jdk-headless \
            openssh-client procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@df4cb1c069e1874edd31b4311f1884172cec0e10 # v6.0.3
        with:
          fetch-depth: 0 # The upgrade tests build earlier releases.
          persist-credentials: false
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      - name: Run the shard
        timeout-minutes: 80
        env:
          GITOPSKAFKA_CHAOS_SEED: ${{ github.run_number }}
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: ./test.sh soak --shard "$SHARD"
      - name: Check that no test with pods was skipped
        if: ${{ vars.SOAK_RUNNER && hashFiles('artifacts/test-results/EndToEnd.trx') }}
        run: |
          read -r _ _ skipped < <(awk -v mode=count -f tests/runner/trx.awk artifacts/test-results/EndToEnd.trx)
          if ((skipped)); then
            echo "::error::The runner skipped $skipped tests with pods. The output of the shard lists the reasons."
            exit 1
          fi
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        if: ${{ !cancelled() }}
        with:
          name: test-results-${{ matrix.shard }}
          path: |
            artifacts/test-results
            artifacts/chaos
            artifacts/crash-sweep
            artifacts/generated-histories
            artifacts/replays
