{{- if include "ballast.enabled" . }}
{{- /* The bootstrap Services, and a Service for each broker of an external listener. */ -}}
{{- $name := include "ballast.name" . -}}
{{- /*
The coordinator marks the Services that brokers still advertise. They stay in the release until it
deletes them, because Helm cannot roll back to an object that it has dropped but not deleted.
*/ -}}
{{- $in_use := dict -}}
{{- $running := dict "services" dict "holders" dict "listeners" (include "ballast.accepted_listeners" . | fromJson) -}}
{{- /* Without lookups, guard.yaml lets values pass that give a running broker's ID to another pod. */ -}}
{{- $is_guarded := include "ballast.can_look_up" . -}}
{{- range (lookup "v1" "Service" .Release.Namespace "").items -}}
{{- if and (dig "annotations" "ballast.dev/in-use" "" .metadata) (eq $name (dig "labels" "app.kubernetes.io/instance" "" .metadata)) (ne (toString .spec.clusterIP) "None") -}}
{{- $service := .metadata.name -}}
{{- $_ := set $in_use $service . -}}
{{- $_ := set $running.services $service . -}}
{{- range .spec.ports -}}
{{- $_ := set $running.holders (toString (int .nodePort)) $service -}}
{{- end -}}
{{- end -}}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  {{- include "ballast.metadata" (list . "kafka" "kafka-bootstrap") | nindent 2 }}
spec:
  selector:
    {{- include "ballast.selector" (list . "kafka") | nindent 4 }}
  ports:
    - {name: clients, port: 9092, targetPort: clients}
    {{- range .Values.kafka.listeners }}
    {{- if and (eq .type "internal") (ne .name "clients") }}
    - {name: {{ .name }}, port: {{ .port }}}
    {{- end }}
    {{- end }}
    {{- range $port, $type := include "ballast.former_ports" . | fromJson }}
    {{- if eq $type "internal" }}
    - {name: was-{{ $port }}, port: {{ $port }}}
    {{- end }}
    {{- end }}
{{- range $listener := .Values.kafka.listeners }}
{{- include "ballast.check_listener" (list $ $listener) }}
{{- if ne .type "internal" }}
{{- include "ballast.check_exposure" (list $running.listeners $listener) }}
{{- $bootstrap := printf "%s-kafka-%s" $name .name }}
{{- if ne .name "bootstrap" }}
{{ include "ballast.listener_service" (dict "root" $ "listener" $listener "running" $running) }}
{{- $_ := unset $in_use $bootstrap }}
{{- else if .bootstrap }}
{{- fail "a listener named bootstrap cannot have a bootstrap address, because its Service would have the name of the internal one: rename the listener" }}
{{- end }}
{{- $pods := include "ballast.broker_pods" $ | fromJson }}
{{- range $service, $live := $in_use }}
{{- with regexFind "^[0-9]+$" (trimPrefix (print $bootstrap "-") $service) }}
{{- /* A leaving broker keeps its own address and annotations, although the values have dropped them. */}}
{{- if and $listener.advertised (not (dig "labels" "ballast.dev/broker-values" "" $live.metadata)) }}
{{- $pods = merge $pods (dict . (dig "selector" "statefulset.kubernetes.io/pod-name" "" $live.spec)) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $id, $pod := eq .type "name" | ternary dict $pods }}
{{ include "ballast.listener_service" (dict "root" $ "listener" $listener "running" $running "id" $id "pod" (and $is_guarded $pod)) }}
{{- $_ := unset $in_use (printf "%s-%s" $bootstrap $id) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Those of a listener or broker that the values no longer have. */}}
{{- range $service, $live := omit $in_use (printf "%s-kafka-bootstrap" $name) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $service }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- toYaml $live.metadata.labels | nindent 4 }}
  annotations:
    {{- omit $live.metadata.annotations "ballast.dev/in-use" "helm.sh/resource-policy" "argocd.argoproj.io/sync-options" "kustomize.toolkit.fluxcd.io/prune" "ballast.dev/field-owners" | toYaml | nindent 4 }}
spec:
  {{- pick $live.spec "type" "selector" "ports" "publishNotReadyAddresses" "loadBalancerSourceRanges" "loadBalancerClass" "externalTrafficPolicy" "loadBalancerIP" "allocateLoadBalancerNodePorts" | toYaml | nindent 2 }}
{{- if eq "tlsroute" (dig "labels" "ballast.dev/listener-type" "" $live.metadata) }}
{{- $version := $.Capabilities.APIVersions.Has "gateway.networking.k8s.io/v1/TLSRoute" | ternary "v1" "v1alpha2" }}
{{- with lookup (print "gateway.networking.k8s.io/" $version) "TLSRoute" $.Release.Namespace $service }}
---
{{ set (pick . "apiVersion" "kind" "spec") "metadata" (pick .metadata "name" "namespace" "labels") | toYaml }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
