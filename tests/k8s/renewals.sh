# Renewals in running pods; source after release.sh. The certificates then last only a minute, and a restart of
# the coordinator could outlast them, so only the removal of the release may follow this step.
# shellcheck shell=bash disable=SC2034,SC2154,SC2317  # $here and $work are the test's
# shellcheck source=tests/integration/renewals/watch.sh
source "$here/../integration/renewals/watch.sh"

staying_jvms() {
  jvms | grep -v demo-kafka-2
}

renewals() {
  local brokers=(demo-kafka-{0,1,2}.demo-kafka.default.svc.cluster.local) before watched
  via=(in_cluster)
  before=$(staying_jvms)
  secret_value demo-user-admin 'ca\.crt' >"$work/client-ca.crt"
  write_client "$(printf '%s:9092\n' "${brokers[@]}" | paste -sd,)" admin "$(secret_value demo-user-admin password)"
  check "a topic is created" ballast topic create renewals --partitions 3
  watched=("${brokers[@]/%/:9092}" "${brokers[@]/%/:9091}" "${brokers[@]/%/:9088}" "${brokers[@]/%/:7443}")
  start_watching "${watched[@]}"
  check "the certificates get a short lifetime" helm_waits upgrade \
    --set "coordinator.env[0].name=BALLAST_CERTIFICATE_LIFETIME,coordinator.env[0].value=${lifetime}s"
  grep -q 'STATUS: deployed' "$work/said" || { stop_watching; return; } # Nothing would be renewed.
  check "the running pods present them" have_renewed 1 60
  kube cordon --selector kubernetes.io/hostname >/dev/null
  check "a pod goes" kube delete pod demo-kafka-2
  check "and stays away during a renewal" have_renewed "$(expiries_on "${watched[0]}" | wc -l)" 60 "${watched[0]}"
  kube uncordon --selector kubernetes.io/hostname >/dev/null
  check "it returns" ready
  check "every port has presented three renewed certificates" have_renewed 3 90
  check "the cluster is healthy" settled
  check "no pod is outdated" says '^0$' eval 'ballast health | grep -c PODS_OUTDATED'
  check "no other JVM has restarted" test "$(staying_jvms)" = "$before"
  stop_watching
  check "no client saw an expired certificate" nothing_was_rejected
  check "no record failed" no_record_failed
}
