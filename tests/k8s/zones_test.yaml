# These values shrink the example of docs/production.md for a host with two cores.
kafka:
  replicas: 3
  jvm: &jvm {options: ["-XX:TieredStopAtLevel=1"]}
  config: {offsets.topic.num.partitions: 3}
  resources: &resources {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1Gi}}
  storage: {size: 1Gi}
controllers: {jvm: *jvm, resources: *resources}
