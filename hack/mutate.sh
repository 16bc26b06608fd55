#!/usr/bin/env bash
# mutate.sh [ARGUMENT…]: runs mutation tests on the validation rules, and lists the mutants that the unit tests miss.
# It fails if the mutation score is below 85%. A run takes a long time. Arguments are passed to Stryker.NET:
#
#   hack/mutate.sh --mutate '**/Topics/Rules/*.cs'   mutate only these files
#   hack/mutate.sh --mutation-level Standard         also mutate strings, LINQ queries and collections
#   hack/mutate.sh --log-to-file                     log to artifacts/mutation/logs, to diagnose a crashed test process
#
# The report is artifacts/mutation/reports/mutation-report.html.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
dotnet=${DOTNET:-dotnet}
output=$PWD/artifacts/mutation
case ${1:-} in
  --help | -h) sed -n '2,/^set /s/^# \{0,1\}//p' hack/mutate.sh; exit 0 ;;
esac
"$dotnet" tool restore
cd tests/Mutation # The project selects the tests, and stryker-config.json selects the code to mutate.
"$dotnet" restore --verbosity quiet -clp:NoSummary # The project is not in the solution.
export TESTINGPLATFORM_TELEMETRY_OPTOUT=1
exec "$dotnet" stryker --output "$output" --skip-version-check "$@"
