#!/usr/bin/env bash
# The production example on three workers in three zones: drains, evictions without a coordinator, and lost workers.
# The exit code is 77, "skipped", without root or where tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
steps=(spread shared_worker drains no_coordinator no_eviction cut_off lost_worker uninstall)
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
  check "a zone may fail" says '^yes: .*zone-1, which has .*controller-' ballast may-stop --rack zone-1
}

# The volumes are local to their workers, so this takes a second release.
shared_worker() {
  local crowded=(kube exec deploy/crowded-coordinator -- ballast health)
  check "spread pods are no finding" lacks PODS_SHARE_NODE ballast health
  check "a second cluster is installed on one worker" in_node helm install crowded "$chart" --wait \
    --set image.pullPolicy=Never --set kafka.version=4.4.0 --set kafka.storage.size=1Gi \
    --set-json 'kafka.nodeSelector={"kubernetes.io/hostname": "worker-1"}' \
    --set-json 'kafka.jvm.options=["-XX:TieredStopAtLevel=1"]' --timeout 600s
  check "health names the shared worker and a free one" \
    says 'share the Kubernetes node worker-1, .*without a majority, while .* has no such pod' "${crowded[@]}" -o json
  check "which is information" says '^healthy$' eval "${crowded[*]} | grep PODS_SHARE_NODE && echo healthy"
  in_node helm uninstall crowded --wait >/dev/null
  kube delete pvc --selector app.kubernetes.io/instance=crowded >/dev/null
}

drain_and_uncordon() { # WORKER
  kube drain "$1" --delete-emptydir-data --timeout=400s && kube uncordon "$1"
}

drain_all_but() { # WORKER
  local first code=0 others
  mapfile -t others < <(printf '%s\n' worker-{1,2,3} | grep -vx "$1")
  drain_and_uncordon "${others[0]}" &
  first=$!
  drain_and_uncordon "${others[1]}" || code=$?
  wait "$first" && return "$code"
}

recovers() {
  ready && settled
}

drains() {
  local worker
  start_clients
  worker=$(workers_of coordinator)
  check "the coordinator's worker is drained" drain_and_uncordon "$worker"
  check "and the cluster recovers" recovers
  check "the other two are drained at once" drain_all_but "$worker"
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

nodes_on() { # WORKER
  kube get pods --selector "$nodes" --field-selector "spec.nodeName=$1" -o name | sed 's|pod/demo-||' | xargs
}

# The CLI on an administrator's machine.
own_ballast() {
  in_node env XDG_DATA_HOME="$work/own" "$program" "$@"
}

coordinator_log() { # WORKER, which need not be reachable
  # shellcheck disable=SC2016  # for the shell inside
  in_mounts sh -c 'cat "/proc/$0/root"/var/log/pods/*_demo-coordinator-*/coordinator/*.log' "$(cat "$RIG_RUN/$1/pid")"
}

# Kubernetes stops evicting when most of a zone is down. These tolerations have the same effect.
# Without NoExecute, they would also let the scheduler put the next pod on the lost worker.
no_eviction() {
  local worker advice
  helm_waits upgrade --set-json 'coordinator.tolerations=[
    {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"},
    {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute"}]' >/dev/null
  own_ballast context add demo --kubernetes -n default >/dev/null
  worker=$(workers_of coordinator)
  "$here/worker" cut "${worker#worker-}"
  check "health gives the way out" says "node $worker has stopped responding" own_ballast health --name demo
  advice=$({ own_ballast health --name demo 2>&1 || true; } | grep -o 'kubectl [^`]*--grace-period=0')
  # shellcheck disable=SC2086  # the words of the command
  check "whose command works" in_node $advice
  check "another zone may not fail now" says '^no: ' own_ballast may-stop --name demo --rack "zone-$((${worker#worker-} % 3 + 1))"
  "$here/worker" heal "${worker#worker-}"
  check "the cluster recovers when the worker returns" recovers
  helm_waits upgrade >/dev/null
}

cut_off() {
  local worker begin
  worker=$(workers_of coordinator)
  start_clients
  begin=$SECONDS
  "$here/worker" cut "${worker#worker-}"
  check "the coordinator that is cut off stops itself" says 'another coordinator may take over: the Kubernetes API' coordinator_log "$worker"
  check "before it has a successor, after $((SECONDS - begin)) s" prints "^$worker$" workers_of coordinator
  check "the successor deletes the old pod" says "^worker-[^${worker#worker-}]$" workers_of coordinator
  check "and answers" coordinator_answers
  check "within 90 s: $((SECONDS - begin)) s" test $((SECONDS - begin)) -le 90
  check "health names the worker with its pods and claims" \
    says "node $worker has stopped reporting.*demo-kafka-. \(claims: data-demo-kafka-.\)" ballast health
  "$here/worker" heal "${worker#worker-}"
  check "the cluster recovers when the worker returns" recovers
  check "and the successor stayed in control" prints '^0$' \
    kube get pods --selector app.kubernetes.io/component=coordinator -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}'
  check "no acknowledged record was lost or duplicated" clients_lost_nothing
}

lost_worker() {
  local number=1 controller broker replace
  [ "$(workers_of coordinator)" != worker-1 ] || number=2
  read -r controller broker < <(nodes_on "worker-$number")
  replace=(own_ballast node replace --name demo --lost-host "worker-$number")
  own_ballast context add demo --kubernetes -n default >/dev/null
  check "a broker whose agent responds is not replaced" fails_with 'responds, so its machine is not lost' "${replace[@]}" "$broker" --yes
  start_clients
  "$here/worker" lose "$number"
  "$here/worker" add 4 "zone-$number"
  "$here/load" 4.4.0 >/dev/null
  check "health names the command" health_tells "node replace $broker --lost-host worker-$number"
  check "it needs a confirmation" fails_with 'confirm with --yes' "${replace[@]}" "$broker" </dev/null
  check "and the user's own rights" fails_with 'may not delete volume claims' ballast node replace "$broker" --lost-host "worker-$number" --yes
  check "the controller is replaced" "${replace[@]}" "$controller" --yes
  check "the broker is replaced" "${replace[@]}" "$broker" --yes -o json
  check "both run on the new worker" prints "^$controller $broker$" nodes_on worker-4
  check "the cluster recovers" recovers
  check "with a broker in each zone" prints '^zone-1 zone-2 zone-3$' racks
  check "no acknowledged record was lost or duplicated" clients_lost_nothing
}

# Other volumes may hold the same marker, such as those that shared_worker has released.
brokers_stopped_cleanly() {
  local id volume
  for id in 0 1 2; do
    volume=$(kube get pvc "data-demo-kafka-$id" -o 'jsonpath={.spec.volumeName}')
    ls "$(kube get pv "$volume" -o 'jsonpath={.spec.local.path}')/node/volume/data/.kafka_cleanshutdown" || return
  done
}

uninstall() {
  local begin=$SECONDS
  kube logs --follow --tail 0 --max-log-requests 6 --selector "$nodes" >"$work/last-logs" &
  in_node helm uninstall demo >/dev/null
  wait $!
  say "        the nodes have stopped after $((SECONDS - begin)) s"
  check "the agents got the signal" grep -q 'stop signal' "$work/last-logs"
  check "and none waited for another" lacks 'stopping now is not safe' cat "$work/last-logs"
  check "no broker needs log recovery" brokers_stopped_cleanly
}

run_steps 4.4.0 "$@"
