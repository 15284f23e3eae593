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
    - {name: outside, port: 9103, type: name, advertised: "broker-{id}.example.com:{port}", tls: true, authentication: scram-sha-512, certificates: /tmp/public-tls, brokers: [{id: 0, advertised: "first.example.com:9103"}]}
  config:
    listener.name.replication.ssl.enabled.protocols: TLSv1.3
    log.retension.ms: 1000
    message.max.bytes: 10485760
    socket.request.max.bytes: 2097152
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
  superUsers: []
  allowEveryoneIfNoAclFound: true
tls:
  replication: true
  replicationPort: 9089
  controllerPort: 9087
  sharedListenerSettings: true
