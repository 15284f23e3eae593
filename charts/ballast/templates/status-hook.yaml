{{- if include "ballast.enabled" . }}
{{- /*
Fails the release with the coordinator's reason. Only Helm itself runs these as hooks, so by default
they are left out where lookups find no API server: with `helm template`, and in Argo CD.
A rollback has no hook: if that failed, Helm would stay in pending-rollback and refuse every upgrade.
*/ -}}
{{- $mode := .Values.statusHook | default "auto" -}}
{{- if or (eq $mode "always") (and (eq $mode "auto") (include "ballast.can_look_up" .)) }}
{{- $name := include "ballast.name" . }}
{{- $part := list . "coordinator" }}
---
# Tells the coordinator that the pod below will run. The coordinator deletes it.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "ballast.metadata" (list . "hook" "hook") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
data:
  checksum: {{ include "ballast.checksum" . | quote }}
---
apiVersion: v1
kind: Pod
metadata:
  {{- include "ballast.metadata" (list . "hook" "status") | nindent 2 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
    sidecar.istio.io/inject: "false"
    linkerd.io/inject: disabled
spec:
  restartPolicy: Never
  serviceAccountName: {{ $name }}-coordinator
  automountServiceAccountToken: true
  {{- include "ballast.pod" $part | nindent 2 }}
  {{- include "ballast.affinity" (list $ dict) | nindent 2 }}
  containers:
    - name: status
      command: [ballast-coordinator, await-status, --kubernetes, {{ $name }}]
      env:
        - {name: BALLAST_VALUES_CHECKSUM, value: {{ include "ballast.checksum" . | quote }}}
      {{- include "ballast.container" $part | nindent 6 }}
      resources:
        requests: {cpu: 10m, memory: 32Mi}
        limits: {memory: 64Mi}
{{- end }}
{{- end }}
