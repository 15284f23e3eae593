{{- $labels := dict "app.kubernetes.io/name" "ballast-attach" "app.kubernetes.io/instance" .Release.Name -}}
{{- $image := .Values.image | default (print "ballast/coordinator:" .Chart.AppVersion) -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .Release.Name }}-coordinator
  labels: {{ toJson $labels }}
  annotations:
    helm.sh/resource-policy: keep # The journal knows which throttles must still be removed.
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: {storage: {{ .Values.storage.size }}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-coordinator
  labels: {{ toJson $labels }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{ toJson $labels }}
  template:
    metadata:
      labels: {{ toJson $labels }}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: {{ not (empty .Values.serviceAccountName) }}
      serviceAccountName: {{ .Values.serviceAccountName | default "default" | quote }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      {{- with .Values.architectures }}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{key: kubernetes.io/arch, operator: In, values: {{ toJson . }}}]
      {{- end }}
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      containers:
        - name: coordinator
          image: {{ quote $image }}
          imagePullPolicy: {{ .Values.imagePullPolicy | default (hasPrefix "ballast/" $image | ternary "Never" "IfNotPresent") }}
          command: [ballast, attach, {{ quote .Release.Name }}]
          args:
            - --foreground=$(POD_IP)
            - {{ required "set bootstrapServers to a broker of the cluster" .Values.bootstrapServers | print "--bootstrap-server=" | quote }}
            - {{ ternary "--allow-changes" "--read-only" .Values.allowChanges }}
            {{- if .Values.clientSecret }}
            - --command-config=client.properties
            {{- end }}
            {{- with .Values.restartCommand }}
            - {{ print "--restart-command=" . | quote }}
            {{- end }}
          workingDir: /client
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - {name: XDG_DATA_HOME, value: /data}
            - {name: XDG_CACHE_HOME, value: /data/cache}
            {{- if eq (toString .Values.consumerLag) "false" }}
            - {name: BALLAST_CONSUMER_LAG, value: "off"}
            {{- end }}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          ports:
            - {name: metrics, containerPort: 9404}
          readinessProbe:
            tcpSocket: {port: metrics}
            periodSeconds: 2
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: client, mountPath: /client, readOnly: true}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: {{ .Release.Name }}-coordinator}
        - name: client
          {{- if .Values.clientSecret }}
          secret: {secretName: {{ quote .Values.clientSecret }}, defaultMode: 0440}
          {{- else }}
          emptyDir: {}
          {{- end }}
