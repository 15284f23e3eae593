apiVersion: v2
name: ballast-attach
description: A Ballast coordinator for an existing Kafka cluster, without agents
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.27.0-0"
