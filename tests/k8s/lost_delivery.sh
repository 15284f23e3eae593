# A step for a running release whose first declared user is billing.
# shellcheck shell=bash disable=SC2317  # functions that are called by their names

delivered_password() {
  kube -n invoices get secret kafka -o 'jsonpath={.data.password}' | base64 -d
}

try_released_image() {
  kube set image statefulset/demo-kafka --dry-run=server "*=ballast/node:0.4.0-kafka-4.4.0"
}

lost_delivery() {
  local delivery=(--set 'users[0].secret.namespace=invoices,users[0].secret.name=kafka') before consent
  kube create namespace invoices >/dev/null
  # shellcheck disable=SC2154  # $chart is the test's
  kube -n invoices apply -f "$chart/../examples/manifests/application-secret.yaml" >/dev/null
  check "a Secret is delivered" helm_waits upgrade "${delivery[@]}"
  check "and filled" says . delivered_password
  before=$(delivered_password)
  check "its entry is removed" helm_waits upgrade
  check "the credentials are revoked" ballast user rotate billing --revoke
  check "the list of revocations outlives the pod" prints ' billing$' secret_value demo-ca 'pki\.revocations\.txt'
  check "Helm rolls back" in_node helm rollback demo
  check "the coordinator refuses the delivery" health_tells USER_SECRET_REVOKED
  check "the user's own Secret has the new password" test "$(secret_value demo-user-billing password)" != "$before"
  check "and the namespace has not" test "$(delivered_password)" = "$before"
  consent=$(ballast health | grep -om1 'access@[0-9a-f]*' || true)
  check "the printed code confirms it" helm_waits upgrade "${delivery[@]}" --set "confirmAccess=$consent,admissionPolicy.enabled=true"
  check "and the namespace follows" says "^$(secret_value demo-user-billing password)$" delivered_password

  # This cluster has no mTLS listener, so the key is set here. The coordinator clears it within ten seconds.
  check "the admission policy asks before an image of 0.4.0" says 'end-revocations=abc' eval \
    "kube patch configmap demo-born -p '{\"data\": {\"revoked-certificates\": \"abc\"}}' && try_released_image"
  kube annotate configmap demo-born ballast.dev/end-revocations=abc >/dev/null
  check "and takes the answer" says 'image updated' eval \
    "kube patch configmap demo-born -p '{\"data\": {\"revoked-certificates\": \"abc\"}}' && try_released_image"
  check "the earlier values apply again" helm_waits upgrade
}
