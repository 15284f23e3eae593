# The cluster that users get, in a small size: the default Kafka, three combined KRaft nodes, and TLS,
# a login and ACLs everywhere. Start it with `ballast up --file`, and log in with
# `ballast client-config admin --to DIR`.
apiVersion: ballast/v1
name: strict
security: strict
kafka:
  replicas: 3
  jvm: {heap: 256Mi}
  config:
    offsets.topic.num.partitions: 3
    transaction.state.log.num.partitions: 3
    group.initial.rebalance.delay.ms: 0
