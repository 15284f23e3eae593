# Change this with `ballast apply`. Applied at 2027-01-02T10:53:39.312Z.
topics:
  - {name: topic-1, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-2, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-3, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-4, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-5, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-6, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-7, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-8, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-9, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-10, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-11, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-12, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-13, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-14, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-15, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-16, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-17, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-18, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-19, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-20, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-21, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-22, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-23, partitions: 1, config: {retention.ms: 86400000}}
  - {name: topic-24, partitions: 1, config: {retention.ms: 86400000}}
users:
  - {name: billing, acls: [{operations: [read], topics: [topic-1]}, {operations: [read], topics: [topic-3]}]}
