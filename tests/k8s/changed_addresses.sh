# A step that moves a listener to other node ports with one roll; source after release.sh.
# It needs three brokers in an open cluster, installed with cluster_test.yaml and with
# `--set kafka.listeners[0].bootstrap=10.99.0.1:32089`. $values must be the release's current values, and has the
# new ports afterwards.
# shellcheck shell=bash disable=SC2154,SC2317  # $work and $values are the test's

moved_brokers=(--set 'kafka.listeners[0].advertised=10.99.0.1:32190+{id}')
moved_bootstrap=(--set 'kafka.listeners[0].bootstrap=10.99.0.1:32189')
old_ports='32089 32090 32091 32092'
new_ports='32189 32190 32191 32192'
both_bootstraps=10.99.0.1:32089,10.99.0.1:32189

node_ports() {
  kube get service demo-kafka-external{,-0,-1,-2} -o 'jsonpath={.items[*].spec.ports[*].nodePort}' | xargs -n 1 | sort | xargs
}

advertised_ports() {
  in_node kcat -L -E -b "$both_bootstraps" -t moved | grep -oP '^ *broker \d+ at 10\.99\.0\.1:\K\d+' | sort | xargs
}

port_answers() { # PORT
  in_node timeout 5 bash -c ": </dev/tcp/10.99.0.1/$1"
}

has_outside_clients() {
  [ ! -e "$work/moved-stop" ] && [ -d "$work" ]
}

# numbered PREFIX NUMBER prints twelve records, and notes their keys. They fill kcat's input buffer.
numbered() {
  printf '%s\n' "$1-$2-"{1..12} | tee -a "$work/moved-sent" | sed "s/\$/:$(printf '%0100d' 0)/"
}

write_outside() { # BOOTSTRAP, with the records on standard input
  in_node kcat -P -E -K : -b "$1" -t moved -X acks=all -X enable.idempotence=true -X message.timeout.ms=60000 ||
    echo "a record failed at $(date +%T)" >>"$work/moved-failed"
}

# It knows only the old bootstrap port, and has to learn the new ports from the brokers.
lasting_writer() {
  local number=0
  while has_outside_clients; do
    numbered lasting $((++number))
    sleep 0.3
  done | write_outside 10.99.0.1:32089
}

# Open connections outlive their node port, so only new ones show whether it is served.
new_writers() {
  local number=0
  while has_outside_clients; do
    number=$((number + 1))
    numbered new "$number" | write_outside "$both_bootstraps"
    sleep 1
  done
}

lasting_reader() {
  # shellcheck disable=SC2016  # for the shell inside
  in_node bash -c 'kcat -C -E -q -u -b 10.99.0.1:32089 -t moved -o beginning -f "%k\n" >"$0/moved-read" &
    while [ ! -e "$0/moved-done" ] && [ -d "$0" ]; do sleep 0.5; done
    kill $!' "$work"
}

new_writers_succeed() { # When the second next one starts, one has run entirely after this call.
  local next
  next=$(($(grep -c '^new-.*-1$' "$work/moved-sent") + 2))
  says "^new-$next-1\$" cat "$work/moved-sent" >/dev/null && ! grep . "$work/moved-failed"
}

all_were_read() {
  says '^0$' eval "comm -23 <(sort -u $work/moved-sent) <(sort -u $work/moved-read) | wc -l"
}

apply_without_lookups() { # OPTION...
  in_node helm template demo "$chart" --namespace default --no-hooks "${values[@]}" "$@" >"$work/moved-manifests" &&
    kube apply --server-side --field-manager helm --force-conflicts -f "$work/moved-manifests" &&
    coordinator_answers && kube rollout status deploy/demo-coordinator --timeout=300s
}

refused_addresses() {
  local before
  before=$(node_uids && jvms && kube get service -o 'jsonpath={.items[*].spec.ports}')
  check "another port behind the same node ports is refused" fails_with 'cannot change in place' \
    helm_waits upgrade --set 'kafka.listeners[0].port=9095'
  check "so is a type without node ports" fails_with 'would give up 10.99.0.1:32089' \
    helm_waits upgrade --set 'kafka.listeners[0].type=clusterip'
  check "and another broker's node port" fails_with 'still serves it' \
    helm_waits upgrade --set 'kafka.listeners[0].advertised=10.99.0.1:32091+{id}'
  check "none of them has changed a port" prints "^$old_ports\$" node_ports
  check "the coordinator refuses values that also have new node ports" fails_with 'is invalid and is not applied' \
    helm_waits upgrade "${moved_brokers[@]}" "${moved_bootstrap[@]}" --set 'kafka.config.broker\.id=7'
  check "the old ports are served beside them" prints "^$old_ports $new_ports\$" node_ports
  check "new clients can write" new_writers_succeed
  check "Helm rolls back" in_node helm rollback demo --wait --timeout 300s
  check "to the same ports, pods and JVMs" \
    test "$before" = "$(node_uids && jvms && kube get service -o 'jsonpath={.items[*].spec.ports}')"
}

changed_addresses() {
  local writers=() reader
  check "a topic is created" ballast topic create moved --partitions 6 --replication-factor 3 --config min.insync.replicas=2
  check "the brokers advertise the old ports" says '^32090 32091 32092$' advertised_ports
  touch "$work"/moved-{sent,failed,read}
  lasting_writer 2>>"$work/moved-log" &
  writers+=($!)
  new_writers 2>>"$work/moved-log" &
  writers+=($!)
  check "clients outside write" new_writers_succeed
  lasting_reader 2>>"$work/moved-log" &
  reader=$!
  refused_addresses

  check "rendered manifests change the node ports outside the window" apply_without_lookups "${moved_brokers[@]}" \
    --set "operations.window=$(LC_ALL=C date -u -d '2 days' +%a) 00:00-01:00"
  check "the coordinator serves the old ones again" says "^$old_ports 32190 32191 32192\$" node_ports
  check "which the brokers still advertise" says '^32090 32091 32092$' advertised_ports
  check "new clients can write" new_writers_succeed
  check "health finds no address unserved" lacks ADDRESS_NOT_SERVED eval 'ballast health || true'

  values+=("${moved_brokers[@]}" "${moved_bootstrap[@]}")
  check "without the window, Helm waits for the roll" helm_waits upgrade
  check "the brokers advertise the new ports" says '^32190 32191 32192$' advertised_ports
  check "the old ports go by themselves" says "^$new_ports\$" node_ports
  check "and refuse connections" says 'Connection refused' port_answers 32090
  check "the bootstrap Service has the listener's port" prints '^9094$' \
    kube get service demo-kafka-external -o 'jsonpath={.spec.ports[*].port}'
  check "new clients can write" new_writers_succeed

  touch "$work/moved-stop"
  wait "${writers[@]}" || true
  say "        $(wc -l <"$work/moved-sent") records through the node ports"
  check "no record failed" lacks failed cat "$work/moved-failed"
  [ ! -s "$work/moved-failed" ] || tail -n 20 "$work/moved-log"
  check "a reader that knew only the old bootstrap port has them all" all_were_read
  touch "$work/moved-done"
  wait "$reader" || true
  check "the cluster is healthy" settled
}
