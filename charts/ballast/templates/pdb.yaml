{{- if .Values.pdb.create -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "ballast.metadata" (list . "cluster" "") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: ballast
      app.kubernetes.io/instance: {{ include "ballast.name" . }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [kafka, zookeeper, controller]}
{{- end }}
