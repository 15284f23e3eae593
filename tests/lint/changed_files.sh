#!/usr/bin/env bash
# changed_files.sh ROOT [PATHSPEC...]: prints the tracked files that differ from the commit in
# BALLAST_LINT_SINCE, one on each line. "day" stands for the last commit that is a day older than HEAD.
# The default is the commit at which HEAD left its upstream branch or origin's default branch, so a
# fresh clone has no changed file. Without either branch, it is "day".
set -euo pipefail
cd "$1"
since=${BALLAST_LINT_SINCE:-$(git merge-base HEAD '@{upstream}' 2>/dev/null ||
  git merge-base HEAD origin/HEAD 2>/dev/null || echo day)}
if [ "$since" = day ]; then
  since=$(git rev-list -1 --before="@$(($(git log -1 --format=%ct) - 24 * 3600))" HEAD)
  # In a younger history, every file differs from the empty tree.
  since=${since:-$(git hash-object -t tree /dev/null)}
fi
if ! git rev-parse --verify --quiet --end-of-options "$since^{tree}" >/dev/null; then
  echo "error: BALLAST_LINT_SINCE is '$since', which is not a commit of this repository" >&2
  exit 1
fi
git -c core.quotePath=false diff --name-only --diff-filter=d "$since" -- "${@:2}"
