{{- if include "ballast.enabled" . }}
{{- if .Values.pdb.create }}
{{- /* Controllers outlive a rollback or the cleanup of a failed upgrade, and still need theirs. */ -}}
{{- range $role := set (include "ballast.roles" . | fromYaml) "controller" 100 | keys | sortAlpha }}
---
# The coordinator sets maxUnavailable: 1 while the role can spare a pod, and 0 otherwise.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "ballast.metadata" (list $ $role) | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "ballast.selector" (list $ $role) | nindent 6 }}
{{- end }}
{{- end }}
{{- end }}
