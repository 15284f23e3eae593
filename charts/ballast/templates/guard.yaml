{{- /* Helm deletes the pods of a role that the values lose: not while they keep the metadata. */ -}}
{{- $mark := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-born" (include "ballast.name" .)) -}}
{{- $present := dig "data" "cluster.yaml" "" $mark | fromYaml -}}
{{- $roles := include "ballast.roles" . | fromYaml -}}
{{- $phase := dig "controllers" "migration" "" $present -}}
{{- $anew := .Release.IsInstall | ternary (printf "; for a new cluster delete the old one's volumes and the ConfigMap %s-born" (include "ballast.name" .)) "" -}}
{{- if and (dig "zookeeper" "replicas" 0 $present) (not $roles.zookeeper) (ne $phase "finalized") -}}
{{- fail (print "this cluster keeps its metadata in ZooKeeper, which these values would delete: stay on Kafka 3.9, set controllers.replicas=3, then `ballast migrate kraft` and `ballast migrate finalize`" $anew) -}}
{{- end -}}
{{- if and (dig "controllers" "replicas" 0 $present) (not $roles.controller) (ne $phase "reverted") -}}
{{- fail (print "this cluster needs its controllers, which these values would delete: keep controllers.replicas; a migration is taken back by `ballast migrate revert`" $anew) -}}
{{- end -}}
