#!/usr/bin/env bash
# One values file gives a TLS cluster with two volumes for each broker, a topic and users. Applications
# connect with only their mounted Secret. applications_test.sh STEP... runs single steps.
# shellcheck disable=SC2317  # functions that are called by their names
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/k8s/rig.sh
source "$here/rig.sh"
# shellcheck source=tests/k8s/release.sh
source "$here/release.sh"
# shellcheck source=tests/k8s/listeners.sh
source "$here/listeners.sh"
steps=(install_declared pod_settings application roll_back revoke super_user mirror own_certificate own_addresses
  delivered_secret rotate_ca rotate_password)
values=(--values "$here/applications_test.yaml")
pods=4

install_declared() {
  kube delete secret legacy-login --ignore-not-found >/dev/null
  kube create secret generic legacy-login --from-literal='password=from "before"' >/dev/null
  check "helm install --wait succeeds" prints '^STATUS: deployed' helm_waits install
  check "the cluster serves when it returns" ballast status
  check "with the topic" has_topic orders
  check "and the users' Secrets" kube get secret demo-user-{billing,shop,legacy}
  check "the CA certificate is published" prints 'BEGIN CERTIFICATE' kube get configmap demo-ca-cert -o yaml
  check "without its key" lacks 'PRIVATE KEY' kube get configmap demo-ca-cert -o yaml
}

pod_settings() {
  check "a broker has two volumes" kube get pvc {data,disk-2}-demo-kafka-0
  check "and partitions on the second" prints '^orders-' kube exec demo-kafka-0 -- ls /disks/disk-2/data
  check "the API server accepts the objects of all options" accepts_all_options
}

# The node has no custom resource definitions, so the objects of other projects are left out.
accepts_all_options() {
  in_node helm template all "$chart" --values "$here/../charts/all_options.yaml" | /usr/bin/python3 -c '
import sys, yaml
foreign = ("gateway.networking.k8s.io/", "monitoring.coreos.com/")
objects = [o for o in yaml.safe_load_all(sys.stdin) if o and not o["apiVersion"].startswith(foreign)]
yaml.safe_dump_all([o for o in objects if "helm.sh/hook" not in o["metadata"].get("annotations", {})], sys.stdout)
' | kube create --dry-run=server --validate=strict -f -
}

application() {
  local plain='s/SCRAM-SHA-512/PLAIN/; s/scram.ScramLogin/plain.PlainLogin/'
  check "an application produces with only the mounted Secret" prints '"acked":1' produce_as billing
  check "another one with a certificate" prints '"acked":1' produce_as shop
  check "a password from an existing Secret is used" prints '^from "before"$' secret_value demo-user-legacy password
  check "and works with PLAIN on the SCRAM port" prints '"acked":1' produce_as legacy "$plain"
  check "a wrong password does not" prints 'Invalid username or password' produce_as billing "$plain; s/password[\\]*=\"/&x/"
  kube delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" >/dev/null
  check "the coordinator's pod is replaced" ready
  check "and the application still produces" prints '"acked":1' produce_as billing
}

roll_back() {
  local deleting
  check "a second topic is declared" helm_waits upgrade --set 'topics[1].name=audit'
  check "and deleted by its mark" helm_waits upgrade --set 'topics[1].name=audit,topics[1].delete=true'
  check "so it is gone" lacks audit ballast topic list
  deleting=$(in_node helm status demo | sed -n 's/^REVISION: //p')
  check "it is declared again" helm_waits upgrade --set 'topics[1].name=audit'
  check "a rollback to the mark is refused" fails_with . in_node helm rollback demo "$deleting" --wait --timeout 45s
  check "with the line that would confirm it" says 'topic audit is not deleted.*confirm: \{delete: "audit@' ballast health
  check "and the topic stays" has_topic audit
  check "values with a refused configuration fail" fails_with . \
    helm_waits upgrade --set 'topics[1].name=unwanted,kafka.config.log\.retention\.hours=1'
  check "the first values apply again" helm_waits upgrade
  check "and the refused ones have created nothing" lacks unwanted ballast topic list
}

revoke() {
  local code
  check "an ACL is revoked" helm_waits upgrade --set 'users[1].acls[0].operations={describe}'
  check "the earlier values do not grant it again" fails_with . helm_waits upgrade
  check "health has the line that confirms it" says 'revoked through Ballast.*confirmAccess: access@' ballast health
  check "and the ACL stays revoked" lacks write ballast acl list --user shop
  code=$({ ballast health || true; } | grep -o -m1 'access@[0-9a-f]*')
  check "with that line, the values apply" helm_waits upgrade --set "confirmAccess=$code"
  check "and the ACL is back" says write ballast acl list --user shop
}

super_user() {
  check "a super user is added" helm_waits upgrade --set 'authorization.superUsers={leaver}'
  check "and removed" helm_waits upgrade
  kube delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" >/dev/null
  check "a new coordinator does not let the earlier values bring it back" \
    fails_with 'confirmChange: \[less-security@' helm_waits upgrade --set 'authorization.superUsers={leaver}'
  check "the current values apply again" helm_waits upgrade
}

start_source() {
  kube create -f - <<POD
apiVersion: v1
kind: Pod
metadata: {name: old, labels: {app: old}}
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: kafka
      image: $(node_image)
      command: [sh, -euc]
      args:
        - |
          printf '%s\\n' node.id=1 process.roles=broker,controller log.dirs=/tmp/data controller.listener.names=RAFT \\
            listeners=PLAINTEXT://:9092,RAFT://localhost:9093 advertised.listeners=PLAINTEXT://old:9092 \\
            controller.quorum.voters=1@localhost:9093 offsets.topic.replication.factor=1 >/tmp/server
          java -cp '/opt/kafka/libs/*' kafka.tools.StorageTool format -t bmV2ZXItYS1mYWxzZS15ZQ -c /tmp/server
          exec java -Xmx256m -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' kafka.Kafka /tmp/server
      readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 1}
POD
  kube expose pod old --port 9092 && kube wait pod old --for=condition=Ready --timeout=120s
}

mirror() {
  local mirrored=(--set 'users[3].name=mirror,mirrors[0].name=old,mirrors[0].targetSecret=demo-user-mirror')
  local before
  before=$(in_node helm status demo | sed -n 's/^REVISION: //p')
  check "another Kafka runs" start_source
  check "and has records" prints '"acked":100' kube exec old -- java -cp '/opt/kafka/libs/*:/opt/kafka/tools-libs/*' \
    org.apache.kafka.tools.VerifiableProducer --topic moved --max-messages 100 --bootstrap-server old:9092
  check "the values have a mirror that does not exist yet" helm_waits upgrade "${mirrored[@]}"
  check "it is created" ballast mirror create old --from old:9092 --user mirror --yes
  check "its pod catches up" says 'at most 0 records' ballast mirror status old
  check "the records have arrived" prints '"log_end_offset" *: *100' ballast topic describe moved -o json
  check "the cluster is healthy" settled
  check "the mirror leaves the values, but its user cannot" fails_with 'still have access: mirror' helm_waits upgrade
  check "a rollback to values without that user succeeds" in_node helm rollback demo "$before" --wait
  check "and leaves a warning" health_tells USER_NOT_DECLARED
  check "the mirror is deleted" says 'deleted the mirror' ballast mirror delete old --yes
  check "and so is its user" ballast user delete mirror --yes
  check "which ends the warning" settled
  kube delete pod,service old
}

rotate_ca() {
  local step before
  start_clients
  before=$(secret_value demo-user-shop 'ca\.crt')
  for step in trust sign forget; do
    check "the CA rotation takes its step $step" ballast certificates rotate --ca --yes --wait --timeout 10m
    check "and the cluster is healthy" settled
  done
  check "the users' Secrets lose the old CA" says '^gone$' \
    eval "lacks '$(sed -n 3p <<<"$before")' secret_value demo-user-shop 'ca\.crt' && echo gone"
  check "an application produces with its new certificate" prints '"acked":1' produce_as shop
  [ ! -e "$work/proxy.pid" ] || check "the public listener has not changed" presents_public_certificate
  check "clients notice nothing" clients_noticed_nothing
}

rotate_password() {
  local before
  start_clients
  before=$(secret_value demo-nodes 'replication\.password')
  check "the inter-broker password is rotated" ballast secrets rotate --timeout 10m
  check "the Secret has a new one" test "$before" != "$(secret_value demo-nodes 'replication\.password' | head -n 1)"
  kube delete pod --selector "$cluster,app.kubernetes.io/component=coordinator" >/dev/null
  check "a new coordinator reads its state" says '^rotate-password-.*DONE' ballast operations list
  check "clients notice nothing" clients_noticed_nothing
}

run_steps 4.4.0 "$@"
