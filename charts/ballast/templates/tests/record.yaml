{{- if include "ballast.enabled" . }}
{{- /*
`helm test` writes and reads a record as the administrator, through the bootstrap Service. In a
cluster without one, it logs in to the inter-broker listener, as `ballast kafka` does. The Secret can
outlive the administrator's rights.
*/ -}}
{{- $name := include "ballast.name" . -}}
{{- $part := list . "kafka" }}
apiVersion: v1
kind: Pod
metadata:
  {{- include "ballast.metadata" (list . "test" "test") | nindent 2 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- include "ballast.pod" $part | nindent 2 }}
  {{- include "ballast.affinity" (list $ dict) | nindent 2 }}
  containers:
    - name: record
      command: [sh, -euc]
      args:
        - |
          if grep -qs ':9092$' /admin/bootstrap.servers && grep '^  superUsers:' /born/cluster.yaml | grep -qw admin; then
            brokers=$(cat /admin/bootstrap.servers)
            cp /admin/client.properties /tmp/client
          else
            nc -w 10 {{ $name }}-kafka-bootstrap 9092 -e true
            setting() { sed -n "/^tls:/,/^[a-z]/s/^  $1: //p" /born/cluster.yaml; }
            port=$(setting replicationPort)
            brokers=$(grep -o '[^"]*\.{{ $name }}-kafka\.[^"]*' /born/nodes.json | sed "s/$/:${port:-9091}/" | paste -sd ,)
            [ "$(setting replication)" = true ] && protocol=SASL_SSL || protocol=SASL_PLAINTEXT
            cat >/tmp/client <<LOGIN
          security.protocol=$protocol
          ssl.truststore.type=PEM
          ssl.truststore.location=/nodes/ca.crt
          sasl.mechanism=PLAIN
          sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
            username="ballast-broker" password="$(head -n 1 /nodes/replication.password)";
          LOGIN
          fi
          tool() {
            java -Xmx64m -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*:/opt/kafka/tools-libs/*' "org.apache.kafka.tools.$@"
          }
          tool TopicCommand --bootstrap-server "$brokers" --command-config /tmp/client --create --if-not-exists --topic helm-test
          tool EndToEndLatency "$brokers" helm-test 1 all 100 /tmp/client
          tool TopicCommand --bootstrap-server "$brokers" --command-config /tmp/client --delete --topic helm-test
          echo "a record was written and read"
      {{- include "ballast.container" $part | nindent 6 }}
      resources:
        requests: {cpu: 100m, memory: 256Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: secret-admin, mountPath: /admin, readOnly: true}
        - {name: born, mountPath: /born, readOnly: true}
        - {name: nodes, mountPath: /nodes, readOnly: true}
  volumes:
    - name: tmp
      emptyDir: {medium: Memory, sizeLimit: 16Mi}
    - name: secret-admin
      secret: {secretName: {{ $name }}-user-admin, optional: true, defaultMode: 0440}
    - name: born
      configMap: {name: {{ $name }}-born}
    - name: nodes
      secret:
        secretName: {{ $name }}-nodes
        defaultMode: 0440
        items: [{key: ca.crt, path: ca.crt}, {key: replication.password, path: replication.password}]
{{- end }}
