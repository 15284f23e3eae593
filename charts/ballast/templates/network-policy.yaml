{{- if include "ballast.enabled" . }}
{{- /* Who reaches which port. Kubelets always reach the pods of their node. */ -}}
{{- if .Values.networkPolicy.enabled }}
{{- $cluster := dict "app.kubernetes.io/name" "ballast" "app.kubernetes.io/instance" (include "ballast.name" .) }}
{{- $roles := include "ballast.roles" . | fromYaml }}
{{- /* Controllers outlive a rollback or the cleanup of a failed upgrade, and still need theirs. */ -}}
{{- $_ := set $roles "controller" 100 }}
{{- range $part := append (keys $roles | sortAlpha) "coordinator" }}
{{- $ports := include "ballast.ports" $part | fromYaml }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "ballast.metadata" (list $ $part) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "ballast.selector" (list $ $part) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: {{ $ports.metrics }}}
      {{- with $.Values.networkPolicy.metrics }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- if eq $part "coordinator" }}
    - ports:
      {{- end }}
      {{- end }}
        {{- if eq $part "coordinator" }}
        - {port: {{ $ports.api }}}
        {{- end }}
    {{- if ne $part "coordinator" }}
    - from:
        - podSelector:
            matchLabels:
              {{- toYaml $cluster | nindent 14 }}
      ports:
        {{- range $name, $port := omit $ports "metrics" "probes" }}
        - {port: {{ $port }}}
        {{- end }}
        {{- if eq $part "zookeeper" }}
        - {port: 2281} # for clients with TLS
        {{- end }}
        {{- if eq $part "kafka" }}
        - {port: 9089} # where brokers meet once they have moved while they ran
        - {port: 9088} # of those that are controllers, too
        {{- end }}
        {{- if ne $part "zookeeper" }}
        - {port: 9087} # The controllers move here when tls.replication changes.
        {{- end }}
    {{- end }}
    {{- if eq $part "kafka" }}
    - ports:
        - {port: {{ $ports.clients }}}
        {{- range $.Values.kafka.listeners }}
        {{- if ne .name "clients" }}
        - {port: {{ .port }}}
        {{- end }}
        {{- end }}
        {{- range $port, $_ := include "ballast.former_ports" $ | fromJson }}
        - {port: {{ $port }}} # The brokers listen here until they restart.
        {{- end }}
      {{- with $.Values.networkPolicy.clients }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
