---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local-@NUMBER@}
spec:
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: local
  local: {path: "@FOLDER@/volumes/@NUMBER@"}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [@NAME@]}]
