#!/usr/bin/env bash
# Upgrades the previous release, and moves its data to a broker pool with two volumes, slowly enough for
# Helm to time out, a broker to be evicted and the move to be cancelled.
# The exit code is 77, "skipped", without root or where tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(released move restored renamed old_image removal heap uninstall fresh)
pods=5
base=(--values "$here/cluster_test.yaml" --set 'security=open,kafka.version=4.4.0,controllers.replicas=1')
values=("${base[@]}" --set kafka.replicas=2
  --set-json 'kafka.listeners[1]={"name": "login", "port": 9095, "type": "internal", "tls": true, "authentication": "scram-sha-512"}'
  --set-json 'kafka.pools=[{"name": "old", "firstId": 10, "replicas": 1, "storage": {"size": "2Gi"}}]')
large='{"name": "large", "firstId": 20, "replicas": 3, "jvm": {"heap": "400Mi"},
  "storage": {"size": "2Gi", "volumes": [{"name": "disk-2", "size": "2Gi"}]}}'
pool=(--set 'kafka.replicas=0,operations.throttle=400KB/s'
  --set-json "kafka.pools=[$large, {\"name\": \"old\", \"firstId\": 10, \"replicas\": 0, \"storage\": {\"size\": \"2Gi\"}}]")

released() {
  local before processes password
  install_release_of 40fcb976 4.4.0
  check "the released cluster is ready" ready
  # shellcheck disable=SC2016  # for the shell in the pod
  check "it has two dozen topics" kube exec deploy/demo-coordinator -- \
    sh -ec 'for i in $(seq 24); do ballast topic create "topic-$i" --partitions 1; done'
  check "and a user" ballast user create billing
  password=$(password_of billing)
  before=$(node_uids)
  processes=$(jvms | grep controller)
  check "Helm 4 upgrades the chart" helm_waits upgrade
  check "its roll has replaced the brokers' pods" prints '^3$' replaced_since "$before"
  check "but has not restarted the only controller" test "$processes" = "$(jvms | grep controller)"
  before=$(node_uids)
  processes=$(jvms)
  check "a rollback to the released chart succeeds" in_node helm rollback demo 1 --wait
  check "and its coordinator finds the cluster healthy" settled
  check "the next upgrade switches to server-side apply" helm_waits upgrade --server-side=true
  check "the user has the same password" test "$password" = "$(password_of billing)"
  check "no further pod was replaced" test "$before" = "$(node_uids)"
  check "no JVM has restarted since the roll" test "$(wc -l <<<"$processes") $processes" = "4 $(jvms)"
}

brokers() {
  kube get pods --selector app.kubernetes.io/component=kafka -o 'jsonpath={.items[*].metadata.name}'
}

kill_coordinator() {
  local container
  container=$(kube get pods --selector app.kubernetes.io/component=coordinator -o 'jsonpath={.items[0].status.containerStatuses[0].containerID}')
  in_node ctr tasks kill --signal SIGKILL "${container#*//}"
}

# Each verdict and finding goes into $work/verdicts, until $work/moved exists.
record_verdicts() {
  until [ -e "$work/moved" ] || [ ! -d "$work" ]; do
    ballast health >>"$work/verdicts" 2>&1 || true
    sleep 2
  done
}

produce_from_outside() { # PORT TOPIC, with the records on standard input
  in_node kcat -P -b "10.99.0.1:$1" -t "$2" -X message.timeout.ms=30000
}

pool_uids() {
  node_uids | grep large
}

is_copying() {
  prints 'REASSIGNING.*topic-1-0' ballast health
}

move() {
  local before watcher
  check "clients get an address that outlasts the move" prints ,demo-kafka-bootstrap.default.svc.cluster.local:9092 \
    ballast client-config --listener clients
  head -c 90000000 /dev/urandom | base64 -w 1000 | produce_from_outside 32090 topic-1
  start_clients --rate 50
  record_verdicts &
  watcher=$!
  HELM_TIMEOUT=80s helm_waits upgrade "${pool[@]}" --cleanup-on-fail >"$work/helm" 2>&1 &
  check "the replicas begin to move" says 'rebalance-.*RUNNING' ballast operations list
  before=$(pool_uids)
  check "while Helm waits" kill -0 $!
  wait $! || true
  check "Helm times out and cleans up" grep -E 'deadline exceeded|timed out' "$work/helm"
  check "the coordinator restores the StatefulSet" says 'restored statefulsets/demo-kafka-large' ballast events
  check "and the Services" says 'restored services/demo-kafka-external-22' ballast events
  check "which adopts the running pods" says '^3$' kube get statefulset demo-kafka-large -o 'jsonpath={.status.readyReplicas}'
  check "no pod of the pool has ended" test "$before" = "$(pool_uids)"
  check "the coordinator is killed" kill_coordinator
  check "a large partition is still being copied" says REASSIGNING is_copying
  check "and is exported with its replication factor" prints '"topic-1": ?\{[^}]*\}[^}]*"replicas": ?3' eval 'ballast export | tr -d " \n"'
  before=$(kube get pod demo-kafka-0 -o 'jsonpath={.metadata.uid}')
  check "a broker is evicted meanwhile" says Success evict_pod demo-kafka-0
  check "its new pod serves" says '^True$' eval "kube get pod demo-kafka-0 -o 'jsonpath={.metadata.uid} {.status.conditions[?(@.type==\"Ready\")].status}' |
    grep -v $before | cut -d' ' -f2"
  check "and the copy goes on" says REASSIGNING is_copying
  check "Helm refuses to remove the pool" fails_with 'the pool large still has brokers' helm_waits upgrade --no-hooks
  check "the move is cancelled" says 'scale-.*CANCELLED' eval 'ballast operations cancel; ballast operations list'
  check "health names the command that continues it" health_tells 'ballast scale kafka 3'
  check "a topic is added" prints 'was cancelled' helm_waits upgrade "${pool[@]}" --set 'topics[0].name=added'
  check "and created" has_topic added
  check "but no move starts" lacks RUNNING ballast operations list
  check "the command finishes the move" ballast scale kafka 3 --throttle 100MB/s --wait
  check "only the pool has pods" prints '^demo-kafka-large-20 demo-kafka-large-21 demo-kafka-large-22$' brokers
  check "the cluster is healthy" settled
  touch "$work/moved"
  wait "$watcher"
  check "health has answered during the move" grep -q REASSIGNING "$work/verdicts"
  check "it never was UNSAFE" lacks UNSAFE cat "$work/verdicts"
  say "        in $(grep -c REASSIGNING "$work/verdicts") readings during the move"
  check "no record was refused, lost or duplicated" clients_noticed_nothing
  check "the second volume holds partitions" prints '^topic-' kube exec demo-kafka-large-20 -- ls /disks/disk-2/data
  check "the brokers have the pool's heap" has_heap 400
  check "external clients reach them" prints '^judged:11:' in_node java -cp "$kafka/libs/*:$kafka/tools-libs/*" \
    org.apache.kafka.tools.GetOffsetShell --bootstrap-server 10.99.0.1:32110 --topic judged
}

restored() {
  check "an upgrade changes fields of the restored objects without a conflict" helm_waits upgrade "${pool[@]}" \
    --set 'kafka.resources.requests.cpu=90m,kafka.listeners[0].brokers[0].id=22,kafka.listeners[0].brokers[0].nodePort=32222'
  check "and the next one takes them back" helm_waits upgrade "${pool[@]}"
  check "the StatefulSet has kept its pods" prints '^3 3$' \
    kube get statefulset demo-kafka-large -o 'jsonpath={.spec.replicas} {.status.readyReplicas}'
}

render() { # OPTION...
  in_node helm template demo "$chart" --namespace default --no-hooks "${values[@]}" "$@"
}

# As Flux does it. The manager is Helm's, so that Helm can go on afterwards.
apply_template() { # OPTION...
  render "${pool[@]}" "$@" | kube apply --server-side --field-manager helm --force-conflicts -f -
}

# Flux deletes what its last revision had and this one lacks, unless the live object forbids it.
flux_prunes() { # OPTION...
  local object
  for object in $(comm -23 <(render "${pool[@]}" | kube create --dry-run=client -o name -f - | sort) \
    <(render "$@" | kube create --dry-run=client -o name -f - | sort)); do
    if [ "$(kube get "$object" -o 'jsonpath={.metadata.annotations.kustomize\.toolkit\.fluxcd\.io/prune}')" = disabled ]; then
      echo "kept $object"
    else
      kube delete "$object"
    fi
  done
}

old_image() {
  local older=(--set 'kafka.version=3.9.2,zookeeper.replicas=0')
  check "values with an older Kafka are applied without Helm's guard" apply_template "${older[@]}"
  check "the coordinator restores the image" says 'kafka-4.4.0$' \
    kube get statefulset demo-kafka-large -o 'jsonpath={.spec.template.spec.containers[0].image}'
  render "${pool[@]}" --set image.tag=next >"$work/next.yaml"
  check "and another image would cause no conflict" says '^fits$' \
    eval "kube apply --server-side --field-manager helm --dry-run=server -f $work/next.yaml >/dev/null && echo fits"
  check "an upgrade repairs the release" helm_waits upgrade "${pool[@]}"
}

renamed() {
  local before client
  before=$(pool_uids)
  ballast topic create outside --partitions 6 >/dev/null
  rm -f "$work/renamed"
  while [ ! -e "$work/renamed" ] && [ -d "$work" ]; do
    seq 50 | sed 's/$/:/' | in_node kcat -P -K : -b 10.99.0.1:32110 -t outside -X message.timeout.ms=5000 || echo failed
    sleep 0.2
  done >"$work/outside" 2>&1 &
  client=$!
  # The manifests have no selectors, so a sync can remove them.
  kube scale deployment demo-coordinator --replicas 0 >/dev/null
  kube patch service demo-kafka-external-{20,21,22} --patch '{"spec": {"selector": null}}' >/dev/null
  check "a renamed pool is applied without Helm's guard" apply_template --set 'kafka.pools[0].name=big'
  check "Flux would keep the pool's StatefulSet" prints '^kept statefulset.apps/demo-kafka-large$' \
    flux_prunes "${pool[@]}" --set 'kafka.pools[0].name=big'
  check "and the Services of brokers that leave the values" prints '^kept service/demo-kafka-external-22$' flux_prunes
  check "the coordinator refuses it" health_tells 'the pool large still has brokers'
  check "the Services select the running brokers" \
    prints 'demo-kafka-large-22' kube get service demo-kafka-external-22 -o 'jsonpath={.spec.selector}'
  touch "$work/renamed"
  wait "$client"
  check "an external client kept working" lacks fail cat "$work/outside"
  check "an upgrade repairs the release" helm_waits upgrade "${pool[@]}"
  kube delete statefulset demo-kafka-big >/dev/null
  check "no pod of the pool has ended" test "$before" = "$(pool_uids)"
}

has_heap() { # MEBIBYTES
  # shellcheck disable=SC2016  # for the shell in the pod
  prints "-Xmx$(($1 * 1024))k" kube exec demo-kafka-large-21 -- sh -c 'tr "\0" " " <"/proc/$(pidof java)/cmdline"'
}

removal() {
  local before
  before=$(node_uids)
  check "Helm refuses another firstId" fails_with 'must remain 20' helm_waits upgrade "${pool[@]}" --set 'kafka.pools[0].firstId=30'
  check "the CLI leaves the number of brokers to the chart" fails_with 'has broker pools' ballast scale kafka 4
  kube delete poddisruptionbudget demo-controller >/dev/null
  check "health names a missing budget" health_tells 'PodDisruptionBudget demo-controller is missing'
  check "Helm rolls back to the values without the pool" in_node helm rollback demo 4 --no-hooks
  coordinator_answers
  check "the coordinator refuses them" health_tells 'the pool large still has brokers'
  check "an upgrade repairs the release" helm_waits upgrade "${pool[@]}"
  check "no pod has ended" test "$before" = "$(node_uids)"
}

heap() {
  check "the pool's heap changes, but not its class" prints 'stays on the class local' \
    helm_waits upgrade "${pool[@]}" --set 'kafka.pools[0].jvm.heap=420Mi,kafka.pools[0].storage.class=other'
  check "in its brokers" has_heap 420
  check "the cluster is healthy" settled
  check "and every node's configuration is known" lacks NODE_CONFIG ballast health
}

uninstall() {
  local claims
  claims=$(kube get pvc -o name)
  check "rendered manifests have no uninstall hook" lacks clean-up in_node helm template demo "$chart" "${values[@]}" --set statusHook=always
  in_node helm template demo "$chart" "${values[@]}" "${pool[@]}" --dry-run=server --is-upgrade -s templates/uninstall-hook.yaml >"$work/hook.yaml"
  kube apply -f "$work/hook.yaml" >/dev/null
  check "applied by hand, it deletes nothing" says 'still installed' kube logs job/demo-clean-up
  kube delete -f "$work/hook.yaml" >/dev/null
  check "Helm rolls back to the values without the pool" in_node helm rollback demo 4 --no-hooks
  check "an uninstall deletes the pool that was kept" prints 'deleted statefulsets/demo-kafka-large' in_node helm uninstall demo
  check "no pod or Service is left" says '^$' kube get pods,services,statefulsets --selector "$cluster" -o name
  check "but all volume claims" test "$claims" = "$(kube get pvc -o name)"
}

fresh() {
  local pool=(--set kafka.replicas=0 --set-json "kafka.pools=[$large]")
  values=("${base[@]}")
  remove_release
  pods=3
  check "a new cluster starts with only a pool" helm_waits install "${pool[@]}" --set 'kafka.pools[0].replicas=1'
  check "and passes a record" in_node helm test demo
  check "the default pool takes over" helm_waits upgrade "${pool[@]}" --set 'kafka.replicas=1,kafka.pools[0].replicas=0'
  check "the empty pool can leave the values" helm_waits upgrade --set kafka.replicas=1
  check "and its StatefulSet is deleted" says NotFound kube get statefulset demo-kafka-large
  check "it does not return with smaller disks on its old claims" fails_with 'kubectl delete pvc data-demo-kafka-large-20' \
    helm_waits upgrade "${pool[@]}" --set 'kafka.replicas=1,kafka.pools[0].replicas=1,kafka.pools[0].storage.size=1Gi'
  kube delete pvc data-demo-kafka-large-20 >/dev/null
  check "but once they are deleted" says 'large-20' brokers
  check "the cluster is healthy" settled
}

run_steps 4.4.0 "$@"
