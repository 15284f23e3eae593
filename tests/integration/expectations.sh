# Checks of what a command prints.
# shellcheck shell=bash

exits_with() { # CODE PATTERN command...
  local said code=0
  said=$("${@:3}" 2>&1) || code=$?
  echo "exit code $code: $said"
  [[ $code =~ ^$1$ ]] && grep -Eq -- "$2" <<<"$said"
}

says() { # PATTERN command...: within two minutes, whatever its exit code is
  local end=$((SECONDS + 120)) said
  until said=$("${@:2}" 2>&1 || true) && grep -Eq -- "$1" <<<"$said"; do
    [ "$SECONDS" -lt "$end" ] || { echo "$said"; return 1; }
    sleep 1
  done
}
