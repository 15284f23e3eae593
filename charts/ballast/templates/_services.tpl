{{/* A Service of an external listener, and its TLSRoute. It takes a dict with root, listener and
id and pod. The bootstrap Service has no id. Without a pod, the coordinator sets the selector. */}}
{{- define "ballast.listener_service" -}}
{{- $root := .root -}}
{{- $listener := .listener -}}
{{- $is_broker := hasKey . "id" -}}
{{- $id := toString .id -}}
{{- $suffix := printf "kafka-%s%s" $listener.name ($is_broker | ternary (print "-" $id) "") -}}
{{- $address := $is_broker | ternary $listener.advertised ($listener.bootstrap | default "") | replace "{id}" $id | replace "{port}" (toString $listener.port) -}}
{{- $type := $address | empty | ternary "name" $listener.type -}}
{{- $port := 0 -}}
{{- range splitList ":" $address | last | splitList "+" -}}
{{- $port = add $port (int .) -}}
{{- end -}}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "ballast.metadata" (list $root "kafka" $suffix) | nindent 2 }}
    ballast.dev/listener-type: {{ $type }}
  {{- with $is_broker | ternary $listener.annotations $listener.bootstrapAnnotations }}
  annotations:
    {{- toYaml . | replace "{id}" $id | nindent 4 }}
  {{- end }}
spec:
  type: {{ get (dict "nodeport" "NodePort" "loadbalancer" "LoadBalancer") $type | default "ClusterIP" }}
  {{- if eq $type "loadbalancer" }}
  {{- with pick $listener "loadBalancerSourceRanges" "loadBalancerClass" }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  {{- end }}
  {{- with and (has $type (list "nodeport" "loadbalancer")) $listener.externalTrafficPolicy }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  {{- if $is_broker }}
  publishNotReadyAddresses: true
  {{- with .pod }}
  selector:
    statefulset.kubernetes.io/pod-name: {{ . }}
  {{- end }}
  {{- else }}
  selector:
    {{- include "ballast.selector" (list $root "kafka") | nindent 4 }}
  {{- end }}
  ports:
    {{- if eq $type "nodeport" }}
    - {name: {{ $listener.name }}, port: {{ $listener.port }}, nodePort: {{ $port }}}
    {{- else if eq $type "loadbalancer" }}
    - {name: {{ $listener.name }}, port: {{ $port }}, targetPort: {{ $listener.port }}}
    {{- else }}
    - {name: {{ $listener.name }}, port: {{ $listener.port }}}
    {{- end }}
{{- if eq $type "tlsroute" }}
---
apiVersion: gateway.networking.k8s.io/{{ $root.Capabilities.APIVersions.Has "gateway.networking.k8s.io/v1/TLSRoute" | ternary "v1" "v1alpha2" }}
kind: TLSRoute
metadata:
  {{- include "ballast.metadata" (list $root "kafka" $suffix) | nindent 2 }}
spec:
  parentRefs:
    {{- toYaml $listener.parentRefs | nindent 4 }}
  hostnames: [{{ splitList ":" $address | first | quote }}]
  rules:
    - backendRefs: [{name: {{ include "ballast.name" $root }}-{{ $suffix }}, port: {{ $listener.port }}}]
{{- end }}
{{- end }}
