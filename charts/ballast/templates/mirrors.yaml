{{- if include "ballast.enabled" . }}
{{- $name := include "ballast.name" . }}
{{- $coordinator := list . "coordinator" }}
{{- range .Values.mirrors }}
{{- if and (not .targetSecret) (include "ballast.is_strict" $) }}
{{- fail (printf "mirrors: %s needs a login for this cluster; add {name: mirror} to `users`, and set `targetSecret: %s-user-mirror`" .name $name) }}
{{- end }}
{{- $part := list $ (printf "mirror-%s" .name) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "ballast.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (include "ballast.selector" $part | fromYaml) ($.Values.commonLabels | default dict) | toYaml | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      {{- include "ballast.pod" $coordinator | nindent 6 }}
      {{- include "ballast.affinity" (list $ dict) | nindent 6 }}
      containers:
        - name: mirror
          command: [ballast, mirror, run, {{ quote .name }}]
          args:
            {{- if .sourceSecret }}
            - --command-config=/source/client.properties
            {{- end }}
            {{- if .ignoreFreeSpace }}
            - --ignore-free-space
            {{- end }}
            {{- if .targetSecret }}
            - --target-config=/etc/kafka/client.properties
            {{- else }}
            - --to={{ $name }}-kafka-bootstrap.{{ $.Release.Namespace }}.svc:9092
            {{- end }}
          workingDir: {{ if .sourceSecret }}/source{{ else }}/tmp{{ end }}
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - {name: KAFKA_HEAP_OPTS, value: -XX:MaxRAMPercentage=65}
          {{- include "ballast.container" $coordinator | nindent 10 }}
          resources:
            {{- .resources | default (dict "requests" (dict "cpu" "100m" "memory" "768Mi") "limits" (dict "memory" "1536Mi")) | toYaml | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if .sourceSecret }}
            - {name: secret-source, mountPath: /source, readOnly: true}
            {{- end }}
            {{- if .targetSecret }}
            - {name: secret-target, mountPath: /etc/kafka, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- with .sourceSecret }}
        - name: secret-source
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with .targetSecret }}
        - name: secret-target
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
{{- end }}
{{- end }}
