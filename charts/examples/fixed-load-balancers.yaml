# Each broker's load balancer has a fixed IP address, which the broker advertises. Broker 2 gets
# its address from a MetalLB annotation, which replaces the deprecated field.
kafka:
  version: 4.4.0
  listeners:
    - name: outside
      port: 9094
      type: loadbalancer
      tls: true
      authentication: scram-sha-512
      allocateLoadBalancerNodePorts: false
      annotations: {metallb.io/address-pool: kafka}
      bootstrap: "192.0.2.16:9094"
      bootstrapLoadBalancerIP: 192.0.2.16
      brokers:
        - {id: 0, advertised: "192.0.2.17:9094", loadBalancerIP: 192.0.2.17}
        - {id: 1, advertised: "192.0.2.18:9094", loadBalancerIP: 192.0.2.18}
        - {id: 2, advertised: "192.0.2.40:9094", annotations: {metallb.io/loadBalancerIPs: 192.0.2.40}}
