# Each broker gets the ClusterIP Service NAME-kafka-routed-ID, and NAME-kafka-routed leads to any
# broker. Create a Route, Ingress or gateway with TLS passthrough for each of them.
kafka:
  version: 4.4.0
  listeners:
    - name: routed
      port: 9094
      type: clusterip
      tls: true
      authentication: scram-sha-512
      advertised: "kafka-{id}.apps.example.org:443"
      bootstrap: "kafka.apps.example.org:443"
