# For a machine of two cores, and with a listener for a client outside.
kafka:
  config: {offsets.topic.num.partitions: 3}
  jvm: {options: ["-XX:TieredStopAtLevel=1"]}
  listeners:
    - {name: external, port: 9094, type: nodeport, advertised: "10.99.0.1:32090+{id}"}
zookeeper:
  jvm: {options: ["-XX:TieredStopAtLevel=1"]}
controllers:
  jvm: {options: ["-XX:TieredStopAtLevel=1"]}
