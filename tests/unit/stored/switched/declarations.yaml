# Change this with `ballast apply`. Applied at 2027-01-05T14:39:22.138Z.
topics:
  - {name: orders, partitions: 3, replicas: 3, config: {retention.ms: 604800000}}
  - {name: scratch, partitions: 3, replicas: 1}
users:
  - {name: billing, acls: [{operations: [consume], topics: [orders], groups: [billing]}], quotas: {producer_byte_rate: 10M}}
groups:
  - {name: workers, config: {share.auto.offset.reset: earliest}}
