# Steps of the tests that roll back over a finalized Kafka upgrade. Source this after release.sh.
# shellcheck shell=bash disable=SC2154,SC2317  # $other_kafka is the test's

finalized_kafka() {
  start_clients
  check "Kafka is upgraded" helm_waits upgrade --set "kafka.version=$other_kafka"
  check "and finalized" ballast upgrade finalize --yes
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
