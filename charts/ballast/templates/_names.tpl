{{/* The cluster's name, which the names of all objects begin with. */}}
{{- define "ballast.name" -}}
{{- $name := .Values.fullnameOverride | default .Release.Name -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$" $name) -}}
{{- fail (printf "'%s' is not a valid cluster name: the release name or fullnameOverride must have 1 to 40 characters from a-z, 0-9 and -, start with a letter and not end with -" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{/* Empty if a parent chart has turned this one off. Values of an earlier release lack the key. */}}
{{- define "ballast.enabled" -}}
{{- if ne (toString .Values.enabled) "false" }}true{{ end -}}
{{- end }}

{{/* Empty where lookups find no API server: with `helm template`, and in Argo CD. */}}
{{- define "ballast.can_look_up" -}}
{{- if lookup "v1" "Service" .Release.Namespace "" }}true{{ end -}}
{{- end }}

{{/* Other values give the coordinator a new pod, which becomes Ready when they are applied. */}}
{{- define "ballast.checksum" -}}
{{- list .Chart.Version .Values | toJson | sha256sum -}}
{{- end }}

{{/* Takes the root and a user's name. The coordinator computes the same (user_secrets.cpp). */}}
{{- define "ballast.user_secret" -}}
{{- $user := last . | toString -}}
{{- $plain := lower $user | replace "_" "-" | replace "." "-" -}}
{{- include "ballast.name" (first .) }}-user-{{ $plain }}
{{- if or (ne $plain $user) (hasSuffix "-" $user) (eq $user "credentials") }}-{{ sha256sum $user | trunc 8 }}{{ end -}}
{{- end }}

{{/* The roles that have pods, each with its first id. Kafka 4 has no ZooKeeper. */}}
{{- define "ballast.roles" -}}
kafka: 0
{{- if and .Values.zookeeper.replicas (hasPrefix "3." (include "ballast.kafka_version" .)) }}
zookeeper: 1
{{- end }}
{{- if (.Values.controllers).replicas }}
controller: 100
{{- end }}
{{- end }}

{{/* Of the values and the document, for a part's name. */}}
{{- define "ballast.section" -}}
{{- eq . "controller" | ternary "controllers" . -}}
{{- end }}

{{/* The templates below take a list: the root, and a part of the cluster as "kafka" is one. */}}

{{/* What finds a part's pods. It can never change. */}}
{{- define "ballast.selector" -}}
app.kubernetes.io/name: ballast
app.kubernetes.io/instance: {{ include "ballast.name" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- /* Another firstId would delete a pool's pods. The API server refuses to change a selector. */}}
{{- with (first .).Pool }}
ballast.dev/pool: {{ quote .name }}
ballast.dev/first-id: {{ int .firstId | quote }}
{{- end }}
{{- end }}

{{- define "ballast.labels" -}}
{{- $root := first . -}}
{{- with omit ($root.Values.commonLabels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/component" "app.kubernetes.io/version" "app.kubernetes.io/managed-by" "helm.sh/chart" -}}
{{ toYaml . }}
{{ end -}}
{{ include "ballast.selector" . }}
app.kubernetes.io/version: {{ $root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ $root.Release.Service }}
helm.sh/chart: {{ $root.Chart.Name }}-{{ $root.Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The object is named for its part, or for a third element. */}}
{{- define "ballast.metadata" -}}
{{- $root := first . -}}
{{- $part := index . 1 -}}
name: {{ include "ballast.name" $root }}{{ with last . }}-{{ . }}{{ end }}
namespace: {{ $root.Release.Namespace }}
labels:
  {{- include "ballast.labels" (list $root $part) | nindent 2 }}
{{- end }}

{{- define "ballast.image" -}}
{{- $root := first . -}}
{{- $part := include "ballast.section" (last .) -}}
{{- $image := $root.Values.image -}}
{{- $tag := $image.tag | default $root.Chart.AppVersion -}}
{{- $repository := $image.repository -}}
{{- with ($root.Values.global).imageRegistry -}}
{{- $repository = printf "%s/%s" . (regexReplaceAll "^[^/]*[.:][^/]*/" $repository "") -}}
{{- end -}}
{{- if (index $root.Values $part).image -}}
{{- (index $root.Values $part).image -}}
{{- else if eq $part "coordinator" -}}
{{- printf "%s/coordinator:%s" $repository $tag -}}
{{- else -}}
{{- printf "%s/node:%s-kafka-%s" $repository $tag (include "ballast.kafka_version" $root) -}}
{{- end -}}
{{- end }}

{{/* The label of its machine that is a broker's rack; empty: none. */}}
{{- define "ballast.rack_label" -}}
{{- (.Values.kafka.rack).topologyKey | default "" -}}
{{- end }}

{{/* As in common/cluster/ports.hpp. */}}
{{- define "ballast.ports" -}}
{{- $ports := dict
  "kafka" (dict "clients" 9092 "replication" 9091 "agent" 7443 "probes" 7080 "metrics" 9404)
  "zookeeper" (dict "clients" 2181 "quorum" 2888 "election" 3888 "agent" 7443 "probes" 7080 "metrics" 9404)
  "controller" (dict "quorum" 9088 "agent" 7443 "probes" 7080 "metrics" 9404)
  "coordinator" (dict "api" 8443 "metrics" 9404) -}}
{{- toYaml (index $ports .) -}}
{{- end }}
