# Most scenarios have plaintext clients and begin with ZooKeeper.
security: open
kafka: {version: 3.9.2}
