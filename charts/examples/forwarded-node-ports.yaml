# A firewall forwards the ports 9094 to 9096 to node ports with other numbers.
kafka:
  version: 4.4.0
  listeners:
    - name: outside
      port: 9094
      type: nodeport
      tls: true
      authentication: scram-sha-512
      advertised: "gateway.example.org:9094+{id}"
      brokers: [{id: 0, nodePort: 32100}, {id: 1, nodePort: 32101}, {id: 2, nodePort: 32102}]
