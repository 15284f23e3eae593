#!/usr/bin/env bash
# Three combined nodes are repaired by Helm, recover a lost majority, and then move to dedicated controllers
# and to inter-broker TLS while clients work.
# Exit code 77, "skipped", where tests/k8s/build was not run.
#
# quorum_test.sh [STEP...]: only these steps, on the node and images that are there.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
# shellcheck source=tests/k8s/quorum_recovery.sh
source "$here/quorum_recovery.sh"
newest=4.4.0
values=(--values "$here/cluster_test.yaml" --set kafka.version="$newest" --set security=open
  --set authorization.allowEveryoneIfNoAclFound=true)
steps=(combined confirmed repair recover_quorum dedicated no_way_back encrypted plaintext)
repeats=(plaintext)
pods=4

combined() {
  check "three combined nodes are installed" helm_waits install
  check "and are healthy" settled
}

# The second values have a code, which a rollback to them must not bring back into force.
confirmed() {
  local shorter=(--set 'kafka.config.log\.cleaner\.delete\.retention\.ms=60000') revision
  check "a setting without its code holds back the new broker" refused_codes "${shorter[@]}" --set kafka.replicas=4
  check "so nothing was started" lacks 'scale-[0-9]' ballast operations list
  check "values that can lose records are refused with a code" refused_codes "${shorter[@]}"
  check "with that code, they apply" helm_waits upgrade "${shorter[@]}" "$(cat "$work/said")"
  check "and the brokers have them" broker_has log.cleaner.delete.retention.ms 60000
  revision=$(in_node helm status demo | sed -n 's/^REVISION: //p')
  check "the safer first values need no code" helm_waits upgrade
  in_node helm rollback demo "$revision" --no-hooks >/dev/null
  check "a rollback to the code is refused" health_tells 'confirmChange: [loss@'
  check "and changes nothing" broker_has log.cleaner.delete.retention.ms 86400000
  check "the first values apply again" helm_waits upgrade
}

# Two nodes are down, so there is no quorum. The third still runs, but could not start again.
repair() {
  local id plugins=/tmp/plugins
  for id in 0 1 2; do
    kube exec "demo-kafka-$id" -- sh -c "mkdir -p $plugins && cp \$(find /opt -name 'jopt-simple*.jar' | head -n 1) $plugins/plugin.jar"
  done
  check "the brokers get a plugin" helm_waits upgrade --set "kafka.plugins={$plugins}"
  for id in 0 1 2; do
    kube exec "demo-kafka-$id" -- sh -c "rm -r $plugins && { [ $id = 0 ] || kill -KILL \$(pidof java); }"
  done
  check "without it, their start is blocked" says 'kafka-2 .*HELD.*PLUGINS_MISSING' ballast status
  check "helm upgrade repairs the cluster" helm_waits upgrade
  check "which is healthy" settled
}

check_role() { # BROKER
  check "$1 is only a broker" prints '^broker$' ballast config get "$1" process.roles
}

dedicated() {
  local code
  check "the command names the chart's value" fails_with 'set controllers.replicas' ballast scale controllers 3
  check "leaving combined mode is refused with a code" refused_codes --set controllers.replicas=3
  code=$(cat "$work/said")
  start_clients --rate 60
  check "with it, helm upgrade moves the quorum" helm_waits upgrade --set controllers.replicas=3 "$code"
  check "and has waited for that" prints '^scale-.*DONE' ballast operations list
  check "the cluster is healthy" settled
  check "no record failed" clients_noticed_nothing
  cat "$work/said"
  check_role kafka-1
  check_role kafka-2
}

no_way_back() {
  pods=7
  check "an upgrade without controllers is refused" fails_with 'needs its controllers' helm_waits upgrade
  in_node helm rollback demo 1 --no-hooks >/dev/null
  check "a rollback is not applied" health_tells 'controllers.replicas: 3 -> 0'
  check "a broker's pod is deleted" kube delete pod demo-kafka-0
  check "it returns, and the controllers remain" says '6 of 6 nodes ready' ballast status
  check_role kafka-0
  check "the values with controllers apply again" helm_waits upgrade --set controllers.replicas=3
  check "the cluster is healthy" settled
}

check_listener() { # NAME:PROTOCOL, as the only controller listener
  local node
  for node in kafka-0 controller-100; do
    # shellcheck disable=SC2016  # for the shell in the pod
    check "$node uses only $1" prints "AGENT:SASL_PLAINTEXT,$1(,EXTERNAL.*)?$" kube exec "demo-$node" -- \
      sh -c 'grep ^listener.security.protocol.map "$(tr "\0" "\n" <"/proc/$(pidof java)/cmdline" | grep server.properties)"'
  done
}

encrypted() {
  start_clients --rate 60
  HELM_TIMEOUT=1200s check "helm upgrade switches to TLS" helm_waits upgrade --set controllers.replicas=3,tls.replication=true
  check_listener CONTROLLER2:SASL_SSL
  check "the cluster is healthy" settled
  check "no record failed" clients_noticed_nothing
  cat "$work/said"
}

plaintext() {
  start_clients --rate 60
  check "helm upgrade alone does not turn TLS off" fails_with 'weakens security' helm_waits upgrade --set controllers.replicas=3
  check "an operator in the coordinator's pod does" ballast apply /cluster/cluster.yaml --allow-less-security --wait
  check_listener CONTROLLER:SASL_PLAINTEXT
  check "the release is then current" helm_waits upgrade --set controllers.replicas=3
  check "the cluster is healthy" settled
  check "no record failed" clients_noticed_nothing
  cat "$work/said"
}

run_steps "$newest" "$@"
