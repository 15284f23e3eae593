# All that can be set. `kafka`, `zookeeper`, `controllers` and `logging` are the cluster's document,
# with keys of their pods among them.

kafka:
  version: 3.9.2               # 4.4.0: without ZooKeeper
  replicas: 3
  racks: []                    # [a, b, c]: dealt out to the brokers in turn; or
  rack: {topologyKey: ""}      # topology.kubernetes.io/zone: the label of its machine is a broker's rack
  config: {}                   # server.properties keys
  # listeners: []              # for clients outside, see README.md
  # plugins: []                # jars in an image of your own, or folders of jars
  # secrets: []                # Secrets that brokers find as /secrets/NAME: certificates, keytabs
  jvm: {options: []}           # heap: 2Gi; else half of the memory limit
  storage:
    size: 10Gi                 # of each broker's volume
    # firstSize: 10Gi          # once `size` was raised: what it was at first
    class: ""                  # the StorageClass; empty: the namespace's default
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}
  image: ""                    # a whole name, where it is not that of `image`
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}                 # instead of: rather on different machines
  topologySpreadConstraints: []  # instead of: rather in different zones

zookeeper:
  replicas: 3                  # 1, 3, 5, 7 or 9; 0: none, as with Kafka 4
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
  replicas: 0                  # in pods of their own; 0 without ZooKeeper: the first brokers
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

logging: {level: INFO, format: text}  # or json

# authorization: {superUsers: [], allowEveryoneIfNoAclFound: false}
# secrets: {vault: {address: "", ca: "", login: kubernetes, role: ""}}
# tls: {certificates: /secrets/my-tls, replication: false}
# kerberos: {realm: "", kdc: [], keytab: /secrets/my-keytab/keytab}
# oauth: {issuer: "", keys: "", audience: ""}

operations: {window: ""}       # "Sat 02:00-05:00", in UTC: when changes of these values begin

coordinator:
  resources:
    requests: {cpu: 20m, memory: 64Mi}
    limits: {memory: 256Mi}
  image: ""
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}

# REPOSITORY/node:TAG-kafka-VERSION and REPOSITORY/coordinator:TAG
image:
  repository: ballast          # as registry.example.com/ballast; this one is no registry's
  tag: ""                      # empty: the chart's appVersion
  pullPolicy: ""               # empty: IfNotPresent, and Never for ballast/..., which are imported
  pullSecrets: []              # [{name: my-registry}]

pdb: {create: true}            # one of the nodes' pods may be evicted at a time

networkPolicy:
  enabled: false
  clients: []                  # NetworkPolicyPeers that reach the brokers; empty: all

metrics:                       # for Prometheus' operator, and Grafana's sidecar
  serviceMonitor: {enabled: false, labels: {}}
  prometheusRule: {enabled: false, labels: {}}  # once for all clusters of a Prometheus
  dashboards: {enabled: false, labels: {grafana_dashboard: "1"}}

clusterDomain: cluster.local
clusterId: ""                  # without ZooKeeper, at the birth; empty: made of name and namespace
fullnameOverride: ""           # the cluster's name; empty: the release's
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
