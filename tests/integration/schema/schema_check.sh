#!/usr/bin/env bash
# schema_check.sh ORIGIN TOKEN_FILE: runs schemathesis against ORIGIN/openapi.json as who has the
# file's operator token. Its packages, pinned in requirements.txt, are kept in Ballast's cache.
# schema_check.sh --install only installs them, since the test's own network reaches no registry.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=common/scripts/lib.sh
source "$here/../../../common/scripts/lib.sh"

EXAMPLES=${BALLAST_EXAMPLES:-5} # at most for each operation, in the phase that draws them
SEED=1                          # the same requests each time

# install_into FOLDER: whole or not at all.
install_into() {
  local folder=$1 work
  [ ! -x "$folder/bin/schemathesis" ] || return 0
  mkdir -p "$(dirname "$folder")"
  rm -rf "$folder"
  make_temporary work "$(dirname "$folder")"
  /usr/bin/python3 -m venv "$work/venv"
  "$work/venv/bin/python" -m pip install --quiet --disable-pip-version-check --require-hashes \
    --no-deps --only-binary :all: --requirement "$here/requirements.txt"
  # The programs name their interpreter by its path.
  sed -i "1s|^#!.*|#!$folder/bin/python|" "$work"/venv/bin/schemathesis
  mv -T "$work/venv" "$folder"
}

# write_config FILE: the token goes in by a file, not by an argument or the environment.
write_config() {
  local token
  token=$(sed -n 's/^operator://p' "$token_file" | head -n 1)
  [ -n "$token" ] || die 1 "$token_file has no operator's token"
  (umask 077 && printf 'headers = { Authorization = "Bearer %s" }\n' "$token" >"$1")
  # A schema cannot say which YAML is a valid configuration, or which rebalance options go together.
  # apply_test, reassignments_test, repair_test and the dashboard's tests send accepted requests to these routes.
  cat >>"$1" <<'TOML'
[[operations]]
include-path = ["/v1/apply", "/v1/diff", "/v1/operations", "/v1/plan/apply", "/v1/plan/drift/reset", "/v1/plan/rebalance"]
checks.positive_data_acceptance.expected-statuses = ["2xx", "401", "403", "404", "409", "422", "429"]

# One broker is stopped, and 502 is the documented response for it.
[[operations]]
include-path-regex = "^/v1/nodes/[^/]+/(log-levels|settings)"
checks.not_a_server_error.expected-statuses = ["2xx", "4xx", "502"]
TOML
  cat >>"$1" <<TOML

[[operations]]
include-path = $("$tools/bin/python" "$here/exempt_routes.py" --paths)
checks.positive_data_acceptance.expected-statuses = ["2xx", "400", "404", "409", "422"]
TOML
}

[ $# -eq 2 ] || [ "$*" = --install ] || die 2 "usage: schema_check.sh ORIGIN TOKEN_FILE | --install"
version=$(sha256sum "$here/requirements.txt" | cut -c1-12)
tools=$BALLAST_CACHE/schemathesis-$version
install_into "$tools"
[ $# -eq 2 ] || exit 0
origin=$1
token_file=$2
scratch=
make_temporary scratch
write_config "$scratch/schemathesis.toml"
cd "$scratch"
export SCHEMATHESIS_HOOKS=hooks PYTHONPATH=$here PYTHONDONTWRITEBYTECODE=1
"$tools/bin/python" "$here/exempt_routes.py" "$origin" "$token_file"
# The event streams are left out, because they stay open. Most requests wait for fresh cluster state,
# so several run at once.
"$tools/bin/schemathesis" --config-file "$scratch/schemathesis.toml" run "$origin/openapi.json" \
  --exclude-operation-id watch --exclude-operation-id watchOperation --workers 4 \
  --max-examples "$EXAMPLES" --seed "$SEED" --request-timeout 10 --continue-on-failure --no-color
