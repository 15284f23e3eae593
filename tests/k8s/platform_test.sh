#!/usr/bin/env bash
# A cluster under the habits of a platform team, while clients write and read: evictions, Helm's --wait,
# --rollback-on-failure and rollback, pruning, restores, and commands through a context. QUORUM is kraft or zookeeper.
# Argo CD and Velero are imitated with kubectl. The exit code is 77, "skipped", if
# `tests/k8s/build --policies` was not run. platform_test.sh STEP... runs single steps.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
# shellcheck source=tests/k8s/rollback.sh
source "$here/rollback.sh"
values=(--values "$here/platform_test.yaml")
if [ "${QUORUM:=kraft}" = kraft ]; then
  steps=(install_and_wait finalized_kafka rollback_of_image closed_ports evictions refused_values timeout_in_roll
    scale_in context install_at_once restored_claims)
  other_kafka=4.4.0
  values+=(--set "zookeeper.replicas=0,kafka.version=$other_kafka")
  first_values=(--set kafka.version=3.9.2)
  pods=4
else
  steps=(install_and_wait grow_zookeeper closed_ports evictions rollback_of_controllers)
  other_kafka=
  values+=(--set tls.zookeeper=true)
  first_values=(--set zookeeper.replicas=1)
fi
closed_window=(--set "operations.window=$(LC_ALL=C date -u -d '2 days' +%a) 00:00-01:00")
scheduled='(^|msg=")scheduled: ' # Helm 4 prints the output of a hook as a log message.

install_and_wait() {
  check "helm install --wait succeeds" prints '^STATUS: deployed' helm_waits install "${first_values[@]}"
  check "the cluster serves when it returns" ballast status
}

# Revision 1 has Kafka 3.9.
rollback_of_image() {
  start_clients
  check "a rollback to the older Kafka fails" fails_with 'deadline exceeded|timed out' \
    in_node helm rollback demo 1 --wait --timeout 20s
  check "the status has the reason" says 'cannot read the cluster.s data' \
    kube get configmap demo-status -o 'jsonpath={.data.message}'
  check "and the coordinator restores the image" says "kafka-$other_kafka\$" \
    kube get statefulset demo-kafka -o 'jsonpath={.spec.template.spec.containers[0].image}'
  recreated_pod_serves
  check "an upgrade repairs the release" helm_waits upgrade --set admissionPolicy.enabled=true
  check "its admission policy refuses the older image" says 'needs Kafka 4.4 or later' \
    kube set image statefulset/demo-kafka "*=$(node_image | sed "s/$other_kafka\$/3.9.2/")" --dry-run=server
  check "the policy is turned off" helm_waits upgrade
  check "clients notice nothing" clients_noticed_nothing
}

# open_ports POD PORT...: those that a pod outside the release can connect to.
open_ports() {
  local port address
  address=$(kube get pod "$1" -o 'jsonpath={.status.podIP}')
  for port in "${@:2}"; do
    if kube exec stranger -- busybox nc -w 3 "$address" "$port" -e true 2>/dev/null; then printf '%s ' "$port"; fi
  done
}

closed_ports() {
  kube run stranger --image "$(node_image)" --command -- sleep 600 >/dev/null
  kube wait pod stranger --for=condition=Ready >/dev/null
  check "other pods reach only a broker's listeners" says '^9092 9095 $' open_ports demo-kafka-0 9092 9095 9091 9088 7443
  if [ "$QUORUM" = zookeeper ]; then
    check "and only ZooKeeper's metrics" says '^9404 $' open_ports demo-zookeeper-1 9404 2181 2281 2888 3888 7443
    check "brokers use TLS to ZooKeeper" prints '^true$' ballast config get kafka-0 zookeeper.ssl.client.enable
  fi
  kube delete pod stranger --now >/dev/null
}

lose_claims() {
  empty_released_volumes
  kube get pvc -o name | grep -- "-$1\$" | xargs "$here/in" kubectl delete --wait=false >/dev/null
}

# evict_with_lost_disks FIRST SECOND: as in the upgrade of a node pool with local disks.
evict_with_lost_disks() {
  local second
  lose_claims "$1"
  check "health names the claim that is being deleted" health_tells "$1 needs attention, because it is Terminating"
  lose_claims "$2"
  second=$(kube get pod "$2" -o 'jsonpath={.metadata.uid}')
  check "$1 is evicted and loses its disks" says Success evict_pod "$1"
  check "the eviction of $2 is refused" fails_with 'disruption budget' evict_pod "$2"
  check "until the cluster can spare it" says Success evict_pod "$2"
  check "which is after the vote was restored" prints '^replace-node-.*DONE' ballast operations list
  check "it is recreated" says '^recreated$' eval "lacks $second node_uids && echo recreated"
  check "the pods are Ready" ready
  check "and the cluster is healthy" settled
}

evictions() {
  start_clients
  if [ "$QUORUM" = kraft ]; then
    evict_with_lost_disks demo-kafka-{2,0}
    drain_with demo-kafka-0
  else
    drain_with demo-kafka-0 demo-zookeeper-1
  fi
  check "clients notice nothing" clients_noticed_nothing
}

refused_values() {
  local invalid=(--set 'kafka.config.num\.io\.threads=many') before revision
  revision=$(in_node helm history demo --max 1 | awk 'END { print $1 }')
  start_clients
  before=$(node_uids)
  check "--rollback-on-failure fails with the reason, and rolls back" fails_with "failed: .*num.io.threads" \
    helm_waits upgrade --rollback-on-failure "${invalid[@]}"
  check "the release is deployed again" prints 'STATUS: deployed' in_node helm status demo
  check "--wait fails without hooks too" fails_with 'deadline exceeded|timed out' \
    helm_waits upgrade --no-hooks --timeout 20s "${invalid[@]}"
  check "and the status has the reason" says 'num.io.threads' kube get configmap demo-status -o 'jsonpath={.data.message}'
  check "an upgrade that forgets -f is refused" fails_with 'previous values set kafka.version' \
    in_node helm upgrade demo "$chart" --set kafka.replicas=4
  check "shorter retention needs its mark" fails_with 'confirm: \{retention.ms: 1000\}' \
    helm_waits upgrade --set 'topics[0].config.retention\.ms=1000'
  check "a change that waits for its window succeeds with a note" prints "$scheduled" \
    helm_waits upgrade --set 'kafka.config.num\.io\.threads=9' "${closed_window[@]}"
  check "a rollback without hooks succeeds" in_node helm rollback demo "$revision" --no-hooks --wait
  check "no node's pod was replaced" test "$before" = "$(node_uids)"
  check "clients notice nothing" clients_noticed_nothing
}

timeout_in_roll() {
  start_clients
  check "--rollback-on-failure gives up during a rolling restart" fails_with 'deadline exceeded|timed out' \
    helm_waits upgrade --rollback-on-failure --timeout 25s --set 'kafka.config.queued\.max\.requests=600'
  check "the restart is cancelled" says '^apply-.*CANCELLED' ballast operations list
  check "all brokers have the previous setting" broker_has queued.max.requests 500
  check "the next upgrade succeeds" helm_waits upgrade
  check "clients notice nothing" clients_noticed_nothing
}

# prunable OPTION...: what Argo CD would delete. It tracks objects by their instance label, and skips
# those that it renders, that have an owner, or that are marked Prune=false.
# shellcheck disable=SC2016  # The variables are those of a Go template.
prunable() {
  local template='{{range .items}}{{$marks := print .metadata.annotations}}{{if not .metadata.ownerReferences}}'
  template+='{{.kind}}/{{.metadata.name}} {{$marks | printf "%q"}}{{"\n"}}{{end}}{{end}}'
  in_node helm template demo "$chart" "${values[@]}" "$@" | kube create --dry-run=client -f - \
    -o 'go-template={{.kind}}/{{.metadata.name}}{{"\n"}}' >"$work/rendered"
  kube get secret,configmap,service,statefulset,pvc --selector app.kubernetes.io/instance=demo -o "go-template=$template" |
    awk '!/Prune=false/ { print $1 }' | grep -vFxf "$work/rendered" || true
}

produce_from_outside() {
  in_node java -XX:TieredStopAtLevel=1 -cp "$kafka/libs/*:$kafka/tools-libs/*" org.apache.kafka.tools.VerifiableProducer \
    --bootstrap-server 10.99.0.1:32089 --topic outside --max-messages 200 --repeating-keys 200 | tail -n 1
}

scale_in() {
  start_clients
  empty_released_volumes
  check "a fourth broker is added" helm_waits upgrade --set kafka.replicas=4
  ballast topic create outside --partitions 8 >/dev/null
  kube scale statefulset demo-kafka --replicas=3 >/dev/null
  check "it returns after kubectl scale" says '^4$' kube get statefulset demo-kafka -o 'jsonpath={.spec.replicas}'
  check "with a Ready pod" says '^True$' kube get pod demo-kafka-3 \
    -o 'jsonpath={.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}'
  check "and is in sync" settled
  check "its removal waits for the window" prints "$scheduled" helm_waits upgrade "${closed_window[@]}"
  check "Argo CD would prune nothing" test "" = "$(prunable "${closed_window[@]}")"
  check "a new external client reaches all four" prints '"acked":200' produce_from_outside
  check "without the window, the broker is removed" helm_waits upgrade
  check "and then its Service" says NotFound kube get service demo-kafka-external-3
  check "but not its volume" kube get pvc data-demo-kafka-3
  check "clients notice nothing" clients_noticed_nothing
}

from_workstation() {
  (cd "$work" && in_node env XDG_DATA_HOME="$work/data" BALLAST_CLUSTER=demo "$program" "$@")
}

dashboard_answers() { # [ARGUMENTS], as text for the shell
  local forwarder code=0
  rm -f "$work/link"
  # shellcheck disable=SC2016  # for the shell inside
  from_workstation_shell 'echo $$ >forwarder && exec "$0" dashboard '"${1:-}" >"$work/link" &
  says '^http://127.0.0.1:' cat "$work/link" &&
    in_node curl --fail --silent --location --cookie-jar "$work/cookies" "$(cat "$work/link")" | grep -i '<html' || code=$?
  forwarder=$(cat "$work/forwarder")
  kill "$forwarder"
  return "$code"
}

from_workstation_shell() {
  local ballast=$program
  program='sh' from_workstation -c "$1" "$ballast"
}

context() {
  start_clients
  from_workstation context add demo --kubernetes -n default >/dev/null
  from_workstation export >"$work/export.json"
  check "a local file reaches the pod" from_workstation import export.json --dry-run
  check "and so does standard input" from_workstation import - --dry-run <"$work/export.json"
  check "Kafka's tools run" prints '^judged$' from_workstation kafka topics --list
  check "a support bundle comes back" from_workstation support --output bundle.tar.gz
  check "with a broker's log" prints kafka-1/log/kafka.log tar -tzf "$work/bundle.tar.gz"
  check "the dashboard is forwarded" dashboard_answers
  from_workstation token create reader --role viewer >"$work/token"
  check "also with a named token" dashboard_answers '--token-stdin <token'
  check "clients notice nothing" clients_noticed_nothing
}

grow_zookeeper() {
  start_clients
  check "the ensemble grows from one server to three" helm_waits upgrade
  check "which all serve" test "$(ballast status | grep -c '^zookeeper-.*SERVING')" = 3
  check "clients notice nothing" clients_noticed_nothing
}

rollback_of_controllers() {
  local before
  check "a controller starts beside ZooKeeper" helm_waits upgrade --set controllers.replicas=1
  before=$(node_uids)
  check "Helm rolls back to values without it" in_node helm rollback demo --no-hooks
  check "the coordinator refuses them" says '^failed$' kube get configmap demo-status -o 'jsonpath={.data.state}'
  check "the controller's StatefulSet and Service stay" kube get statefulset,service demo-controller
  check "an upgrade repairs the release" helm_waits upgrade --set controllers.replicas=1
  check "no pod has ended" test "$before" = "$(node_uids)"
}

end_offsets() {
  ballast kafka get-offsets --topic judged | sort
}

# Pods that waited for each other would need three minutes.
install_at_once() {
  local offsets begin
  offsets=$(end_offsets)
  in_node helm uninstall demo >/dev/null
  begin=$SECONDS
  check "an install directly after an uninstall succeeds" helm_waits install --timeout 150s
  say "        after $((SECONDS - begin)) s"
  check "with all records" test "${offsets:?}" = "$(end_offsets)"
  in_node helm uninstall demo >/dev/null
  begin=$SECONDS
  kube wait pod --selector "$nodes" --for=delete --timeout=150s >/dev/null
  check "so does one that waits for the old pods to end" helm_waits install --timeout 150s
  say "        after $((SECONDS - begin)) s"
}

# As Velero restores: the coordinator starts first, and the claims have new UIDs for the same data.
restored_claims() {
  local offsets volume
  offsets=$(end_offsets)
  empty_released_volumes
  in_node helm uninstall demo --wait >/dev/null
  kube wait pod --selector "$nodes" --for=delete --timeout=150s >/dev/null
  kube delete pvc --selector "$cluster" >/dev/null
  helm_waits install --wait=false --no-hooks --set-string kafka.nodeSelector.restored=yes,zookeeper.nodeSelector.restored=yes >/dev/null
  coordinator_answers
  check "health reports the new claims" health_tells VOLUMES_REPLACED
  for volume in $(kube get pv -o 'jsonpath={range .items[?(@.status.phase=="Released")]}{.metadata.name} {end}'); do
    kube patch pv "$volume" --type json --patch '[{"op": "remove", "path": "/spec/claimRef/uid"}]' >/dev/null
  done
  check "the cluster starts on the restored volumes" helm_waits upgrade
  check "with all records" test "${offsets:?}" = "$(end_offsets)"
}

[ -x "$RIG_BIN/kube-router" ] || { echo "skipped: tests/k8s/build --policies was not run"; exit 77; }
export RIG_NETWORK_POLICIES=yes
run_steps "$other_kafka" "$@"
