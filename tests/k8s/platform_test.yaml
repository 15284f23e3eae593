# A small cluster with an external listener, for a host with two cores.
kafka:
  jvm: &jvm {options: ["-XX:TieredStopAtLevel=1"]}
  config: {offsets.topic.num.partitions: 3, plugin.api.password: literal-in-values}
  listeners:
    - {name: secure, port: 9095, type: internal, tls: true, authentication: scram-sha-512}
    - {name: external, port: 9094, type: nodeport, advertised: "10.99.0.1:32090+{id}", bootstrap: "10.99.0.1:32089"}
zookeeper: {jvm: *jvm}
controllers: {jvm: *jvm}
topics: [{name: orders, partitions: 3, config: {retention.ms: 604800000}}]
users: [{name: billing}]
