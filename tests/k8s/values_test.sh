#!/usr/bin/env bash
# Changes the values of the pods while clients write and read, and runs no command to apply them. The exit code
# is 77, "skipped", if tests/k8s/build was not run. values_test.sh STEP... runs single steps.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
# shellcheck source=tests/k8s/changed_addresses.sh
source "$here/changed_addresses.sh"
steps=(install_three more_cpu impossible_request new_image changed_addresses failing_sidecar rendered_memory)
values=(--values "$here/cluster_test.yaml" --set 'security=open,kafka.version=4.4.0,kafka.resources.limits.cpu=1500m'
  --set 'kafka.listeners[0].bootstrap=10.99.0.1:32089')
pods=4

install_three() {
  check "three brokers are installed" helm_waits install
  check "and are healthy" settled
}

of_brokers() { # JSONPATH
  kube get pods --selector "$nodes" -o "jsonpath={.items[*]$1}"
}

# The quota of CPU that the kernel gives the broker, with either version of cgroups.
cpu_quota() {
  kube exec demo-kafka-0 -c kafka -- sh -c 'cat /sys/fs/cgroup/cpu.max || cat /sys/fs/cgroup/cpu/cpu.cfs_quota_us'
}

# A process ID alone could be the same in the next pod.
started_jvms() {
  join <(node_uids | tr '=' ' ' | sort) <(jvms | sort)
}

is_up_to_date() {
  says '^applied$' kube get configmap demo-status -o 'jsonpath={.data.state}' && settled && lacks PODS_OUTDATED ballast health
}

more_cpu() {
  local before begin=$SECONDS
  start_clients
  before=$(started_jvms)
  values+=(--set 'kafka.resources.limits.cpu=2,kafka.resources.requests.cpu=200m')
  check "Helm raises the CPU, also outside the window" helm_waits upgrade "${closed_window[@]}"
  say "        after $((SECONDS - begin)) s"
  check "the kernel has the new limit when Helm returns" prints '^200000' cpu_quota
  check "in all pods" prints '^2 2 2$' of_brokers .status.containerStatuses[0].resources.limits.cpu
  check "no JVM has restarted" test "$before" = "$(started_jvms)"
  check "nothing is left to do" is_up_to_date
  check "clients notice nothing" clients_noticed_nothing
}

impossible_request() {
  local before processes
  start_clients
  before=$(node_uids)
  processes=$(started_jvms)
  check "Helm fails with the reason for a request that no node can meet" fails_with 'no further pod.*Insufficient cpu' \
    helm_waits upgrade --set 'kafka.resources.requests.cpu=500,kafka.resources.limits.cpu=500'
  check "health has it too" prints 'no further pod is replaced' ballast health
  check "only one pod was replaced" prints '^1$' replaced_since "$before"
  check "the revert succeeds outside the window" helm_waits upgrade "${closed_window[@]}"
  check "and heals the cluster" is_up_to_date
  check "no pod asks for the impossible any more" prints '^200m 200m 200m$' of_brokers .spec.containers[0].resources.requests.cpu
  check "the roll was cancelled" prints 'roll-[0-9]+ .*CANCELLED' ballast operations list
  check "the other JVMs kept running" prints '^2$' grep -cxF "$processes" <(started_jvms)
  check "clients notice nothing" clients_noticed_nothing
}

new_image() {
  local image before begin
  image=$(in_node ctr images list --quiet | grep -F "$(node_image)")
  in_node ctr images tag --force "$image" docker.io/ballast/patched:1 >/dev/null
  values+=(--set kafka.image=ballast/patched:1)
  start_clients
  before=$(node_uids)
  check "outside the window, Helm succeeds with a new image" helm_waits upgrade "${closed_window[@]}"
  check "and health says when it follows" prints 'earlier template until the maintenance window' ballast health
  check "no pod was replaced" prints '^0$' replaced_since "$before"
  begin=$SECONDS
  check "without the window, Helm waits for the roll" helm_waits upgrade
  say "        after $((SECONDS - begin)) s"
  check "all pods have the image when it returns" prints '^(ballast/patched:1 ?){3}$' of_brokers .spec.containers[0].image
  check "nothing is left to do" is_up_to_date
  check "clients notice nothing" clients_noticed_nothing
}

# The broker of such a pod serves, but the pod is in no Service.
failing_sidecar() {
  local before
  start_clients
  before=$(node_uids)
  check "the values get a sidecar without an image" in_node helm upgrade demo "$chart" "${values[@]}" --no-hooks \
    --set-json 'kafka.sidecars=[{"name":"proxy","image":"missing:1","imagePullPolicy":"Never"}]'
  check "the roll stops at it" says 'container proxy is not ready in the new pod' ballast operations explain
  check "after one pod" prints '^1$' replaced_since "$before"
  check "the revert succeeds outside the window" helm_waits upgrade "${closed_window[@]}"
  check "and heals the cluster" is_up_to_date
  check "with only that pod replaced" prints '^1$' replaced_since "$before"
  check "clients notice nothing" clients_noticed_nothing
}

apply_rendered() {
  in_node helm template demo "$chart" --skip-tests "${values[@]}" >"$work/rendered" &&
    kube apply --server-side --field-manager helm --force-conflicts -f "$work/rendered" &&
    kube rollout status deploy/demo-coordinator --timeout=600s
}

heaps() {
  ballast status -o json | python3 -c 'import json, sys
print(*(node["heap_bytes"] >> 20 for node in json.load(sys.stdin)["nodes"]))'
}

rendered_memory() {
  local before
  start_clients
  values+=(--set kafka.resources.limits.memory=1200Mi)
  check "rendered manifests raise the memory limit" apply_rendered
  check "the heaps have followed it when the coordinator is Ready" prints '^600 600 600$' heaps
  before=$(started_jvms)
  values+=(--set kafka.resources.requests.memory=1200Mi)
  check "more memory that leaves the heap alone is applied" apply_rendered
  check "in place" prints '^(1200Mi ?){3}$' of_brokers .status.containerStatuses[0].resources.requests.memory
  check "without a restart" test "$before" = "$(started_jvms)"
  check "nothing is left to do" is_up_to_date
  check "clients notice nothing" clients_noticed_nothing
}

run_steps 4.4.0 "$@"
