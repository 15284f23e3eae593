apiVersion: ballast/v1
name: machines
kafka:
  version: 3.9.2
  replicas: 3
  racks: [r1, r2, r3]
  jvm:
    options: []
  config: {}
  storage:
    dirs: [data]
zookeeper:
  replicas: 3
  jvm:
    options: []
  config: {}
controllers:
  replicas: 3
  migration: moved
  jvm:
    options: []
logging:
  level: INFO
  format: text
