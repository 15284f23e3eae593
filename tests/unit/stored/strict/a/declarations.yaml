# Change this with `ballast apply`. Applied at 2027-01-09T22:37:20.276Z.
topics:
  - {name: orders, partitions: 3, config: {retention.ms: 900000000}}
users:
  - {name: billing, acls: [{operations: [produce], topics: [orders]}]}
  - {name: admin, listener: clients}
