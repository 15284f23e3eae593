#!/usr/bin/env bash
# Proves that each lint can fail: planted_test.sh plants one violation for each in a tree of its own
# and wants it named; a tree without them must pass.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
export BALLAST_LINTERS=${XDG_CACHE_HOME:-$HOME/.cache}/ballast/python-linters/bin
export XDG_CACHE_HOME=$root/cache BALLAST_LINT_BASE=HEAD
unset BALLAST_LINT_SINCE
failed=0

# plant FILE: its text from standard input, and how it is compiled.
plant() {
  mkdir -p "$root/build" "$(dirname "$root/$1")"
  cat >"$root/$1"
  git -C "$root" add "$1"
  printf '[{"directory":"%s","file":"%s","command":"clang++-19 -std=c++23 -o a.o -c %s"}]\n' \
    "$root/build" "$root/$1" "$root/$1" >"$root/build/compile_commands.json"
}

# finds WORDS lint...: the lint fails and says the words.
finds() {
  local words=$1 out
  shift
  if out=$("$@" 2>&1); then
    echo "does not fail on what was planted: $*"
    failed=1
  elif ! grep -qF -e "$words" <<<"$out"; then
    printf 'fails without "%s": %s\n%s\n' "$words" "$*" "$out"
    failed=1
  fi
}

passes() {
  local out
  if ! out=$("$@" 2>&1); then
    printf 'fails on what is right: %s\n%s\n' "$*" "$out"
    failed=1
  fi
}

commit() {
  git -C "$root" -c user.name=test -c user.email=test@example.org commit --allow-empty -qm "$1"
}

git -C "$root" init -q
cp "$here/../../.clang-format" "$here/../../.clang-tidy" "$root"
plant agent/old.py <<<'import os'
plant agent/old.hpp <<<'struct old_name {};'
commit 'Older files get no lint pass'

plant agent/a.py <<<'import sys'
finds F401 "$here/check_python.sh" "$root"
plant agent/a.py <<<$'def untyped(value):\n    return value'
finds no-untyped-def "$here/check_python.sh" "$root"
git -C "$root" mv agent/a.py agent/a.txt
plant tests/a.py <"$root/agent/a.txt"
passes "$here/check_python.sh" "$root"

plant agent/a.hpp <<<'struct bad_header_name {};'
plant agent/a.cpp <<<'#include "old.hpp"'
finds bad_header_name "$here/each_source.py" tidy "$root" "$root/build" agent
# Two headers with the same name in them are both checked, and their clash is no finding.
plant agent/a.hpp <<<'struct Twin {};'
plant agent/b.hpp <<<$'struct Twin {};\nstruct bad_twin {};'
plant agent/a.cpp <<<'#include "old.hpp"'
finds bad_twin "$here/each_source.py" tidy "$root" "$root/build" agent
cp "$root"/agent/{a,b}.hpp
passes "$here/each_source.py" tidy "$root" "$root/build" agent
# The group of both headers compiles, although the second lacks an include.
plant agent/b.hpp <<<'struct Pair : Twin {};'
plant agent/a.cpp <<<'#include "old.hpp"'
passes "$here/each_source.py" tidy "$root" "$root/build" agent
finds 'may lack an include' "$here/each_source.py" includes "$root" "$root/build" agent
git -C "$root" rm -qf agent/{a,b}.hpp
passes "$here/each_source.py" includes "$root" "$root/build" agent
passes "$here/each_source.py" tidy "$root" "$root/build" agent
mkdir "$root/killed"
printf '#!/bin/sh\nkill -KILL $$\n' >"$root/killed/clang-tidy-19"
chmod +x "$root/killed/clang-tidy-19"
PATH=$root/killed:$PATH finds 'status -9' "$here/each_source.py" tidy "$root" "$root/build" agent
plant agent/a.cpp <<<'int   main() { return 0; }'
finds a.cpp "$here/check_format.sh" "$root"
plant agent/a.sh <<<$'#!/usr/bin/env bash\necho $1'
finds SC2086 "$here/check_shell.sh" "$root"
plant agent/a.cpp <<<$'namespace ballast {\nstruct bad_name {};\n}  // namespace ballast'
finds bad_name "$here/each_source.py" tidy "$root" "$root/build" agent
plant agent/a.cpp <<'CODE'
#include <boost/asio/awaitable.hpp>
#include <expected>
boost::asio::awaitable<std::expected<int, int>> asked();
boost::asio::awaitable<void> asks() {
    co_await asked();
}
CODE
finds 'co_await asked()' "$here/each_source.py" dropped_results "$root" "$root/build" agent
finds 'co_await asked()' "$here/each_source.py" dropped_results "$root" "$root/build" agent --recent
plant agent/a.cpp <<<'#include "coordinator/cli/frame/args.hpp"'
finds 'never know each other' "$here/check_sources.py" "$root"
plant coordinator/reconcile/a.cpp <<<'#include "coordinator/api/routes.hpp"'
finds 'is not a lower layer' "$here/check_sources.py" "$root"
git -C "$root" rm --quiet --force coordinator/reconcile/a.cpp

plant agent/a.sh <<<$'#!/usr/bin/env bash\necho "$1"'
plant agent/a.cpp <<'CODE'
#include <boost/asio/awaitable.hpp>
#include <expected>
boost::asio::awaitable<std::expected<int, int>> asked();
boost::asio::awaitable<void> asks() {
    (void)co_await asked();
}
CODE
passes "$here/check_format.sh" "$root"
passes "$here/check_shell.sh" "$root"
passes "$here/check_sources.py" "$root"
passes "$here/each_source.py" tidy "$root" "$root/build" agent
passes "$here/each_source.py" dropped_results "$root" "$root/build" agent

# --recent reads what differs from the upstream branch, and leaves the rest to the run over all files.
BALLAST_LINT_BASE=$(git -C "$root" rev-parse HEAD)
git -C "$root" branch -q published
git -C "$root" branch -q --set-upstream-to published
plant 'agent/a script.sh' <<<$'#!/usr/bin/env bash\necho $1'
plant agent/a.cpp <<<'struct   bad_name {};'
commit 'Add findings'
BALLAST_LINT_SINCE=day finds a.cpp "$here/check_format.sh" "$root" --recent
GIT_COMMITTER_DATE=$(date -d '2 days' -R) commit 'Two days later'
BALLAST_LINT_SINCE=day passes "$here/check_format.sh" "$root" --recent
recent_lints_find_all() {
  finds bad_name "$here/each_source.py" tidy "$root" "$root/build" agent --recent
  finds a.cpp "$here/check_format.sh" "$root" --recent
  finds SC2086 "$here/check_shell.sh" "$root" --recent
}
recent_lints_find_all
git -C "$root" branch -qf published
passes "$here/each_source.py" tidy "$root" "$root/build" agent --recent
passes "$here/check_format.sh" "$root" --recent
passes "$here/check_shell.sh" "$root" --recent
finds bad_name "$here/each_source.py" tidy "$root" "$root/build" agent
BALLAST_LINT_SINCE=$BALLAST_LINT_BASE recent_lints_find_all
BALLAST_LINT_SINCE=missing finds 'not a commit' "$here/each_source.py" tidy "$root" "$root/build" agent --recent
BALLAST_LINT_SINCE=missing finds 'not a commit' "$here/check_format.sh" "$root" --recent
BALLAST_LINT_SINCE=missing finds 'not a commit' "$here/check_shell.sh" "$root" --recent
exit "$failed"
