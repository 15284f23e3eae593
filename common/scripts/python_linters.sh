# ruff and mypy from PyPI, in the cache; source after lib.sh.
# shellcheck shell=bash

PYTHON_LINTERS=(ruff==0.14.0 mypy==1.18.2)

fetch_python_linters() {
  local folder=$BALLAST_CACHE/python-linters log
  if [ "$(cat "$folder/installed" 2>/dev/null)" = "${PYTHON_LINTERS[*]}" ]; then
    say "  $folder already exists"
    return
  fi
  rm -rf "$folder"
  make_temporary log
  if ! { /usr/bin/python3 -m venv "$folder" &&
    logged "$log/pip" "$folder/bin/pip" install --disable-pip-version-check --no-compile "${PYTHON_LINTERS[@]}"; }; then
    tail -n 5 "$log/pip" >&2
    die 1 "pip could not install ${PYTHON_LINTERS[*]}: check the network connection"
  fi
  echo "${PYTHON_LINTERS[*]}" >"$folder/installed"
  say "  installed ${PYTHON_LINTERS[*]} in $folder"
}
