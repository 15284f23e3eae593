apiVersion: ballast/v1
name: machines
kafka:
  version: 4.4.0
  replicas: 3
  racks: [r1, r2, r3]
  jvm:
    heap: 256Mi
    options: []
  listeners:
    - {name: login, port: 9095, type: internal, tls: true, authentication: scram-sha-512}
  config:
    listener.name.replication.ssl.enabled.protocols: TLSv1.3
    offsets.topic.num.partitions: 3
  storage:
    dirs: [data]
zookeeper:
  replicas: 0
  jvm:
    options: []
  config: {}
logging:
  level: INFO
  format: text
authorization:
  superUsers: [ANONYMOUS]
  allowEveryoneIfNoAclFound: false
tls:
  replication: true
  replicationPort: 9089
  controllerPort: 9087
healing:
  deadBrokerAfter: 30m
  slowBroker:
    stopAfter: 5s
    killAfter: 5m
