apiVersion: ballast/v1
name: records
kafka:
  version: 4.4.0
  replicas: 1
  racks: []
  jvm:
    heap: 256Mi
    options: []
  listeners:
    - {name: login, port: 19420, type: internal, authentication: scram-sha-512}
    - {name: mutual, port: 19421, type: internal, tls: true, authentication: mtls}
  config:
    ballast.principal.mapping: strict
    ssl.principal.mapping.rules: DEFAULT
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
