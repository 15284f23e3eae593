#!/usr/bin/env bash
# new_files.sh ROOT PATHSPEC...: the tracked files that were added after the release 65c573c, one a
# line. A file that was only moved is not new. Exit code 77, "skipped", without that commit.
set -euo pipefail
base=${BALLAST_LINT_BASE:-65c573c}
cd "$1"
if ! git cat-file -e "$base^{commit}" 2>/dev/null; then
  echo "skipped: this checkout lacks the commit $base; run git fetch --unshallow" >&2
  exit 77
fi
git diff --find-renames -l0 --diff-filter=A --name-only "$base" -- "${@:2}"
