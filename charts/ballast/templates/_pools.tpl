{{/* Takes the root. Maps the ID of each broker in the values to its pod. */}}
{{- define "ballast.broker_pods" -}}
{{- $name := include "ballast.name" . -}}
{{- $pods := dict -}}
{{- range until (int .Values.kafka.replicas) -}}
{{- $_ := set $pods (toString .) (printf "%s-kafka-%d" $name .) -}}
{{- end -}}
{{- $names := dict -}}
{{- range $pool := .Values.kafka.pools -}}
{{- $set := printf "%s-kafka-%s" $name .name -}}
{{- if or (hasKey $names .name) (gt (len $set) 52) -}}
{{- fail (printf "kafka.pools: the name %s must be unique, and %s must have at most 52 characters" .name $set) -}}
{{- end -}}
{{- $_ := set $names .name true -}}
{{- range until (int .replicas) -}}
{{- $id := add $pool.firstId . -}}
{{- if or (hasKey $pods (toString $id)) (and (ge $id 100) (le $id 109)) (gt $id 9999) -}}
{{- fail (printf "kafka.pools: the pool %s cannot have the broker ID %d; set firstId to a free range up to 9999 that leaves out the controllers' IDs, 100 to 109" $pool.name $id) -}}
{{- end -}}
{{- $_ := set $pods (toString $id) (printf "%s-%d" $set $id) -}}
{{- end -}}
{{- end -}}
{{- if not $pods -}}
{{- fail "kafka.replicas must be at least 1, unless kafka.pools has brokers" -}}
{{- end -}}
{{- toJson $pods -}}
{{- end }}

{{/* Takes the root, and continues a list with the names of the pools' StatefulSets. It includes those
that have left the values, so that the coordinator can still delete them. */}}
{{- define "ballast.pool_sets" -}}
{{- $name := include "ballast.name" . -}}
{{- $sets := list -}}
{{- range .Values.kafka.pools -}}
{{- $sets = append $sets (printf "%s-kafka-%s" $name .name) -}}
{{- end -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
{{- if and (dig "labels" "ballast.dev/pool" "" .metadata) (eq $name (dig "labels" "app.kubernetes.io/instance" "" .metadata)) -}}
{{- $sets = append $sets .metadata.name -}}
{{- end -}}
{{- end -}}
{{- range uniq $sets }}, {{ . }}{{ end -}}
{{- end }}
