{{- if include "ballast.enabled" . }}
{{- /* `helm test`: a record is written and read through the bootstrap Service. */ -}}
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
          brokers={{ $name }}-kafka-bootstrap:9092
          tool() {
            java -Xmx64m -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*:/opt/kafka/tools-libs/*' "org.apache.kafka.tools.$@"
          }
          tool TopicCommand --bootstrap-server "$brokers" --create --if-not-exists --topic helm-test
          tool EndToEndLatency "$brokers" helm-test 1 all 100
          tool TopicCommand --bootstrap-server "$brokers" --delete --topic helm-test
          echo "a record was written and read"
      {{- include "ballast.container" $part | nindent 6 }}
      resources:
        requests: {cpu: 100m, memory: 256Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
  volumes:
    - name: tmp
      emptyDir: {}
{{- end }}
