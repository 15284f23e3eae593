apiVersion: v1
data:
  cluster.yaml: |
    apiVersion: ballast/v1
    kafka:
      config: {}
      jvm:
        options: []
      racks: []
      replicas: 3
      version: 4.4.0
    logging:
      format: text
      level: INFO
    name: demo
    zookeeper:
      replicas: 0
  nodes.json: |
    {"schema": 1, "cluster": "demo", "coordinator": "demo-coordinator.default.svc", "cluster_id": "7f9c3d13abc00ffe1d961A", "voting_brokers": 3, "nodes": [
      {"address":"demo-kafka-0.demo-kafka.default.svc.cluster.local","id":0,"name":"kafka-0","role":"kafka"},
      {"address":"demo-kafka-1.demo-kafka.default.svc.cluster.local","id":1,"name":"kafka-1","role":"kafka"},
      {"address":"demo-kafka-2.demo-kafka.default.svc.cluster.local","id":2,"name":"kafka-2","role":"kafka"}
    ]}
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: cluster
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo
  namespace: default
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-coordinator
  namespace: default
spec:
  progressDeadlineSeconds: 86400
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: coordinator
      app.kubernetes.io/instance: demo
      app.kubernetes.io/name: ballast
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: coordinator
        app.kubernetes.io/instance: demo
        app.kubernetes.io/name: ballast
    spec:
      automountServiceAccountToken: true
      containers:
      - args:
        - run
        - --node-dir
        - /data/ballast/demo/coordinator
        - --kubernetes
        - demo
        - --cluster-files
        - /cluster
        command:
        - ballast-coordinator
        env:
        - name: BALLAST_VALUES_CHECKSUM
          value: a3cfa7e15c5dd645d70c07fb4b10769cd1b827a9bd15d7384bb8ca933a59f2af
        - name: BALLAST_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_HEAP_OPTS
          value: -Xmx128m
        - name: XDG_DATA_HOME
          value: /data
        - name: XDG_CACHE_HOME
          value: /tmp
        image: ballast/coordinator:0.6.0
        imagePullPolicy: Never
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /healthz
            port: api
            scheme: HTTPS
          periodSeconds: 10
          timeoutSeconds: 5
        name: coordinator
        ports:
        - containerPort: 8443
          name: api
        - containerPort: 9404
          name: metrics
        readinessProbe:
          exec:
            command:
            - test
            - -e
            - /data/ballast/demo/ready
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /cluster
          name: cluster
        - mountPath: /tmp
          name: tmp
        - mountPath: /passwords
          name: secret-passwords
          readOnly: true
        workingDir: /tmp
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/arch: amd64
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: demo-coordinator
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 15
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 15
      volumes:
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: data
      - configMap:
          name: demo
        name: cluster
      - emptyDir: {}
        name: tmp
      - name: secret-passwords
        projected:
          defaultMode: 288
          sources: null
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-controller
  namespace: default
spec:
  ingress:
  - ports:
    - port: 9404
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: demo
          app.kubernetes.io/name: ballast
    ports:
    - port: 7443
    - port: 9088
    - port: 9087
  podSelector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: demo
      app.kubernetes.io/name: ballast
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-coordinator
  namespace: default
spec:
  ingress:
  - ports:
    - port: 9404
    - port: 8443
  podSelector:
    matchLabels:
      app.kubernetes.io/component: coordinator
      app.kubernetes.io/instance: demo
      app.kubernetes.io/name: ballast
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-kafka
  namespace: default
spec:
  ingress:
  - ports:
    - port: 9404
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: demo
          app.kubernetes.io/name: ballast
    ports:
    - port: 7443
    - port: 9092
    - port: 9091
    - port: 9089
    - port: 9088
    - port: 9087
  - ports:
    - port: 9092
  podSelector:
    matchLabels:
      app.kubernetes.io/component: kafka
      app.kubernetes.io/instance: demo
      app.kubernetes.io/name: ballast
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
  labels:
    app.kubernetes.io/component: test
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-test
  namespace: default
spec:
  automountServiceAccountToken: false
  containers:
  - args:
    - |
      if grep -qs ':9092$' /admin/bootstrap.servers && grep '^  superUsers:' /born/cluster.yaml | grep -qw admin; then
        brokers=$(cat /admin/bootstrap.servers)
        cp /admin/client.properties /tmp/client
      else
        nc -w 10 demo-kafka-bootstrap 9092 -e true
        setting() { sed -n "/^tls:/,/^[a-z]/s/^  $1: //p" /born/cluster.yaml; }
        port=$(setting replicationPort)
        brokers=$(grep -o '[^"]*\.demo-kafka\.[^"]*' /born/nodes.json | sed "s/$/:${port:-9091}/" | paste -sd ,)
        [ "$(setting replication)" = true ] && protocol=SASL_SSL || protocol=SASL_PLAINTEXT
        cat >/tmp/client <<LOGIN
      security.protocol=$protocol
      ssl.truststore.type=PEM
      ssl.truststore.location=/nodes/ca.crt
      sasl.mechanism=PLAIN
      sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
        username="ballast-broker" password="$(head -n 1 /nodes/replication.password)";
      LOGIN
      fi
      tool() {
        java -Xmx64m -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*:/opt/kafka/tools-libs/*' "org.apache.kafka.tools.$@"
      }
      tool TopicCommand --bootstrap-server "$brokers" --command-config /tmp/client --create --if-not-exists --topic helm-test
      tool EndToEndLatency "$brokers" helm-test 1 all 100 /tmp/client
      tool TopicCommand --bootstrap-server "$brokers" --command-config /tmp/client --delete --topic helm-test
      echo "a record was written and read"
    command:
    - sh
    - -euc
    image: ballast/node:0.6.0-kafka-4.4.0
    imagePullPolicy: Never
    name: record
    resources:
      limits:
        memory: 256Mi
      requests:
        cpu: 100m
        memory: 256Mi
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      readOnlyRootFilesystem: true
    volumeMounts:
    - mountPath: /tmp
      name: tmp
    - mountPath: /admin
      name: secret-admin
      readOnly: true
    - mountPath: /born
      name: born
      readOnly: true
    - mountPath: /nodes
      name: nodes
      readOnly: true
  enableServiceLinks: false
  nodeSelector:
    kubernetes.io/arch: amd64
  restartPolicy: Never
  securityContext:
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    runAsGroup: 10001
    runAsNonRoot: true
    runAsUser: 10001
    seccompProfile:
      type: RuntimeDefault
  volumes:
  - emptyDir:
      medium: Memory
      sizeLimit: 16Mi
    name: tmp
  - name: secret-admin
    secret:
      defaultMode: 288
      optional: true
      secretName: demo-user-admin
  - configMap:
      name: demo-born
    name: born
  - name: nodes
    secret:
      defaultMode: 288
      items:
      - key: ca.crt
        path: ca.crt
      - key: replication.password
        path: replication.password
      secretName: demo-nodes
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-controller
  namespace: default
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: demo
      app.kubernetes.io/name: ballast
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-kafka
  namespace: default
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: kafka
      app.kubernetes.io/instance: demo
      app.kubernetes.io/name: ballast
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-coordinator
  namespace: default
rules:
- apiGroups:
  - ''
  resources:
  - secrets
  - configmaps
  verbs:
  - create
- apiGroups:
  - ''
  resourceNames:
  - demo-ca
  - demo-nodes
  - demo-user-credentials
  resources:
  - secrets
  verbs:
  - get
  - update
  - patch
- apiGroups:
  - ''
  resourceNames:
  - demo-user-admin
  resources:
  - secrets
  verbs:
  - get
  - update
  - delete
- apiGroups:
  - ''
  resourceNames:
  - demo-operations
  - demo-inventories
  - demo-events
  - demo-born
  - demo-status
  - demo-hook
  - demo-new-objects
  - demo-ca-cert
  resources:
  - configmaps
  verbs:
  - get
  - update
  - patch
  - delete
- apiGroups:
  - ''
  resourceNames:
  - demo
  resources:
  - configmaps
  verbs:
  - get
  - watch
- apiGroups:
  - ''
  resources:
  - pods
  verbs:
  - get
  - list
  - watch
  - delete
- apiGroups:
  - ''
  resourceNames:
  - demo-kafka-0
  - demo-kafka-1
  - demo-kafka-2
  resources:
  - pods
  - pods/resize
  verbs:
  - patch
- apiGroups:
  - ''
  resources:
  - persistentvolumeclaims
  verbs:
  - get
  - list
  - patch
- apiGroups:
  - apps
  resources:
  - controllerrevisions
  verbs:
  - get
- apiGroups:
  - apps
  resources:
  - statefulsets
  verbs:
  - get
  - list
  - watch
  - create
- apiGroups:
  - apps
  resourceNames:
  - demo-kafka
  - demo-zookeeper
  - demo-controller
  resources:
  - statefulsets
  verbs:
  - patch
  - delete
- apiGroups:
  - policy
  resourceNames:
  - demo-kafka
  - demo-zookeeper
  - demo-controller
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - patch
- apiGroups:
  - ''
  resources:
  - services
  verbs:
  - list
  - patch
  - delete
  - create
- apiGroups:
  - networking.k8s.io
  resourceNames:
  - demo-kafka
  resources:
  - networkpolicies
  verbs:
  - get
- apiGroups:
  - apps
  resourceNames:
  - demo-kafka
  - demo-zookeeper
  - demo-controller
  resources:
  - statefulsets/scale
  verbs:
  - get
  - update
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-coordinator
  namespace: default
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: demo-coordinator
subjects:
- kind: ServiceAccount
  name: demo-coordinator
  namespace: default
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-coordinator
  namespace: default
spec:
  ports:
  - name: api
    port: 8443
    targetPort: api
  - name: metrics
    port: 9404
    targetPort: metrics
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: demo
    app.kubernetes.io/name: ballast
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-kafka
  namespace: default
spec:
  clusterIP: None
  ports:
  - name: agent
    port: 7443
    targetPort: agent
  - name: clients
    port: 9092
    targetPort: clients
  - name: metrics
    port: 9404
    targetPort: metrics
  - name: replication
    port: 9091
    targetPort: replication
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: demo
    app.kubernetes.io/name: ballast
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-kafka-bootstrap
  namespace: default
spec:
  ports:
  - name: clients
    port: 9092
    targetPort: clients
  selector:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: demo
    app.kubernetes.io/name: ballast
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-coordinator
  namespace: default
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    ballast.dev/budgets: 'true'
    ballast.dev/replicas: '3'
    ballast.dev/storage: 10Gi
    ballast.dev/values: a3cfa7e15c5dd645d70c07fb4b10769cd1b827a9bd15d7384bb8ca933a59f2af
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    helm.sh/chart: ballast-0.6.0
  name: demo-kafka
  namespace: default
spec:
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/component: kafka
      app.kubernetes.io/instance: demo
      app.kubernetes.io/name: ballast
  serviceName: demo-kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/component: kafka
        app.kubernetes.io/instance: demo
        app.kubernetes.io/name: ballast
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: kafka
                  app.kubernetes.io/instance: demo
                  app.kubernetes.io/name: ballast
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - --node-dir
        - /ballast/node
        - --agent
        - /usr/bin/ballast-agent
        command:
        - ballast-init
        image: ballast/node:0.6.0-kafka-4.4.0
        imagePullPolicy: Never
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: probes
          periodSeconds: 10
          timeoutSeconds: 5
        name: kafka
        ports:
        - containerPort: 7443
          name: agent
        - containerPort: 9092
          name: clients
        - containerPort: 9404
          name: metrics
        - containerPort: 7080
          name: probes
        - containerPort: 9091
          name: replication
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: probes
          periodSeconds: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 100m
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 21600
          httpGet:
            path: /startupz
            port: probes
          periodSeconds: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /ballast
          name: data
        - mountPath: /run/ballast
          name: secrets
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      initContainers:
      - args:
        - join
        - --node-dir
        - /ballast/node
        - --nodes
        - /cluster/nodes.json
        - --document
        - /cluster/cluster.yaml
        - --pki
        - /pki
        - --secrets-dir
        - /run/ballast
        - --born
        - /born/claims
        - --kafka-home
        - /opt/kafka
        - --java-home
        - /opt/java
        - --archive-dir
        - /opt/archives
        command:
        - ballast-agent
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        image: ballast/node:0.6.0-kafka-4.4.0
        imagePullPolicy: Never
        name: join
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 100m
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /ballast
          name: data
        - mountPath: /run/ballast
          name: secrets
        - mountPath: /tmp
          name: tmp
        - mountPath: /cluster
          name: cluster
        - mountPath: /born
          name: born
        - mountPath: /pki/ca.crt
          name: pki
          subPath: ca.crt
        - mountPath: /pki/replication.password
          name: pki
          subPath: replication.password
        - mountPath: /pki/node.crt
          name: pki
          subPathExpr: $(POD_NAME).crt
        - mountPath: /pki/node.key
          name: pki
          subPathExpr: $(POD_NAME).key
      nodeSelector:
        kubernetes.io/arch: amd64
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 300
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: kafka
            app.kubernetes.io/instance: demo
            app.kubernetes.io/name: ballast
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          medium: Memory
          sizeLimit: 8Mi
        name: secrets
      - emptyDir: {}
        name: tmp
      - configMap:
          name: demo
        name: cluster
      - configMap:
          name: demo-born
          optional: true
        name: born
      - name: pki
        secret:
          defaultMode: 288
          secretName: demo-nodes
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
