# Steps of cluster_test.sh that add TLS, SCRAM and certificates from a Secret to a running cluster.
# shellcheck shell=bash disable=SC2154,SC2317  # release.sh sets $work, and calls the steps by name.

# A listener with TLS and passwords comes to a cluster that runs.
secured() {
  helm_demo upgrade --set-json 'kafka.listeners=[{"name":"secure","port":9100,"type":"internal","tls":true,"authentication":"scram-sha-512"}]'
  check "the brokers' certificates name them" shows_its_name kafka-2
  check "the cluster runs by it" applied
  check "a user is made in the coordinator's pod" ballast user create alice
  check "and has a password" ballast_says 'alice .* yes' user list
  check "its clients are told how" ballast_says 'SASL_SSL' client-config alice
  check "a new coordinator pod has the same password" password_outlives_pod alice
  helm_demo upgrade
  check "removing the listener is refused, because that weakens security" health_tells "this change weakens security"
  check "an operator confirms it" ballast apply /cluster/cluster.yaml --allow-less-security --wait
}

password_outlives_pod() {
  local before
  before=$(ballast client-config "$1" --with-password) &&
    kube delete pod --selector app.kubernetes.io/instance=demo,app.kubernetes.io/component=coordinator &&
    ready && settled &&
    [ "$(ballast client-config "$1" --with-password)" = "$before" ]
}

applied() { # the chart's document, everywhere
  local end=$((SECONDS + 240))
  until ballast diff /cluster/cluster.yaml >"$work/diff" 2>&1 && settled; do
    [ "$SECONDS" -lt "$end" ] || { cat "$work/diff"; return 1; }
    sleep 1
  done
}

# As cert-manager makes it: a Secret with tls.crt, tls.key and ca.crt, which it renews.
company_secret() {
  local tls=$work/company
  mkdir -p "$tls"
  [ -e "$tls/ca.key" ] || openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=company -keyout "$tls/ca.key" -out "$tls/ca.crt"
  openssl req -newkey rsa:2048 -nodes -subj /CN=brokers -keyout "$tls/tls.key" -out "$tls/request"
  openssl x509 -req -in "$tls/request" -CA "$tls/ca.crt" -CAkey "$tls/ca.key" -CAcreateserial -days 20 -out "$tls/tls.crt" \
    -extfile <(echo 'subjectAltName=DNS:*.demo-kafka.default.svc.cluster.local')
  kube create secret generic company-tls --from-file="$tls/tls.crt" --from-file="$tls/tls.key" --from-file="$tls/ca.crt" \
    --dry-run=client -o yaml | kube apply -f -
}

shows_company_certificate() {
  local end=$((SECONDS + 240)) host=demo-kafka-$1.demo-kafka.default.svc.cluster.local
  until in_cluster openssl s_client -connect "$host:9100" </dev/null 2>/dev/null | openssl x509 -noout -serial |
    grep -F "$(openssl x509 -noout -serial -in "$work/company/tls.crt")"; do
    [ "$SECONDS" -lt "$end" ] || { ballast health; ballast events "kafka-$1" | tail; return 1; }
    sleep 1
  done
}

secured_by_others() {
  local listeners='kafka.listeners=[{"name":"secure","port":9100,"type":"internal","tls":true}]' before
  check "the cluster runs by the chart's document" applied
  check "a Secret is there" company_secret
  helm_demo upgrade --set 'kafka.secrets[0]=company-tls'
  check "the pods get it" kube rollout status deploy/demo-coordinator --timeout=600s
  helm_demo upgrade --set 'kafka.secrets[0]=company-tls' --set tls.certificates=/secrets/company-tls --set-json "$listeners"
  check "brokers show the company's certificate" shows_company_certificate 2
  before=$(node_uids)
  check "another one comes" company_secret
  check "and is shown" shows_company_certificate 2
  check "by the same pods" test "$before" = "$(node_uids)"
}

shows_its_name() {
  local end=$((SECONDS + 240)) host=demo-$1.demo-${1%-*}.default.svc.cluster.local
  kube exec deploy/demo-coordinator -c coordinator -- cat /data/ballast/demo/pki/ca.crt >"$work/ca.crt"
  until in_cluster openssl s_client -connect "$host:9100" -CAfile "$work/ca.crt" -verify_return_error \
    -verify_hostname "$host" </dev/null; do
    [ "$SECONDS" -lt "$end" ] || return 1
    sleep 1
  done
}

ballast_says() {
  ballast "${@:2}" | grep "$1"
}
