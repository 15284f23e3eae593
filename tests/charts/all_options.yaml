# Every option of the chart at once.
security: open
mirrors: [{name: old, sourceSecret: old-client, targetSecret: mirror-client}]
kafka:
  version: 3.8.1
  replicas: 2
  rack: {topologyKey: topology.kubernetes.io/zone}
  config: {log.retention.bytes: 1073741824000, num.partitions: 6, log.cleaner.enable: true}
  jvm: {heap: 2Gi, options: ["-XX:+UseZGC"]}
  listeners:
    - {name: external, port: 9094, type: nodeport, advertised: "node.example.com:32090+{id}"}
    - name: public
      port: 9095
      type: loadbalancer
      advertised: "broker-{id}.example.com:{port}"
      annotations: {external-dns.alpha.kubernetes.io/hostname: "broker-{id}.example.com"}
      bootstrap: "kafka.example.com:9095"
      bootstrapAnnotations: {external-dns.alpha.kubernetes.io/hostname: kafka.example.com}
      loadBalancerSourceRanges: [203.0.113.0/24]
      loadBalancerClass: example.com/balancer
      externalTrafficPolicy: Local
    - name: routed
      port: 9097
      type: tlsroute
      tls: true
      authentication: [scram-sha-512, plain]
      advertised: "routed-{id}.example.com:443"
      bootstrap: "routed.example.com:443"
      parentRefs: [{name: gateway}]
    - {name: clients, port: 9092, type: internal, tls: true, authentication: kerberos}
    - {name: proxied, port: 9096, type: name, advertised: "proxy-{id}.example.com:9092"}
  pools:
    - {name: large, firstId: 20, replicas: 1, jvm: {heap: 4Gi}, nodeSelector: {}, storage: {size: 4Ti, volumes: [{name: disk-3, size: 4Ti}]}}
  plugins: [/opt/plugins]
  secrets: [orders-tls, orders-keytab]
  storage:
    size: 1Ti
    firstSize: 100Gi
    class: fast
    dirs: [data-1, data-2]
    annotations: {backup: daily}
    volumes: [{name: disk-2, size: 2Ti, class: slow}]
  serviceAccountName: kafka
  podLabels: {team: a, app.kubernetes.io/name: other}
  podAnnotations: {sidecar.istio.io/inject: "false"}
  env: [{name: TZ, value: UTC}]
  extraVolumes: [{name: plugins, emptyDir: {}}]
  extraVolumeMounts: [{name: plugins, mountPath: /opt/plugins}]
  initContainers:
    - &container
      name: fetch-plugins
      image: registry.example.com/tools:1
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 16Mi}}
      securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
  sidecars: [{<<: *container, name: ship-logs}]
  resources: {requests: {cpu: 2, memory: 8Gi}, limits: {memory: 8Gi}}
  image: registry.example.com:5000/team/kafka-with-plugins:7
  priorityClassName: important
  nodeSelector: {disks: fast}
  tolerations: [{key: kafka, operator: Exists}]
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector: {matchLabels: {app.kubernetes.io/component: kafka}}
  topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]
zookeeper:
  replicas: 5
  config: {tickTime: 1000}
  jvm: {heap: 512Mi, options: ["-Xlog:gc"]}
  storage: {size: 20Gi, class: fast}
  priorityClassName: important
  nodeSelector: {disks: fast}
  tolerations: [{key: kafka, operator: Exists}]
logging: {level: WARN, format: json}
authorization: {superUsers: ["User:admin"], allowEveryoneIfNoAclFound: true}
secrets: {vault: {address: "https://vault.example.org:8200", login: kubernetes, role: kafka}}
tls: {certificates: "vault:pki/sign/kafka", replication: true, zookeeper: true}
kerberos: {realm: EXAMPLE.ORG, kdc: [kdc.example.org], keytab: /secrets/orders-keytab/keytab}
oauth: {issuer: "https://login.example.org", keys: "https://login.example.org/keys", audience: kafka}
topics: [{name: orders, partitions: 12, replicas: 2, config: {retention.ms: 604800000}}]
users:
  - {name: Billing_App, passwordSecret: {name: billing-login}, acls: [{operations: [produce], topics: [orders]}]}
  - {name: alice@EXAMPLE.ORG, authentication: external, quotas: {producer_byte_rate: 10485760}}
acls: [{user: "*", operations: [describe], topics: [orders]}]
quotas: [{client: batch, limits: {consumer_byte_rate: 10M}}]
coordinator:
  podLabels: {team: a}
  priorityClassName: important
  nodeSelector: {disks: slow}
  tolerations: [{key: kafka, operator: Exists}]
  affinity: {nodeAffinity: {}}
image: {repository: registry.example.com/ballast, tag: 0.5.0, pullPolicy: Always, pullSecrets: [{name: registry}]}
networkPolicy: {enabled: true, clients: [{namespaceSelector: {matchLabels: {kafka: clients}}}]}
metrics:
  serviceMonitor: {enabled: true, labels: {release: prometheus}}
  prometheusRule: {enabled: true, labels: {release: prometheus}}
  dashboards: {enabled: true}
admissionPolicy: {enabled: true}
commonLabels: {cost-center: orders}
clusterDomain: example.internal
fullnameOverride: orders
