{{- if include "ballast.enabled" . }}
{{- /* The pods of each role, and the headless Services that give them their names. */ -}}
{{- $name := include "ballast.name" . -}}
{{- $sets := list -}}
{{- range $role, $first_id := include "ballast.roles" . | fromYaml -}}
{{- $sets = append $sets (dict "root" $ "role" $role "suffix" $role "firstId" $first_id) -}}
{{- end -}}
{{- /* A pool gets a root of its own, in which each of its keys replaces that of `kafka`. */ -}}
{{- range .Values.kafka.pools -}}
{{- $kafka := omit $.Values.kafka "pools" -}}
{{- range $key, $value := . -}}
{{- $_ := set $kafka $key $value -}}
{{- end -}}
{{- $root := dict "Values" (set (omit $.Values "kafka") "kafka" $kafka) "Release" $.Release "Chart" $.Chart "Pool" . -}}
{{- $sets = append $sets (dict "root" $root "role" "kafka" "suffix" (print "kafka-" .name) "firstId" .firstId) -}}
{{- end -}}
{{- range $sets }}
{{- $role := .role }}
{{- $part := list .root $role }}
{{- $values := index .root.Values (include "ballast.section" $role) }}
{{- /* The claim templates cannot change, so a global class applies only to a new StatefulSet. */}}
{{- $live := lookup "apps/v1" "StatefulSet" $.Release.Namespace (printf "%s-%s" $name .suffix) }}
{{- $class := ($.Values.global).defaultStorageClass | default ($.Values.global).storageClass }}
{{- with $live }}
{{- $class = (first .spec.volumeClaimTemplates).spec.storageClassName }}
{{- end }}
{{- $volumes := prepend ($values.storage.volumes | default list) (merge (dict "name" "data") $values.storage) }}
{{- $annotations := $values.storage.annotations }}
{{- $named_class := $values.storage.class | default (and .root.Pool $.Values.kafka.storage.class) }}
{{- /* Likewise, a pool inherits only where it is known to be new, and then keeps its classes. */}}
{{- $kept_classes := dict }}
{{- if and .root.Pool $live }}
{{- range $live.spec.volumeClaimTemplates }}
{{- $_ := set $kept_classes .metadata.name .spec.storageClassName }}
{{- $annotations = $values.storage.annotations | default .metadata.annotations }}
{{- end }}
{{- else if and .root.Pool (include "ballast.can_look_up" $) }}
{{- $class = $named_class | default $class }}
{{- $annotations = $annotations | default $.Values.kafka.storage.annotations }}
{{- end }}
{{- $rules := list $ (eq $role "zookeeper" | ternary "zookeeper" "kafka") }}
{{- $logs_in := and (eq $role "kafka") (eq "kubernetes" (dig "vault" "login" "" ($.Values.secrets | default dict))) }}
{{- if not .root.Pool }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "ballast.metadata" $part | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "ballast.selector" $part | nindent 4 }}
  ports:
    {{- include "ballast.service_ports" $role | trim | nindent 4 }}
{{- end }}
---
# Without replicas: the coordinator sets them, since a smaller number deletes pods at once.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "ballast.metadata" (append $part .suffix) | nindent 2 }}
  annotations:
    ballast.dev/replicas: {{ $values.replicas | quote }}
    ballast.dev/values: {{ include "ballast.checksum" $ | quote }}
    ballast.dev/storage: {{ $values.storage.size | quote }}
    {{- if $.Values.pdb.create }}
    ballast.dev/budgets: "true"
    {{- end }}
    {{- with $values.storage.labels | default (and .root.Pool $.Values.kafka.storage.labels) }}
    ballast.dev/claim-labels: {{ omit . "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/component" "ballast.dev/pool" "ballast.dev/first-id" | toJson | quote }}
    {{- end }}
    {{- range $values.storage.volumes }}
    ballast.dev/storage-{{ .name }}: {{ .size | quote }}
    {{- end }}
    {{- range $volume := empty .root.Pool | ternary list $volumes }}
    {{- with .class | default $named_class }}
    ballast.dev/class-{{ $volume.name }}: {{ quote . }}
    {{- end }}
    {{- end }}
spec:
  serviceName: {{ $name }}-{{ $role }}
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  {{- with .firstId }}
  ordinals: {start: {{ . }}}
  {{- end }}
  selector:
    matchLabels:
      {{- include "ballast.selector" $part | nindent 6 }}
  template:
    metadata:
      {{- include "ballast.pod_metadata" $part | nindent 6 }}
    spec:
      {{- with $values.serviceAccountName }}
      serviceAccountName: {{ . }}
      {{- end }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 300
      {{- include "ballast.pod" $part | nindent 6 }}
      {{- include "ballast.spread" $part | trim | nindent 6 }}
      initContainers:
        {{- include "ballast.more" $values.initContainers | nindent 8 }}
        - name: join
          terminationMessagePolicy: FallbackToLogsOnError
          command: [ballast-agent]
          args:
            - join
            - --node-dir
            - /ballast/node
            - --nodes
            - /cluster/nodes.json
            - --document
            - /cluster/cluster.yaml
            - --pki
            - /pki
            - --secrets-dir
            - /run/ballast
            - --born
            - /born/claims
            - --kafka-home
            - /opt/kafka
            - --java-home
            - /opt/java
            - --archive-dir
            - /opt/archives
            {{- with and (eq $role "kafka") (include "ballast.rack_label" $) }}
            - --rack-label
            - {{ quote . }}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          {{- include "ballast.container" $part | nindent 10 }}
          resources: &resources
            {{- toYaml $values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /ballast}
            {{- range $values.storage.volumes }}
            - {name: {{ .name }}, mountPath: /disks/{{ .name }}}
            {{- end }}
            - {name: secrets, mountPath: /run/ballast}
            - {name: tmp, mountPath: /tmp}
            - {name: cluster, mountPath: /cluster}
            - {name: born, mountPath: /born}
            - {name: pki, mountPath: /pki/ca.crt, subPath: ca.crt}
            - {name: pki, mountPath: /pki/replication.password, subPath: replication.password}
            - {name: pki, mountPath: /pki/node.crt, subPathExpr: $(POD_NAME).crt}
            - {name: pki, mountPath: /pki/node.key, subPathExpr: $(POD_NAME).key}
      containers:
        - name: {{ $role }}
          command: [ballast-init]
          args: [--node-dir, /ballast/node, --agent, /usr/bin/ballast-agent]
          {{- with $values.env }}
          env:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- include "ballast.container" $part | nindent 10 }}
          resources: *resources
          ports:
            {{- include "ballast.container_ports" $role | trim | nindent 12 }}
          # As long as a recovery makes progress, which the agent judges: for six hours at most.
          startupProbe:
            httpGet: {path: /startupz, port: probes}
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 21600
          livenessProbe:
            httpGet: {path: /livez, port: probes}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: probes}
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 2
          volumeMounts:
            - {name: data, mountPath: /ballast}
            {{- range $values.storage.volumes }}
            - {name: {{ .name }}, mountPath: /disks/{{ .name }}}
            {{- end }}
            - {name: secrets, mountPath: /run/ballast}
            - {name: tmp, mountPath: /tmp}
            {{- range $values.secrets }}
            - {name: {{ include "ballast.secret_volume" . }}, mountPath: /secrets/{{ . }}, readOnly: true}
            {{- end }}
            {{- if $logs_in }}
            - {name: vault, mountPath: /var/run/secrets/vault, readOnly: true}
            {{- end }}
            {{- include "ballast.rules_mounts" $rules | nindent 12 }}
            {{- include "ballast.more" $values.extraVolumeMounts | nindent 12 }}
        {{- include "ballast.more" $values.sidecars | nindent 8 }}
      volumes:
        - name: secrets
          emptyDir: {medium: Memory, sizeLimit: 8Mi}
        - name: tmp
          emptyDir: {}
        - name: cluster
          configMap: {name: {{ $name }}}
        - name: born
          configMap: {name: {{ $name }}-born, optional: true}
        - name: pki
          secret: {secretName: {{ $name }}-nodes, defaultMode: 0440}
        {{- range $values.secrets }}
        - name: {{ include "ballast.secret_volume" . }}
          secret: {secretName: {{ . }}, defaultMode: 0440}
        {{- end }}
        {{- if $logs_in }}
        - name: vault
          projected:
            sources: [{serviceAccountToken: {path: token, audience: vault, expirationSeconds: 600}}]
        {{- end }}
        {{- include "ballast.rules_volumes" $rules | nindent 8 }}
        {{- include "ballast.more" $values.extraVolumes | nindent 8 }}
  volumeClaimTemplates:
    {{- range $volumes }}
    - metadata:
        name: {{ .name }}
        {{- with $annotations }}
        annotations:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with hasKey $kept_classes .name | ternary (get $kept_classes .name) (.class | default $values.storage.class | default $class) }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: {storage: {{ .firstSize | default .size }}}
    {{- end }}
{{- end }}
{{- end }}
