{{/* What an existing cluster keeps when the values say nothing. These templates take the root. */}}

{{- define "ballast.default_kafka" }}4.4.0{{ end }}

{{/* The configuration that the coordinator has accepted. It outlives `helm uninstall`. */}}
{{- define "ballast.accepted" -}}
{{- lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-born" (include "ballast.name" .)) | dig "data" "cluster.yaml" "" -}}
{{- end }}

{{/* The configuration that the previous values gave. */}}
{{- define "ballast.previous" -}}
{{- lookup "v1" "ConfigMap" .Release.Namespace (include "ballast.name" .) | dig "data" "cluster.yaml" "" -}}
{{- end }}

{{- define "ballast.kafka_version" -}}
{{- $version := .Values.kafka.version -}}
{{- range list "ballast.accepted" "ballast.previous" -}}
{{- if not $version -}}
{{- $version = include . $ | fromYaml | dig "kafka" "version" "" -}}
{{- end -}}
{{- end -}}
{{- if $version }}{{ $version }}{{ else }}{{ include "ballast.new_kafka_version" . }}{{ end -}}
{{- end }}

{{/* The default applies only to a cluster that is known to be new. */}}
{{- define "ballast.new_kafka_version" -}}
{{- $default := include "ballast.default_kafka" . -}}
{{- $advice := printf "For a new cluster, write `kafka: {version: %s}` into your values. For an existing one, write the version that it runs, which is 3.9.2 if a chart up to 0.4.0 chose it." $default -}}
{{- if not (include "ballast.can_look_up" .) -}}
{{- fail (print "kafka.version is not set, and `helm template`, Argo CD and a client-side dry run cannot look it up. " $advice) -}}
{{- end -}}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- if and (eq "ballast" (get $labels "app.kubernetes.io/name")) (eq (include "ballast.name" $) (get $labels "app.kubernetes.io/instance")) -}}
{{- fail (printf "kafka.version is not set, and nothing records which Kafka wrote the volume claim %s. %s" .metadata.name $advice) -}}
{{- end -}}
{{- end -}}
{{- if or .Values.kafka.image (.Values.controllers).image -}}
{{- fail "kafka.version is not set; write the version of the Kafka in your own image into your values" -}}
{{- end -}}
{{- $default -}}
{{- end }}

{{/* Empty unless the cluster is known to be strict. The coordinator decides that, so no object may depend on it. */}}
{{- define "ballast.is_strict" -}}
{{- $mode := .Values.security -}}
{{- if and (not $mode) (include "ballast.can_look_up" .) -}}
{{- $stored := include "ballast.accepted" . | default "security: strict" | fromYaml -}}
{{- $mode = $stored.security | default (get $stored "x-security") -}}
{{- end -}}
{{- if eq (toString $mode) "strict" }}true{{ end -}}
{{- end }}

{{/* A list of [section, key] for the obvious literal secrets in the values. The coordinator finds more. */}}
{{- define "ballast.literal_secrets" -}}
{{- $found := list -}}
{{- range $section := list "kafka" "zookeeper" -}}
{{- range $key, $value := (index $.Values $section).config -}}
{{- $text := toString $value -}}
{{- $is_secret := or (regexMatch "(?i)(password|secret|token|(secret|secret[._]?access|account)[._]?key)$" $key) (and (contains "jaas" $key) (regexMatch "(?i)(password|secret) *=" $text)) -}}
{{- if and $is_secret $text (not (contains "${" $text)) -}}
{{- $found = append $found (list $section $key) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end }}
