#!/usr/bin/env bash
# The chart on a real Kubernetes: a cluster is installed, and its pods go in every way that pods go,
# while clients write and read. Exit code 77, "skipped", where tests/k8s/build was not run.
#
# cluster_test.sh [STEP...]: only these steps, in their order, on the node and images that are there.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
# shellcheck source=tests/k8s/security.sh
source "$here/security.sh"
steps=(install upgrade new_document broker_pods zookeeper_pods roll drain missing_image
  node_gone full_volume reinstall wiped_volume wiped_majority secured secured_by_others refused_option)
repeats=(broker_pods drain)

upgrade() {
  local before
  before=$(uids)
  helm_demo upgrade
  check "an upgrade without a change restarts nothing" test "$before" = "$(uids)"
}

# The chart's document is applied by itself, with no more restarts than Kafka needs, and no other pods.
new_document() {
  local before
  start_clients
  before=$(node_uids)
  helm_demo upgrade --set 'kafka.config.num\.io\.threads=9' \
    --set "operations.window=$(LC_ALL=C date -u -d '2 days' +%a) 00:00-01:00"
  check "a change waits for its window" health_tells "until the maintenance window"
  helm_demo upgrade --set 'kafka.config.num\.io\.threads=9'
  check "brokers take a setting while they run" broker_has num.io.threads 9
  check "a person takes it back" ballast operations rollback
  check "which is told" health_tells "was rolled back"
  helm_demo upgrade --set 'kafka.config.num\.io\.threads=9,kafka.config.queued\.max\.requests=600'
  check "and another one by restarts" broker_has queued.max.requests 600
  helm_demo upgrade --set 'kafka.config.client\.quota\.callback\.class=no.such.Class'
  check "what Kafka refuses is told" health_tells "no.such.Class"
  helm_demo upgrade
  check "and all is well when it is taken back" broker_has queued.max.requests 500
  check "in sync" settled
  check "what was before it is kept" topic_was_kept judged
  check "the nodes' pods are the same" test "$before" = "$(node_uids)"
  check "clients notice nothing" clients_noticed_nothing
}

topic_was_kept() {
  ballast export --before "$(ballast operations list -o json | grep -o '"[a-z]*-[0-9]*"' | head -n 1 | tr -d '"')" | grep -w "$1"
}

broker_pods() {
  start_clients --rate 200
  check "all brokers' pods are deleted at once, and go one by one" delete_at_once demo-kafka-{0,1,2}
  check "clients notice nothing" clients_noticed_nothing
}

zookeeper_pods() {
  start_clients
  check "all ZooKeeper pods are deleted at once, and go one by one" delete_at_once demo-zookeeper-{1,2,3}
  check "clients notice nothing" clients_noticed_nothing
}

evict() {
  local pod before end
  before=$(node_uids)
  for pod in $(kube get pods --selector "$nodes" -o 'jsonpath={.items[*].metadata.name}'); do
    says Success evict_pod "$pod" || return
  done
  # An eviction returns before its pod has ended, and the old pod can still be Ready.
  end=$((SECONDS + 120))
  while node_uids | grep -Fx "$before"; do
    [ "$SECONDS" -lt "$end" ] || return 1
    sleep 1
  done
  ready >/dev/null
}

drain() {
  start_clients
  check "all pods are evicted, as a drain does it" evict
  check "the cluster is healthy again" settled
  check "clients notice nothing" clients_noticed_nothing
}

# A client that knows one address of the node, and neither the pods' network nor their names.
outside_client() {
  in_node java -cp "$kafka/libs/*:$kafka/tools-libs/*" "org.apache.kafka.tools.$1" --bootstrap-server 10.99.0.1:32090 --topic outside "${@:2}"
}

roll_with_new_coordinator() {
  local roll
  roll=$(ballast roll -o json | python3 -c 'import json, sys; print(json.load(sys.stdin)["id"])') &&
    kube delete pod --selector app.kubernetes.io/component=coordinator --now &&
    coordinator_answers && ballast operations watch "$roll"
}

writes_through_a_roll() {
  echo retries=1000 >"$work/producer" # this tool's own default is none
  outside_client VerifiableProducer --producer.config "$work/producer" --max-messages 3000 --throughput 30 --acks -1 >"$work/produced" &
  local producer=$!
  roll_with_new_coordinator || { kill "$producer"; return 1; }
  wait "$producer"
  tail -n 1 "$work/produced" # {"sent":3000,"acked":3000,...}
  [[ $(tail -n 1 "$work/produced") == *'"acked":3000'* ]]
}

reads_all() {
  outside_client VerifiableConsumer --group-id outside --reset-policy earliest --max-messages 3000 | tail -n 3
}

all_have_memory() {
  [ "$(kube get pods --selector "$cluster,app.kubernetes.io/component=kafka" \
    -o 'jsonpath={.items[*].spec.containers[0].resources.limits.memory}')" = "$1 $1 $1" ]
}

# One rolling restart changes the pods, loses its coordinator, and has clients inside and outside.
roll() {
  ballast topic create outside --partitions 3 --replication-factor 3 --if-not-exists >/dev/null
  kube label node node topology.kubernetes.io/zone=eu-1a --overwrite >/dev/null
  helm_demo upgrade --set kafka.rack.topologyKey=topology.kubernetes.io/zone,kafka.resources.limits.memory=1200Mi "${closed_window[@]}"
  settled # The coordinator can see a new pod some seconds after Kubernetes reports it Ready.
  start_clients
  check "a client outside writes through a roll that loses the coordinator's pod" writes_through_a_roll
  check "and reads all of it" reads_all
  check "clients notice nothing" clients_noticed_nothing
  check "all brokers have the new memory limit" all_have_memory 1200Mi
  check "and the zone of their node as their rack" test "$(ballast top | grep -c eu-1a)" = 3
  in_node kubectl label node node topology.kubernetes.io/zone=eu-1b --overwrite >/dev/null
  check "a machine that is in another zone now is told" health_tells RACK_OUTDATED
}

missing_image() {
  start_clients
  helm_demo upgrade --set kafka.image=ballast/none:1 "${closed_window[@]}"
  check "a roll to an image that does not exist halts at the first broker" halts --role kafka --progress-deadline 30s
  check "and leaves the others alone" runs_in_pods 2
  helm_demo upgrade "${closed_window[@]}"
  check "with the image mended that broker is back" ready
  check "and the roll goes on where it was" resume
  check "clients notice nothing" clients_noticed_nothing
}

resume() {
  ballast operations resume && ballast operations watch
}

halts() {
  local said
  said=$(ballast roll --wait "$@" 2>&1) && return 1
  echo "$said"
  [[ $said == *HALTED* || $said == *halted* ]]
}

runs_in_pods() {
  [ "$(kube get pods --selector "$cluster,app.kubernetes.io/component=kafka" \
    -o 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}' | grep -o True | wc -l)" = "$1" ]
}

# A pod is force-deleted while its kubelet is silent. The kubelet then kills it after two seconds.
# Unless the broker has moved its leaders by then, clients wait until its session expires.
node_gone() {
  start_clients
  local kubelet
  kubelet=$(pgrep --full -- "--root-dir=$RIG_RUN/kubelet")
  kill -STOP "$kubelet"
  kube delete pod demo-kafka-1 --force --grace-period=0 >/dev/null 2>&1
  until kube get pod demo-kafka-1 >/dev/null 2>&1; do sleep 0.2; done # the next one, which nobody starts
  kill -CONT "$kubelet"
  check "a broker whose machine was gone is back" ready
  check "and in sync" settled
  # Only the strict producer may fail, because its timeout is shorter than a ZooKeeper session.
  check "clients that wait for a new leader lose nothing" clients_lost_nothing failed reordered not_judged missed
}

# A volume of 2 GiB, filled to the last byte by something else than Kafka.
full_volume() {
  local volume place
  start_clients
  empty_released_volumes
  for volume in $(kube get pv -o 'jsonpath={range .items[?(@.status.phase=="Available")]}{.metadata.name} {end}'); do
    in_mounts mount -t tmpfs -o size=2g,mode=0777 tmpfs "$RIG_RUN/volumes/${volume#local-}"
  done
  wipe -- demo-kafka-2 >/dev/null
  check "a broker with a small volume is filled again" ready_and_settled
  place=$(volume_of demo-kafka-2)
  in_mounts dd if=/dev/zero of="$place/filler" bs=1M status=none 2>/dev/null || true
  check "a full volume is told" told DISK_NEARLY_FULL
  in_mounts rm "$place/filler"
  check "with room again all is well" ready_and_settled
  check "clients notice nothing" clients_noticed_nothing
}

ready_and_settled() {
  ready && settled
}

volume_of() {
  local volume
  volume=$(kube get pvc "data-$1" -o 'jsonpath={.spec.volumeName}')
  echo "$RIG_RUN/volumes/${volume#local-}"
}

told() {
  local end=$((SECONDS + 60))
  until [[ $(ballast status 2>&1 || true) == *$1* ]]; do
    [ "$SECONDS" -lt "$end" ] || { ballast status; return 1; }
    sleep 1
  done
}

# Another cluster beside the first: its broker cannot start, and says why instead of ending again and again.
refused_option() {
  in_node helm install other "$chart" --no-hooks --values "$here/open.yaml" \
    --set kafka.replicas=1,zookeeper.replicas=1 --set 'kafka.jvm.options={-XX:NoSuchOption}' >/dev/null
  check "a JVM option that does not exist is told" other_tells JVM_OPTION_REFUSED
  check "and the pod is not started again and again" test \
    "$(kube get pod other-kafka-0 -o 'jsonpath={.status.containerStatuses[0].restartCount}')" = 0
  in_node helm uninstall other --wait >/dev/null
}

other_tells() {
  local end=$((SECONDS + 120))
  until [[ $(kube exec deploy/other-coordinator -c coordinator -- ballast status 2>&1 || true) == *$1* ]]; do
    [ "$SECONDS" -lt "$end" ] || { kube get pods; return 1; }
    sleep 1
  done
}

reinstall() {
  in_node helm uninstall demo --wait >/dev/null
  check "brokers end, then ZooKeeper" kube wait pod --selector "$nodes" --for=delete --timeout=240s
  check "an uninstall leaves the volumes" test "$(kube get pvc --selector "$cluster" -o name | wc -l)" = 6
  helm_demo install
  check "installed again it is back" ready
  check "with its topics" has_topic judged
  check "and well" settled
}

wiped_volume() {
  start_clients
  check "a ZooKeeper server's volume is gone, and it is filled again" wipe_and_wait demo-zookeeper-1
  check "clients notice nothing" clients_noticed_nothing
}

wipe_and_wait() {
  wipe -- "$@" && ready && settled
}

wiped_majority() {
  # By force, as when two machines are lost: otherwise they go one by one, and nothing is lost.
  wipe --force --grace-period=0 -- demo-zookeeper-{2,3} >/dev/null 2>&1
  check "servers that lost their data never make a new ensemble" held zookeeper-2 zookeeper-3
  in_node helm uninstall demo --wait >/dev/null
  check "the brokers are killed" says '^No resources' kill_brokers
  kube delete pvc --selector "$cluster" >/dev/null
  empty_released_volumes
  helm_demo install
  check "once all volumes are gone a new cluster may begin" ready_and_settled
}

# Without ZooKeeper, a broker can take five minutes to stop. This prints the pods that are left.
kill_brokers() {
  local pod
  for pod in demo-kafka-{0,1,2}; do
    # shellcheck disable=SC2016  # for the shell in the pod
    kube exec "$pod" -- sh -c 'kill -KILL $(pidof java)' || true
  done
  kube get pods --selector "$cluster,app.kubernetes.io/component=kafka"
}

held() {
  local node end=$((SECONDS + 60))
  for node in "$@"; do
    until [[ $(ballast node show "$node" 2>/dev/null || true) == *HELD* ]]; do
      [ "$SECONDS" -lt "$end" ] || { ballast status; return 1; }
      sleep 1
    done
  done
}

run_steps "" "$@"
