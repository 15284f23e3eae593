{{/* Takes a listener, and maps each ID in its `brokers` to the entry. */}}
{{- define "ballast.listener_brokers" -}}
{{- $entries := dict -}}
{{- range .brokers -}}
{{- $_ := set $entries (toString (int .id)) . -}}
{{- end -}}
{{- toJson $entries -}}
{{- end }}

{{/* Takes the root and a listener. Fails for values that would have no effect, or cannot work. */}}
{{- define "ballast.check_listener" -}}
{{- $listener := last . -}}
{{- $place := printf "kafka.listeners: the listener %s" $listener.name -}}
{{- $secret := regexFind "^/secrets/[^/]+" ($listener.certificates | default "") | base -}}
{{- if and (ne $secret ".") (not (contains "{" $secret)) (not (has $secret ((first .).Values.kafka.secrets | default list))) -}}
{{- fail (printf "%s takes its certificate from the Secret %s; add that name to kafka.secrets" $place $secret) -}}
{{- end -}}
{{- if ne (len ($listener.brokers | default list)) (len (include "ballast.listener_brokers" $listener | fromJson)) -}}
{{- fail (printf "%s has two entries for one broker in `brokers`; merge them" $place) -}}
{{- end -}}
{{- $balancer := list "loadbalancer" -}}
{{- $ported := list "loadbalancer" "nodeport" -}}
{{- $types := dict "loadBalancerIP" $balancer "bootstrapLoadBalancerIP" $balancer "allocateLoadBalancerNodePorts" $balancer "nodePort" $ported "bootstrapNodePort" $ported "annotations" (concat $ported (list "clusterip" "tlsroute")) -}}
{{- range append ($listener.brokers | default list) (omit $listener "annotations") -}}
{{- range $key := keys . -}}
{{- if and (hasKey $types $key) (not (has $listener.type (get $types $key))) -}}
{{- fail (printf "%s cannot have %s, which needs the type %s" $place $key (join " or " (get $types $key))) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* A Service of an external listener, and its TLSRoute. It takes a dict with root, listener,
running, id and pod. The bootstrap Service has no id. Without a pod, the coordinator sets the selector. */}}
{{- define "ballast.listener_service" -}}
{{- $root := .root -}}
{{- $listener := .listener -}}
{{- $is_broker := hasKey . "id" -}}
{{- $id := $is_broker | ternary (toString .id) "" -}}
{{- $suffix := printf "kafka-%s%s" $listener.name ($is_broker | ternary (print "-" $id) "") -}}
{{- $own := $is_broker | ternary (get (include "ballast.listener_brokers" $listener | fromJson) $id) dict | default dict -}}
{{- $values := $is_broker | ternary $own (dict "loadBalancerIP" $listener.bootstrapLoadBalancerIP "nodePort" $listener.bootstrapNodePort) -}}
{{- $address := include "ballast.listener_address" (list $listener $id) -}}
{{- if and $is_broker (not $address) -}}
{{- fail (printf "kafka.listeners: broker %s has no address on the listener %s; add {id: %s, advertised: \"HOST:PORT\"} to its `brokers`, or set `advertised` for all brokers" $id $listener.name $id) -}}
{{- end -}}
{{- $type := $address | empty | ternary "name" $listener.type -}}
{{- $name := printf "%s-%s" (include "ballast.name" $root) $suffix -}}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "ballast.metadata" (list $root "kafka" $suffix) | nindent 2 }}
    ballast.dev/listener-type: {{ $type }}
    {{- if or $own $values.nodePort }}
    ballast.dev/broker-values: "true"
    {{- end }}
    {{- $annotations := mergeOverwrite (dict) ($is_broker | ternary $listener.annotations $listener.bootstrapAnnotations | default dict) ($own.annotations | default dict) }}
    {{- /* The coordinator adds Prune=false only where the key is absent, because Argo CD would undo a change. */}}
    {{- with get $annotations "argocd.argoproj.io/sync-options" }}
    {{- if not (contains "Prune=" .) }}
    {{- $_ := set $annotations "argocd.argoproj.io/sync-options" (print . ",Prune=false") }}
    {{- end }}
    {{- end }}
    {{- if eq "keep" (get $annotations "helm.sh/resource-policy") }}
    ballast.dev/outlives-release: "true"
    {{- end }}
  annotations:
    {{- merge (dict "ballast.dev/address" $address) $annotations | toYaml | replace "{id}" $id | nindent 4 }}
spec:
  type: {{ get (dict "nodeport" "NodePort" "loadbalancer" "LoadBalancer") $type | default "ClusterIP" }}
  {{- if eq $type "loadbalancer" }}
  {{- with pick $listener "loadBalancerSourceRanges" "loadBalancerClass" "allocateLoadBalancerNodePorts" }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  {{- with $values.loadBalancerIP }}
  loadBalancerIP: {{ quote . }}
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
    {{- include "ballast.listener_ports" (dict "name" $name "listener" $listener "id" $id "type" $type "address" $address "values" $values "annotations" $annotations "live" (get .running.services $name) "accepted" (get .running.listeners $listener.name) "holders" .running.holders) | nindent 4 }}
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
    - backendRefs: [{name: {{ $name }}, port: {{ $listener.port }}}]
{{- end }}
{{- end }}
