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
    - {name: mutual, port: 9096, type: internal, tls: true, authentication: mtls}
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
