# The release `demo` of the chart, and clients that watch it; source after rig.sh.
# shellcheck shell=bash disable=SC2034,SC2154,SC2317  # $here and $steps are the test's

chart=$here/../../charts/ballast
program=${BALLAST_BIN:-$here/../../build/release/bin}/ballast
kafka=${XDG_CACHE_HOME:-$HOME/.cache}/ballast/kafka/3.9.2
cluster='app.kubernetes.io/instance=demo,app.kubernetes.io/component notin (test,hook)'
nodes=$cluster',app.kubernetes.io/component!=coordinator'
failed=0
repeats=() # Another scenario covers these steps, so they run only by name or with BALLAST_REPEATS.
pods=7 # with the coordinator
closed_window=(--set "operations.window=$(date -u -d '+2 days' +%a) 02:00-03:00")

kube() {
  in_node kubectl "$@"
}

ballast() {
  kube exec deploy/demo-coordinator -c coordinator -- ballast "$@"
}

say() {
  printf '%s %s\n' "$(date +%T)" "$*"
}

# check WHAT command...: says whether it holds.
check() {
  local what=$1
  shift
  if "$@" >"$work/said" 2>&1; then
    say "ok      $what"
  else
    say "FAILED  $what"
    tail -n 20 "$work/said"
    failed=1
    [ -z "${BALLAST_KEEP:-}" ] || exit 1 # The cluster stays as the failure left it.
  fi
}

# Without hooks, Helm neither waits for the values nor fails if the coordinator refuses them.
helm_demo() { # install or upgrade, and more options
  in_node "${helm:-helm}" "$1" demo "$chart" --values "$here/cluster_test.yaml" --values "${pinned:-$here/open.yaml}" \
    --no-hooks "${@:2}" >/dev/null && coordinator_answers
}

helm_waits() { # VERB [OPTION...], with the test's $values
  in_node helm "$1" demo "$chart" "${values[@]}" --wait --timeout "${HELM_TIMEOUT:-600s}" "${@:2}"
}

# refused_codes OPTION...: runs an upgrade that must be refused, and prints the option that confirms it.
refused_codes() {
  local said
  said=$(fails_with 'confirmChange: \[' helm_waits upgrade "$@") || { echo "$said" >&2; return 1; }
  grep -o -m1 'confirmChange: \[[^]]*' <<<"$said" | sed -n '1s/.*\[\(.*\)/--set=confirmChange={\1}/p' | tr -d ' '
}

# install_release_of COMMIT KAFKA, with Helm 3. Both versions can have the same tag, so the
# released images are imported under another repository.
install_release_of() {
  local tree images image
  tree=$("$here/../integration/released/build" "$1")
  images=$tree/build/images-$2
  [ -e "$images/ballast-coordinator.tar" ] || "$tree/images/build" --yes --preset release --kafka "$2" --output "$images"
  for image in "$images"/*.tar; do
    in_node ctr images import "$image"
  done
  for image in $(in_node ctr images list --quiet | grep /ballast/); do
    in_node ctr images tag --force "$image" "${image/\/ballast\//\/released\/}" >/dev/null
  done
  "$here/load" "$2"
  helm=helm3 chart=$tree/charts/ballast pinned=/dev/null helm_demo install "${values[@]}" \
    --set image.repository=released,image.pullPolicy=Never
}

jvms() {
  # shellcheck disable=SC2016  # for the shell in the pod
  kube get pods --selector "$nodes" -o name | xargs -I{} "$here/in" kubectl exec --quiet {} -- sh -c 'echo "$(hostname) $(pidof java)"'
}

password_of() { # USER
  ballast client-config "$1" --with-password | grep -o 'password="[^"]*"'
}

node_image() {
  kube get pods --all-namespaces --field-selector metadata.name=demo-kafka-0 -o 'jsonpath={.items[0].spec.containers[0].image}'
}

# The pod of the current values runs. It is Ready only later, when they are applied.
coordinator_answers() {
  local counts='{.metadata.generation} {.status.observedGeneration} {.status.replicas} {.status.updatedReplicas}'
  says '^([0-9]+) \1 1 1$' kube get deployment demo-coordinator -o "jsonpath=$counts" &&
    says '^answers$' eval 'ballast operations list >/dev/null && echo answers'
}

fails_with() { # PATTERN command...
  local said
  said=$("${@:2}" 2>&1) && { echo "it succeeded: $said"; return 1; }
  grep -E -- "$1" <<<"$said" || { echo "$said"; return 1; }
}

prints() { # PATTERN command...: at once, whatever its exit code is
  local said
  said=$("${@:2}" 2>&1 || true)
  grep -E -- "$1" <<<"$said" || { echo "$said"; return 1; }
}

lacks() { # TEXT command...: the command succeeds, and does not print it
  local said
  said=$("${@:2}") && ! grep -F -- "$1" <<<"$said"
}

# broker_has KEY VALUE waits until every broker has the value and the operation has ended.
# The controller restarts last, so no single broker shows that.
broker_has() {
  local node end=$((SECONDS + 180))
  for node in kafka-0 kafka-1 kafka-2; do
    until [ "$(ballast config get "$node" "$1" 2>/dev/null)" = "$2" ] && [[ $(ballast operations list) != *RUNNING* ]]; do
      [ "$SECONDS" -lt "$end" ] || { ballast operations explain; ballast health; return 1; }
      sleep 1
    done
  done
}

evict_pod() {
  kube create --raw "/api/v1/namespaces/default/pods/$1/eviction" -f - \
    <<<"{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}"
}

# drain_with POD...: drains the only node as if it held just these pods, which then stay Pending.
drain_with() {
  check "a drain of the node that holds $* finishes" kube drain node --delete-emptydir-data --timeout=240s \
    --pod-selector "statefulset.kubernetes.io/pod-name in ($(tr ' ' , <<<"$*"))"
  check "health names the Pending pod" health_tells "the pod of ${1#demo-} is Pending"
  check "no other broker can be evicted" fails_with 'disruption budget' evict_pod demo-kafka-1
  kube uncordon node >/dev/null
  check "the pods return" ready
  check "and the cluster is healthy" settled
}

uids() {
  kube get pods --selector "$cluster" -o 'jsonpath={range .items[*]}{.metadata.name}={.metadata.uid} {end}'
}

node_uids() {
  uids | tr ' ' '\n' | grep -v coordinator
}

replaced_since() { # UIDS: prints how many pods are new
  comm -13 <(sort <<<"$1") <(node_uids | sort) | grep -c . || true
}

ready() { # all pods of the cluster
  coordinator_answers
  local end=$((SECONDS + 180))
  until [ "$(kube get pods --selector "$cluster" -o name | wc -l)" -ge "$pods" ]; do
    [ "$SECONDS" -lt "$end" ] || { kube get pods; return 1; }
    sleep 0.2
  done
  kube wait pod --selector "$cluster" --for=condition=Ready --timeout=300s
}

settled() { # nothing is out of sync, and any node may go next
  local end=$((SECONDS + 180))
  until ballast health >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$end" ] || { ballast health; return 1; }
    sleep 1
  done
}

says() { # PATTERN command...: within five minutes, or one after a failure, whatever its exit code is
  local end=$((SECONDS + (failed ? 60 : 300))) said
  until said=$("${@:2}" 2>&1 || true) && grep -Eq -- "$1" <<<"$said"; do
    [ "$SECONDS" -lt "$end" ] || { echo "$said"; return 1; }
    sleep 1
  done
}

health_tells() {
  local end=$((SECONDS + 180))
  until [[ $(ballast health 2>&1 || true) == *$1* ]]; do
    [ "$SECONDS" -lt "$end" ] || { ballast health; return 1; }
    sleep 1
  done
}

# shellcheck disable=SC2120  # most callers pass no options
install() { # [OPTION...] of Helm
  local begin=$SECONDS
  empty_released_volumes
  helm_demo install "$@"
  check "3 + 3 and the coordinator are Ready" ready
  say "        after $((SECONDS - begin)) s"
  check "and say so themselves" settled
  check "ballast status" ballast status
  check "a record is written and read" in_node helm test demo
  has_public_cas
}

has_public_cas() {
  check "a broker's pod has the public CAs" \
    kube exec demo-kafka-0 -- grep -q 'BEGIN CERTIFICATE' /etc/ssl/certs/ca-certificates.crt
  check "OpenSSL finds them and its legacy ciphers in the coordinator's pod" \
    kube exec deploy/demo-coordinator -- ls -L /usr/lib/ssl/cert.pem "/usr/lib/$(uname -m)-linux-gnu/ossl-modules/legacy.so"
}

# The judge runs beside the pods, as a client that knows their names and the operator's certificate.
# shellcheck disable=SC2120  # most callers pass no options
start_clients() { # [OPTION...] of `ballast canary run`
  # The canary's own rate takes so much of two cores that brokers start slowly.
  [ $# -gt 0 ] || set -- --rate 80
  rm -rf "$work/cluster" "$work/clients.log"
  kube exec deploy/demo-coordinator -c coordinator -- tar -C /data/ballast -cf - demo | tar -C "$work" -xf -
  ballast topic create judged --partitions 12 --replication-factor 3 --config min.insync.replicas=2 >/dev/null 2>&1 || true
  in_cluster "$program" canary run --dir "$work/demo" --topic judged -o json "$@" >"$work/report" 2>"$work/clients.log" &
  clients=$!
  says '^(producing|error)' cat "$work/clients.log"
}

# With the cluster's names.
in_cluster() {
  # shellcheck disable=SC2016  # for the shell inside
  in_node unshare --mount --propagation private sh -c 'mount --bind "$0" /etc/resolv.conf && exec "$@"' "$RIG_RUN/resolv.conf" "$@"
}

# Also with the short names that a pod resolves.
with_names() {
  in_cluster env LOCALDOMAIN=cluster.local RES_OPTIONS=ndots:5 "$@"
}

# Nothing was refused, lost or doubled. The judge ends when it is told to, and reads all back.
clients_noticed_nothing() {
  pkill -INT --parent "$clients" 2>/dev/null || kill -INT "$clients"
  local code=0
  wait "$clients" || code=$?
  clients=
  cat "$work/clients.log"
  python3 -c 'import json, sys
report = json.load(sys.stdin)
del report["per_second"]
print(report)
sys.exit(report["acknowledged"] == 0)' <"$work/report" && return "$code"
}

# A machine that fails without warning may delay a record past its timeout.
clients_lost_nothing() { # [KEY...] of the report that must also be zero or empty
  clients_noticed_nothing || true
  python3 -c 'import json, sys
report = json.load(sys.stdin)
report["missed"] = sum(consumer["missed"] for consumer in report["consumers"])
faults = ("lost", "duplicated", "unread", *sys.argv[1:])
print({key: report[key] for key in ("acknowledged", "failed", "strict_failed", *faults)})
sys.exit(not report["acknowledged"] or any(report[key] for key in faults))' "$@" <"$work/report" >&3
}

secret_value() {
  kube get secret "$1" -o "jsonpath={.data.$2}" | base64 -d
}

# produce_as USER [SED]: a pod that has only the Secret writes a record, with its properties edited.
produce_as() {
  produce_with default "demo-user-$1" "${2:-}"
}

produce_with() { # NAMESPACE SECRET [SED [TOPIC]]
  kube -n "$1" create -f - <<POD
apiVersion: v1
kind: Pod
metadata: {name: application}
spec:
  restartPolicy: Never
  containers:
    - name: application
      image: $(node_image)
      command: [sh, -euc]
      args:
        - |
          sed '${3:-}' /etc/kafka/client.properties >/tmp/client
          java -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*:/opt/kafka/tools-libs/*' \\
            org.apache.kafka.tools.VerifiableProducer --topic ${4:-orders} --max-messages 1 \\
            --bootstrap-server "\$(cat /etc/kafka/bootstrap.servers)" --producer.config /tmp/client
      volumeMounts: [{name: kafka, mountPath: /etc/kafka}]
  volumes: [{name: kafka, secret: {secretName: $2}}]
POD
  says '^(Succeeded|Failed)$' kube -n "$1" get pod application -o 'jsonpath={.status.phase}'
  kube -n "$1" logs application
  kube -n "$1" delete pod application --now
}

delete_each() {
  local pod
  for pod in "$@"; do
    kube delete pod "$pod" >/dev/null
    ready >/dev/null
  done
}

delete_at_once() {
  kube delete pod "$@" >/dev/null
  ready >/dev/null
}

has_topic() {
  ballast topic list | grep -w "$1"
}

# Where the node's own mounts are.
in_mounts() {
  nsenter --target "$(node_pid)" --mount "$@"
}

# Volumes without a claim become new ones: a local one is not emptied by Kubernetes.
empty_released_volumes() {
  local volume
  for volume in $(kube get pv -o 'jsonpath={range .items[?(@.status.phase=="Released")]}{.metadata.name} {end}'); do
    in_mounts find "$(kube get pv "$volume" -o 'jsonpath={.spec.local.path}')" -mindepth 1 -delete
    kube patch pv "$volume" --type json --patch '[{"op": "remove", "path": "/spec/claimRef"}]' >/dev/null
  done
}

# wipe OPTIONS -- POD...: the claims and pods, so that these come back with empty volumes.
wipe() {
  local options=()
  while [ "$1" != -- ]; do
    options+=("$1")
    shift
  done
  shift
  empty_released_volumes
  kube delete --wait=false "${@/#/pvc/data-}"
  kube delete "${options[@]}" "${@/#/pod/}"
}

print_pod_logs() {
  kube get pods --output wide
  kube get events --field-selector type=Warning | tail -n 15
  kube logs --selector "$cluster" --all-containers --prefix --tail 15 | cut -c1-400
}

on_exit() {
  if [ $? -ne 0 ]; then
    print_pod_logs || true
    if [ -n "${BALLAST_KEEP:-}" ]; then
      echo "The node is still running. Use 'tests/k8s/in kubectl get pods', and end it with tests/k8s/down."
      was_up=yes
    fi
  fi
  [ -z "${clients:-}" ] || pkill -KILL --parent "$clients" || true
  ! declare -F stop_watching >/dev/null || stop_watching || true
  [ ! -e "$work/proxy.pid" ] || kill "$(cat "$work/proxy.pid")" || true
  [ "$was_up" = yes ] || "$here/down"
  rm -rf "$work"
}

# Removes the release with its data, so that the node can serve the next scenario.
remove_release() {
  in_node helm uninstall demo --ignore-not-found --no-hooks >/dev/null
  kube delete statefulset,pod --all --grace-period 1 >/dev/null
  kube delete pvc,secret,configmap,service --selector app.kubernetes.io/instance=demo >/dev/null
  says '^0$' eval 'kube get pv | grep -c Bound'
  empty_released_volumes
  kube uncordon --selector kubernetes.io/hostname >/dev/null
}

# run_steps KAFKA [STEP...] runs all $steps, with an image of that Kafka beside the default one, unless KAFKA is
# empty. Named steps use the existing node and release, create them if necessary, and leave them running.
run_steps() {
  local step first=${steps[0]}
  for step in "${@:2}"; do
    [[ " ${steps[*]} " == *" $step "* ]] || die "there is no step '$step'; the steps are: ${steps[*]}"
  done
  [ "$(id -u)" -eq 0 ] || { echo "skipped: this needs root"; exit 77; }
  [ -z "$(missing_programs)" ] || { echo "skipped: tests/k8s/build was not run"; exit 77; }
  exec 3>&1
  work=$(mktemp -d)
  was_up=yes
  trap on_exit EXIT
  [ $# -gt 1 ] || node_pid >/dev/null || was_up=no
  "$here/up" ${workers:+--workers "$workers"} >/dev/null
  if [ $# -gt 1 ]; then
    steps=("${@:2}")
    [ "$2" = "$first" ] || in_node helm status demo >/dev/null 2>&1 || steps=("$first" "${@:2}")
  fi
  [ "${steps[0]}" != "$first" ] || remove_release
  [ "${imports_images:-yes}" = no ] || "$here/load" ${1:+"$1"}
  [ "${steps[0]}" = "$first" ] || { coordinator_answers && says '^yes|no node' ballast may-stop kafka-0; }
  for step in "${steps[@]}"; do
    [[ $# -gt 1 || -n ${BALLAST_REPEATS:-} || " ${repeats[*]} " != *" $step "* ]] || continue
    say "== $step"
    "$step"
  done
  say "finished after $SECONDS s"
  exit "$failed"
}
