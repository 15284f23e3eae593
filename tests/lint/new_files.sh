#!/usr/bin/env bash
# new_files.sh [--recent] ROOT PATHSPEC...: the tracked files that were added after the release 65c573c,
# one a line. A file that was only moved is not new. Exit code 77, "skipped", without that commit.
# --recent lists only those that changed_files.sh lists too.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
base=${BALLAST_LINT_BASE:-65c573c}
recent=no
if [ "$1" = --recent ]; then
  recent=yes
  shift
fi
cd "$1"
if ! git cat-file -e "$base^{commit}" 2>/dev/null; then
  echo "skipped: this checkout lacks the commit $base; run git fetch --unshallow" >&2
  exit 77
fi
added=$(git diff --find-renames -l0 --diff-filter=A --name-only "$base" -- "${@:2}")
# These two directories were flat. Git misses the move of a file that has also changed much.
added=$(awk 'NR == FNR { old[$0]; next }
  { name = $0; sub(/.*\//, "", name); split($0, part, "/") }
  !((part[1] "/" part[2] "/" name) in old)' \
  <(echo .; git ls-tree --name-only "$base" coordinator/operations/ coordinator/plan/) - <<<"$added")
if [ "$recent" = yes ]; then
  changed=$("$here/changed_files.sh" .)
  added=$(comm -12 <(sort <<<"$added") <(sort <<<"$changed"))
fi
[ -z "$added" ] || echo "$added"
