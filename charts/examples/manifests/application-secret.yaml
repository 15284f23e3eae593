# These objects belong to the application. With them, its namespace accepts the credentials of the
# user billing from the cluster demo in the namespace default.
apiVersion: v1
kind: Secret
metadata:
  name: kafka
  annotations: {ballast.dev/cluster: default/demo, ballast.dev/user: billing}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: kafka-credentials}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: [kafka], verbs: [get, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: kafka-credentials}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kafka-credentials}
subjects: [{kind: ServiceAccount, name: demo-coordinator, namespace: default}]
