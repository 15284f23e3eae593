#!/usr/bin/env bash
# Upgrades the release of 88ed39e3, and moves its data to a broker pool with two volumes.
# The exit code is 77, "skipped", without root or where tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(released old_agents move removal heap fresh)
pods=5
values=(--values "$here/cluster_test.yaml" --set 'kafka.version=4.4.0,controllers.replicas=1')
pool=(--set kafka.replicas=0 --set-json 'kafka.pools=[{"name": "large", "firstId": 20, "replicas": 3,
  "jvm": {"heap": "400Mi"}, "storage": {"size": "2Gi", "volumes": [{"name": "disk-2", "size": "2Gi"}]}}]')

released() {
  local processes
  install_release_of 88ed39e3 4.4.0
  check "the released cluster is ready" ready
  # shellcheck disable=SC2016  # for the shell in the pod
  check "it has two dozen topics" kube exec deploy/demo-coordinator -- \
    sh -ec 'for i in $(seq 24); do ballast topic create "topic-$i" --partitions 1; done'
  processes=$(jvms)
  check "the chart is upgraded" helm_waits upgrade
  check "no JVM has restarted" test "$(wc -l <<<"$processes") $processes" = "4 $(jvms)"
}

old_agents() {
  helm_demo upgrade "${values[@]}" "${pool[@]}"
  check "a pool is refused while the agents are old" health_tells 'too old for broker pools'
  check "and can be taken back" helm_waits upgrade
  check "a roll upgrades the agents" ballast roll --allow-unavailable --wait
  check "the cluster is healthy" settled
}

brokers() {
  kube get pods --selector app.kubernetes.io/component=kafka -o 'jsonpath={.items[*].metadata.name}'
}

kill_coordinator() {
  local container
  container=$(kube get pods --selector app.kubernetes.io/component=coordinator -o 'jsonpath={.items[0].status.containerStatuses[0].containerID}')
  in_node ctr tasks kill --signal SIGKILL "${container#*//}"
}

move() {
  check "clients get an address that outlasts the move" prints ,demo-kafka-bootstrap.default.svc.cluster.local:9092 ballast client-config
  start_clients
  helm_demo upgrade "${values[@]}" "${pool[@]}"
  check "the replicas begin to move" says 'rebalance-.*RUNNING' ballast operations list
  check "the coordinator is killed" kill_coordinator
  check "Helm refuses to remove the pool" fails_with 'the pool large still has brokers' helm_waits upgrade --no-hooks
  check "one operation finishes the move" says 'scale-.*DONE' ballast operations list
  check "only the pool has pods" prints '^demo-kafka-large-20 demo-kafka-large-21 demo-kafka-large-22$' brokers
  check "the cluster is healthy" settled
  check "no record was refused, lost or duplicated" clients_noticed_nothing
  check "the second volume holds partitions" prints '^topic-' kube exec demo-kafka-large-20 -- ls /disks/disk-2/data
  check "the brokers have the pool's heap" has_heap 400
  check "external clients reach them" prints '^judged:11:' in_node java -cp "$kafka/libs/*:$kafka/tools-libs/*" \
    org.apache.kafka.tools.GetOffsetShell --bootstrap-server 10.99.0.1:32110 --topic judged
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
  check "Helm rolls back to the values without the pool" in_node helm rollback demo 2 --no-hooks
  coordinator_answers
  check "the coordinator refuses them" health_tells 'the pool large still has brokers'
  check "an upgrade repairs the release" helm_waits upgrade "${pool[@]}"
  check "no pod has ended" test "$before" = "$(node_uids)"
}

heap() {
  check "the pool's heap changes" helm_waits upgrade "${pool[@]}" --set 'kafka.pools[0].jvm.heap=420Mi'
  check "in its brokers" has_heap 420
  check "the cluster is healthy" settled
  check "and every node's configuration is known" lacks NODE_CONFIG ballast health
}

fresh() {
  remove_release
  pods=3
  check "a new cluster starts with only a pool" helm_waits install "${pool[@]}" --set 'kafka.pools[0].replicas=1'
  check "and passes a record" in_node helm test demo
  check "the default pool takes over" helm_waits upgrade "${pool[@]}" --set 'kafka.replicas=1,kafka.pools[0].replicas=0'
  check "the empty pool can leave the values" helm_waits upgrade --set kafka.replicas=1
  check "and its StatefulSet is deleted" says NotFound kube get statefulset demo-kafka-large
  check "the cluster is healthy" settled
}

run_steps 4.4.0 "$@"
