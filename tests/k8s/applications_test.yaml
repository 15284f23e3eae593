# One values file for a TLS cluster with a topic and users, on a host with two cores.
security: open
kafka:
  version: 4.4.0
  jvm: {options: ["-XX:TieredStopAtLevel=1"]}
  config: {offsets.topic.num.partitions: 3}
  podLabels: {team: a}
  storage: {volumes: [{name: disk-2, size: 5Gi}]}
  listeners:
    - {name: secure, port: 9095, type: internal, tls: true, authentication: [scram-sha-512, plain]}
    - {name: mutual, port: 9096, type: internal, tls: true, authentication: mtls}
    - {name: clients, port: 9092, type: internal}
authorization: {superUsers: [], allowEveryoneIfNoAclFound: true}
topics: [{name: orders, partitions: 3, config: {retention.ms: 604800000}}]
users:
  - {name: billing, acls: [{operations: [produce], topics: [orders]}], quotas: {producer_byte_rate: 10M}}
  - {name: shop, authentication: mtls, acls: [{operations: [produce], topics: [orders]}]}
  - {name: legacy, passwordSecret: {name: legacy-login}, acls: [{operations: [produce], topics: [orders]}]}
