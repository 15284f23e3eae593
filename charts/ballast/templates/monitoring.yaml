{{- if include "ballast.enabled" . }}
{{- $name := include "ballast.name" . -}}
{{- $part := list . "cluster" "" -}}
{{- with .Values.metrics.serviceMonitor }}
{{- if .enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
  {{- with .labels }}
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: ballast
      app.kubernetes.io/instance: {{ $name }}
  endpoints:
    - port: metrics
      relabelings: # as the alerts and dashboards want them
        - {targetLabel: job, replacement: ballast/{{ $.Release.Namespace }}/{{ $name }}}
        - {sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
{{- end }}
{{- end }}
{{- with .Values.metrics.prometheusRule }}
{{- if .enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
  {{- with .labels }}
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- $.Files.Get "monitoring/alerts.yml" | nindent 2 }}
{{- end }}
{{- end }}
{{- with .Values.metrics.dashboards }}
{{- if .enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "ballast.metadata" (list $ "cluster" "dashboards") | nindent 2 }}
  {{- with .labels }}
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  {{- ($.Files.Glob "monitoring/dashboards/*.json").AsConfig | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
