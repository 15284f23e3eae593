#!/usr/bin/env bash
# Runs the commands of docs/install-kubernetes.md on a real Kubernetes node, and uses the secure cluster that
# they create. Exit code 77, "skipped", without root or where tests/k8s/build was not run.
# install_test.sh STEP... runs single steps.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
# shellcheck source=tests/k8s/lookups.sh
source "$here/lookups.sh"
# shellcheck source=tests/k8s/examples.sh
source "$here/examples.sh"
# shellcheck source=tests/k8s/events.sh
source "$here/events.sh"
# shellcheck source=tests/k8s/lost_delivery.sh
source "$here/lost_delivery.sh"
# shellcheck source=tests/k8s/renewals.sh
source "$here/renewals.sh"
steps=(first_install own_values lost_delivery examples connect listener_examples client_directory no_login
  events_outlive_the_pod renewals uninstall rendered_with_zookeeper lookups)
page=$here/../../docs/install-kubernetes.md
user=$RIG_RUN/user # the reader's directory
values=(--values "$user/values.yaml")
pods=4

# blocks LANGUAGE HEADING prints the code of that section.
blocks() {
  awk -v fence="\`\`\`$1" -v heading="$2" '
    /^```/ { in_code = !in_code; wanted = in_code && $0 == fence && section == heading; next }
    !in_code && /^#/ { section = $0; sub(/^#+ /, "", section) }
    wanted' "$page"
}

# follow HEADING PATTERN runs those commands of the section that match.
follow() {
  local commands
  commands=$(blocks sh "$1" | grep -E "$2") || { echo "the section '$1' has no such command"; return 1; }
  as_reader bash -euxo pipefail -c "$commands"
}

as_reader() {
  in_node env -C "$user" PATH="${program%/*}:$RIG_BIN:$PATH" XDG_DATA_HOME="$user/data" "$@"
}

# tests/k8s/load has built and imported the images, and registry_test.sh follows the section on registries.
first_install() {
  mkdir -p "$user"
  ln -sfn "$chart/.." "$user/charts"
  blocks yaml 'Install the chart' >"$user/values.yaml"
  check "the first commands install and test a cluster" follow 'Install in Kubernetes' '^(helm|kubectl) '
  check "it has Kafka 4.4" prints 'kafka-4\.4\.0$' node_image
  check "and no ZooKeeper" fails_with NotFound kube get statefulset demo-zookeeper
  check "it is healthy" settled
  check "Helm's notes name the administrator's Secret" prints demo-user-admin in_node helm get notes demo
  check "the administrator's login is saved" follow 'Give an application its credentials' .
  check "and has TLS" grep -x security.protocol=SASL_SSL "$user/admin.properties"
  check "it creates a topic" with_names java -XX:TieredStopAtLevel=1 -cp "$kafka/libs/*:$kafka/tools-libs/*" \
    org.apache.kafka.tools.TopicCommand --bootstrap-server demo-kafka-bootstrap.default.svc:9092 \
    --command-config "$user/admin.properties" --create --topic private
  check "the CLI works through a context" follow 'Use the CLI through a context' .
  check "where doctor needs no login" prints 'inter-broker listener' as_reader ballast doctor --name demo
  has_public_cas
}

own_values() {
  local before
  before=$(jvms)
  check "the page's values apply" follow 'Install the chart' '^helm upgrade'
  check "without a restart" test "$before" = "$(jvms)"
  check "an application produces with only its Secret" prints '"acked":1' produce_as billing
  check "but not to another topic" prints TopicAuthorizationException produce_with default demo-user-billing '' private
}

client_directory() {
  check "a directory for an external client is written" follow 'Connect external clients' .
  check "Java, librdkafka and kafka-python work with it" \
    in_node "$here/../integration/client_directory/check" "$user/admin-login" private
  check "one for a client inside Kubernetes says so" prints 'only inside the Kubernetes cluster' \
    as_reader ballast client-config billing --listener clients --to billing-login --name demo
}

listening_ports() { # NAMESPACE POD: those that are not on a loopback address
  local port
  kube -n "$1" exec --quiet "$2" -- cat /proc/net/tcp /proc/net/tcp6 |
    awk '$4 == "0A" && $2 !~ /(7F|^0{24}01000000):/ { sub(/.*:/, "", $2); print $2 }' |
    while read -r port; do echo $((16#$port)); done | sort -nu
}

# This node enforces no NetworkPolicy, so each port must protect itself.
# shellcheck disable=SC2120  # the default namespace needs no argument
no_login() { # [NAMESPACE]
  local namespace=${1:-default} pod address ports stranger
  kube run stranger --image "$(node_image)" --command -- sleep "9$$" >/dev/null
  kube wait pod stranger --for=condition=Ready --timeout=120s >/dev/null
  stranger=$(pgrep --exact --full "sleep 9$$")
  while read -r pod address; do
    mapfile -t ports < <(listening_ports "$namespace" "$pod")
    check "$pod serves no other pod without a login on ${ports[*]}" \
      nsenter --target "$stranger" --net "$here/../integration/without_login.py" "$address" "${ports[@]}"
  done < <(kube -n "$namespace" get pods --selector "$cluster" -o 'jsonpath={range .items[*]}{.metadata.name} {.status.podIP}{"\n"}{end}')
  kube delete pod stranger --now >/dev/null
}

uninstall() {
  check "the cluster is deleted" follow Uninstall .
  check "with its pods" says '^0$' eval "kube get pods --selector '$cluster' -o name | wc -l"
  check "and its Secrets" lacks demo kube get secrets
}

# The smallest cluster with ZooKeeper, from rendered manifests. The chart cannot know that it is new.
rendered_with_zookeeper() {
  local ballast=(kube -n team-a exec deploy/demo-coordinator -- ballast)
  blocks yaml 'Install the chart' |
    sed 's/^kafka: .*/kafka: {version: 3.9.2, replicas: 1}\nzookeeper: {replicas: 1}/' >"$user/values.yaml"
  kube create namespace team-a >/dev/null
  check "the rendered manifests apply" follow 'Install the chart' '^helm template'
  check "the cluster starts" kube -n team-a rollout status deploy/demo-coordinator --timeout=300s
  check "with TLS to ZooKeeper" prints '^true$' "${ballast[@]}" config get kafka-0 zookeeper.ssl.client.enable
  check "an application produces with its Secret" prints '"acked":1' produce_with team-a demo-user-billing
  check "the administrator has one too" kube -n team-a get secret demo-user-admin
  no_login team-a
  kube -n team-a delete statefulset,deployment,pod --all --grace-period 1 >/dev/null
  kube delete namespace team-a >/dev/null
}

run_steps 4.4.0 "$@"
