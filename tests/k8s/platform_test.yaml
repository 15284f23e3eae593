# A small cluster with an external listener, for a host with two cores.
security: open
kafka:
  version: 3.9.2
  jvm: &jvm {options: ["-XX:TieredStopAtLevel=1"]}
  config: {offsets.topic.num.partitions: 3}
  listeners:
    - {name: secure, port: 9095, type: internal, tls: true, authentication: scram-sha-512}
    - {name: external, port: 9094, type: nodeport, advertised: "10.99.0.1:32090+{id}", bootstrap: "10.99.0.1:32089"}
    - {name: clients, port: 9092, type: internal}
zookeeper: {jvm: *jvm}
controllers: {jvm: *jvm}
topics: [{name: orders, partitions: 3, config: {retention.ms: 604800000}}]
users: [{name: billing}]
