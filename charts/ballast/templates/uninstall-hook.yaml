{{- if include "ballast.enabled" . }}
{{- /*
`helm uninstall` deletes only what its last revision has. After a rollback, that is not everything
that the coordinator has kept. Manifests that are rendered without lookups have no such hook, and
the program deletes nothing while the cluster is installed.
*/ -}}
{{- if and (ne (toString .Values.statusHook) "never") (include "ballast.can_look_up" .) }}
{{- $name := include "ballast.name" . }}
{{- $part := list . "coordinator" }}
{{- $annotations := dict "helm.sh/hook" "post-delete" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed" }}
{{- $metadata := include "ballast.metadata" (list . "hook" "clean-up") | fromYaml }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- set $metadata "annotations" $annotations | toYaml | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}], verbs: [get]}
  - {apiGroups: [""], resources: [services], verbs: [get, list, delete]}
  - {apiGroups: [apps], resources: [statefulsets], verbs: [list, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $metadata.name }}}
subjects: [{kind: ServiceAccount, name: {{ $metadata.name }}, namespace: {{ .Release.Namespace }}}]
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- $_ := set $annotations "helm.sh/hook-weight" "1" }}
  {{- $_ := set $annotations "helm.sh/hook-output-log-policy" "hook-succeeded,hook-failed" }}
  {{- toYaml $metadata | nindent 2 }}
spec:
  activeDeadlineSeconds: 90 # An image that cannot be pulled must not use up Helm's whole timeout.
  backoffLimit: 1
  template:
    metadata:
      labels:
        {{- toYaml $metadata.labels | nindent 8 }}
      annotations: {sidecar.istio.io/inject: "false", linkerd.io/inject: disabled}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $metadata.name }}
      automountServiceAccountToken: true
      {{- include "ballast.pod" $part | nindent 6 }}
      {{- include "ballast.affinity" (list $ dict) | nindent 6 }}
      containers:
        - name: clean-up
          command: [ballast-coordinator, clean-up, --kubernetes, {{ $name }}, --release, {{ quote .Release.Name }}]
          {{- include "ballast.container" $part | nindent 10 }}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 128Mi}
{{- end }}
{{- end }}
