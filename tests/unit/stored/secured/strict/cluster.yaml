apiVersion: ballast/v1
name: machines
kafka:
  version: 4.4.0
  replicas: 3
  racks: []
  jvm:
    options: []
  listeners:
    - {name: clients, port: 9092, type: internal, tls: true, authentication: [scram-sha-512, plain]}
  config: {}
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
