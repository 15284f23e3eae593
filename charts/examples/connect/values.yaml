# What Kafka Connect needs in the cluster. These keys work in the chart's values and in cluster.yaml.
security: strict
kafka: {version: 4.4.0}
topics:
  - {name: connect-configs, partitions: 1, replicas: 3, config: {cleanup.policy: compact}}
  - {name: connect-offsets, partitions: 25, replicas: 3, config: {cleanup.policy: compact}}
  - {name: connect-status, partitions: 5, replicas: 3, config: {cleanup.policy: compact}}
  - {name: lines, partitions: 1, replicas: 3}
users:
  - name: connect
    acls:
      # The workers.
      - {operations: [read, write, describe-configs], topics: [connect-configs, connect-offsets, connect-status]}
      - {operations: [read], groups: [connect]}
      # The two connectors. The group of a sink is connect-NAME.
      - {operations: [read, write], topics: [lines]}
      - {operations: [read], groups: [connect-lines-out]}
