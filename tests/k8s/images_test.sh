#!/usr/bin/env bash
# The two images as pods of a real Kubernetes, in a namespace that takes only pods without rights.
# Exit code 77, "skipped", where tests/k8s/build was not run.
# shellcheck disable=SC2317  # functions that `want` and `trap` call
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
failed=0

# want WHAT command...
want() {
  local what=$1 out
  shift
  if out=$("$@" 2>&1); then
    echo "ok      $what"
  else
    printf 'FAILED  %s\n%s\n' "$what" "$out"
    failed=1
  fi
}

kube() {
  in_node kubectl --namespace images-test "$@"
}

# has WORDS command...: what it prints has them.
has() {
  local words=$1 out
  shift
  out=$("$@" 2>&1) || { echo "$out"; return 1; }
  [[ $out == *"$words"* ]] || { printf 'no "%s" in:\n%s\n' "$words" "$out"; return 1; }
}

on_exit() {
  kube delete namespace images-test --ignore-not-found >/dev/null 2>&1 || true
  [ "$was_up" = yes ] || "$here/down"
  rm -rf "$work"
}

# One ZooKeeper server that only its own pod can reach, with certificates of its own.
make_node_files() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout "$1/ca.key" -out "$1/ca.crt" \
    -subj /CN=test -addext keyUsage=critical,keyCertSign 2>/dev/null
  openssl req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout "$1/node.key" -subj /CN=zookeeper-1/OU=node 2>/dev/null |
    openssl x509 -req -CA "$1/ca.crt" -CAkey "$1/ca.key" -CAcreateserial -out "$1/node.crt" \
      -extfile <(printf 'subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n') 2>/dev/null
  cat >"$1/node.json" <<'NODE'
{"cluster": "demo", "role": "zookeeper", "id": 1, "name": "zookeeper-1", "address": "127.0.0.1",
 "kafka_home": "/opt/kafka", "java_home": "/opt/java", "zookeepers": [{"id": 1, "address": "127.0.0.1"}],
 "birth": true, "archive_dir": "/opt/archives", "secrets_dir": "/run/secrets-of-node/zookeeper-1"}
NODE
  cat >"$1/cluster.yaml" <<'DOCUMENT'
apiVersion: ballast/v1
name: demo
kafka: {version: 3.9.2, replicas: 1}
zookeeper: {replicas: 1}
DOCUMENT
}

# The archive for the node's class path, as the JVM itself judges it.
archive_fits() {
  # shellcheck disable=SC2016  # for the shell in the pod
  kube exec node -- sh -c 'java -Xshare:on -XX:SharedArchiveFile=$(echo /opt/archives/*/'"$1"'.jsa) \
    -cp $(echo /opt/kafka/libs/*.jar | tr " " :) -version'
}

[ "$(id -u)" -eq 0 ] || { echo "skipped: this needs root"; exit 77; }
[ -z "$(missing_programs)" ] || { echo "skipped: tests/k8s/build was not run"; exit 77; }
was_up=no
! node_pid >/dev/null || was_up=yes
work=$(mktemp -d)
trap on_exit EXIT
start_with_images "$work"
make_node_files "$work"
coordinator=$(tar -xOf "$work/ballast-coordinator.tar" manifest.json | grep -o 'coordinator:[^"]*')
node=$(tar -xOf "$work/ballast-node.tar" manifest.json | grep -o 'node:[^"]*')
in_node kubectl create namespace images-test
in_node kubectl label namespace images-test pod-security.kubernetes.io/enforce=restricted
kube wait --for=create serviceaccount/default --timeout=60s
kube create secret generic node --from-file="$work/ca.crt" --from-file="$work/node.crt" --from-file="$work/node.key" \
  --from-file="$work/node.json" --from-file="$work/cluster.yaml"
sed "s|@NODE@|docker.io/ballast/$node|; s|@COORDINATOR@|docker.io/ballast/$coordinator|" "$here/images_test.yaml" | kube apply -f -
kube wait pod --all --for=condition=Ready --timeout=120s

want "ballast-init is PID 1" has ballast-init kube exec node -- cat /proc/1/comm
want "and nobody in particular" has "uid=10001(ballast) gid=10001(ballast)" kube exec node -- id
want "the agent starts" has "ballast-agent " kube exec node -- ballast-agent --version
want "Java starts" has "openjdk version" kube exec node -- java -version
want "the archive for ZooKeeper fits" archive_fits zookeeper
want "the archive for Kafka fits" archive_fits kafka
want "and the server uses it" has /zookeeper.jsa kube exec node -- sh -c 'cat /proc/[0-9]*/cmdline | tr "\0" "\n" | grep jsa'
want "ZooKeeper's own log is the container's" has "binding to port" kube logs node
want "the coordinator's image has all programs" has "ballast-agent " kube exec coordinator -- ballast-agent --version
want "and the command line" has 'kafka' kube exec coordinator -- sh -c \
  'printf "apiVersion: ballast/v1\nname: demo\n" >/tmp/cluster.yaml && ballast config render /tmp/cluster.yaml --node kafka-0'
exit "$failed"
