bootstrapServers: ""   # required, such as kafka-bootstrap.kafka.svc:9093
clientSecret: ""       # a Secret with client.properties, and the files that it names by relative paths
allowChanges: false    # permits topic changes, rebalances and rolling restarts
consumerLag: true      # false stops the periodic reading of all consumer groups
restartCommand: ""     # restarts the broker {host}, {port} or {id}; its program must be in the image
serviceAccountName: "" # for a restart command that calls the Kubernetes API

image: ""              # empty uses ballast/coordinator with the chart's appVersion
imagePullPolicy: ""    # empty uses Never for imported ballast/... images, otherwise IfNotPresent
imagePullSecrets: []
storage: {size: 1Gi, className: ""}  # for the journal
resources:
  requests: {cpu: 50m, memory: 64Mi}
  limits: {memory: 512Mi}
nodeSelector: {kubernetes.io/arch: amd64}
architectures: []      # if not empty, the Kubernetes node must also have one of these
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
