# A step of quorum_test.sh: two of three combined nodes lose their volumes. It needs the authorizer.
# shellcheck shell=bash disable=SC2154,SC2317  # $work is the test's

write_numbers() {
  seq 1000 | kube exec --stdin deploy/demo-coordinator -c coordinator -- ballast kafka console-producer --topic kept
}

has_numbers() {
  ballast kafka console-consumer --topic kept --from-beginning --max-messages 1000 --timeout-ms 60000 | sort -n | diff - <(seq 1000)
}

count_voters() {
  ballast kafka metadata-quorum describe --replication | grep -cE 'Leader|Follower'
}

recover_quorum() {
  local pod
  check "a topic is created" ballast topic create kept --partitions 6 --replication-factor 3
  check "and an ACL" ballast acl allow billing read --topic invoices --yes
  check "records are written" write_numbers
  check "all three nodes are in sync" settled
  # A JVM outlives its deleted pod by seconds, in which a new disk could fetch the log from the quorum.
  for pod in demo-kafka-{0,2}; do
    # shellcheck disable=SC2016  # for the shell in the pod
    kube exec "$pod" -- sh -c 'kill -STOP "$(pidof java)"'
  done
  check "two nodes lose their volumes" wipe --force --grace-period=0 -- demo-kafka-{0,2}
  check "health names the command" health_tells 'quorum recover --dry-run'
  check "the dry run chooses the surviving log" prints '^kafka-1 .*chosen' ballast quorum recover --dry-run
  check "the quorum is recovered" ballast quorum recover --lost kafka-0 --lost kafka-2 --yes --timeout 6m
  cat "$work/said"
  check "the cluster is healthy" settled
  check "all three are voters" prints '^3$' count_voters
  check "the ACL has survived" prints billing ballast acl list
  check "so have the topic and its records" has_numbers
}
