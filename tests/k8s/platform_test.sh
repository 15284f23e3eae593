#!/usr/bin/env bash
# A cluster under the habits of a platform team, while clients write and read: declared topics and
# users, evictions, Helm's --wait and --atomic, pruning, restores, and commands through a context.
# QUORUM is kraft (Kafka 4) or zookeeper (Kafka 3.9, with TLS to ZooKeeper). Argo CD and Velero are
# imitated with kubectl. The exit code is 77, "skipped", if `tests/k8s/build --policies` was not run.
#
# platform_test.sh [STEP...] runs only these steps, on the existing node and images.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(install_declared application closed_ports evictions refused_values timeout_in_roll scale_in
  context rotate_ca install_at_once restored_claims)
values=(--values "$here/platform_test.yaml")
if [ "${QUORUM:=kraft}" = kraft ]; then
  other_kafka=4.4.0
  values+=(--set "kafka.version=$other_kafka")
  pods=4
else
  other_kafka=
  values+=(--set tls.zookeeper=true)
  steps+=(resize_zookeeper)
fi
closed_window=(--set "operations.window=$(LC_ALL=C date -u -d '2 days' +%a) 00:00-01:00")

helm_waits() { # VERB [OPTION...]
  in_node helm "$1" demo "$chart" "${values[@]}" --wait --timeout 300s "${@:2}"
}

install_declared() {
  empty_released_volumes
  kube create secret generic legacy-login --from-literal='password=from "before"' >/dev/null
  check "helm install --wait succeeds" prints '^STATUS: deployed' helm_waits install
  check "the cluster serves when it returns" ballast status
  check "with the topic" has_topic orders
  check "and the users' Secrets" kube get secret demo-user-{billing,shop,legacy}
  check "the CA certificate is published" prints 'BEGIN CERTIFICATE' kube get configmap demo-ca-cert -o yaml
  check "without its key" lacks 'PRIVATE KEY' kube get configmap demo-ca-cert -o yaml
}

node_image() {
  kube get pod demo-kafka-0 -o 'jsonpath={.spec.containers[0].image}'
}

# produce_as USER [SED]: a pod that has only the Secret writes a record, with its properties edited.
produce_as() {
  kube create -f - <<POD
apiVersion: v1
kind: Pod
metadata: {name: application}
spec:
  restartPolicy: Never
  containers:
    - name: application
      image: $(node_image)
      command: [sh, -euc]
      args:
        - |
          sed '${2:-}' /etc/kafka/client.properties >/tmp/client
          java -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*:/opt/kafka/tools-libs/*' \\
            org.apache.kafka.tools.VerifiableProducer --topic orders --max-messages 1 \\
            --bootstrap-server "\$(cat /etc/kafka/bootstrap.servers)" --producer.config /tmp/client
      volumeMounts: [{name: kafka, mountPath: /etc/kafka}]
  volumes: [{name: kafka, secret: {secretName: demo-user-$1}}]
POD
  says '^(Succeeded|Failed)$' kube get pod application -o 'jsonpath={.status.phase}'
  kube logs application
  kube delete pod application --now
}

application() {
  local plain='s/SCRAM-SHA-512/PLAIN/; s/scram.ScramLogin/plain.PlainLogin/'
  check "an application produces with only the mounted Secret" prints '"acked":1' produce_as billing
  check "another one with a certificate" prints '"acked":1' produce_as shop
  check "a password from an existing Secret is used" prints '^from "before"$' secret_value demo-user-legacy password
  check "and works with PLAIN on the SCRAM port" prints '"acked":1' produce_as legacy "$plain"
  check "a wrong password does not" prints 'Invalid username or password' produce_as billing "$plain; s/password[\\]*=\"/&x/"
  kube delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" >/dev/null
  check "the coordinator's pod is replaced" ready
  check "and the application still produces" prints '"acked":1' produce_as billing
}

secret_value() {
  kube get secret "$1" -o "jsonpath={.data.$2}" | base64 -d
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
  check "Helm warns of a literal secret" prints 'plugin.api.password is a literal secret' in_node helm get notes demo
  check "and so does health" prints 'LITERAL_SECRET' ballast health
  check "no state ConfigMap has it" state_lacks_secret
}

state_lacks_secret() {
  lacks literal-in-values kube get configmap demo-{born,operations,inventories,status} --ignore-not-found -o yaml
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
  [ "$QUORUM" != kraft ] || check "which is after the vote was restored" prints '^replace-node-.*DONE' ballast operations list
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
    evict_with_lost_disks demo-zookeeper-{2,3}
    drain_with demo-kafka-0 demo-zookeeper-1
  fi
  check "clients notice nothing" clients_noticed_nothing
}

refused_values() {
  local invalid=(--set 'kafka.config.num\.io\.threads=many') before
  start_clients
  before=$(node_uids)
  check "--atomic fails with the reason, and rolls back" fails_with "failed: .*num.io.threads" \
    helm_waits upgrade --atomic "${invalid[@]}"
  check "the release is deployed again" prints 'STATUS: deployed' in_node helm status demo
  check "--wait fails without hooks too" fails_with 'deadline exceeded|timed out' \
    helm_waits upgrade --no-hooks --timeout 20s "${invalid[@]}"
  check "and the status has the reason" says 'num.io.threads' kube get configmap demo-status -o 'jsonpath={.data.message}'
  if [ "$QUORUM" = kraft ]; then
    check "an upgrade that forgets -f is refused" fails_with 'runs in KRaft mode' \
      in_node helm upgrade demo "$chart" --set kafka.replicas=4
  else
    check "an upgrade that forgets -f is refused" fails_with 'failed: |Forbidden' \
      in_node helm upgrade demo "$chart" --set logging.level=WARN
  fi
  check "shorter retention needs its mark" fails_with 'confirm: \{retention.ms: 1000\}' \
    helm_waits upgrade --set 'topics[0].config.retention\.ms=1000'
  check "a change that waits for its window succeeds with a note" prints '^scheduled: ' \
    helm_waits upgrade --set 'kafka.config.num\.io\.threads=9' "${closed_window[@]}"
  check "a rollback without hooks succeeds" in_node helm rollback demo 1 --no-hooks --wait
  check "no node's pod was replaced" test "$before" = "$(node_uids)"
  check "clients notice nothing" clients_noticed_nothing
}

timeout_in_roll() {
  start_clients
  check "--atomic gives up during a rolling restart" fails_with 'deadline exceeded|timed out' \
    helm_waits upgrade --atomic --timeout 25s --set 'kafka.config.queued\.max\.requests=600'
  check "the restart is cancelled" says '^apply-.*CANCELLED' ballast operations list
  check "all brokers have the previous setting" broker_has queued.max.requests 500
  check "the next upgrade succeeds" helm_waits upgrade
  check "no state ConfigMap has the literal secret" state_lacks_secret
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
  check "its removal waits for the window" prints '^scheduled: ' helm_waits upgrade "${closed_window[@]}"
  check "Argo CD would prune nothing" test "" = "$(prunable "${closed_window[@]}")"
  check "a new external client reaches all four" prints '"acked":200' produce_from_outside
  check "without the window, the broker is removed" helm_waits upgrade
  check "and then its Service" says NotFound kube get service demo-kafka-external-3
  check "clients notice nothing" clients_noticed_nothing
}

from_workstation() {
  (cd "$work" && in_node env XDG_DATA_HOME="$work/data" BALLAST_CLUSTER=demo "$program" "$@")
}

dashboard_answers() {
  local forwarder code=0
  # shellcheck disable=SC2016  # for the shell inside
  from_workstation_shell 'echo $$ >forwarder && exec "$0" dashboard' >"$work/link" &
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
  check "clients notice nothing" clients_noticed_nothing
}

rotate_ca() {
  local step before
  start_clients
  before=$(secret_value demo-user-shop 'ca\.crt')
  for step in trust sign forget; do
    check "the CA rotation takes its step $step" ballast certificates rotate --ca --wait --timeout 10m
    check "and the cluster is healthy" settled
  done
  check "the users' Secrets lose the old CA" says '^gone$' \
    eval "lacks '$(sed -n 3p <<<"$before")' secret_value demo-user-shop 'ca\.crt' && echo gone"
  check "an application produces with its new certificate" prints '"acked":1' produce_as shop
  check "clients notice nothing" clients_noticed_nothing
}

resize_zookeeper() {
  start_clients
  empty_released_volumes
  check "the ensemble grows to five" helm_waits upgrade --set zookeeper.replicas=5 --timeout 600s
  check "which all serve" test "$(ballast status | grep -c '^zookeeper-.*SERVING')" = 5
  check "and shrinks to three" helm_waits upgrade --timeout 600s
  check "whose pods are the only ones" says '^3$' eval 'kube get pods -o name | grep -c zookeeper'
  check "clients notice nothing" clients_noticed_nothing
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
