#!/usr/bin/env bash
# check_web.sh ROOT [--write | --install]: lints and type-checks the dashboard, and compares its vendored
# libraries with their npm packages. With --write, it formats the sources and replaces the vendored files.
# With --install, it only installs the npm packages, of which the browser tests need axe-core.
set -euo pipefail
root=$(cd "$1" && pwd)
web=$root/coordinator/web
tools=${XDG_CACHE_HOME:-$HOME/.cache}/ballast/web-linters
modules=$tools/node_modules

if ! cmp -s "$web/package.json" "$tools/installed"; then
  install -D "$web/package.json" "$tools/package.json"
  (cd "$tools" && npm install --ignore-scripts --no-audit --no-fund --no-package-lock)
  cp "$web/package.json" "$tools/installed"
fi
[ "${2:-}" != --install ] || exit 0

while read -r original copy; do
  [ "${2:-}" != --write ] || install -D -m 644 "$modules/$original" "$web/vendor/$copy"
  cmp "$modules/$original" "$web/vendor/$copy"
done <<FILES
preact/LICENSE preact/LICENSE
preact/dist/preact.mjs preact/index.js
preact/hooks/dist/hooks.mjs preact/hooks.js
preact/jsx-runtime/dist/jsxRuntime.mjs preact/jsx-runtime.js
uplot/LICENSE uplot/LICENSE
uplot/dist/uPlot.esm.js uplot/index.js
uplot/dist/uPlot.min.css uplot/index.css
FILES

status=0
(cd "$web" && "$modules/.bin/biome" check --error-on-warnings "${@:2}" console) || status=1

# TypeScript looks for packages in the parent directories of the sources.
copy=$(mktemp -d -p "$tools")
trap 'rm -rf "$copy"' EXIT
cp -r "$web/console" "$web/tsconfig.json" "$copy"
"$root/tests/lint/api_types.py" "$root"/coordinator/api/schemas/*.json >"$copy/api.d.ts"
(cd "$copy" && "$modules/.bin/tsc") || status=1
exit "$status"
