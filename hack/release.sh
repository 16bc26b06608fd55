#!/usr/bin/env bash
# release.sh [PART...] [--runtime RID]... [--output DIR]: builds the files of a release. It publishes nothing.
#
#   tool      the .NET tool package
#   archives  self-contained archives of the CLI and the kubectl plugin (requires GNU tar and zip)
#   schema    the JSON Schema for editors
#   chart     the Helm chart (requires helm)
#   image     the container image for this machine's architecture, as a file for `docker load` (requires docker)
#   sbom      an SPDX document for each tool package, archive and image in DIR (requires syft)
#
#   --runtime RID  build only this archive: linux-x64, linux-arm64, osx-x64, osx-arm64 or win-x64
#   --output DIR   write the files to DIR (default: artifacts/release)
#   --version      print the version, which is set in Directory.Build.props
#
# Without a PART, all parts except the image are built. Every run rewrites DIR/checksums.txt for all files in DIR.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
dotnet=${DOTNET:-dotnet}
helm=${HELM:-helm}
syft=${SYFT:-syft}
# LibGit2Sharp, librdkafka and SQLite have native libraries for these platforms.
supported_runtimes=(linux-x64 linux-arm64 osx-x64 osx-arm64 win-x64)
version=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' "$root/Directory.Build.props")

usage() { sed -n '2,/^set /s/^# \{0,1\}//p' "$root/hack/release.sh"; }
fail() { echo "release.sh: $1" >&2; exit "${2:-1}"; }
contains() { [[ " ${*:2} " == *" $1 "* ]]; } # contains WORD LIST...
require() { command -v "$2" > /dev/null || fail "the part '$1' requires $2; install it, or name only the other parts"; }

parts=() runtimes=() output=$root/artifacts/release
while (($#)); do
  case $1 in
    tool | archives | schema | chart | image | sbom) parts+=("$1") ;;
    --runtime)
      contains "${2:-}" "${supported_runtimes[@]}" || fail "--runtime must be one of: ${supported_runtimes[*]}" 2
      runtimes+=("$2")
      shift ;;
    --output)
      [ -n "${2:-}" ] || fail "--output needs a directory" 2
      output=$2
      shift ;;
    --version) echo "$version"; exit 0 ;;
    --help | -h) usage; exit 0 ;;
    *) fail "unknown argument $1; see release.sh --help" 2 ;;
  esac
  shift
done
if ((${#parts[@]} == 0)); then parts=(tool archives schema chart sbom); fi
if ((${#runtimes[@]} == 0)); then runtimes=("${supported_runtimes[@]}"); fi

# Check the programs first, because the builds take minutes.
for part in "${parts[@]}"; do
  case $part in
    tool) require tool "$dotnet" ;;
    archives)
      require archives "$dotnet"
      if contains win-x64 "${runtimes[@]}"; then require archives zip; fi ;;
    chart) require chart "$helm" ;;
    image) require image docker ;;
    sbom) require sbom "$syft"; require sbom unzip ;;
  esac
done

mkdir -p "$output"
output=$(cd "$output" && pwd)
cd "$root"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# The build has its own folder, so that no file of an earlier build is packaged. test.sh runs the analyzers.
build_options=(--artifacts-path "$work/build" --verbosity quiet -p:RunAnalyzers=false -p:ContinuousIntegrationBuild=true)

build_tool() {
  "$dotnet" pack cli --configuration Release --output "$output" "${build_options[@]}" -p:RestoreLockedMode=true
}

build_archives() {
  # The lock files list no runtime, and a publish for one runtime would change them. So check the packages against the
  # lock files first, and then let each publish write its own lock files.
  "$dotnet" restore cli --locked-mode "${build_options[@]}"
  local runtime
  for runtime in "${runtimes[@]}"; do build_archive "$runtime"; done
}

build_archive() { # build_archive RID
  local name=gitopskafka-$version-$1 extension=''
  local folder=$work/$name
  if [[ $1 = win-* ]]; then extension=.exe; fi
  "$dotnet" publish cli --configuration Release --runtime "$1" --self-contained --output "$folder" "${build_options[@]}" \
    -p:PublishReadyToRun=true -p:CliOnly=true -p:NuGetLockFilePath=obj/publish.lock.json
  # The launcher is small. It must be a copy, because .NET resolves a link before the CLI can read its own name.
  cp "$folder/gitopskafka$extension" "$folder/kubectl-gitopskafka$extension"
  cp LICENSE "$folder"
  # The .NET runtime in these archives needs glibc, so the library for Alpine Linux cannot be used.
  rm -f "$folder/alpine-librdkafka.so"
  # NuGet extracts some files as readable only by their owner, and another user may run the program.
  chmod -R u=rwX,go=rX "$folder"
  if [[ $1 = win-* ]]; then
    rm -f "$output/$name.zip"
    (cd "$work" && zip -q -r -X "$output/$name.zip" "$name")
  else
    tar --create --gzip --file "$output/$name.tar.gz" --directory "$work" --sort=name --owner=0 --group=0 --numeric-owner "$name"
  fi
  rm -r "$folder"
}

build_schema() { cp docs/spec/gitopskafka.schema.json "$output"; }

build_chart() {
  "$helm" package manifests/chart --version "$version" --app-version "$version" --destination "$output" > /dev/null
}

build_image() {
  local architecture revision
  architecture=$(docker version --format '{{.Server.Arch}}')
  revision=$(git rev-parse HEAD)
  docker build --tag "gitopskafka:$version-$architecture" --label "org.opencontainers.image.version=$version" \
    --label "org.opencontainers.image.revision=$revision" .
  docker save "gitopskafka:$version-$architecture" | gzip > "$output/gitopskafka-$version-image-$architecture.tar.gz"
}

build_sbom() {
  local file source count=0
  for file in "$output"/*.nupkg "$output"/*.tar.gz "$output"/*.zip; do
    [ -f "$file" ] || continue
    mkdir "$work/contents"
    source=dir:$work/contents
    case ${file##*/} in
      *-image-*.tar.gz)
        gzip --decompress --stdout "$file" > "$work/contents/image.tar"
        source=docker-archive:$work/contents/image.tar ;;
      *.tar.gz) tar --extract --file "$file" --directory "$work/contents" ;;
      *) unzip -q "$file" -d "$work/contents" ;;
    esac
    SYFT_CHECK_FOR_APP_UPDATE=false "$syft" scan "$source" --source-name "${file##*/}" --source-version "$version" \
      --output "spdx-json=$file.spdx.json"
    rm -r "$work/contents"
    count=$((count + 1))
  done
  ((count > 0)) || fail "$output has no package to describe; build the tool, the archives or the image first"
}

write_checksums() {
  local file sha256=(sha256sum)
  command -v sha256sum > /dev/null || sha256=(shasum --algorithm 256) # macOS
  cd "$output"
  for file in *; do
    if [ -f "$file" ] && [ "$file" != checksums.txt ]; then "${sha256[@]}" -- "$file"; fi
  done > "$work/checksums.txt"
  cp "$work/checksums.txt" checksums.txt
}

# The SBOM comes last, because it describes the other parts.
for part in tool archives schema chart image sbom; do
  if contains "$part" "${parts[@]}"; then
    echo "build $part"
    "build_$part"
  fi
done
write_checksums
echo "wrote $output:"
cat checksums.txt
