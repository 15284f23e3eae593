{{- if include "ballast.enabled" . }}
{{- /* Helm deletes the pods of a role that the values lose: not while they keep the metadata. */ -}}
{{- $mark := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-born" (include "ballast.name" .)) -}}
{{- $present := dig "data" "cluster.yaml" "" $mark | fromYaml -}}
{{- $roles := include "ballast.roles" . | fromYaml -}}
{{- $phase := dig "controllers" "migration" "" $present -}}
{{- $anew := .Release.IsInstall | ternary (printf "; to create a new cluster instead, delete the old cluster's volumes and the ConfigMap %s-born" (include "ballast.name" .)) "" -}}
{{- if and (dig "zookeeper" "replicas" 0 $present) (not $roles.zookeeper) (ne $phase "finalized") -}}
{{- fail (print "this cluster keeps its metadata in ZooKeeper, and these values would delete the ZooKeeper pods: to migrate to KRaft first, stay on Kafka 3.9, set controllers.replicas=3, then run `ballast migrate kraft` and `ballast migrate finalize`" $anew) -}}
{{- end -}}
{{- if and (dig "controllers" "replicas" 0 $present) (not $roles.controller) (ne $phase "reverted") -}}
{{- fail (print "this cluster needs its controllers, and these values would delete their pods: keep controllers.replicas as it is; to roll back a KRaft migration, run `ballast migrate revert`" $anew) -}}
{{- end -}}
{{- $keep := "; if you did not mean to change this, pass your values with -f" -}}
{{- if and $present (not (dig "zookeeper" "replicas" 0 $present)) $roles.zookeeper -}}
{{- fail (print "this cluster runs in KRaft mode, and these values select ZooKeeper" $keep $anew) -}}
{{- end -}}
{{- $version := include "ballast.kafka_version" . -}}
{{- /* Values that lose their version have probably lost everything else too. 3.9.2 was the default until 0.4.0. */ -}}
{{- with lookup "v1" "ConfigMap" .Release.Namespace (include "ballast.name" .) -}}
{{- $before := dig "data" "cluster.yaml" "" . | fromYaml | dig "kafka" "version" "" -}}
{{- if not (or $.Values.kafka.version (has $before (list "" "3.9.2")) (dig "annotations" "ballast.dev/chart-chose-version" "" .metadata)) -}}
{{- fail (printf "the previous values set kafka.version to %s, and these do not set it; pass all your values with -f, including kafka.version" $before) -}}
{{- end -}}
{{- end -}}
{{- /* Only here can a secret be refused before the release and the ConfigMap have it. */ -}}
{{- if include "ballast.can_look_up" . -}}
{{- range $secret := include "ballast.literal_secrets" . | fromJsonArray -}}
{{- $is_new := true -}}
{{- range list $present (include "ballast.previous" $ | fromYaml) -}}
{{- $before := dig (first $secret) "config" (last $secret) "" . | toString -}}
{{- $is_new = and $is_new (or (not $before) (hasPrefix "${" $before)) -}}
{{- end -}}
{{- if $is_new -}}
{{- fail (printf "%s.config.%s is a literal secret, which anyone who may read ConfigMaps could see; put it into a Secret, list that in kafka.secrets, and write ${dir:/secrets/SECRET:KEY} as the value" (first $secret) (last $secret)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $first_ids := dict -}}
{{- range .Values.kafka.pools -}}
{{- $_ := set $first_ids .name (int .firstId) -}}
{{- end -}}
{{- range dig "kafka" "pools" list $present -}}
{{- if not (hasKey $first_ids .name) -}}
{{- fail (printf "the pool %s still has brokers, and these values would delete their pods: keep it with replicas: 0 until `ballast status` no longer lists them%s%s" .name $keep $anew) -}}
{{- else if ne (int .firstId) (get $first_ids .name) -}}
{{- fail (printf "firstId of the pool %s must remain %d; for other broker IDs, add another pool" .name (int .firstId)) -}}
{{- end -}}
{{- end -}}
{{- $pods := include "ballast.broker_pods" . | fromJson -}}
{{- range (dig "data" "nodes.json" "{}" $mark | fromJson).nodes -}}
{{- $pod := get $pods (toString (int .id)) -}}
{{- if and (eq .role "kafka") $pod (not (hasPrefix (print $pod ".") .address)) -}}
{{- fail (printf "%s cannot move to another pool; give the new brokers IDs that are not in use" .name) -}}
{{- end -}}
{{- end -}}
{{- with dig "data" "oldest-kafka" "" $mark -}}
{{- if semverCompare (printf "<%s.0" .) $version -}}
{{- fail (printf "Kafka %s cannot read the data of this cluster, which needs %s or later%s%s" $version . $keep $anew) -}}
{{- end -}}
{{- end -}}
{{- end }}
