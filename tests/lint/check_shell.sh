#!/usr/bin/env bash
# Every tracked shell script through shellcheck.
# After ROOT, --recent limits it to the files that changed_files.sh lists.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$1"
scripts=$(git grep -lE '^#!/usr/bin/env bash|^# shellcheck shell=bash')
if [ "${2:-}" = --recent ]; then
  changed=$("$here/changed_files.sh" .)
  scripts=$(comm -12 <(sort <<<"$scripts") <(sort <<<"$changed"))
fi
printf '%s' "$scripts" | xargs -r -d '\n' shellcheck -x
