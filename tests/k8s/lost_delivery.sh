# A step for a running release whose first declared user is billing.
# shellcheck shell=bash disable=SC2317  # functions that are called by their names

delivered_password() {
  kube -n invoices get secret kafka -o 'jsonpath={.data.password}' | base64 -d
}

try_image_of() { # RELEASE
  kube set image statefulset/demo-kafka --dry-run=server "*=ballast/node:$1-kafka-4.4.0"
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
  check "health warns that its password still works" health_tells PASSWORD_NOT_REPLACED
  check "the credentials are revoked" ballast user rotate billing --revoke
  check "the list of revocations outlives the pod" prints ' billing$' secret_value demo-ca 'pki\.revocations\.txt'
  check "Helm rolls back" in_node helm rollback demo
  check "the coordinator refuses the delivery" health_tells USER_SECRET_REVOKED
  check "the user's own Secret has the new password" test "$(secret_value demo-user-billing password)" != "$before"
  check "and the namespace has not" test "$(delivered_password)" = "$before"
  consent=$(ballast health | grep -om1 'access@[0-9a-f]*' || true)
  check "the printed code confirms it" helm_waits upgrade "${delivery[@]}" --set "confirmAccess=$consent,admissionPolicy.enabled=true"
  check "and the namespace follows" says "^$(secret_value demo-user-billing password)$" delivered_password

  check "the admission policy refuses an image below the version floor" says 'one release at a time' try_image_of 0.4.0
  check "but not one of the previous release" prints 'image updated' try_image_of 0.5.0
  check "the earlier values apply again" helm_waits upgrade
  check "the withdrawn credentials are revoked" ballast user rotate billing --revoke
  check "which ends the warning" settled
}
