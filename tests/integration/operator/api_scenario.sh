# The scenario of api_scenario_test.cpp for clusters on hosts and in Kubernetes; source it. The
# cluster has three brokers, one dedicated controller and a SCRAM listener. The test defines:
#   $api_url           the coordinator's URL, whose CA is in $work/ca.crt
#   curl_api ARG...    runs curl where it can reach that URL
#   kill_coordinator   sends it SIGKILL
#   refresh_cli        lets `ballast` follow a step of the CA rotation
#   lose_disk          empties the disk of a node and prints the node's name
# shellcheck shell=bash disable=SC2154,SC2317

# api PATH [BODY]
api() {
  curl_api -sS --connect-timeout 2 --max-time 60 --noproxy '*' --cacert "$work/ca.crt" -H "@$work/header" \
    ${2:+-H 'Content-Type: application/json' -d "$2"} "$api_url$1"
}

# Prints these members of the JSON object on standard input, or "-" for each that it lacks.
members() {
  python3 -c '
import json, sys
try:
    answer = json.load(sys.stdin)
except ValueError:
    answer = {}
print(*(answer.get(name) or "-" for name in sys.argv[1:]))' "$@"
}

# run_with_kills REQUEST STAGE...: runs the operation and kills the coordinator once in each stage
# that the test sees, which must include those that are named.
run_with_kills() {
  local end=$((SECONDS + 900)) id=- state stage by seen killed=' ' answer
  until [ "$id" != - ]; do # a coordinator that has just started may not know enough yet
    answer=$(api /v1/operations "$1") || true
    read -r id state stage by < <(members id state stage by <<<"$answer")
    [ "$id" != - ] || [ "$SECONDS" -lt $((end - 780)) ] || { echo "$answer"; return 1; }
    [ "$id" != - ] || sleep 1
  done
  until [[ $state =~ DONE|CANCELLED|HALTED ]] || [ "$SECONDS" -ge "$end" ]; do
    if [ "$state" = RUNNING ] && [[ $killed != *" $stage "* ]]; then
      killed+="$stage "
      kill_coordinator || return 1
    fi
    sleep 0.3
    answer=$(api "/v1/operations/$id" 2>/dev/null) || true
    read -r state stage by < <(members state stage by <<<"$answer")
  done
  say "        $id: the coordinator was killed in$killed" >&3
  echo "$answer"
  for seen in "${@:2}"; do
    [[ $killed == *" $seen "* ]] || return 1
  done
  [ "$state $by" = "DONE alice" ]
}

scale_by_api() { # ROLE REPLICAS STAGE...
  run_with_kills "{\"kind\":\"scale\",\"role\":\"$1\",\"replicas\":$2}" "${@:3}"
}

rotate_ca_by_api() {
  local before step
  before=$(cat "$work/ca.crt")
  for step in trust sign forget; do
    run_with_kills "{\"kind\":\"rotate-ca\",\"step\":\"$step\"}" || return 1
    api /v1/certificates/ca | members trusted >"$work/ca.next" && mv "$work/ca.next" "$work/ca.crt"
    refresh_cli || return 1
  done
  grep -q 'BEGIN CERTIFICATE' "$work/ca.crt" && ! grep -qF -- "$(sed -n 2p <<<"$before")" "$work/ca.crt"
}

replace_by_api() {
  local node
  node=$(lose_disk) && run_with_kills "{\"kind\":\"replace-node\",\"node\":\"$node\"}"
}

api_says() { # TEXT PATH [BODY]
  local end=$((SECONDS + 120)) answer
  until answer=$(api "${@:2}" 2>&1) && grep -Eq -- "$1" <<<"$answer"; do
    [ "$SECONDS" -lt "$end" ] || { echo "$answer"; return 1; }
    sleep 1
  done
}

api_scenario() {
  ballast token create alice --role operator | sed 's/^/Authorization: Bearer /' >"$work/header"
  start_clients
  check "a broker joins and gets replicas" scale_by_api kafka 4 add rebalance
  check "the broker is decommissioned" scale_by_api kafka 3 drain stop
  check "two controllers join the quorum" scale_by_api controller 3 add voters
  check "a user is created" api_says '"user" *: *"billing"' /v1/users '{"name":"billing"}'
  check "the CA is replaced" rotate_ca_by_api
  check "a node with an empty disk is replaced" replace_by_api
  check "two controllers leave the quorum" scale_by_api controller 1 remove-voters stop
  check "the user's password has outlived the coordinators" \
    api_says '"password_hidden" *: *false' '/v1/client-config?user=billing&with_password=true'
  check "the cluster is healthy" api_says '"verdict" *: *"OK"' /v1/health
  check "clients notice nothing" clients_noticed_nothing
}
