apiVersion: ballast/v1
name: demo
kafka:
  version: 4.4.0
  replicas: 3
  racks: []
  jvm:
    heap: 256Mi
    options: []
  listeners:
    - {name: login, port: 9095, type: internal, tls: true, authentication: scram-sha-512}
  config: {}
  storage:
    dirs: [data]
zookeeper:
  replicas: 0
  jvm:
    options: []
  config: {}
controllers:
  replicas: 1
  split: voting
  jvm:
    options: []
logging:
  level: INFO
  format: text
authorization:
  superUsers: []
  allowEveryoneIfNoAclFound: false
