#!/usr/bin/env bash
# Fails where clang-format would change a tracked source.
# After ROOT, --recent limits it to the files that changed_files.sh lists.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$1"
list=(git ls-files)
[ "${2:-}" != --recent ] || list=("$here/changed_files.sh" .)
"${list[@]}" '*.cpp' '*.hpp' | xargs -r -d '\n' clang-format-19 --dry-run --Werror
