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
    - {name: certs, port: 9093, type: internal, tls: true, authentication: mtls}
    - {name: clients, port: 9092, type: internal, tls: true, authentication: [scram-sha-512, plain]}
  config:
    log.retention.ms: 900000000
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
  superUsers: [admin]
  allowEveryoneIfNoAclFound: false
tls:
  replication: true
security: strict
created:
  defaults: 0.5
