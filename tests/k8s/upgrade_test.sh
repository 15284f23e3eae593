#!/usr/bin/env bash
# Upgrades the previous release as the manual describes it, rolls back and upgrades again, while clients
# write and read. QUORUM is kraft or zookeeper. The exit code is 77, "skipped", if tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
# shellcheck source=tests/k8s/rollback.sh
source "$here/rollback.sh"
values=(--values "$here/cluster_test.yaml" --set 'kafka.config.offsets\.topic\.num\.partitions=3'
  --set-json 'kafka.listeners=[{"name":"login","port":9095,"type":"internal","tls":true,"authentication":"scram-sha-512"}]')
if [ "${QUORUM:=zookeeper}" = kraft ]; then
  steps=(install_released take_over finalized_kafka rollback_to_released_image)
  other_kafka=4.4.0
  values+=(--set zookeeper.replicas=0)
  pods=4
else
  steps=(install_released take_over rollback_over_new_agents)
  other_kafka=
  values+=(--set zookeeper.replicas=1)
  pods=5
fi

install_released() {
  install_release_of 487a5672 3.9.2
  check "the released cluster is ready" ready
  check "and healthy" settled
  check "it has a user" ballast user create billing
}

take_over() {
  local processes password
  start_clients
  processes=$(jvms)
  password=$(password_of billing)
  check "the chart is upgraded" helm_waits upgrade
  kube delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" >/dev/null
  ready >/dev/null
  check "the next coordinator has the same password" test "$password" = "$(password_of billing)"
  check "it manages topics through the old agents" ballast topic create later --partitions 2
  check "the cluster is healthy" settled
  check "no JVM has restarted" test "$(wc -l <<<"$processes") $processes" = "$((pods - 1)) $(jvms)"
  check "a rollback to the released chart succeeds" in_node helm rollback demo 1 --wait
  check "and its coordinator finds the cluster healthy" settled
  check "the next upgrade adds a broker beside the old pods" helm_waits upgrade --set kafka.replicas=4
  check "and removes it again" helm_waits upgrade
  check "clients notice nothing" clients_noticed_nothing
}

rollback_to_released_image() {
  local attempt
  start_clients
  check "the admission policy is turned on" helm_waits upgrade --set "kafka.version=$other_kafka,admissionPolicy.enabled=true"
  for attempt in first second; do
    check "the admission policy refuses the $attempt rollback to the released chart" fails_with 'needs Kafka 4.4 or later' \
      in_node helm rollback demo 1 --no-hooks
  done
  coordinator_answers
  recreated_pod_serves
  check "an upgrade repairs the release" helm_waits upgrade --set "kafka.version=$other_kafka,admissionPolicy.enabled=true"
  check "and the cluster is healthy" settled
  check "clients notice nothing" clients_noticed_nothing
}

rollback_over_new_agents() {
  start_clients
  check "a roll gives the brokers the new agent" ballast roll --role kafka --wait
  check "Helm rolls back to the released chart" in_node helm rollback demo 1 --wait
  check "whose coordinator finds the cluster healthy" settled
  check "and manages topics through the new agents" ballast topic create last --partitions 2
  check "the chart is upgraded again" helm_waits upgrade
  check "clients notice nothing" clients_noticed_nothing
}

run_steps "$other_kafka" "$@"
