#!/usr/bin/env bash
# test.sh [TIER] [OPTION...]: builds everything and runs the tests.
#
#   quick        (default) architecture, unit and short simulation tests, and the main path on real Git, Kubernetes and
#                Kafka. It needs no root, and keeps its dependencies in a cache folder.
#   unit         architecture, unit and all simulation tests
#
# As root, the other tiers install packages on this machine. Each first prints what it will change.
#
#   integration  against a real control plane, real Kafka and real Git servers on loopback
#   e2e          on a real cluster with real pods: three nodes on this machine (tests/cluster/nodes; requires root on
#                Debian 12), or the cluster of the kubeconfig in GITOPSKAFKA_E2E_KUBECONFIG
#   all          all of these
#   slow         all of these, except for the quick tests
#   soak         all tiers, plus the long variants (GITOPSKAFKA_SOAK=1) and the Soak category, which otherwise
#                runs only with --filter
#   chaos        random commits and faults on real pods under load (requires root on Debian 12)
#
#   --filter X   run only tests whose full name contains X
#   --shard I/N  with soak: run only part I of N
#   --seed N     with chaos: the seed of the schedule (default: random)
#   --minutes M  with chaos: for how long commits and faults occur (default: 20)
#   --strict     also run the analyzers and the formatting check, as the tiers all and soak and CI=true do
#   --no-format  skip the formatting check
#   --no-build   use the last build
#
# The slower tiers run the programs as the Dockerfile publishes them, or those in the folder
# GITOPSKAFKA_PUBLISHED. With --filter, they run the build output by default, because publishing takes longer.
# Tests whose dependencies are unavailable are skipped and listed with the reason. With CI=true, the restore is locked,
# and a skipped test is a failure if the shared assets exist (../shared or SHARED_DIR).
# The last line is always "N passed, N failed, N skipped". Test results are written to artifacts/test-results as TRX.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
solution=GitOpsKafka.sln
results=$PWD/artifacts/test-results
dotnet=${DOTNET:-dotnet}
unit=(tests/Architecture tests/Unit)
simulation=tests/Simulation
integration=(tests/Integration)
e2e=(tests/EndToEnd)

usage() { sed -n '2,/^set /s/^# \{0,1\}//p' "$0"; }
reject() { echo "test.sh: $1" >&2; exit 2; }
require() { if [[ -z $2 || $2 == --* ]]; then reject "$1"; fi; } # require MESSAGE VALUE
tier='' filter='' shard='' seed='' minutes='' strict='' format=1 build=1
while (($#)); do
  case $1 in
    quick | unit | integration | e2e | all | slow | soak | chaos)
      if [ -n "$tier" ]; then reject "specify only one of the tiers $tier and $1"; fi
      tier=$1 ;;
    --filter) require "--filter needs a name" "${2:-}"; filter=$2; shift ;;
    --shard) require "--shard needs a part, such as 2/12" "${2:-}"; shard=$2; shift ;;
    --seed) require "--seed needs a number" "${2:-}"; seed=$2; shift ;;
    --minutes) require "--minutes needs a number" "${2:-}"; minutes=$2; shift ;;
    --filter=* | --shard=* | --seed=* | --minutes=*) set -- "${1%%=*}" "${1#*=}" "${@:2}"; continue ;;
    --strict) strict=1 ;;
    --no-format) format='' ;;
    --no-build) build='' format='' ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; reject "unknown argument $1" ;;
  esac
  shift
done
tier=${tier:-quick}
if [[ $tier =~ ^(all|soak)$ || ${CI:-} = true ]]; then strict=1; fi
if [ -z "$strict" ]; then format=''; fi
if [ -n "$filter" ] || [ "$tier" = chaos ]; then export GITOPSKAFKA_SOAK_TESTS=1; fi # See tests/Support/SoakFilter.cs.
if [ -n "$shard" ]; then
  if [ "$tier" != soak ] || [ -n "$filter" ]; then reject "--shard needs the tier soak, and excludes --filter"; fi
  tests/runner/shards select "$shard" <<< GitOpsKafka.Tests.Unit.Any.Test > /dev/null # Validates the option.
fi
if [ "$tier" = chaos ]; then
  if [ -n "$filter" ]; then reject "the tier chaos excludes --filter"; fi
  export GITOPSKAFKA_SEED=${seed:-${GITOPSKAFKA_CHAOS_SEED:-${GITOPSKAFKA_SEED:-$RANDOM}}} GITOPSKAFKA_CHAOS_MINUTES=${minutes:-20}
  if [[ ! $GITOPSKAFKA_SEED =~ ^[0-9]{1,9}$ ]]; then reject "--seed needs a number of up to 9 digits"; fi
  if [[ ! $GITOPSKAFKA_CHAOS_MINUTES =~ ^[1-9][0-9]{0,3}$ ]]; then reject "--minutes needs a number from 1 to 9999"; fi
  echo "./test.sh chaos --seed $GITOPSKAFKA_SEED --minutes $GITOPSKAFKA_CHAOS_MINUTES"
elif [ -n "$seed$minutes" ]; then
  reject "--seed and --minutes need the tier chaos"
fi

passed=0 failed=0 skipped=0
bases='' beside='' publishing='' # the process ids of background jobs
# shellcheck disable=SC2317,SC2329 # called by the trap
closing() { # Always prints the counts last, and preserves the exit code.
  local code=$? job
  for job in $beside $publishing; do kill -- "-$job" 2> /dev/null || kill "$job" 2> /dev/null || true; done
  if [ -n "${parts:-}" ]; then cat <&"$parts" > /dev/null; fi # Wait for downloads, which print progress.
  echo "The run took $((SECONDS / 60)) minutes and $((SECONDS % 60)) seconds."
  echo "$passed passed, $failed failed, $skipped skipped"
  exit "$code"
}
trap closing EXIT

case $tier in
  quick) folders=("${unit[@]}" "${integration[@]}" "$simulation") ;;
  slow) folders=("${integration[@]}" "${e2e[@]}" "$simulation") ;;
  unit) folders=("${unit[@]}" "$simulation") ;;
  integration) folders=("${integration[@]}") format='' ;;
  e2e | chaos) folders=("${e2e[@]}") format='' ;;
  all) folders=("${unit[@]}" "${integration[@]}" "${e2e[@]}" "$simulation") ;;
  soak) folders=("${unit[@]}" "${integration[@]}" "${e2e[@]}" "$simulation"); export GITOPSKAFKA_SOAK=1 ;;
esac

if ! command -v "$dotnet" > /dev/null; then echo "test.sh: the .NET 11 SDK is required (dotnet is not on the PATH)" >&2; exit 1; fi
if ! version=$("$dotnet" --version 2>&1); then echo "test.sh: $version" >&2; exit 1; fi
# Test processes run for only seconds, so profile-guided optimization costs more CPU time than it saves.
export DOTNET_TieredPGO=0
# The JIT compiler optimizes nothing while new methods keep being called, which in a build or a simulation never ends.
tuned_runtime=(env DOTNET_TC_CallCountingDelayMs=0 DOTNET_TC_CallCountThreshold=100)
# Fewer and blocking garbage collections save a sixth of a simulation's CPU time. The size is 64 MiB, in hexadecimal.
tuned_runtime+=(DOTNET_gcConcurrent=0 DOTNET_GCgen0size=4000000 DOTNET_GCRetainVM=1)

report() { awk -v mode="$1" -f tests/runner/trx.awk "${@:2}"; } # report MODE TRX...

obtain() { # obtain [--quick|--nodes|--soak]: prints the output of tests/cluster/parts if it succeeds.
  local parts
  if parts=$(tests/cluster/parts "$@" 2> >(tee "$results/parts.log" >&2)); then echo "$parts"; else echo "test.sh: tests/cluster/parts failed; continuing with the available dependencies" >&2; fi
}
announce_changes() {
  if [ "$(id -u)" != 0 ]; then return; fi
  echo "As root, the tier $tier changes this machine:"
  echo "- It installs the Debian packages that are missing, such as etcd, nginx, sshd and Chromium. Their services stay off."
  if [ "$tier" != integration ]; then
    echo "- It installs Docker, containerd and nftables, and keeps about 5 GB of images in ${NODES_DIR:-/var/lib/gitopskafka-nodes}."
    echo "- Its kubelets create cgroups, load kernel modules, and set vm.overcommit_memory, vm.panic_on_oom, kernel.panic*"
    echo "  and kernel.keys.root_max* until the next boot. Their network and firewall are in a namespace of their own."
    echo "- With cgroup v2, it enables all controllers in the root cgroup, and moves a container's processes to /init."
  fi
  if [ -t 0 ]; then read -r -t 10 -p "It starts in 10 seconds. Press Enter to start now, or Ctrl-C to cancel. " || echo; fi
}
case $tier in quick | unit) ;; *) announce_changes ;; esac
mkdir -p "$results"
rm -f "$results"/*.trx "$results/parts.log"
case $tier in # Download dependencies during the build: the build is CPU-bound, and the downloads are network-bound.
  unit) exec {parts}< /dev/null ;;
  quick) exec {parts}< <(obtain --quick) ;;
  integration) exec {parts}< <(obtain) ;;
  soak) exec {parts}< <(obtain --soak) ;;
  *) exec {parts}< <(obtain --nodes) ;;
esac

locked=()
if [ "${CI:-}" = true ]; then locked=(--locked-mode); fi
analyzers=()
if [ -n "$strict" ]; then analyzers=(-p:RunAnalyzers=true); fi # This property also makes warnings and NuGet advisories errors.
if [ -n "$build" ]; then
  echo "restore and build"
  "$dotnet" restore "$solution" "${locked[@]}" "${analyzers[@]}" --verbosity quiet -clp:NoSummary
  "${tuned_runtime[@]}" "$dotnet" build "$solution" --no-restore -c Release "${analyzers[@]}" --verbosity quiet -nologo -clp:NoSummary
fi
while IFS= read -r line; do
  if [ -n "$line" ]; then export "${line?}"; fi
done <&"$parts"

groups=''
if [ -n "$shard" ]; then
  groups=$(for folder in "${folders[@]}"; do "$dotnet" test "$folder" --no-build -c Release -nologo --filter GitOpsKafka --list-tests || exit; done \
    | tests/runner/shards select "$shard")
  mapfile -t folders < <(cut -d. -f1 <<< "$groups" | uniq | sed -n 's|^.|tests/&|p')
  if [ "${shard%/*}" != 1 ]; then format=''; fi
fi

broken=''
if [ -n "$format" ]; then
  echo "format"
  "$dotnet" tool restore > /dev/null
  "$dotnet" csharpier check . || broken="the formatting check failed (run 'dotnet csharpier format .' to fix it)"
fi

# in_background COMMAND...: replaces the shell of a background job with the command, at a low priority. Linux divides
# CPU time between sessions first (sched(7), "The autogroup feature"), so nice alone would not yield to servers and pods.
in_background() {
  if [ ! -w /proc/self/autogroup ] || ! command -v setsid > /dev/null; then exec nice -n 10 "$@"; fi
  exec setsid sh -c 'echo 15 2> /dev/null > /proc/self/autogroup; exec nice -n 10 "$@"' sh "$@"
}

# The tests start the programs many times, and ReadyToRun code saves most of the JIT compilation at each start.
# Publishing for one runtime would change the lock files, so it uses its own. It reuses the libraries of the
# build, which --use-current-runtime would compile again.
published=$PWD/artifacts/published
if [[ ! $tier =~ ^(quick|unit)$ ]] && [ -z "$filter" ] && [ -z "${GITOPSKAFKA_PUBLISHED:-}" ]; then
  rm -rf "$published"
  runtime=$("$dotnet" msbuild cli -getProperty:NETCoreSdkPortableRuntimeIdentifier)
  in_background "$dotnet" publish cli --configuration Release --output "$published" --runtime "$runtime" \
    --no-self-contained -p:PublishReadyToRun=true "${analyzers[@]}" -p:NuGetLockFilePath=obj/publish.lock.json \
    --verbosity quiet > "$results/publish.log" 2>&1 &
  publishing=$!
fi
await_publishing() {
  if [ -z "$publishing" ]; then return; fi
  if wait "$publishing"; then
    export GITOPSKAFKA_PUBLISHED=$published
  else
    echo "test.sh: publishing failed (see $results/publish.log); the tests run the slower build output instead" >&2
  fi
  publishing=''
}

isolation=()
case $tier in
  quick | unit | integration) ;;
  *)
    if [ -z "${GITOPSKAFKA_E2E_KUBECONFIG:-}" ] && [ -z "$(tests/cluster/nodes missing)" ]; then # The tests retry and report any failure here.
      nice -n 19 tests/cluster/nodes bases > "$results/bases.log" 2>&1 &
      bases=$!
      isolation=(tests/cluster/isolate)
    fi ;;
esac

# Each project's QuickTests is a conjunction, so its negation is the disjunction of the negated conditions.
quick_tests() { sed -n 's/&amp;/\&/g; s|.*<QuickTests>\(.*\)</QuickTests>.*|\1|p' "tests/$1"/*.csproj; } # quick_tests PROJECT
negate() { tr '&' '\n' | sed -E 's/!([=~])/\1/; t; s/[=~]/!&/' | paste -sd'|'; }
selection() { # selection PROJECT: prints the filter for dotnet test
  if [ -n "$shard" ]; then
    tests/runner/shards filter "$1" <<< "$groups"
  elif [ "$tier" = chaos ]; then
    echo "FullyQualifiedName~.ChaosTests."
  elif [ -n "$filter" ] || [ "$tier" = soak ]; then
    echo "FullyQualifiedName~${filter:-GitOpsKafka}"
  elif [ "$tier" = quick ] && [ -n "$(quick_tests "$1")" ]; then
    echo "Category!=Soak&$(quick_tests "$1")"
  elif [ "$tier" = slow ]; then
    echo "Category!=Soak&($(quick_tests "$1" | negate))"
  else
    echo "Category!=Soak"
  fi
}
# xUnit runs one test class per CPU. Many tests wait for servers or timers, so two classes would leave two CPUs idle.
parallelism=()
if (($(getconf _NPROCESSORS_ONLN) < 3)); then parallelism=(-- xUnit.MaxParallelThreads=3); fi
run() { # run FOLDER [PREFIX...]: runs the tests in FOLDER under a command prefix, and writes NAME.trx.
  local name=${1##*/}
  case $name in
    Unit | Simulation) set -- "$@" "${tuned_runtime[@]}" ;;
    EndToEnd) set -- "$@" "${isolation[@]}" ;;
  esac
  "${@:2}" "$dotnet" test "$1"/bin/Release/*/"GitOpsKafka.Tests.$name.dll" --nologo --filter "$(selection "$name")" \
    --results-directory "$results" --logger "trx;LogFileName=$name.trx" --logger "console;verbosity=minimal" "${parallelism[@]}"
}
reports=()
for folder in "${folders[@]}"; do
  name=${folder##*/}
  echo "test $name ($((SECONDS / 60)) minutes since the start)"
  code=0
  case $name in Integration | EndToEnd) await_publishing ;; esac
  if [ "$name" = EndToEnd ] && [ -n "$bases" ]; then wait "$bases" || true; bases=''; fi
  # The tests with servers or pods leave CPU idle, and simulations use a virtual clock.
  case $tier$shard/$name in quick/Integration | all/Integration | slow/Integration | soak/Integration)
    run "$simulation" in_background > "$results/beside.log" 2>&1 &
    beside=$! ;;
  esac
  if [ "$folder" = "$simulation" ] && [ -n "$beside" ]; then
    wait "$beside" || code=$?
    beside=''
    cat "$results/beside.log"
  else
    run "$folder" || code=$?
  fi
  if [ -f "$results/$name.trx" ]; then
    reports+=("$results/$name.trx")
    read -r p f s < <(report count "$results/$name.trx")
    passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + s))
    # Print the tables from passed tests, because the console logger shows only the output of failed tests.
    if [[ $tier$filter != quick && $name =~ Integration|EndToEnd|Simulation ]]; then report output "$results/$name.trx"; fi
    if [ $code != 0 ] && [ "$f" = 0 ]; then broken="${broken:+$broken; }$name ended with exit code $code without a failed test"; fi
  elif [ $code != 0 ]; then
    broken="${broken:+$broken; }$name ended with exit code $code without a report"
  fi
done

code=0
if ((skipped)); then
  echo "skipped:"
  report skipped "${reports[@]}"
  if grep -qs 'failed to' "$results/parts.log"; then
    echo "unavailable dependencies:"
    sed -n 's/^[a-z]*: \(failed to\)/  \1/p' "$results/parts.log"
  fi
  if [ "${CI:-}" = true ] && [ -d "${SHARED_DIR:-../shared}/assets" ]; then
    echo "test.sh: no test may be skipped, because the shared assets exist (${SHARED_DIR:-../shared})" >&2
    code=1
  fi
fi
if [ "$tier" = chaos ] && ((passed + failed == 0)); then broken="the chaos run did not start"; fi
if ((failed)); then echo "failed:"; report failed "${reports[@]}"; code=1; fi
if [ -n "$broken" ]; then echo "test.sh: $broken" >&2; code=1; fi
if ((passed + failed + skipped == 0)); then echo "test.sh: no test ran" >&2; code=1; fi
exit "$code"
