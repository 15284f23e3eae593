{{/* What all pods have; these templates take the root and a part. */}}
{{- define "ballast.pod" -}}
{{- $root := first . -}}
{{- $values := index $root.Values (include "ballast.section" (last .)) -}}
enableServiceLinks: false
securityContext:
  {{- toYaml $root.Values.podSecurityContext | nindent 2 }}
{{- $pull := $root.Values.image.pullSecrets | default list }}
{{- range ($root.Values.global).imagePullSecrets }}
{{- $pull = append $pull (kindIs "string" . | ternary (dict "name" .) .) }}
{{- end }}
{{- with uniq $pull }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- $selector := deepCopy ($values.nodeSelector | default dict) }}
{{- with $root.Values.image.architecture }}
{{- if kindIs "string" . }}
{{- $selector = merge $selector (dict "kubernetes.io/arch" .) }}
{{- end }}
{{- end }}
{{- with $selector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- $tolerations := $values.tolerations | default list }}
{{- /* Kubernetes would wait 300 s. By 15 s, the old coordinator has stopped itself (own_pod.hpp). */}}
{{- range eq (last .) "coordinator" | ternary (list "node.kubernetes.io/unreachable" "node.kubernetes.io/not-ready") list }}
{{- if not (contains . (toJson $values.tolerations)) }}
{{- $tolerations = prepend $tolerations (dict "key" . "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" 15) }}
{{- end }}
{{- end }}
{{- with $tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The user's labels cannot replace those of the selector. */}}
{{- define "ballast.pod_metadata" -}}
{{- $root := first . -}}
{{- $values := index $root.Values (include "ballast.section" (last .)) -}}
labels:
  {{- merge (include "ballast.selector" . | fromYaml) ($values.podLabels | default dict) ($root.Values.commonLabels | default dict) | toYaml | nindent 2 }}
{{- with $values.podAnnotations }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* Takes a list of the user's, which may be empty, and continues a list in the template. */}}
{{- define "ballast.more" -}}
{{- with . }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/* Takes the root and an affinity. A list of architectures is added to each of its alternative node terms. */}}
{{- define "ballast.affinity" -}}
{{- $affinity := deepCopy (last . | default dict) -}}
{{- $architectures := (first .).Values.image.architecture -}}
{{- if and $architectures (kindIs "slice" $architectures) -}}
{{- $rule := dict "key" "kubernetes.io/arch" "operator" "In" "values" $architectures -}}
{{- $nodes := $affinity.nodeAffinity | default dict -}}
{{- $terms := ($nodes.requiredDuringSchedulingIgnoredDuringExecution).nodeSelectorTerms | default (list dict) -}}
{{- range $terms -}}
{{- $_ := set . "matchExpressions" (append (.matchExpressions | default list) $rule) -}}
{{- end -}}
{{- $_ := set $nodes "requiredDuringSchedulingIgnoredDuringExecution" (dict "nodeSelectorTerms" $terms) -}}
{{- $_ := set $affinity "nodeAffinity" $nodes -}}
{{- end -}}
{{- with $affinity -}}
affinity:
  {{- toYaml . | nindent 2 }}
{{- end -}}
{{- end }}

{{/* Takes the name of a Secret. That of a volume has no dots, and at most 63 characters. */}}
{{- define "ballast.secret_volume" -}}
secret-{{ regexMatch "^[^.]{1,56}$" . | ternary . (sha256sum . | trunc 16) }}
{{- end }}

{{- define "ballast.default_affinity" -}}
podAntiAffinity:
  preferredDuringSchedulingIgnoredDuringExecution:
    - weight: 100
      podAffinityTerm:
        topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- omit (include "ballast.selector" . | fromYaml) "ballast.dev/pool" "ballast.dev/first-id" | toYaml | nindent 12 }}
{{- end }}

{{/* Where nothing else is said, on different machines and in different zones if there are any. */}}
{{- define "ballast.spread" -}}
{{- $values := index (first .) "Values" (include "ballast.section" (last .)) -}}
{{ include "ballast.affinity" (list (first .) ($values.affinity | default (include "ballast.default_affinity" . | fromYaml))) }}
topologySpreadConstraints:
{{- range $values.topologySpreadConstraints }}
  - {{ toYaml . | indent 4 | trim }}
    {{- if not .labelSelector }}
    labelSelector:
      matchLabels:
        {{- include "ballast.selector" $ | nindent 8 }}
    {{- end }}
{{- else }}
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels:
        {{- include "ballast.selector" . | nindent 8 }}
{{- end }}
{{- end }}

{{/* Images named ballast/... are imported: there is no registry to ask for them. */}}
{{- define "ballast.container" -}}
{{- $root := first . -}}
{{- $image := include "ballast.image" . -}}
image: {{ $image }}
imagePullPolicy: {{ $root.Values.image.pullPolicy | default (hasPrefix "ballast/" $image | ternary "Never" "IfNotPresent") }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* These take a part's name alone. */}}
{{- define "ballast.container_ports" -}}
{{- range $name, $port := include "ballast.ports" . | fromYaml }}
- {name: {{ $name }}, containerPort: {{ $port }}}
{{- end }}
{{- end }}

{{- define "ballast.service_ports" -}}
{{- range $name, $port := omit (include "ballast.ports" . | fromYaml) "probes" }}
- {name: {{ $name }}, port: {{ $port }}, targetPort: {{ $name }}}
{{- end }}
{{- end }}

{{/* These take the root and keys of metrics.rules. A ConfigMap that is missing stops no pod.
The volumes and mounts include the Secret of metrics.web. */}}
{{- define "ballast.rules_config_maps" -}}
{{- $names := list -}}
{{- range rest . -}}
{{- with get (((first $).Values.metrics).rules | default dict) . -}}
{{- $names = append $names .configMap -}}
{{- end -}}
{{- end -}}
{{- uniq $names | toJson -}}
{{- end }}

{{- define "ballast.rules_volumes" -}}
{{- range $index, $name := include "ballast.rules_config_maps" . | fromJsonArray }}
- {name: metrics-rules-{{ $index }}, configMap: {name: {{ quote $name }}, optional: true}}
{{- end }}
{{- with ((first .).Values.metrics).web }}
- {name: metrics-web, secret: {secretName: {{ quote .secret }}, defaultMode: 0440}}
{{- end }}
{{- end }}

{{- define "ballast.rules_mounts" -}}
{{- range $index, $name := include "ballast.rules_config_maps" . | fromJsonArray }}
- {name: metrics-rules-{{ $index }}, mountPath: /metrics-rules/{{ $name }}, readOnly: true}
{{- end }}
{{- if ((first .).Values.metrics).web }}
- {name: metrics-web, mountPath: /metrics-web, readOnly: true}
{{- end }}
{{- end }}
