#!/usr/bin/env bash
# Clusters without ZooKeeper on a real Kubernetes, and the way there, while clients write and read.
# Exit code 77, "skipped", where tests/k8s/build was not run.
#
# controllers_test.sh [STEP...]: only these steps, on the node and images that are there.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
newest=4.4.0
steps=(born_without installed_again without_quorum forget with_zookeeper reverted migrated attached newer
  fewer_and_more forget)
repeats=(installed_again newer fewer_and_more)
logins=(--set-json 'kafka.listeners=[{"name":"login","port":9095,"type":"internal","tls":true,"authentication":"scram-sha-512"},
  {"name":"clients","port":9092,"type":"internal"}]'
  --set authorization.allowEveryoneIfNoAclFound=true)

count_nodes() {
  ballast status | grep -cE '^(kafka|zookeeper|controller)-'
}

well_with() { # NODES
  pods=$(($1 + 1))
  says "^$1\$" count_nodes && says . ballast status && settled
}

born_without() {
  helm_demo install --set kafka.version="$newest"
  check "three brokers that are controllers, too" well_with 3
  check "a record is written and read" in_node helm test demo
  start_clients
  check "all pods are deleted at once, and go one by one" delete_at_once demo-kafka-{0,1,2}
  check "and are well" settled
  wipe -- demo-kafka-1 >/dev/null
  check "one with an empty volume regains its vote" says '^replace-node-.*DONE' ballast operations list
  check "all is well" settled
  check "clients notice nothing" clients_noticed_nothing
}

uninstall() {
  in_node helm uninstall demo --wait >/dev/null
  check "all pods end before their time is over" kube wait pod --selector "$nodes" --for=delete --timeout=120s
}

installed_again() {
  uninstall
  helm_demo install --set kafka.version="$newest"
  check "installed again it is back" well_with 3
  check "with its topics" has_topic judged
}

# In the uninstall that follows, nobody can approve the controlled shutdown of kafka-2.
without_quorum() {
  check "one of three controllers is stopped" ballast node stop kafka-0
  check "and a second one by force" ballast node stop kafka-1 --force
}

forget() {
  uninstall
  kube delete pvc --selector "$cluster" >/dev/null
  kube delete configmap demo-born demo-operations --ignore-not-found >/dev/null
  empty_released_volumes
}

fill() {
  local topic
  # On two cores, one request for all 300 can exceed the 10 s that `topic create` waits.
  for topic in many many-{2..6}; do
    ballast topic create "$topic" --partitions 50 --config retention.ms=3600000 || return
  done
  ballast user create billing && ballast acl allow billing consume --topic many --group billing --yes &&
    ballast quota set producer_byte_rate=1000000 --client slow
}

with_zookeeper() {
  helm_demo install "${logins[@]}"
  check "3 + 3 with ZooKeeper" well_with 6
  check "with 300 partitions, a user, ACLs and a quota" fill
  check "the chart keeps its ZooKeeper" says 'keeps its metadata in ZooKeeper' helm_demo upgrade --set kafka.version="$newest"
  check "the command names the chart's value" says controllers.replicas=3 ballast migrate kraft
}

migrate() { # WORD...
  ballast migrate "$@" | tee /dev/stderr | grep 'have all the metadata that ZooKeeper had.* 1 quotas, [1-9] ACLs, 1 SCRAM'
}

# Nine JVMs saturate two cores, so the clients of a migration write to one partition per broker.
migrated() {
  start_clients --rate 60
  helm_demo upgrade "${logins[@]}" --set controllers.replicas=3
  check "controllers start beside ZooKeeper" well_with 9
  check "brokers leave ZooKeeper" migrate kraft
  check "a pod that is made anew stays in that phase" delete_each demo-kafka-0
  check "and is well" settled
  check "controllers leave it" migrate finalize --yes
  helm_demo upgrade "${logins[@]}" --set controllers.replicas=3,zookeeper.replicas=0
  check "its pods go" well_with 6
  check "clients notice nothing" clients_noticed_nothing
}

# The second chart sees this cluster as any client does.
attached() {
  local inside=(kube exec deploy/outside-coordinator -- ballast)
  kube create secret generic outside --from-literal client.properties=security.protocol=PLAINTEXT >/dev/null
  local release=(outside "$chart-attach" --set 'bootstrapServers=demo-kafka-bootstrap:9092,clientSecret=outside' --wait --timeout 120s)
  check "a coordinator attaches by its chart" in_node helm install "${release[@]}"
  check "and sees the brokers" says kafka-2 "${inside[@]}" top
  check "read-only" says allow-changes "${inside[@]}" topic create outside
  check "its pod is replaced" in_node helm upgrade "${release[@]}" --set allowChanges=true
  check "and may change the cluster" says '[Cc]reated' "${inside[@]}" topic create outside
  in_node helm uninstall outside --wait >/dev/null
  kube delete pvc/outside-coordinator secret/outside >/dev/null
}

reverted() {
  start_clients --rate 60
  helm_demo upgrade "${logins[@]}" --set controllers.replicas=3
  check "controllers start beside ZooKeeper" well_with 9
  check "brokers leave ZooKeeper" migrate kraft
  check "the chart keeps its controllers" says 'needs its controllers' helm_demo upgrade "${logins[@]}"
  check "brokers come back to it" ballast migrate revert
  helm_demo upgrade "${logins[@]}"
  check "the controllers' pods go" well_with 6
  check "although they had a second owner" kube wait pod demo-controller-10{0,1,2} --for=delete --timeout=120s
  kube delete pvc data-demo-controller-10{0,1,2} >/dev/null
  check "the topics are there" has_topic many
  check "and the ACLs" says billing ballast acl list
  check "clients notice nothing" clients_noticed_nothing
}

newer() {
  start_clients
  helm_demo upgrade "${logins[@]}" --set controllers.replicas=3,kafka.version="$newest"
  check "all pods get Kafka $newest" says '^apply-.*DONE' ballast operations list
  check "its features are raised" ballast upgrade finalize --yes
  check "clients notice nothing" clients_noticed_nothing
}

fewer_and_more() {
  start_clients
  helm_demo upgrade "${logins[@]}" --set controllers.replicas=1,kafka.version="$newest"
  check "two controllers give up their votes, and go" says '^4$' count_nodes
  helm_demo upgrade "${logins[@]}" --set controllers.replicas=3,kafka.version="$newest"
  check "two come, and vote" well_with 6
  check "clients notice nothing" clients_noticed_nothing
}

run_steps "$newest" "$@"
