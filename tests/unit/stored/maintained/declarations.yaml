# Change this with `ballast apply`. Applied at 2027-01-03T11:47:15.934Z.
topics:
  - {name: orders, partitions: 3}
  - {name: payroll, partitions: 1}
users:
  - {name: shop, acls: [{operations: [read], topics: [orders, news]}]}
confirmAccess: "access@0941d528cb"
