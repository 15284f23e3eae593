apiVersion: ballast/v1
name: machines
kafka:
  version: 4.4.0
  replicas: 3
  racks: []
  jvm:
    options: []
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
x-security: open
