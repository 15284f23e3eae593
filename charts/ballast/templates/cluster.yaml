{{- if include "ballast.enabled" . }}
{{- /* The document, which is the wish, and who is who. */ -}}
{{- $name := include "ballast.name" . -}}
{{- $document := dict "apiVersion" "ballast/v1" "name" $name "logging" .Values.logging -}}
{{- range $section := list "security" "authorization" "secrets" "tls" "kerberos" "oauth" "healing" "canary" "topics" "acls" "quotas" "groups" "confirmAccess" -}}
{{- with index $.Values $section -}}
{{- $_ := set $document $section . -}}
{{- end -}}
{{- end -}}
{{- range $role, $rules := (.Values.metrics).rules -}}
{{- $_ := merge $document (dict "metrics" (dict "rules" (dict $role (printf "/metrics-rules/%s/%s" $rules.configMap $rules.key)))) -}}
{{- end -}}
{{- if (.Values.metrics).web -}}
{{- if (.Values.metrics.serviceMonitor).enabled -}}
{{- fail "the chart's ServiceMonitor has no credentials for metrics.web; set metrics.serviceMonitor.enabled to false, and create your own" -}}
{{- end -}}
{{- $_ := merge $document (dict "metrics" (dict "web" "/metrics-web/web.yml")) -}}
{{- end -}}
{{- $users := list -}}
{{- $deliveries := dict -}}
{{- range $index, $user := .Values.users -}}
{{- $declared := omit $user "passwordSecret" "secret" -}}
{{- range kindIs "map" $user.secret | ternary (list $user.secret) $user.secret -}}
{{- $target := printf "%s %s" .namespace .name -}}
{{- if eq (lower ($user.authentication | default "")) "external" -}}
{{- fail (printf "users: %s is external, so Ballast has no credentials to write to its `secret`" $user.name) -}}
{{- else if hasKey $deliveries $target -}}
{{- fail (printf "users: the Secret %s in the namespace %s is named twice; give each user its own" .name .namespace) -}}
{{- end -}}
{{- $_ := set $deliveries $target $user.name -}}
{{- end -}}
{{- if $user.passwordSecret -}}
{{- $_ := set $declared "passwordFile" (printf "/passwords/%s/password" (include "ballast.user_secret" (list $ $user.name))) -}}
{{- end -}}
{{- $users = append $users $declared -}}
{{- end -}}
{{- with $users -}}
{{- $_ := set $document "users" . -}}
{{- end -}}
{{- $nodes := list -}}
{{- $quorum := "" -}}
{{- $roles := include "ballast.roles" . | fromYaml -}}
{{- if not $roles.zookeeper -}}
{{- $_ := set $document "zookeeper" (dict "replicas" 0) -}}
{{- /* Both count at the cluster's birth alone. The id is 16 bytes in base64, the same at each install. */ -}}
{{- $id := .Values.clusterId | default (printf "%sA" (printf "%s.%s.%s" $name .Release.Namespace .Values.clusterDomain | sha256sum | trunc 21)) -}}
{{- $voting := empty $roles.controller | ternary (lt (int .Values.kafka.replicas) 3 | ternary 1 3) 0 -}}
{{- $quorum = printf "\"cluster_id\": %q, \"voting_brokers\": %d, " $id $voting -}}
{{- end -}}
{{- if and .Values.kafka.racks (include "ballast.rack_label" .) -}}
{{- fail "kafka.racks and kafka.rack.topologyKey cannot both be set: use either a list of racks or a label of the Kubernetes nodes" -}}
{{- end -}}
{{- range $role, $first_id := $roles -}}
{{- $values := index $.Values (include "ballast.section" $role) -}}
{{- $part := omit $values "pools" "image" "resources" "priorityClassName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "storage" "rack" "secrets" "podLabels" "podAnnotations" "env" "extraVolumes" "extraVolumeMounts" "sidecars" "initContainers" "serviceAccountName" -}}
{{- if eq $role "kafka" -}}
{{- $_ := set $part "version" (include "ballast.kafka_version" $) -}}
{{- end -}}
{{- $dirs := $values.storage.dirs -}}
{{- range $values.storage.volumes -}}
{{- $dirs = append ($dirs | default (list "data")) (printf "/disks/%s/data" .name) -}}
{{- end -}}
{{- with $dirs -}}
{{- $_ := set $part "storage" (dict "dirs" .) -}}
{{- end -}}
{{- if and (eq $role "zookeeper") ($.Values.tls).zookeeper (not $part.version) -}}
{{- $_ := set $part "version" "3.8.6" -}}
{{- end -}}
{{- with $values.listeners -}}
{{- $listeners := list -}}
{{- range . -}}
{{- $listener := pick . "name" "port" "type" "advertised" "tls" "authentication" "bootstrap" "certificates" -}}
{{- range .brokers -}}
{{- if .advertised -}}
{{- $_ := set $listener "brokers" (append ($listener.brokers | default list) (pick . "id" "advertised")) -}}
{{- end -}}
{{- end -}}
{{- $listeners = append $listeners $listener -}}
{{- end -}}
{{- $_ := set $part "listeners" $listeners -}}
{{- end -}}
{{- range $values.pools -}}
{{- $dirs := list "data" -}}
{{- range .storage.volumes -}}
{{- $dirs = append $dirs (printf "/disks/%s/data" .name) -}}
{{- end -}}
{{- $pool := set (pick . "name" "firstId" "replicas" "jvm") "storage" (dict "dirs" $dirs) -}}
{{- $_ := set $part "pools" (append ($part.pools | default list) $pool) -}}
{{- end -}}
{{- $_ := set $document (include "ballast.section" $role) $part -}}
{{- $pods := eq $role "kafka" | ternary (include "ballast.broker_pods" $ | fromJson) dict -}}
{{- $ids := list -}}
{{- range until (int $values.replicas) -}}
{{- $ids = append $ids (add $first_id .) -}}
{{- end -}}
{{- range untilStep (int $values.replicas) (empty $values.pools | ternary 0 10000) 1 -}}
{{- if hasKey $pods (toString .) }}{{ $ids = append $ids . }}{{ end -}}
{{- end -}}
{{- range $id := $ids -}}
{{- $pod := get $pods (toString $id) | default (printf "%s-%s-%d" $name $role $id) -}}
{{- $address := printf "%s.%s-%s.%s.svc.%s" $pod $name $role $.Release.Namespace $.Values.clusterDomain -}}
{{- $nodes = append $nodes (dict "name" (printf "%s-%d" $role $id) "role" $role "id" $id "address" $address) -}}
{{- end -}}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "ballast.metadata" (list . "cluster" "") | nindent 2 }}
  {{- if not .Values.kafka.version }}
  annotations:
    ballast.dev/chart-chose-version: "true"
  {{- end }}
data:
  cluster.yaml: |
    {{- toYaml $document | nindent 4 }}
  nodes.json: |
    {"schema": 1, "cluster": {{ quote $name }}, "coordinator": "{{ $name }}-coordinator.{{ .Release.Namespace }}.svc", {{ $quorum }}"nodes": [
    {{- range $index, $node := $nodes }}{{ if $index }},{{ end }}
      {{ toJson $node }}
    {{- end }}
    ]}
  {{- with .Values.confirmChange }}
  confirm-change: {{ join "," . | quote }}
  {{- end }}
  {{- with $deliveries }}
  deliveries: |
    {{- range $target, $user := . }}
    {{ $target }} {{ $user }}
    {{- end }}
  {{- end }}
{{- end }}
