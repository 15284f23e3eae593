#!/usr/bin/env bash
# The chart's values change on a real Kubernetes while clients write and read: the
# replicas and the Kafka version. The exit code is 77, "skipped", if tests/k8s/build was not run.
#
# changes_test.sh [STEP...] runs only these steps, on the existing node and images.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
older_kafka=3.8.1
older=(--set "kafka.version=$older_kafka")
steps=(install_older resized another_kafka)

install_older() {
  install "${older[@]}"
}

# The chart's number of brokers. Who is sent away by hand comes back: there is data on that volume.
resized() {
  start_clients
  helm_demo upgrade "${older[@]}" --set kafka.replicas=5
  check "two brokers join, and take their part" spread_over 5
  kube scale statefulset demo-kafka --replicas=3 >/dev/null
  check "scaled by hand there are as many again" spread_over 5
  helm_demo upgrade "${older[@]}"
  check "two leave, once others have their replicas" spread_over 3
  check "and their volumes stay" test "$(kube get pvc --selector "$cluster,app.kubernetes.io/component=kafka" -o name | wc -l)" = 5
  check "no limit of the moves is left" no_limit
  check "clients notice nothing" clients_noticed_nothing
}

spread_over() { # so many brokers are the topic's replicas
  local end=$((SECONDS + 300))
  until [ "$(ready_brokers)" = "$1/$1" ] && ballast health >/dev/null 2>&1 &&
    [[ $(ballast operations list) != *RUNNING* ]] && [ "$(brokers_of judged)" = "$1" ]; do
    [ "$SECONDS" -lt "$end" ] || { ready_brokers; brokers_of judged; ballast operations explain; ballast health; return 1; }
    sleep 1
  done
}

brokers_of() {
  ballast topic describe "$1" | awk '$1 ~ /^[0-9]+$/ { print $3 }' | tr , '\n' | sort -u | wc -l
}

ready_brokers() { # of how many pods
  kube get pods --selector "$cluster,app.kubernetes.io/component=kafka" \
    -o 'jsonpath={range .items[*]}{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' |
    awk '/True/ { ready++ } END { printf "%d/%d", ready, NR }'
}

no_limit() {
  local said
  said=$(in_node java -cp "$kafka/libs/*:$kafka/tools-libs/*" kafka.admin.ConfigCommand --bootstrap-server 10.99.0.1:32090 \
    --describe --entity-type brokers)
  echo "$said"
  [[ $said == *"configs for broker 0"* && $said != *throttled* ]]
}

# Another Kafka is another image: each broker's pod is made anew in its turn.
another_kafka() {
  start_clients
  helm_demo upgrade
  check "a newer one takes its place" runs_kafka 3.9.2
  check "and speaks as before" broker_has inter.broker.protocol.version "${older_kafka%.*}"
  helm_demo upgrade "${older[@]}"
  check "so there is a way back" runs_kafka "$older_kafka"
  helm_demo upgrade --set 'kafka.config.queued\.max\.requests=600'
  check "and there again, with another setting" runs_kafka 3.9.2
  check "that all have" broker_has queued.max.requests 600
  check "by one restart each" made_once
  check "clients notice nothing" clients_noticed_nothing
}

runs_kafka() {
  local end=$((SECONDS + 300))
  until [ "$(kube get pods --selector "$cluster,app.kubernetes.io/component=kafka" \
    -o 'jsonpath={.items[*].spec.containers[0].image}' | grep -o "kafka-$1" | wc -l)" = 3 ] && ballast health >/dev/null 2>&1 &&
    [[ $(ballast operations list) != *RUNNING* ]]; do
    [ "$SECONDS" -lt "$end" ] || { ballast operations explain; ballast health; return 1; }
    sleep 1
  done
}

# No JVM was started twice in these pods.
made_once() {
  local node
  for node in kafka-0 kafka-1 kafka-2; do
    [ "$(kube logs "demo-$node" | grep -c 'starting the JVM')" = 1 ] || { kube logs "demo-$node" | tail -n 20; return 1; }
  done
}

run_steps "$older_kafka" "$@"
