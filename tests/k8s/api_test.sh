#!/usr/bin/env bash
# Runs api_scenario.sh on a real Kubernetes. The exit code is 77, "skipped", if tests/k8s/build was
# not run.
#
# api_test.sh [STEP...] runs only these steps, on the existing node and images.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
# shellcheck source=tests/integration/operator/api_scenario.sh
source "$here/../integration/operator/api_scenario.sh"
steps=(install_kraft scenario back_to_the_chart)
values=(--set 'zookeeper.replicas=0,controllers.replicas=1'
  --set-json 'kafka.listeners=[{"name":"login","port":9095,"type":"internal","tls":true,"authentication":"scram-sha-512"},
  {"name":"clients","port":9092,"type":"internal"}]')
api_url=https://demo-coordinator.default.svc:8443
pods=5
quorum=controller
kill_options=(--directory /data/ballast/demo/coordinator --address 127.0.0.1)
# The pod is deleted too, because Kubernetes delays each further restart of a killed container.
after_kill=("$here/in" kubectl delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" --wait=false)

curl_api() {
  in_node curl --resolve "demo-coordinator.default.svc:8443:$coordinator_ip" "$@"
}

refresh_cli() {
  : # it runs in the coordinator's pod
}

# A broker with an empty volume comes back by itself, but a controller needs a replacement.
lose_disk() {
  { wipe -- demo-controller-102 && health_tells CONTROLLER_WITHOUT_VOTE; } >&2 && echo controller-102
}

install_kraft() {
  empty_released_volumes
  helm_demo install "${values[@]}"
  check "three brokers and a controller are ready" ready
  check "the cluster is healthy" settled
}

scenario() {
  coordinator_ip=$(kube get service demo-coordinator -o 'jsonpath={.spec.clusterIP}')
  kube get secret demo-ca -o 'jsonpath={.data.ca\.crt}' | base64 -d >"$work/ca.crt"
  api_scenario
}

# kafka-3 returns on its old volume, which has the configuration from before this change.
back_to_the_chart() {
  local changed=("${values[@]}" --set 'controllers.replicas=3,kafka.config.queued\.max\.requests=600')
  helm_demo upgrade "${changed[@]}"
  check "the chart adds two controllers and then changes a setting" says '^apply-.*DONE' ballast operations list
  check "the CLI scales out onto an old volume" ballast scale kafka 4 --wait
  check "that broker has the setting" says '^600$' ballast config get kafka-3 queued.max.requests
  check "health reports that the chart has another number" health_tells REPLICAS_OVERRIDDEN
  helm_demo upgrade "${changed[@]}" --set kafka.replicas=4
  check "the chart can take that number over" says_no_longer REPLICAS_OVERRIDDEN ballast health
}

says_no_longer() { # TEXT command...
  local end=$((SECONDS + 60)) said
  until said=$("${@:2}") && [[ $said != *$1* ]]; do
    [ "$SECONDS" -lt "$end" ] || { echo "$said"; return 1; }
    sleep 1
  done
}

run_steps '' "$@"
