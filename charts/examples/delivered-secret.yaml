# The credentials of billing are also written to the Secret kafka in the namespace billing.
# manifests/application-secret.yaml has what that namespace needs.
kafka:
  version: 4.4.0
  listeners:
    - {name: secure, port: 9095, type: internal, tls: true, authentication: scram-sha-512}
users:
  - name: billing
    secret: {namespace: billing, name: kafka}
