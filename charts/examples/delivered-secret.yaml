# The credentials of billing are also written to the Secret kafka in the namespace billing.
# manifests/application-secret.yaml has what that namespace needs.
kafka: {version: 4.4.0}
users:
  - name: billing
    acls: [{operations: [produce], topics: [orders]}]
    secret: {namespace: billing, name: kafka}
