#!/usr/bin/env bash
# bench.sh NAME [ARGUMENT…]: runs one benchmark from tests/Benchmarks against real servers.
# bench.sh --help: lists the benchmarks.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
dotnet=${DOTNET:-dotnet}
project=tests/Benchmarks
case ${1:-} in
  "" | --help | -h)
    sed -n '2,/^set /s/^# \{0,1\}//p' hack/bench.sh
    "$dotnet" run -c Release --project "$project" -- --list
    if [ -z "${1:-}" ]; then exit 2; fi
    exit 0 ;;
esac
parts=$(tests/cluster/parts)
while IFS= read -r line; do
  if [ -n "$line" ]; then export "${line?}"; fi
done <<< "$parts"
if [[ $1 =~ ^(commit|fleet|footprint|admission|backup|console|import)$ ]] && [ -z "${GITOPSKAFKA_PUBLISHED:-}" ]; then
  # Measure the programs as the Dockerfile publishes them. Publishing for one runtime would change the lock files.
  export GITOPSKAFKA_PUBLISHED=$PWD/artifacts/bench/published
  "$dotnet" publish cli --configuration Release --output "$GITOPSKAFKA_PUBLISHED" --use-current-runtime \
    --no-self-contained -p:PublishReadyToRun=true -p:RunAnalyzers=false -p:NuGetLockFilePath=obj/publish.lock.json \
    --artifacts-path artifacts/bench/build --verbosity quiet
fi
exec "$dotnet" run -c Release --project "$project" -- "$@"
