#!/usr/bin/env bash
# check_python.sh ROOT: ruff on new Python files, and mypy on those outside tests/.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
PATH=${BALLAST_LINTERS:-${XDG_CACHE_HOME:-$HOME/.cache}/ballast/python-linters/bin}:$PATH
cd "$1"

# check TOOL... -- PATHSPEC...
check() {
  local tool=() listed files
  while [ "$1" != -- ]; do
    tool+=("$1")
    shift
  done
  listed=$("$here/new_files.sh" . "${@:2}")
  mapfile -t files < <(printf '%s' "$listed")
  echo "${tool[0]}: ${#files[@]} files"
  [ "${#files[@]}" -eq 0 ] || "${tool[@]}" "${files[@]}"
}

check ruff check --no-cache --isolated --line-length 110 --select E,F,W,B,I,UP -- '*.py'
check mypy --strict --cache-dir /dev/null -- '*.py' ':!tests/'
