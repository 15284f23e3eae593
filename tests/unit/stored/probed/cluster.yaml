apiVersion: ballast/v1
name: probed
kafka:
  version: 4.4.0
  replicas: 2
  racks: []
  jvm:
    heap: 256Mi
    options: []
  config:
    message.max.bytes: 2000000
    min.insync.replicas: 1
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
canary:
  enabled: false
created:
  defaults: 0.5
