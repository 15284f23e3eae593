topics:
  - {name: old, delete: true}
  - {name: orders, config: {retention.ms: 1000}, confirm: {retention.ms: 1000}}
users:
  - {name: leaver, delete: true}
  - {name: billing, acls: [{operations: [read], topics: [orders]}], quotas: {producer_byte_rate: 1M}}
