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
values=(--values "$here/cluster_test.yaml" --values "$here/open.yaml"
  --set-json 'kafka.listeners=[{"name":"login","port":9095,"type":"internal","tls":true,"authentication":"scram-sha-512"}]')
if [ "${QUORUM:=zookeeper}" = kraft ]; then
  steps=(install_released keeps_defaults take_over interrupted_roll rolls_the_rest finalized_kafka rollback_to_released_image)
  other_kafka=4.4.0
  values+=(--set zookeeper.replicas=0)
  pods=4
else
  steps=(install_released keeps_defaults take_over interrupted_roll rolls_the_rest rollback_over_new_agents rendered reinstalled)
  other_kafka=
  values+=(--set zookeeper.replicas=1)
  pods=5
fi

install_released() {
  install_release_of 40fcb976 3.9.2
  check "the released cluster is ready" ready
  check "and healthy" settled
  check "it has a user" ballast user create billing
}

is_as_released() {
  local accepted record=record-$RANDOM kcat=(with_names timeout 60 kcat -q -b demo-kafka-bootstrap.default.svc:9092 -t plain)
  accepted=$(kube get configmap demo-born -o 'jsonpath={.data.cluster\.yaml}')
  prints '^  version: 3.9.2$' echo "$accepted" && prints '^security: open$' echo "$accepted" &&
    prints 'kafka-3.9.2$' kube get statefulset demo-kafka -o 'jsonpath={.spec.template.spec.containers[0].image}' &&
    ready && settled && "${kcat[@]}" -P <<<"$record" && prints "^$record\$" "${kcat[@]}" -C -e
}

keeps_defaults() {
  local processes
  ballast topic create plain --partitions 1 >/dev/null
  start_clients
  processes=$(jvms)
  check "an upgrade with --reuse-values succeeds" \
    in_node helm upgrade demo "$chart" --reuse-values --set image.repository=ballast --wait "${closed_window[@]}"
  check "and keeps the version and the plaintext clients" is_as_released
  check "an upgrade with the old values succeeds" helm_waits upgrade "${closed_window[@]}"
  check "and keeps them too" is_as_released
  check "a record is written and read" in_node helm test demo
  check "a port that needs no login is found" fails_with 'answers a Kafka request in plaintext' \
    in_cluster "$here/../integration/without_login.py" demo-kafka-0.demo-kafka.default.svc.cluster.local 9092
  check "Helm rolls back to the released chart" in_node helm rollback demo 1 --wait
  check "which finds the cluster as it was" is_as_released
  check "no JVM has restarted" test "$processes" = "$(jvms)"
  check "clients notice nothing" clients_noticed_nothing
}

apply_rendered() {
  in_node helm template demo "$chart" --skip-tests "${values[@]}" >"$work/rendered" &&
    kube apply --server-side --field-manager helm --force-conflicts -f "$work/rendered"
}

rendered() {
  local processes
  start_clients
  processes=$(jvms)
  check "the rendered manifests apply" apply_rendered
  check "and keep the version and the plaintext clients" is_as_released
  check "no JVM has restarted" test "$processes" = "$(jvms)"
  check "clients notice nothing" clients_noticed_nothing
}

reinstalled() {
  in_node helm uninstall demo >/dev/null
  check "an install over the kept volumes succeeds" helm_waits install
  check "and keeps the version and the plaintext clients" is_as_released
  check "ZooKeeper admits them too" fails_with 'lists the root of ZooKeeper in plaintext' \
    in_cluster "$here/../integration/without_login.py" demo-zookeeper-1.demo-zookeeper.default.svc.cluster.local 2181
}

take_over() {
  local processes password
  start_clients
  processes=$(jvms)
  password=$(password_of billing)
  check "the chart is upgraded" helm_waits upgrade "${closed_window[@]}"
  kube delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" >/dev/null
  ready >/dev/null
  check "the next coordinator has the same password" test "$password" = "$(password_of billing)"
  check "it manages topics through the old agents" ballast topic create later --partitions 2
  check "the cluster is healthy" settled
  check "no JVM has restarted" test "$(wc -l <<<"$processes") $processes" = "$((pods - 1)) $(jvms)"
  check "a rollback to the released chart succeeds" in_node helm rollback demo 1 --wait
  check "and its coordinator finds the cluster healthy" settled
  check "clients notice nothing" clients_noticed_nothing
}

broker_images() {
  kube get pods --selector "$cluster,app.kubernetes.io/component=kafka" \
    -o 'jsonpath={range .items[*]}{.spec.containers[0].image} {.status.phase}{"\n"}{end}'
}

# This is what --atomic does, but the rollback begins only once a new pod runs.
interrupted_roll() {
  start_clients
  check "Helm times out during the roll" fails_with 'deadline exceeded|timed out' \
    in_node helm3 upgrade demo "$chart" "${values[@]}" --wait --timeout 30s
  check "which has replaced a pod" says '^ballast/node.* Running$' broker_images
  check "but not all" prints '^released/node' broker_images
  check "Helm rolls back to the released chart" in_node helm3 rollback demo 1 --wait --timeout 600s
  check "whose coordinator finds the cluster healthy" settled
  check "and has ended the roll" lacks RUNNING ballast operations list
  check "it names the pods with the newer image" prints 'PODS_OUTDATED|earlier pod template' ballast health
  check "clients notice nothing" clients_noticed_nothing
}

rolls_the_rest() {
  start_clients
  check "the next upgrade adds a broker beside the old pods" helm_waits upgrade --set kafka.replicas=4
  check "and has replaced them when it returns" lacks released/ broker_images
  [ "$QUORUM" = kraft ] ||
    check "the only ZooKeeper waits for a confirmation" says 'zookeeper-1 have an earlier template.*causes downtime' ballast health
  check "the broker is removed again" helm_waits upgrade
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
  check "Helm rolls back to the released chart" in_node helm rollback demo 1 --wait
  check "whose coordinator finds the cluster healthy" settled
  check "and manages topics through the new agents" ballast topic create last --partitions 2
  check "the chart is upgraded again" helm_waits upgrade
  check "clients notice nothing" clients_noticed_nothing
}

run_steps "$other_kafka" "$@"
