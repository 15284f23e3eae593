# The brokers export their metrics by the jmx_exporter rules in a ConfigMap of yours.
kafka: {version: 4.4.0}
metrics:
  rules:
    kafka: {configMap: kafka-metrics, key: rules.yml}
