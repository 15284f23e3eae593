# A backup tool selects the brokers' volume claims by a label.
kafka:
  version: 4.4.0
  storage:
    labels: {example.org/backup: daily}
