#!/usr/bin/env bash
# site.sh: builds the manual as a website in artifacts/site, and fails on a broken link or anchor.
#
# It requires micromamba, which installs the programs of hack/site/environment.yaml in the user's cache folder.
# Set SITE_URL to the address at which you publish the site. The sitemap and the page for status 404 need it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

fail() { echo "site.sh: $1" >&2; exit "${2:-1}"; }

case ${1:-} in
  '') ;;
  --help | -h) sed -n '2,/^set /s/^# \{0,1\}//p' hack/site.sh; exit 0 ;;
  *) fail "unknown argument $1; see site.sh --help" 2 ;;
esac

# Each set of versions has its own folder, so that checkouts of different commits can share the cache.
tools=${XDG_CACHE_HOME:-$HOME/.cache}/gitopskafka/site-$(cksum < hack/site/environment.yaml | cut -d ' ' -f 1)
if [ ! -e "$tools/installed" ]; then
  command -v micromamba > /dev/null || fail "micromamba is not on the PATH; install it from https://mamba.readthedocs.io"
  echo "installing MkDocs in $tools"
  rm -rf "$tools"
  micromamba create --quiet --yes --prefix "$tools" --override-channels --channel conda-forge --file hack/site/environment.yaml
  touch "$tools/installed"
fi

export PATH=$tools/bin:$PATH PYTHONPYCACHEPREFIX=$tools/cache/python RUFF_NO_CACHE=true
# Material warns about MkDocs 2, which the pinned versions exclude.
export NO_MKDOCS_2_WARNING=1
ruff check --quiet hack/site
ruff format --quiet --diff hack/site
mypy --strict --no-error-summary --cache-dir "$tools/cache/mypy" hack/site/hooks
mkdocs build --strict --config-file hack/site/mkdocs.yaml
echo "To read the site, run: $tools/bin/python -m http.server --bind 127.0.0.1 --directory artifacts/site"
