#!/usr/bin/env bash
# Upgrades a release of commit 65c573c as the manual describes it, and rolls back to it after steps
# that cannot be undone, while clients write and read. QUORUM is kraft or zookeeper. The exit code is
# 77, "skipped", if tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
values=(--set 'kafka.config.offsets\.topic\.num\.partitions=3'
  --set-json 'kafka.listeners=[{"name":"login","port":9095,"type":"internal","tls":true,"authentication":"scram-sha-512"}]')
current=(--set 'image.repository=current,image.pullPolicy=Never')
if [ "${QUORUM:=zookeeper}" = kraft ]; then
  steps=(install_released take_over finalized_kafka rollback_of_image rollback_to_released_image)
  other_kafka=4.4.0
  values+=(--set zookeeper.replicas=0)
  pods=4
else
  steps=(install_released take_over rollback_of_migration)
  other_kafka=
  values+=(--set zookeeper.replicas=1)
  pods=5
fi

# Both versions have the same tag, so the released images are imported under another repository.
install_released() {
  local tree image tag
  tree=$("$here/../integration/released/build" 65c573c)
  for image in $(in_node ctr images list --quiet | grep /ballast/); do
    in_node ctr images tag --force "$image" "${image/\/ballast\//\/current\/}" >/dev/null
  done
  "$tree/images/build" --yes --output "$work/released"
  for tag in "$work"/released/*.tar; do
    in_node ctr images import "$tag"
  done
  chart=$tree/charts/ballast helm_demo install "${values[@]}"
  check "the released cluster is ready" ready
  check "and healthy" settled
  check "it has a user" ballast user create billing
}

jvms() {
  # shellcheck disable=SC2016  # for the shell in the pod
  kube get pods --selector "$nodes" -o name | xargs -I{} "$here/in" kubectl exec {} -- sh -c 'echo "$(hostname) $(pidof java)"'
}

upgrade() {
  local coordinator=(kube exec -i deploy/demo-coordinator -c coordinator --)
  "${coordinator[@]}" tar -C /data/ballast/demo -cf - users >"$work/users.tar" </dev/null &&
    helm_demo upgrade "${values[@]}" "${current[@]}" &&
    "${coordinator[@]}" mkdir /data/import </dev/null &&
    "${coordinator[@]}" tar -C /data/import -xf - <"$work/users.tar" &&
    ballast secrets import --from /data/import
}

take_over() {
  local processes login
  start_clients
  processes=$(jvms)
  login=$(ballast client-config billing --with-password)
  check "the chart is upgraded and the password is imported" upgrade
  kube delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" >/dev/null
  ready >/dev/null
  check "the next coordinator has the same password" \
    test "$(grep -o 'password="[^"]*"' <<<"$login")" = "$(ballast client-config billing --with-password | grep -o 'password="[^"]*"')"
  check "it manages topics through the old agents" ballast topic create later --partitions 2
  check "the cluster is healthy" settled
  check "no JVM has restarted" test "$(wc -l <<<"$processes") $processes" = "$((pods - 1)) $(jvms)"
  check "a rollback to the released chart succeeds" in_node helm rollback demo 1 --wait
  check "and its coordinator finds the cluster healthy" settled
  check "the next upgrade adds a broker beside the old pods" upgrade_and_wait --set kafka.replicas=4
  check "and removes it again" upgrade_and_wait
  check "clients notice nothing" clients_noticed_nothing
}

upgrade_and_wait() {
  in_node helm upgrade demo "$chart" --values "$here/cluster_test.yaml" "${values[@]}" "${current[@]}" \
    --wait --timeout 600s "$@"
}

finalized_kafka() {
  start_clients
  check "Kafka is upgraded" upgrade_and_wait --set "kafka.version=$other_kafka"
  check "and finalized" ballast upgrade finalize
  check "which the coordinator records" says "^${other_kafka%.*}\$" \
    kube get configmap demo-born -o 'jsonpath={.data.oldest-kafka}'
  check "clients notice nothing" clients_noticed_nothing
}

recreated_pod_serves() {
  check "a pod is recreated" kube delete pod demo-kafka-1
  check "and becomes Ready" says '^True$' kube get pod demo-kafka-1 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}'
  check "on the image that can read its data" prints "kafka-$other_kafka\$" \
    kube get pod demo-kafka-1 -o 'jsonpath={.spec.containers[0].image}'
  check "the cluster is in sync" says '^yes.*may be stopped now' ballast may-stop kafka-0
}

# Revision 2 has this chart and Kafka 3.9.
rollback_of_image() {
  start_clients
  check "a rollback to the older Kafka fails with the reason" fails_with 'cannot read the cluster.s data' \
    in_node helm rollback demo 2 --wait
  check "without hooks, Helm applies it" in_node helm rollback demo 2 --no-hooks
  check "and the coordinator restores the image" says "kafka-$other_kafka\$" \
    kube get statefulset demo-kafka -o 'jsonpath={.spec.template.spec.containers[0].image}'
  recreated_pod_serves
  check "an upgrade repairs the release" upgrade_and_wait --set "kafka.version=$other_kafka,admissionPolicy.enabled=true"
  check "clients notice nothing" clients_noticed_nothing
}

rollback_to_released_image() {
  local attempt
  start_clients
  for attempt in first second; do
    check "the admission policy refuses the $attempt rollback to the released chart" fails_with 'needs Kafka 4.4 or later' \
      in_node helm rollback demo 1 --no-hooks
  done
  coordinator_answers
  recreated_pod_serves
  check "an upgrade repairs the release" upgrade_and_wait --set "kafka.version=$other_kafka,admissionPolicy.enabled=true"
  check "and the cluster is healthy" settled
  check "clients notice nothing" clients_noticed_nothing
}

rollback_of_migration() {
  local before
  pods=8
  start_clients
  check "controllers start beside ZooKeeper" upgrade_and_wait --set controllers.replicas=3
  check "the brokers migrate to them" ballast migrate kraft
  check "clients notice nothing" clients_noticed_nothing
  start_clients
  before=$(node_uids)
  check "Helm rolls back to the released chart, which has no controllers" in_node helm rollback demo 1 --no-hooks --wait
  check "its coordinator refuses the configuration" health_tells DOCUMENT_
  check "no pod has ended" test "$before" = "$(node_uids)"
  check "an upgrade repairs the release" upgrade_and_wait --set controllers.replicas=3
  drain_with demo-kafka-0 demo-controller-101
  check "clients notice nothing" clients_noticed_nothing
}

run_steps "$other_kafka" "$@"
