# All values and their defaults. `kafka`, `zookeeper`, `controllers` and `logging` hold the cluster
# configuration (cluster.yaml) together with the pod settings. README.md describes each value.

kafka:
  version: 3.9.2               # Kafka 4, e.g. 4.4.0, runs in KRaft mode
  replicas: 3                  # 1 to 100: a pod's ordinal is its broker ID, and controllers start at 100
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
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}
  image: ""                    # full image name; overrides the top-level `image`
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
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []

logging: {level: INFO, format: text}  # format is text or json

# authorization: {superUsers: [], allowEveryoneIfNoAclFound: false}
# secrets: {vault: {address: "", ca: "", login: kubernetes, role: ""}}
# tls: {certificates: /secrets/my-tls, replication: false}
# kerberos: {realm: "", kdc: [], keytab: /secrets/my-keytab/keytab}
# oauth: {issuer: "", keys: "", audience: ""}

operations: {window: ""}       # maintenance window for changed values, in UTC, e.g. "Sat 02:00-05:00"

coordinator:
  resources:
    requests: {cpu: 20m, memory: 64Mi}
    limits: {memory: 256Mi}
  image: ""
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}

# The images are REPOSITORY/node:TAG-kafka-VERSION and REPOSITORY/coordinator:TAG
image:
  repository: ballast          # e.g. registry.example.com/ballast; the default is not in any registry
  tag: ""                      # empty uses the chart's appVersion
  pullPolicy: ""               # empty uses Never for imported ballast/... images, otherwise IfNotPresent
  pullSecrets: []              # e.g. [{name: my-registry}]

pdb: {create: true}            # allow only one broker, controller or ZooKeeper pod to be evicted at a time

networkPolicy:
  enabled: false
  clients: []                  # NetworkPolicyPeers that may connect to the brokers; empty allows all

metrics:                       # for the Prometheus Operator and the Grafana dashboard sidecar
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
