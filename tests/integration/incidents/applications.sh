# The steps in which applications fail, or must not be thought to.
# shellcheck shell=bash disable=SC2034,SC2154,SC2317  # $here, $work and $bootstrap are the test's

streams_jars=${XDG_CACHE_HOME:-$HOME/.cache}/ballast/kafka/4.4.0/streams-libs

java_client() { # SOURCE ARGUMENT...: it ends when its standard input does, or at its first error
  exec java -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$streams_jars/*" "$@"
}

keep_writing() { # TOPIC BYTES [OPTION...]
  while sleep 0.5; do
    head -c "$2" /dev/zero | tr '\0' x | timeout 10 kcat -b "$bootstrap" -P -t "$1" \
      -X message.timeout.ms=3000 -X message.max.bytes=5000000 "${@:3}" || true
  done >/dev/null 2>&1
}

grows() { # FILE
  local before
  before=$(wc -l <"$1")
  says '^yes$' eval "[ \$(wc -l <'$1') -gt $before ] && echo yes"
}

java_clients_work() {
  kill -0 "$load" "$counter" && grows "$work/load" && grows "$work/counts"
}

start_applications() {
  new_topic secret --partitions 3 && ballast topic create copied --partitions 6 --replication-factor 2 --config min.insync.replicas=1
  ballast acl deny ANONYMOUS write --topic secret --yes >/dev/null
  mkfifo "$work/input"
  java_client "$here/../bench/java_clients/ClientLoad.java" "$bootstrap" events 12 60 \
    <>"$work/input" >"$work/load" 2>"$work/load.errors" &
  load=$!
  java_client "$here/incidents/WordCount.java" "$bootstrap" events "$work/streams" >"$work/counts" 2>"$work/counts.errors" &
  counter=$!
  keep_writing secret 10 &
  check "the Java clients and the Streams application work" java_clients_work
  check "health names the denied client" names CLIENT_ERRORS 'info .*TOPIC_AUTHORIZATION_FAILED.*User:ANONYMOUS for .* on secret'
  check "in a section of its own, and is OK" exits_with 0 '^applications' ballast health
  check "acl missing names it too" says 'denied: User:ANONYMOUS .* on TOPIC secret' ballast acl missing --for 3s
  check "more partitions come with a warning" says 'Streams application .*counter' \
    ballast topic alter events --partitions 24 --dry-run
}

# A job that ends during the change, and a writer to one partition that keeps being redeployed.
come_and_go() {
  timeout 12 bash -c "$(declare -f keep_writing); bootstrap=$bootstrap; keep_writing jobs 50000" &
  keep_writing deployed 30000 -p 0 &
  deployed=("$!")
  keep_writing deployed 30000 -p 1 &
  deployed+=("$!")
  while :; do
    timeout 15 bash -c "$(declare -f keep_writing); bootstrap=$bootstrap; keep_writing deployed 30000 -p 2" || true
    sleep 15 # The pause of the application is what is tested.
  done &
  deployed+=("$!")
}

harmless_changes() {
  new_topic jobs --partitions 3 && new_topic deployed --partitions 3 && come_and_go
  check "the other applications write" says . kcat -b "$bootstrap" -C -t deployed -p 2 -c 1 -e -q -f '%o'
  check "a harmless dynamic change passes" ballast apply --set kafka.config.message.max.bytes=2000000 --wait
  check "so does one with restarts" ballast apply --set kafka.config.queued.max.requests=600 --wait --timeout 10m
}

calm_operations() {
  local watch
  watch_warnings >"$work/findings" &
  watch=$!
  check "a rolling restart finishes" ballast roll --wait --timeout 10m
  check "so does a rebalance" ballast rebalance --topic copied --replication-factor 3 --wait --timeout 10m
  check "so does an upgrade to 4.4" ballast upgrade --to 4.4.0 --wait --timeout 10m
  check "its clients were checked" fails eval "ballast events --since 1h | grep 'not checked'"
  check "and its finalization" ballast upgrade finalize --yes --wait
  check "the applications still work" java_clients_work
  kill "$watch" "${deployed[@]}"
  check "the readings leave no warning in the broker's log" fails eval \
    "ballast logs kafka-0 --since 1h --level WARN | grep 'Error getting JMX attribute'"
  cut -d' ' -f1,2 "$work/findings" | sort | uniq -c
  check "there was no new warning" fails grep -E '^(warning|critical)' "$work/findings"
  check "only the denied client was reported" fails eval \
    "grep -E 'CLIENT|LOGINS|CONSUMER_GROUP|UNASSIGNED' '$work/findings' | grep -v TOPIC_AUTHORIZATION_FAILED"
}

takes_large_records() { # prints how many of the three partitions do
  local partition
  for partition in 0 1 2; do
    printf '%050000d\n' 0 | timeout 10 kcat -b "$bootstrap" -P -t large -p "$partition" 2>/dev/null && echo "$partition"
  done | wc -l
}

harmful_changes() {
  local partition id
  new_topic large --partitions 3
  for partition in 0 1 2; do keep_writing large 50000 -p "$partition" & done
  check "a dynamic change that fails a client is taken back" exits_with 1 'MESSAGE_TOO_LARGE.*large.*taken back' \
    ballast apply --set kafka.config.message.max.bytes=40000 --wait
  check "all brokers take its records" says '^3$' takes_large_records
  check "a change with restarts halts, although the error is not new now" exits_with 1 'HALTED.*MESSAGE_TOO_LARGE' \
    ballast apply --set kafka.config.message.max.bytes=40000 --set kafka.config.queued.max.requests=400 --wait
  check "after one broker" test "$(takes_large_records)" = 2
  show_health
  id=$(finding OPERATION_HALTED message | cut -d' ' -f1)
  check "the advice goes back" eval "ballast operations cancel $id && ballast operations rollback $id --wait"
  check "all brokers take the records again" says '^3$' takes_large_records
  check "the flag accepts the errors" ballast apply --set kafka.config.message.max.bytes=40000 --allow-client-errors --wait
  check "health names the topic" names CLIENT_ERRORS 'MESSAGE_TOO_LARGE.*large .max.message.bytes=40000'
  check "its advice lets the records in" eval \
    "$(advised CLIENT_ERRORS 'ballast topic alter' | sed s/SIZE/1MiB/) && says '^3$' takes_large_records"
}

protective_change() {
  kill "$load" "$counter"
  check "a change that could lose records if it were taken back halts" exits_with 1 'HALTED.*INVALID_RECORD.*not taken back' \
    ballast apply --set kafka.config.log.cleanup.policy=compact --accept-loss --wait
  check "it stays on one broker" test "$(takes_large_records)" = 2
  check "a resume continues" ballast operations resume --wait
  check "to all brokers" test "$(takes_large_records)" = 0
}

throttled_client() {
  local client
  new_topic reports --partitions 1
  ballast quota set --client exporter producer_byte_rate=10K >/dev/null
  yes "$(printf '%0999d' 0)" | kcat -b "$bootstrap" -P -t reports -X client.id=exporter -X batch.size=20000 \
    -X max.in.flight=1 -X queue.buffering.max.kbytes=200 2>/dev/null &
  client=$!
  check "top shows the throttling" says 'exporter .* ms by producer_byte_rate' ballast top --clients --by client-id --for 15s
  check "health names the client" names CLIENTS_THROTTLED 'producer_byte_rate throttles the client ID "exporter"'
  kill "$client"
}

# The filter is like a wrong MTU on the way to the clients' port.
large_packets_lost() {
  local address
  address=$(address_of kafka-1)
  nft -f - <<<"table inet cut { chain in { type filter hook input priority 0
    ip daddr ${address%:*} tcp dport ${address#*:} meta length > 1400 drop; }; }"
  check "health names the broker and its network" names CANARY_FAILING 'warning kafka-1: .*network loses packets'
  show_health
  nft delete table inet cut
  check "the finding ends with the fault" ends CANARY_FAILING
}

blocked_controllers() {
  nft -f - <<<"table inet cut { chain out { type filter hook output priority 0; tcp sport 9088 drop; }; }"
  check "health says that the voters cannot reach each other" names VOTERS_DISCONNECTED 'critical .*3 of 3 voters are running'
  check "and names their port" says 'port 9088' finding VOTERS_DISCONNECTED next_step
  show_health
  nft delete table inet cut
  check "the cluster is healthy with the network" well
}

applications() {
  printf '%s\n' 'apiVersion: ballast/v1' 'name: machines' 'zookeeper: {replicas: 0}' \
    'authorization: {allowEveryoneIfNoAclFound: true}' \
    "kafka: {version: 3.9.2, replicas: 3, jvm: {heap: 384Mi, options: ['-XX:TieredStopAtLevel=1']}," \
    '  config: {offsets.topic.num.partitions: 6, transaction.state.log.num.partitions: 6}}' >"$work/cluster.yaml"
  check "three combined nodes start with Kafka 3.9" ballast up --file "$work/cluster.yaml"
  bootstrap=$(ballast status -o json | jq -r .bootstrap)
  new_topic events --partitions 12
  steps=(start_applications harmless_changes calm_operations harmful_changes protective_change)
}
