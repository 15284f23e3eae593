# External clients see a public certificate, and clients inside Kubernetes the cluster's CA.
# The Secret public-tls, for example from cert-manager, must be valid for *.kafka.example.org.
kafka:
  version: 4.4.0
  secrets: [public-tls]
  listeners:
    - {name: clients, port: 9092, type: internal, tls: true, authentication: mtls}
    - name: outside
      port: 9094
      type: loadbalancer
      tls: true
      authentication: scram-sha-512
      certificates: /secrets/public-tls
      advertised: "broker-{id}.kafka.example.org:9094"
      annotations: {external-dns.alpha.kubernetes.io/hostname: "broker-{id}.kafka.example.org"}
      bootstrap: "any.kafka.example.org:9094"
      bootstrapAnnotations: {external-dns.alpha.kubernetes.io/hostname: any.kafka.example.org}
