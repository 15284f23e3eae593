# Most scenarios have plaintext clients and begin with ZooKeeper. The released chart has no key `security`.
security: open
kafka: {version: 3.9.2}
