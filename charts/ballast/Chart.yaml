apiVersion: v2
name: ballast
description: Apache Kafka in KRaft or ZooKeeper mode, operated safely by an agent in every pod and one coordinator
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.27.0-0"
keywords: [kafka, zookeeper, streaming]
