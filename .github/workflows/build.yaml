# Tests every change and builds the files of a release. A tag such as v1.2.3 also signs and publishes them.
# CONTRIBUTING.md lists the variables and secrets that name the registries.
name: build

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]

permissions: {}

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

env:
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  DOTNET_NOLOGO: "1"

jobs:
  test:
    runs-on: ubuntu-24.04
    # test.sh installs the test servers on Debian 12. The init process reaps the servers that the tests stop.
    container:
      image: debian:12
      options: --init
    timeout-minutes: 60
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        tier: [unit, integration]
    steps:
      - name: Install system packages
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates curl git libicu72 openssh-client procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@df4cb1c069e1874edd31b4311f1884172cec0e10 # v6.0.3
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      - name: Run the tests
        env:
          TIER: ${{ matrix.tier }}
        run: |
          # The unit tier uses Helm and Kustomize, but test.sh installs programs only for the other tiers.
          tests/cluster/parts > /dev/null
          ./test.sh "$TIER"
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        if: failure()
        with:
          name: test-results-${{ matrix.tier }}
          path: artifacts/test-results

  # Only this job runs the official images of Kafka and Karapace.
  quick-start:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@df4cb1c069e1874edd31b4311f1884172cec0e10 # v6.0.3
        with:
          path: GitOpsKafka
          persist-credentials: false
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          global-json-file: GitOpsKafka/global.json
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          install_only: true
      - name: Serve a repository with one commit
        run: |
          git config --global user.name "Ada Lovelace"
          git config --global user.email ada@example.com
          cd "$RUNNER_TEMP"
          git init --initial-branch main platform
          echo "# Platform" > platform/README.md
          git -C platform add README.md
          git -C platform commit --message "Create the repository"
          git clone --bare platform git/platform.git
          # Both the runner and the pods reach the runner's address on Docker's bridge.
          address=$(ip -4 -json address show docker0 | jq -er '.[0].addr_info[0].local')
          git daemon --detach --listen="$address" --base-path="$PWD/git" --export-all --enable=receive-pack
          echo "REPOSITORY=git://$address/platform.git" >> "$GITHUB_ENV"
      - run: GitOpsKafka/tests/kind/quick-start "$REPOSITORY"
      - if: failure()
        run: kind export logs --name quick-start logs
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        if: failure()
        with:
          name: quick-start-logs
          path: logs

  # Each image runs on its own hardware, because .NET does not support QEMU.
  image:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    steps:
      - uses: actions/checkout@df4cb1c069e1874edd31b4311f1884172cec0e10 # v6.0.3
        with:
          persist-credentials: false
      - run: hack/release.sh image
      - name: Run the demo, Kustomize and Helm in the image
        env:
          ARCHITECTURE: ${{ matrix.architecture }}
        run: |
          image=gitopskafka:$(hack/release.sh --version)-$ARCHITECTURE
          docker run --rm "$image" /app/gitopskafka.dll demo
          docker run --rm --entrypoint kustomize "$image" version
          docker run --rm --entrypoint helm "$image" version
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: image-${{ matrix.architecture }}
          path: artifacts/release/*.tar.gz
          if-no-files-found: error
          retention-days: 1

  package:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    outputs:
      version: ${{ steps.version.outputs.version }}
    steps:
      - uses: actions/checkout@df4cb1c069e1874edd31b4311f1884172cec0e10 # v6.0.3
        with:
          persist-credentials: false
      - name: Check the version
        id: version
        run: |
          version=$(hack/release.sh --version)
          if [ "$GITHUB_REF_TYPE" = tag ] && [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but Directory.Build.props has version $version." >&2
            exit 1
          fi
          echo "version=$version" >> "$GITHUB_OUTPUT"
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          environment-name: release
          create-args: --override-channels --channel conda-forge kubernetes-helm=4.2.0 syft=1.44.0
          init-shell: none
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: image-*
          merge-multiple: true
          path: artifacts/release
      - run: micromamba run --name release hack/release.sh
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: release
          path: artifacts/release
          if-no-files-found: error
          retention-days: 7

  # The demo loads the native libraries of LibGit2Sharp and librdkafka.
  archive-test:
    needs: package
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runtime: linux-x64, runner: ubuntu-24.04}
          - {runtime: linux-arm64, runner: ubuntu-24.04-arm}
          - {runtime: osx-x64, runner: macos-15-intel}
          - {runtime: osx-arm64, runner: macos-15}
          - {runtime: win-x64, runner: windows-2025}
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - name: Run the demo from the archive
        env:
          NAME: gitopskafka-${{ needs.package.outputs.version }}-${{ matrix.runtime }}
        run: |
          if [ "$RUNNER_OS" = Windows ]; then unzip -q "$NAME.zip"; else tar -xzf "$NAME.tar.gz"; fi
          "./$NAME/kubectl-gitopskafka" demo

  # Only this job has secrets and write permission, and it runs no code from the repository.
  publish:
    if: github.ref_type == 'tag'
    needs: [test, package, archive-test]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: write # Creates the GitHub release.
      id-token: write # Gets the short-lived signing certificates from Sigstore.
      attestations: write # Stores the provenance.
    env:
      VERSION: ${{ needs.package.outputs.version }}
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - run: sha256sum --check checksums.txt
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - name: Attest the provenance of the files
        uses: actions/attest-build-provenance@977bb373ede98d70efdf65b84cb5f73e068dcc2a # v3.0.0
        with:
          subject-path: "*"
      - name: Sign the files
        run: |
          for file in *; do
            cosign sign-blob --yes --bundle "$file.sigstore.json" "$file"
          done
      - name: Push and sign the multi-architecture image
        id: image
        if: vars.IMAGE_REPOSITORY != ''
        env:
          REPOSITORY: ${{ vars.IMAGE_REPOSITORY }}
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          docker login "${REPOSITORY%%/*}" --username "$REGISTRY_USERNAME" --password-stdin <<< "$REGISTRY_PASSWORD"
          for architecture in amd64 arm64; do
            docker load --input "gitopskafka-$VERSION-image-$architecture.tar.gz"
            docker tag "gitopskafka:$VERSION-$architecture" "$REPOSITORY:$VERSION-$architecture"
            docker push "$REPOSITORY:$VERSION-$architecture"
          done
          docker buildx imagetools create --tag "$REPOSITORY:$VERSION" "$REPOSITORY:$VERSION-amd64" "$REPOSITORY:$VERSION-arm64"
          digest=$(docker buildx imagetools inspect "$REPOSITORY:$VERSION" --format '{{json .Manifest}}' | jq -er .digest)
          cosign sign --yes --recursive "$REPOSITORY@$digest"
          echo "digest=$digest" >> "$GITHUB_OUTPUT"
      - name: Attest the provenance of the image
        if: vars.IMAGE_REPOSITORY != ''
        uses: actions/attest-build-provenance@977bb373ede98d70efdf65b84cb5f73e068dcc2a # v3.0.0
        with:
          subject-name: ${{ vars.IMAGE_REPOSITORY }}
          subject-digest: ${{ steps.image.outputs.digest }}
          push-to-registry: true
      - name: Push and sign the chart
        id: chart
        if: vars.CHART_REPOSITORY != ''
        env:
          REPOSITORY: ${{ vars.CHART_REPOSITORY }}
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          helm registry login "${REPOSITORY%%/*}" --username "$REGISTRY_USERNAME" --password-stdin <<< "$REGISTRY_PASSWORD"
          # Cosign and the attestation read Docker's credentials, and not Helm's.
          docker login "${REPOSITORY%%/*}" --username "$REGISTRY_USERNAME" --password-stdin <<< "$REGISTRY_PASSWORD"
          helm push "gitopskafka-$VERSION.tgz" "oci://$REPOSITORY" 2>&1 | tee "$RUNNER_TEMP/push.log"
          digest=$(grep '^Digest: ' "$RUNNER_TEMP/push.log" | cut -d ' ' -f 2)
          cosign sign --yes "$REPOSITORY/gitopskafka@$digest"
          echo "digest=$digest" >> "$GITHUB_OUTPUT"
      - name: Attest the provenance of the chart
        if: vars.CHART_REPOSITORY != ''
        uses: actions/attest-build-provenance@977bb373ede98d70efdf65b84cb5f73e068dcc2a # v3.0.0
        with:
          subject-name: ${{ vars.CHART_REPOSITORY }}/gitopskafka
          subject-digest: ${{ steps.chart.outputs.digest }}
          push-to-registry: true
      - name: Push the .NET tool
        if: vars.NUGET_SOURCE != ''
        env:
          SOURCE: ${{ vars.NUGET_SOURCE }}
          API_KEY: ${{ secrets.NUGET_API_KEY }}
        run: dotnet nuget push "gitopskafka.$VERSION.nupkg" --source "$SOURCE" --api-key "$API_KEY" --skip-duplicate
      - name: Create the GitHub release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "v$VERSION" --verify-tag --generate-notes ./*
