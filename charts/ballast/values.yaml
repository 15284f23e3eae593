# All values and their defaults. `kafka`, `zookeeper`, `controllers` and `logging` hold the cluster
# configuration (cluster.yaml) together with the pod settings. README.md describes each value.

enabled: true                  # the usual condition of a subchart

# security: open               # or strict; without it, a new cluster is strict and an existing one stays as it is

kafka:
  version: ""                  # empty keeps the running version, or installs 4.4.0; 3.9.2 runs with ZooKeeper
  replicas: 3                  # 1 to 100: a pod's ordinal is its broker ID, and controllers start at 100
  # pools: []                  # more brokers, e.g. [{name: large, firstId: 20, replicas: 3, storage: {size: 1Ti}}]
  racks: []                    # e.g. [a, b, c], assigned to the brokers round-robin
  rack: {topologyKey: ""}      # instead of racks: a Kubernetes node label, e.g. topology.kubernetes.io/zone
  config: {}                   # server.properties keys
  # listeners: []              # additional listeners, e.g. for external clients
  # plugins: []                # paths of jars, or of directories of jars, in your own image
  # secrets: []                # Secrets to mount at /secrets/NAME, e.g. certificates or keytabs
  jvm: {options: []}           # add e.g. heap: 2Gi; the default heap is half of the memory limit
  storage:
    size: 10Gi                 # size of each broker's volume
    # firstSize: 10Gi          # when you increase `size`, set this to the size at installation
    class: ""                  # StorageClass; empty uses the default class
    # labels: {}               # the coordinator adds them to the volume claims
    # volumes: []              # more volumes for each broker (JBOD), e.g. [{name: disk-2, size: 10Gi}]
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}
  image: ""                    # full image name; overrides the top-level `image`
  serviceAccountName: ""
  podLabels: {}
  podAnnotations: {}
  env: []
  extraVolumes: []
  extraVolumeMounts: []
  sidecars: []
  initContainers: []
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}                 # replaces the default, which prefers different Kubernetes nodes
  topologySpreadConstraints: []  # replaces the default, which prefers different zones

zookeeper:
  replicas: 3                  # 1, 3, 5, 7 or 9; 0 selects KRaft mode; Kafka 4 ignores it
  config: {}                   # zoo.cfg keys
  jvm: {options: []}
  storage: {size: 5Gi, class: ""}
  resources:
    requests: {cpu: 50m, memory: 512Mi}
    limits: {memory: 512Mi}
  image: ""
  serviceAccountName: ""
  podLabels: {}
  podAnnotations: {}
  env: []
  extraVolumes: []
  extraVolumeMounts: []
  sidecars: []
  initContainers: []
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []

controllers:
  replicas: 0                  # dedicated KRaft controllers; with 0, KRaft runs in combined mode
  jvm: {options: []}
  storage: {size: 5Gi, class: ""}
  resources:
    requests: {cpu: 50m, memory: 768Mi}
    limits: {memory: 768Mi}
  image: ""
  serviceAccountName: ""
  podLabels: {}
  podAnnotations: {}
  env: []
  extraVolumes: []
  extraVolumeMounts: []
  sidecars: []
  initContainers: []
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []

logging: {level: INFO, format: text}  # format is text or json
canary: {}  # {enabled: false} stops the probes of each broker
healing: {}  # {deadBrokerAfter: 30m} re-replicates the partitions of one dead broker

# authorization: {superUsers: [admin], allowEveryoneIfNoAclFound: false}
# secrets: {vault: {address: "", ca: "", login: kubernetes, role: ""}}
# tls: {certificates: /secrets/my-tls, replication: true}
# kerberos: {realm: "", kdc: [], keytab: /secrets/my-keytab/keytab}
# oauth: {issuer: "", keys: "", audience: ""}

# topics: [{name: orders, partitions: 12}]
# users: [{name: billing, acls: [{operations: [produce], topics: [orders]}]}]
# acls: []
# quotas: []
# groups: [{name: workers, config: {share.auto.offset.reset: earliest}}]
# confirmAccess: []            # the codes of refused changes to access; each counts once
# confirmChange: []            # the codes of other refusals, such as loss@ or lockout@; each counts once

operations:
  window: ""                   # maintenance window for changed values, in UTC, e.g. "Sat 02:00-05:00"
  throttle: auto               # for each broker while scaling moves replicas, e.g. 50MB/s

mirrors: []                    # e.g. [{name: old, sourceSecret: old-client, targetSecret: demo-user-mirror}]

coordinator:
  resources:
    requests: {cpu: 20m, memory: 64Mi}
    limits: {memory: 512Mi}     # `ballast kafka` runs a JVM in this pod
  image: ""
  podLabels: {}
  podAnnotations: {}
  env: []
  extraVolumes: []
  extraVolumeMounts: []
  sidecars: []
  initContainers: []
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}

# The images are REPOSITORY/node:TAG-kafka-VERSION and REPOSITORY/coordinator:TAG
image:
  repository: ballast          # e.g. registry.example.com/ballast; "ballast" is not in any registry
  tag: ""                      # empty uses the chart's appVersion
  pullPolicy: ""               # empty uses Never for imported ballast/... images, otherwise IfNotPresent
  architecture: amd64          # pods select Kubernetes nodes with it, or with one of a list; empty selects any
  pullSecrets: []              # e.g. [{name: my-registry}]

pdb: {create: true}            # a PodDisruptionBudget for each role, which the coordinator opens and closes
admissionPolicy: {enabled: false}  # refuses too old a Kafka in any rollback; needs cluster-wide permissions
statusHook: auto               # auto, always or never: the Helm hook that reports refused values; never also drops the uninstall hook
commonLabels: {}

networkPolicy:
  enabled: true
  clients: []                  # NetworkPolicyPeers that may connect to the brokers; empty allows all
  metrics: []                  # those that may read the metrics, which have topic and group names

metrics:                       # for the Prometheus Operator and the Grafana dashboard sidecar
  # rules: {kafka: {configMap: kafka-metrics, key: rules.yml}}  # your own jmx_exporter rules
  # web: {secret: metrics-web}  # its web.yml adds TLS and a login to the metrics of the nodes
  serviceMonitor: {enabled: false, labels: {}}
  prometheusRule: {enabled: false, labels: {}}  # enable in only one release per Prometheus
  dashboards: {enabled: false, labels: {grafana_dashboard: "1"}}

clusterDomain: cluster.local
clusterId: ""                  # KRaft cluster ID, used only at creation; empty derives it from name and namespace
fullnameOverride: ""           # cluster name; empty uses the release name
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
