# One scenario through the HTTP API, for every platform; source it. The cluster has three brokers,
# one quorum node and a SCRAM listener. The test defines:
#   $quorum            the role of the quorum node: controller or zookeeper
#   $api_url           the coordinator's URL, whose CA is in $work/ca.crt
#   $kill_options      the options of kill_in_stages.py that find the coordinator
#   $after_kill        optional: the words of a command to run after each kill
#   curl_api ARG...    runs curl where it can reach that URL
#   refresh_cli        lets `ballast` follow a step of the CA rotation
#   lose_disk          empties the disk of a node and prints the node's name
# shellcheck shell=bash disable=SC2154,SC2317

# api PATH [BODY]
api() {
  curl_api -sS --connect-timeout 2 --max-time 60 --noproxy '*' --cacert "$work/ca.crt" -H "@$work/header" \
    ${2:+-H 'Content-Type: application/json' -d "$2"} "$api_url$1"
}

member() { # NAME: of the JSON object on standard input
  python3 -c 'import json, sys; print(json.load(sys.stdin)[sys.argv[1]])' "$1"
}

run_with_kills() { # REQUEST
  local id stages result
  result=$("$(dirname "${BASH_SOURCE[0]}")/kill_in_stages.py" "${kill_options[@]}" --header "$work/header" \
    -- "$1" "${after_kill[@]}") || return 1
  read -r id stages <<<"$result"
  say "        $id: the coordinator was killed in $stages" >&3
  api_says '"by" *: *"alice"' "/v1/operations/$id"
}

scale_by_api() { # ROLE REPLICAS
  run_with_kills "{\"kind\":\"scale\",\"role\":\"$1\",\"replicas\":$2}"
}

rotate_ca_by_api() {
  local before step
  before=$(cat "$work/ca.crt")
  for step in trust sign forget; do
    run_with_kills "{\"kind\":\"rotate-ca\",\"step\":\"$step\",\"accept_irreversible\":true}" || return 1
    api /v1/certificates/ca | member trusted >"$work/ca.next" && mv "$work/ca.next" "$work/ca.crt"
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
  start_clients --rate 80
  check "a broker joins and gets replicas" scale_by_api kafka 4
  check "the broker is decommissioned" scale_by_api kafka 3
  check "two nodes join the quorum" scale_by_api "$quorum" 3
  check "a user is created" api_says '"user" *: *"billing"' /v1/users '{"name":"billing"}'
  check "an event says who asked" api_says 'billing \(by alice\)' '/v1/cluster/events?tail=1000'
  check "the CA is replaced" rotate_ca_by_api
  check "a node with an empty disk is replaced" replace_by_api
  check "two nodes leave the quorum" scale_by_api "$quorum" 1
  check "the user's password has outlived the coordinators" \
    api_says '"password_hidden" *: *false' '/v1/client-config?user=billing&with_password=true'
  check "the cluster is healthy" api_says '"verdict" *: *"OK"' /v1/health
  check "clients notice nothing" clients_noticed_nothing
}
