# Steps of install_test.sh that add charts/examples to its cluster. applications_test.sh has the public
# certificate and the metrics rules, and this node has no load balancers.
# shellcheck shell=bash disable=SC2154,SC2317  # release.sh sets $work, and calls the steps by name.

# Adds them to the reader's values, and gives each listener its own port.
merge_examples() { # FILE...
  /usr/bin/python3 - "$user/values.yaml" "$@" <<'PYTHON'
import sys, yaml

def merge(old, new):
    if isinstance(old, dict):
        return old | {key: merge(old.get(key), value) for key, value in new.items()}
    if isinstance(old, list):
        return list({item["name"]: item for item in old + new}.values())
    return new

values = {}
for file in sys.argv[1:]:
    values = merge(values, yaml.safe_load(open(file)))
for port, listener in enumerate(values["kafka"].get("listeners", []), 9094):
    listener["port"] = port
yaml.safe_dump(values, open(sys.argv[1], "w"))
PYTHON
}

presents() { # ADDRESS NAME
  with_names openssl s_client -connect "$1" -CAfile "$work/ca.crt" -verify_return_error -verify_hostname "$2" </dev/null
}

# With PLAIN, because Kafka 4 refuses the SCRAM of Debian's librdkafka.
reads_through_node_port() {
  printf '%s\n' security.protocol=SASL_SSL sasl.mechanism=PLAIN "ssl.ca.location=$work/ca.crt" sasl.username=admin \
    "sasl.password=$(secret_value demo-user-admin password)" >"$work/kcat"
  in_node timeout 60 kcat -F "$work/kcat" -b 10.99.0.1:32090 -q -C -e -t orders
}

examples() {
  merge_examples "$chart"/../examples/{connect/values,delivered-secret,claim-labels}.yaml
  kube create namespace billing >/dev/null
  kube -n billing apply -f "$chart/../examples/manifests/application-secret.yaml" >/dev/null
  check "the examples apply" follow 'Upgrade or change a cluster' .
  check "a Secret is delivered to another namespace" says . kube -n billing get secret kafka -o 'jsonpath={.data.password}'
  check "where an application produces with it" prints '"acked":1' produce_with billing kafka
  check "the claims get their label" says '^3$' eval 'kube get pvc --selector example.org/backup=daily -o name | wc -l'
}

listener_examples() {
  echo 'kafka: {listeners: [{name: external, type: nodeport, advertised: "10.99.0.1:32090+{id}"}]}' >"$work/external.yaml"
  merge_examples "$chart"/../examples/{own-routes,forwarded-node-ports}.yaml "$work/external.yaml"
  check "the listeners are added" follow 'Upgrade or change a cluster' .
  check "an application's Secret keeps its listener" prints ':9092$' secret_value demo-user-billing 'bootstrap\.servers'
  secret_value demo-user-admin 'ca\.crt' >"$work/ca.crt"
  check "a broker presents the name of its route" presents demo-kafka-routed-1.default.svc:9094 kafka-1.apps.example.org
  check "and that of the gateway on its node port" presents 10.99.0.1:32101 gateway.example.org
  check "a listener without settings takes TLS and a login" prints '^0$' reads_through_node_port
}

# The commands of the README, after those for one host.
run_connect() {
  local folder=$work/connect
  cp -r "$chart/../examples/connect" "$folder"
  mkdir "$folder/bin"
  ln -s "${XDG_CACHE_HOME:-$HOME/.cache}/ballast/connect/libs" "$folder/libs"
  cp "$here/../integration/connect-distributed.sh" "$folder/bin"
  secret_value demo-user-connect 'client\.properties' >"$folder/client.properties"
  {
    echo "trap 'kill -KILL \$(jobs -p); tail worker.log' EXIT"
    awk '/^```/ { fences++; next } fences > 2 && fences % 2' "$folder/README.md"
    echo "echo first >>in.txt; timeout 120 sh -c 'until cmp -s in.txt out.txt; do sleep 0.2; done'"
  } >"$folder/commands"
  with_names env -C "$folder" KAFKA_HOME="$folder" bash -eu commands
}

connect() {
  check "Kafka Connect copies a file with its Secret" run_connect
}
