{{- if include "ballast.enabled" . }}
{{- $name := include "ballast.name" . -}}
{{- $part := list . "coordinator" -}}
{{- $values := .Values.coordinator -}}
{{- $certificates := list -}}
{{- range prepend (.Values.kafka.listeners | default list) (.Values.tls | default dict) -}}
{{- $certificates = append $certificates (regexFind "^/secrets/[^/{]+$" (.certificates | default "")) | compact | uniq -}}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
spec:
  publishNotReadyAddresses: true # nodes need the coordinator while it applies the values
  selector:
    {{- include "ballast.selector" $part | nindent 4 }}
  ports:
    {{- include "ballast.service_ports" "coordinator" | trim | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  progressDeadlineSeconds: 86400 # a rolling restart or a scale-in can take hours
  selector:
    matchLabels:
      {{- include "ballast.selector" $part | nindent 6 }}
  template:
    metadata:
      {{- include "ballast.pod_metadata" $part | nindent 6 }}
    spec:
      serviceAccountName: {{ $name }}-coordinator
      automountServiceAccountToken: true
      {{- include "ballast.pod" $part | nindent 6 }}
      {{- include "ballast.affinity" (list $ .Values.coordinator.affinity) | nindent 6 }}
      {{- with $values.initContainers }}
      initContainers:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: coordinator
          command: [ballast-coordinator]
          args: [run, --node-dir, /data/ballast/{{ $name }}/coordinator, --kubernetes, {{ $name }}, --cluster-files, /cluster{{ with include "ballast.rack_label" . }}, --rack-label, {{ quote . }}{{ end }}{{ with .Values.operations.window }}, --window, {{ quote . }}{{ end }}{{ with regexFind "^[0-9]+[KMG]i?" (.Values.operations.throttle | default "") }}, --throttle, {{ . }}{{ end }}]
          workingDir: /tmp
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - {name: BALLAST_VALUES_CHECKSUM, value: {{ include "ballast.checksum" . | quote }}}
            - name: BALLAST_POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: KAFKA_HEAP_OPTS, value: -Xmx128m}
            - {name: XDG_DATA_HOME, value: /data}
            - {name: XDG_CACHE_HOME, value: /tmp}
            {{- include "ballast.more" $values.env | nindent 12 }}
          {{- include "ballast.container" $part | nindent 10 }}
          resources:
            {{- toYaml .Values.coordinator.resources | nindent 12 }}
          ports:
            {{- include "ballast.container_ports" "coordinator" | trim | nindent 12 }}
          livenessProbe:
            httpGet: {path: /healthz, port: api, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe: # the values are applied, which is what `helm --wait` waits for
            exec: {command: [test, -e, /data/ballast/{{ $name }}/ready]}
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: cluster, mountPath: /cluster}
            - {name: tmp, mountPath: /tmp}
            - {name: secret-passwords, mountPath: /passwords, readOnly: true}
            {{- range $index, $path := $certificates }}
            - {name: secret-ca-{{ $index }}, mountPath: {{ $path }}, readOnly: true}
            {{- end }}
            {{- include "ballast.rules_mounts" (list $ "kafka" "zookeeper") | nindent 12 }}
            {{- include "ballast.more" $values.extraVolumeMounts | nindent 12 }}
        {{- include "ballast.more" $values.sidecars | nindent 8 }}
      volumes:
        - name: data
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
        - name: cluster
          configMap: {name: {{ $name }}}
        - name: tmp
          emptyDir: {}
        - name: secret-passwords
          projected:
            defaultMode: 0440
            sources:
              {{- range $user := .Values.users }}
              {{- with .passwordSecret }}
              - secret:
                  name: {{ .name }}
                  optional: true
                  items: [{key: {{ .key | default "password" | quote }}, path: {{ include "ballast.user_secret" (list $ $user.name) }}/password}]
              {{- end }}
              {{- end }}
        {{- include "ballast.rules_volumes" (list $ "kafka" "zookeeper") | nindent 8 }}
        {{- range $index, $path := $certificates }}
        - name: secret-ca-{{ $index }} # for the Secrets of the users; the key stays with the brokers
          secret: {secretName: {{ base $path }}, optional: true, items: [{key: ca.crt, path: ca.crt}]}
        {{- end }}
        {{- include "ballast.more" $values.extraVolumes | nindent 8 }}
{{- end }}
