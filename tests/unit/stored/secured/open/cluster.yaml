apiVersion: ballast/v1
name: machines
kafka:
  version: 4.4.0
  replicas: 3
  racks: []
  jvm:
    options: []
  listeners:
    - {name: certs, port: 9093, type: internal, tls: true, authentication: mtls}
    - {name: clients, port: 9092, type: internal, tls: true, authentication: mtls}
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
security: open
created:
  defaults: 0.5
  clientsTls: true
  clientsAuthentication: [mtls]
