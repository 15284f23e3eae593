# Change this with `ballast apply`. Applied at 2027-01-02T05:23:57.000Z.
topics:
  - {name: a, partitions: 2}
users:
  - {name: u, acls: [{operations: [read], topics: [x, z]}]}
