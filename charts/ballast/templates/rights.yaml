{{- if include "ballast.enabled" . }}
{{- /* The coordinator's rights: what it makes itself, by name where Kubernetes can tell names apart. */ -}}
{{- $name := include "ballast.name" . -}}
{{- $part := list . "coordinator" -}}
{{- if has (printf "%s-user-credentials" $name) (.Values.kafka.secrets | default list) -}}
{{- fail (printf "kafka.secrets must not contain %s-user-credentials, because it holds the passwords and keys of all users" $name) -}}
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $name }}-ca, {{ $name }}-nodes, {{ $name }}-user-credentials]
    verbs: [get, update, patch]
  {{- /* The coordinator itself declares the administrator of a strict cluster. */}}
  {{- $secrets := eq (toString .Values.security) "open" | ternary list (list (printf "%s-user-admin" $name)) }}
  {{- range .Values.users }}
  {{- if ne (lower (.authentication | default "")) "external" }}
  {{- $secrets = append $secrets (include "ballast.user_secret" (list $ .name)) }}
  {{- end }}
  {{- end }}
  {{- with uniq $secrets }}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ toJson . }}
    verbs: [get, update, delete]
  {{- end }}
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $name }}-operations, {{ $name }}-inventories, {{ $name }}-events, {{ $name }}-born, {{ $name }}-status, {{ $name }}-hook, {{ $name }}-new-objects, {{ $name }}-ca-cert]
    verbs: [get, update, patch, delete]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $name }}]
    verbs: [get, watch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete]
  {{- $pods := values (include "ballast.broker_pods" . | fromJson) }}
  {{- range until (int (.Values.controllers).replicas) }}
  {{- $pods = append $pods (printf "%s-controller-%d" $name (add 100 .)) }}
  {{- end }}
  {{- if (include "ballast.roles" . | fromYaml).zookeeper }}
  {{- range until (int .Values.zookeeper.replicas) }}
  {{- $pods = append $pods (printf "%s-zookeeper-%d" $name (add1 .)) }}
  {{- end }}
  {{- end }}
  - apiGroups: [""] # for a resize, and for a second owner, with which they outlive the cleanup of a failed upgrade
    resources: [pods, pods/resize]
    resourceNames: {{ sortAlpha $pods | toJson }}
    verbs: [patch]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, patch]
  - apiGroups: [apps] # for the template that a pod was created from
    resources: [controllerrevisions]
    verbs: [get]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create] # It restores what that cleanup deletes.
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [{{ $name }}-kafka, {{ $name }}-zookeeper, {{ $name }}-controller{{ include "ballast.pool_sets" . }}]
    verbs: [patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    resourceNames: [{{ $name }}-kafka, {{ $name }}-zookeeper, {{ $name }}-controller]
    verbs: [get, patch]
  - apiGroups: [""] # without names, because it deletes those that the chart no longer has
    resources: [services]
    verbs: [list, patch, delete, create]
  - apiGroups: [networking.k8s.io] # to report a closed port on which brokers still listen
    resources: [networkpolicies]
    resourceNames: [{{ $name }}-kafka]
    verbs: [get]
  {{- if contains "\"type\":\"tlsroute\"" (toJson .Values.kafka.listeners) }}
  - apiGroups: [gateway.networking.k8s.io]
    resources: [tlsroutes]
    verbs: [get, patch, create]
  {{- end }}
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    resourceNames: [{{ $name }}-kafka, {{ $name }}-zookeeper, {{ $name }}-controller{{ include "ballast.pool_sets" . }}]
    verbs: [get, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-coordinator
subjects:
  - kind: ServiceAccount
    name: {{ $name }}-coordinator
    namespace: {{ .Release.Namespace }}
{{- if include "ballast.rack_label" . }}
{{- /* Machines are of no namespace: the names of these two tell which cluster's they are. */}}
{{- $everywhere := printf "%s-coordinator.%s" $name .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $everywhere }}
  labels:
    {{- include "ballast.labels" $part | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $everywhere }}
  labels:
    {{- include "ballast.labels" $part | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $everywhere }}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}-coordinator
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
