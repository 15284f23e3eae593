# Steps of applications_test.sh for a listener with a public certificate behind HAProxy, and for an
# application in another namespace.
# shellcheck shell=bash disable=SC2154,SC2317  # release.sh sets $work, and calls the steps by name.

public=$RIG_RUN/public
mounted=(--set 'kafka.secrets={public-tls},kafka.storage.labels.backup=daily'
  --set 'metrics.rules.kafka.configMap=kafka-metrics,metrics.rules.kafka.key=rules.yml')
hosts=(alpha beta gamma delta)

# with_listeners BROKERS [OPTION...]: the listener `outside` has no pattern, only an entry for each broker.
with_listeners() {
  local id entries=()
  for ((id = 0; id < $1; id++)); do
    entries+=("{\"id\": $id, \"advertised\": \"${hosts[id]}.kafka.test:8443\"}")
  done
  helm_waits upgrade "${mounted[@]}" --set "kafka.replicas=$1,users[3].name=partner,users[3].listener=outside" \
    --set-json 'kafka.listeners[3]={"name": "outside", "port": 9097, "type": "clusterip", "tls": true,
      "authentication": ["scram-sha-512", "plain"], "certificates": "/secrets/public-tls", "bootstrap": "any.kafka.test:8443",
      "brokers": ['"$(IFS=, && echo "${entries[*]}")"']}' \
    --set-json 'kafka.listeners[4]={"name": "partners", "port": 9098, "type": "internal", "tls": true,
      "authentication": "mtls", "certificates": "/secrets/public-tls"}' "${@:2}"
}

# As cert-manager issues and renews it.
public_secret() {
  mkdir -p "$public"
  [ -e "$public/ca.key" ] ||
    openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=public -keyout "$public/ca.key" -out "$public/ca.crt"
  openssl req -newkey rsa:2048 -nodes -subj /CN=shop -keyout "$public/tls.key" -out "$public/request"
  openssl x509 -req -in "$public/request" -CA "$public/ca.crt" -CAkey "$public/ca.key" -days 60 -out "$public/tls.crt" \
    -extfile <(echo 'subjectAltName=DNS:*.kafka.test,DNS:*.demo-kafka.default.svc.cluster.local')
  kube create secret generic public-tls --from-file="$public"/{tls.crt,tls.key,ca.crt} --dry-run=client -o yaml |
    kube apply -f -
}

# With the names that a pod resolves, and with those of HAProxy.
outside() {
  printf '127.0.0.1 %s.kafka.test\n' any "${hosts[@]}" >"$work/hosts.$BASHPID"
  # shellcheck disable=SC2016  # for the shell inside
  with_names sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' "$work/hosts.$BASHPID" "$@"
}

start_haproxy() {
  local id
  {
    printf '%s\n' defaults 'mode tcp' 'timeout connect 2s' 'timeout client 10m' 'timeout server 10m' \
      'default-server init-addr none resolvers cluster' 'resolvers cluster' parse-resolv-conf 'hold nx 1s' \
      'frontend kafka' 'bind 127.0.0.1:8443' 'tcp-request inspect-delay 5s' \
      'tcp-request content accept if { req.ssl_hello_type 1 }' 'use_backend %[req.ssl_sni]' \
      'backend any.kafka.test' 'server any demo-kafka-outside.default.svc.cluster.local:9097'
    for id in "${!hosts[@]}"; do
      printf '%s\n' "backend ${hosts[id]}.kafka.test" "server one demo-kafka-outside-$id.default.svc.cluster.local:9097"
    done
  } >"$work/haproxy.cfg"
  in_cluster haproxy -D -p "$work/proxy.pid" -f "$work/haproxy.cfg"
}

# kcat_as USER OPTION...: with nothing but the user's Secret. Later options replace earlier ones. It logs in
# with PLAIN, because Kafka 4 refuses the SCRAM of Debian's librdkafka.
kcat_as() {
  local key folder=$work/user-$1
  if [ ! -d "$folder" ]; then
    mkdir "$folder"
    for key in ca.crt client.crt client.key password bootstrap.servers security.protocol; do
      secret_value "demo-user-$1" "${key/./\\.}" >"$folder/$key"
    done
    printf '%s\n' "bootstrap.servers=$(cat "$folder/bootstrap.servers")" "ssl.ca.location=$folder/ca.crt" \
      "security.protocol=$(cat "$folder/security.protocol")" enable.idempotence=true >"$folder/config"
    if [ -s "$folder/password" ]; then
      printf '%s\n' sasl.mechanism=PLAIN "sasl.username=$1" "sasl.password=$(cat "$folder/password")"
    else
      printf '%s\n' "ssl.certificate.location=$folder/client.crt" "ssl.key.location=$folder/client.key"
    fi >>"$folder/config"
  fi
  outside kcat -F "$folder/config" "${@:2}"
}

# Every 50 records come over new connections, which see the current certificate.
start_partner() {
  ballast topic create "$1" --partitions 8 --replication-factor 3 >/dev/null
  rm -f "$work/stop"
  while [ ! -e "$work/stop" ] && [ -d "$work" ]; do
    seq 50 | sed 's/$/:x/' | kcat_as partner -q -P -K : -t "$1" -X message.timeout.ms=30000 && echo sent ||
      echo "failed at $(date +%T)"
    sleep 0.5
  done >"$work/partner" 2>&1 &
  partner=$!
  says sent cat "$work/partner" >/dev/null
}

partner_lost_nothing() { # TOPIC
  local sent
  touch "$work/stop"
  wait "$partner"
  sent=$(($(grep -c '^sent$' "$work/partner") * 50))
  say "        $sent records through HAProxy" >&3
  ! grep -B 3 '^failed at' "$work/partner" && prints "^$sent\$" eval "kcat_as partner -q -C -e -t $1 | wc -l"
}

presents_public_certificate() {
  local host
  for host in "${hosts[@]:0:3}"; do
    says "$(openssl x509 -noout -serial -in "$public/tls.crt")" eval "outside openssl s_client \
      -connect $host.kafka.test:8443 </dev/null 2>/dev/null | openssl x509 -noout -serial" || return 1
  done
}

own_certificate() {
  local before broker=demo-kafka-0.demo-kafka.default.svc.cluster.local
  check "a Secret has a certificate of a public CA" public_secret
  kube create configmap kafka-metrics --dry-run=client -o yaml --from-literal=rules.yml='rules:
    - {pattern: "kafka.server<type=ReplicaManager, name=LeaderCount><>Value", name: site_leaders}' | kube apply -f - >/dev/null
  start_clients
  check "one upgrade mounts it, and applies metrics rules from a ConfigMap" helm_waits upgrade "${mounted[@]}"
  check "the brokers export by these rules" says '^site_leaders' in_cluster curl --silent "http://$broker:9404/metrics"
  check "their claims get a label" says '^6$' eval 'kube get pvc --selector backup=daily -o name | wc -l'
  check "two listeners get the public certificate" with_listeners 3
  check "HAProxy routes by SNI" start_haproxy
  check "a user of that listener needs only its Secret" says 'gamma.kafka.test:8443' kcat_as partner -L
  check "a user of the other listener too" prints "$broker:9095" kcat_as billing -L
  check "the cluster's CA does not verify the public listener" fails_with 'certificate verify failed' \
    kcat_as billing -L -m 2 -b any.kafka.test:8443
  check "nor the public CA the other one" fails_with 'certificate verify failed' kcat_as partner -L -m 2 -b "$broker:9095"
  check "an mTLS listener with the public certificate accepts the cluster's users" prints "$broker:9098" \
    kcat_as shop -L -b "$broker:9098" -X "ssl.ca.location=$public/ca.crt"
  check "but no certificate of the public CA" fails_with 'alert|bad certificate' kcat_as shop -L -m 2 -b "$broker:9098" \
    -X "ssl.ca.location=$public/ca.crt" -X "ssl.certificate.location=$public/tls.crt" -X "ssl.key.location=$public/tls.key"
  start_partner renewed
  before=$(jvms)
  check "the certificate is renewed" public_secret
  check "all brokers present it" presents_public_certificate
  check "without a restart" test "$before" = "$(jvms)"
  check "no record through HAProxy has failed" partner_lost_nothing renewed
  check "the cluster is healthy" settled
  check "clients notice nothing" clients_noticed_nothing
}

own_addresses() {
  local before
  [ -e "$work/proxy.pid" ] || start_haproxy
  before=$(jvms)
  start_partner scaled
  check "a broker without an address is refused" fails_with 'broker 3 has no address' with_listeners 3 --set kafka.replicas=4
  check "with its entry, it is added" with_listeners 4
  check "and advertises that address" prints 'delta.kafka.test:8443' kcat_as partner -L
  # It replays the creation and the deletion of the user `mirror` at once (KafkaCorrections.java).
  check "where the users can log in" says 'from broker 3' kcat_as partner -L -b delta.kafka.test:8443
  check "it leaves together with its entry" with_listeners 3
  check "and then its Service" says NotFound kube get service demo-kafka-outside-3
  check "no other broker has restarted" test "$before" = "$(jvms)"
  check "no record through HAProxy has failed" partner_lost_nothing scaled
  check "every node's configuration is known" lacks NODE_CONFIG ballast health
}

delivered_secret() {
  local before
  kube delete namespace billing --ignore-not-found >/dev/null
  check "Helm succeeds with a note while the application is missing" prints 'not written to billing/kafka' \
    with_listeners 3 --set 'users[0].secret.namespace=billing,users[0].secret.name=kafka'
  kube create namespace billing >/dev/null
  sed 's/user: billing}/user: shop}/' "$chart/../examples/manifests/application-secret.yaml" | kube -n billing apply -f - >/dev/null
  check "a Secret that names another user stays empty" health_tells 'do not name this cluster and user'
  kube -n billing apply -f "$chart/../examples/manifests/application-secret.yaml" >/dev/null
  check "with the consent of both sides, it is filled" says . kube -n billing get secret kafka -o 'jsonpath={.data.password}'
  check "the application produces with it" prints '"acked":1' produce_with billing kafka
  check "the coordinator cannot list that namespace's Secrets" fails_with '^no' \
    kube -n billing auth can-i list secrets --as system:serviceaccount:default:demo-coordinator
  before=$(secret_value demo-user-billing password | base64 -w 0)
  check "the password is rotated" ballast user rotate billing
  check "the Secret follows" says '^other$' eval "lacks $before kube -n billing get secret kafka -o yaml && echo other"
  check "and the application produces again" prints '"acked":1' produce_with billing kafka
  check "health no longer names the Secret" lacks USER_SECRET ballast health
}
