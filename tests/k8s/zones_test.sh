#!/usr/bin/env bash
# The production example on three workers in three zones: drains, and evictions without a coordinator.
# The exit code is 77, "skipped", without root or where tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(spread drains no_coordinator uninstall)
workers=3

install_example() {
  # shellcheck disable=SC2016  # The backticks end the example.
  sed -n '/^# values.yaml$/,/^```/{/^```/!p}' "$here/../../docs/production.md" >"$work/example.yaml"
  values=(--values "$work/example.yaml" --values "$here/zones_test.yaml")
  helm_waits install
}

workers_of() { # COMPONENT
  kube get pods --selector "app.kubernetes.io/component=$1" -o 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}' | sort | xargs
}

racks() {
  local id
  for id in 0 1 2; do
    ballast config get "kafka-$id" broker.rack
  done | sort | xargs
}

spread() {
  check "the example is installed" install_example
  check "each zone has a broker" prints '^worker-1 worker-2 worker-3$' workers_of kafka
  check "and a controller" prints '^worker-1 worker-2 worker-3$' workers_of controller
  check "the zones are the racks" prints '^zone-1 zone-2 zone-3$' racks
  check "the cluster is healthy" settled
}

drain_and_uncordon() { # WORKER
  kube drain "$1" --delete-emptydir-data --timeout=400s && kube uncordon "$1"
}

drain_two_at_once() {
  local first code=0
  drain_and_uncordon worker-1 &
  first=$!
  drain_and_uncordon worker-2 || code=$?
  wait "$first" && return "$code"
}

recovers() {
  ready && settled
}

drains() {
  local worker
  start_clients
  for worker in worker-{1,2,3}; do
    check "$worker is drained while the coordinator is on $(workers_of coordinator)" drain_and_uncordon "$worker"
    check "and the cluster recovers" recovers
  done
  check "two drains at once finish" drain_two_at_once
  check "and the cluster recovers" recovers
  check "no record was refused, lost or duplicated" clients_noticed_nothing
}

budgets() {
  kube get pdb -o 'jsonpath={.items[*].spec.maxUnavailable}'
}

no_coordinator() {
  start_clients
  check "the budgets are open" says '^1 1$' budgets
  kube scale deployment demo-coordinator --replicas 0 >/dev/null
  check "a coordinator that stops closes them" says '^0 0$' budgets
  kube delete pod demo-kafka-{0,1} --wait=false >/dev/null
  check "of two deleted brokers, one lets the other stop first" says 'kafka-1 is terminating too' kube logs demo-kafka-0
  check "and waits until that one is in sync" says 'not safe: .* 2 of 3 replicas in sync' kube logs demo-kafka-0
  check "before it stops too" says '^$' kube get pod demo-kafka-0 -o 'jsonpath={.metadata.deletionTimestamp}'
  kube scale deployment demo-coordinator --replicas 1 >/dev/null
  check "the cluster recovers" recovers
  check "no record was refused, lost or duplicated" clients_noticed_nothing
}

uninstall() {
  local begin=$SECONDS
  kube logs --follow --tail 0 --max-log-requests 6 --selector "$nodes" >"$work/last-logs" &
  in_node helm uninstall demo >/dev/null
  wait $!
  say "        the nodes have stopped after $((SECONDS - begin)) s"
  check "the agents got the signal" grep -q 'stop signal' "$work/last-logs"
  check "and none waited for another" lacks 'stopping now is not safe' cat "$work/last-logs"
  check "no broker needs log recovery" test "$(find "$RIG_RUN"/worker-*/volumes -name .kafka_cleanshutdown | wc -l)" -eq 3
}

run_steps 4.4.0 "$@"
