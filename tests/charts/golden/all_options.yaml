apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-coordinator.team-a
rules:
- apiGroups:
  - ''
  resources:
  - nodes
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-coordinator.team-a
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: orders-coordinator.team-a
subjects:
- kind: ServiceAccount
  name: orders-coordinator
  namespace: team-a
---
apiVersion: v1
data:
  cluster.yaml: |
    acls:
    - operations:
      - describe
      topics:
      - orders
      user: '*'
    apiVersion: ballast/v1
    authorization:
      allowEveryoneIfNoAclFound: true
      superUsers:
      - User:admin
    kafka:
      config:
        log.cleaner.enable: true
        log.retention.bytes: 1073741824000
        num.partitions: 6
      jvm:
        heap: 2Gi
        options:
        - -XX:+UseZGC
      listeners:
      - advertised: node.example.com:32090+{id}
        name: external
        port: 9094
        type: nodeport
      - advertised: broker-{id}.example.com:{port}
        bootstrap: kafka.example.com:9095
        name: public
        port: 9095
        type: loadbalancer
      - advertised: routed-{id}.example.com:443
        authentication:
        - scram-sha-512
        - plain
        bootstrap: routed.example.com:443
        name: routed
        port: 9097
        tls: true
        type: tlsroute
      - authentication: kerberos
        name: clients
        port: 9092
        tls: true
        type: internal
      - advertised: proxy-{id}.example.com:9092
        name: proxied
        port: 9096
        type: name
      plugins:
      - /opt/plugins
      pools:
      - firstId: 20
        jvm:
          heap: 4Gi
        name: large
        replicas: 1
        storage:
          dirs:
          - data
          - /disks/disk-3/data
      racks: []
      replicas: 2
      storage:
        dirs:
        - data-1
        - data-2
        - /disks/disk-2/data
      version: 3.8.1
    kerberos:
      kdc:
      - kdc.example.org
      keytab: /secrets/orders-keytab/keytab
      realm: EXAMPLE.ORG
    logging:
      format: json
      level: WARN
    name: orders
    oauth:
      audience: kafka
      issuer: https://login.example.org
      keys: https://login.example.org/keys
    quotas:
    - client: batch
      limits:
        consumer_byte_rate: 10M
    secrets:
      vault:
        address: https://vault.example.org:8200
        login: kubernetes
        role: kafka
    security: open
    tls:
      certificates: vault:pki/sign/kafka
      replication: true
      zookeeper: true
    topics:
    - config:
        retention.ms: 604800000
      name: orders
      partitions: 12
      replicas: 2
    users:
    - acls:
      - operations:
        - produce
        topics:
        - orders
      name: Billing_App
      passwordFile: /passwords/orders-user-billing-app-9bc06a98/password
    - authentication: external
      name: alice@EXAMPLE.ORG
      quotas:
        producer_byte_rate: 10485760
    zookeeper:
      config:
        tickTime: 1000
      jvm:
        heap: 512Mi
        options:
        - -Xlog:gc
      replicas: 5
      version: 3.8.6
  nodes.json: |
    {"schema": 1, "cluster": "orders", "coordinator": "orders-coordinator.team-a.svc", "nodes": [
      {"address":"orders-kafka-0.orders-kafka.team-a.svc.example.internal","id":0,"name":"kafka-0","role":"kafka"},
      {"address":"orders-kafka-1.orders-kafka.team-a.svc.example.internal","id":1,"name":"kafka-1","role":"kafka"},
      {"address":"orders-kafka-large-20.orders-kafka.team-a.svc.example.internal","id":20,"name":"kafka-20","role":"kafka"},
      {"address":"orders-zookeeper-1.orders-zookeeper.team-a.svc.example.internal","id":1,"name":"zookeeper-1","role":"zookeeper"},
      {"address":"orders-zookeeper-2.orders-zookeeper.team-a.svc.example.internal","id":2,"name":"zookeeper-2","role":"zookeeper"},
      {"address":"orders-zookeeper-3.orders-zookeeper.team-a.svc.example.internal","id":3,"name":"zookeeper-3","role":"zookeeper"},
      {"address":"orders-zookeeper-4.orders-zookeeper.team-a.svc.example.internal","id":4,"name":"zookeeper-4","role":"zookeeper"},
      {"address":"orders-zookeeper-5.orders-zookeeper.team-a.svc.example.internal","id":5,"name":"zookeeper-5","role":"zookeeper"}
    ]}
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: cluster
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders
  namespace: team-a
---
apiVersion: v1
data:
- broker.json
- cluster.json
- consumers.json
- controllers.json
- coordinator.json
- zookeeper.json
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: cluster
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    grafana_dashboard: '1'
    helm.sh/chart: ballast-0.6.0
  name: orders-dashboards
  namespace: team-a
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-coordinator
  namespace: team-a
spec:
  progressDeadlineSeconds: 86400
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: coordinator
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: coordinator
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: ballast
        cost-center: orders
        team: a
    spec:
      affinity:
        nodeAffinity: {}
      automountServiceAccountToken: true
      containers:
      - args:
        - run
        - --node-dir
        - /data/ballast/orders/coordinator
        - --kubernetes
        - orders
        - --cluster-files
        - /cluster
        - --rack-label
        - topology.kubernetes.io/zone
        command:
        - ballast-coordinator
        env:
        - name: BALLAST_VALUES_CHECKSUM
          value: 9a940a0893b1d5e058dce72ba119f4c8585bf8c73340e0ccbfbfac628bdea850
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
        image: registry.example.com/ballast/coordinator:0.5.0
        imagePullPolicy: Always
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
            - /data/ballast/orders/ready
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
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disks: slow
        kubernetes.io/arch: amd64
      priorityClassName: important
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: orders-coordinator
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 15
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 15
      - key: kafka
        operator: Exists
      volumes:
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: data
      - configMap:
          name: orders
        name: cluster
      - emptyDir: {}
        name: tmp
      - name: secret-passwords
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: password
                path: orders-user-billing-app-9bc06a98/password
              name: billing-login
              optional: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: mirror-old
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-mirror-old
  namespace: team-a
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: mirror-old
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: mirror-old
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: ballast
        cost-center: orders
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - --command-config=/source/client.properties
        - --target-config=/etc/kafka/client.properties
        command:
        - ballast
        - mirror
        - run
        - old
        env:
        - name: KAFKA_HEAP_OPTS
          value: -XX:MaxRAMPercentage=65
        image: registry.example.com/ballast/coordinator:0.5.0
        imagePullPolicy: Always
        name: mirror
        resources:
          limits:
            memory: 1536Mi
          requests:
            cpu: 100m
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /source
          name: secret-source
          readOnly: true
        - mountPath: /etc/kafka
          name: secret-target
          readOnly: true
        workingDir: /source
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        disks: slow
        kubernetes.io/arch: amd64
      priorityClassName: important
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 15
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 15
      - key: kafka
        operator: Exists
      volumes:
      - emptyDir: {}
        name: tmp
      - name: secret-source
        secret:
          defaultMode: 288
          secretName: old-client
      - name: secret-target
        secret:
          defaultMode: 288
          secretName: mirror-client
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-controller
  namespace: team-a
spec:
  ingress:
  - ports:
    - port: 9404
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: orders
          app.kubernetes.io/name: ballast
    ports:
    - port: 7443
    - port: 9088
    - port: 9087
  podSelector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-coordinator
  namespace: team-a
spec:
  ingress:
  - ports:
    - port: 9404
    - port: 8443
  podSelector:
    matchLabels:
      app.kubernetes.io/component: coordinator
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka
  namespace: team-a
spec:
  ingress:
  - ports:
    - port: 9404
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: orders
          app.kubernetes.io/name: ballast
    ports:
    - port: 7443
    - port: 9092
    - port: 9091
    - port: 9089
    - port: 9088
    - port: 9087
  - from:
    - namespaceSelector:
        matchLabels:
          kafka: clients
    ports:
    - port: 9092
    - port: 9094
    - port: 9095
    - port: 9097
    - port: 9096
  podSelector:
    matchLabels:
      app.kubernetes.io/component: kafka
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-zookeeper
  namespace: team-a
spec:
  ingress:
  - ports:
    - port: 9404
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: orders
          app.kubernetes.io/name: ballast
    ports:
    - port: 7443
    - port: 2181
    - port: 3888
    - port: 2888
    - port: 2281
  podSelector:
    matchLabels:
      app.kubernetes.io/component: zookeeper
      app.kubernetes.io/instance: orders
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
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-test
  namespace: team-a
spec:
  automountServiceAccountToken: false
  containers:
  - args:
    - |
      if grep -qs ':9092$' /admin/bootstrap.servers && grep '^  superUsers:' /born/cluster.yaml | grep -qw admin; then
        brokers=$(cat /admin/bootstrap.servers)
        cp /admin/client.properties /tmp/client
      else
        nc -w 10 orders-kafka-bootstrap 9092 -e true
        setting() { sed -n "/^tls:/,/^[a-z]/s/^  $1: //p" /born/cluster.yaml; }
        port=$(setting replicationPort)
        brokers=$(grep -o '[^"]*\.orders-kafka\.[^"]*' /born/nodes.json | sed "s/$/:${port:-9091}/" | paste -sd ,)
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
    image: registry.example.com:5000/team/kafka-with-plugins:7
    imagePullPolicy: Always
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
  imagePullSecrets:
  - name: registry
  nodeSelector:
    disks: fast
    kubernetes.io/arch: amd64
  priorityClassName: important
  restartPolicy: Never
  securityContext:
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    runAsGroup: 10001
    runAsNonRoot: true
    runAsUser: 10001
    seccompProfile:
      type: RuntimeDefault
  tolerations:
  - key: kafka
    operator: Exists
  volumes:
  - emptyDir:
      medium: Memory
      sizeLimit: 16Mi
    name: tmp
  - name: secret-admin
    secret:
      defaultMode: 288
      optional: true
      secretName: orders-user-admin
  - configMap:
      name: orders-born
    name: born
  - name: nodes
    secret:
      defaultMode: 288
      items:
      - key: ca.crt
        path: ca.crt
      - key: replication.password
        path: replication.password
      secretName: orders-nodes
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-controller
  namespace: team-a
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka
  namespace: team-a
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: kafka
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-zookeeper
  namespace: team-a
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: zookeeper
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/component: cluster
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
    release: prometheus
  name: orders
  namespace: team-a
spec:
  groups:
  - kafka
  - attached
  - findings
  - controllers
  - zookeeper
  - ballast
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-coordinator
  namespace: team-a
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
  - orders-ca
  - orders-nodes
  - orders-user-credentials
  resources:
  - secrets
  verbs:
  - get
  - update
  - patch
- apiGroups:
  - ''
  resourceNames:
  - orders-user-billing-app-9bc06a98
  resources:
  - secrets
  verbs:
  - get
  - update
  - delete
- apiGroups:
  - ''
  resourceNames:
  - orders-operations
  - orders-inventories
  - orders-events
  - orders-born
  - orders-status
  - orders-hook
  - orders-new-objects
  - orders-ca-cert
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
  - orders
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
  - orders-kafka-0
  - orders-kafka-1
  - orders-kafka-large-20
  - orders-zookeeper-1
  - orders-zookeeper-2
  - orders-zookeeper-3
  - orders-zookeeper-4
  - orders-zookeeper-5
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
  - orders-kafka
  - orders-zookeeper
  - orders-controller
  - orders-kafka-large
  resources:
  - statefulsets
  verbs:
  - patch
  - delete
- apiGroups:
  - policy
  resourceNames:
  - orders-kafka
  - orders-zookeeper
  - orders-controller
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
  - orders-kafka
  resources:
  - networkpolicies
  verbs:
  - get
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - tlsroutes
  verbs:
  - get
  - patch
  - create
- apiGroups:
  - apps
  resourceNames:
  - orders-kafka
  - orders-zookeeper
  - orders-controller
  - orders-kafka-large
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
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-coordinator
  namespace: team-a
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: orders-coordinator
subjects:
- kind: ServiceAccount
  name: orders-coordinator
  namespace: team-a
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-coordinator
  namespace: team-a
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
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: ballast
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka
  namespace: team-a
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
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: ballast
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-bootstrap
  namespace: team-a
spec:
  ports:
  - name: clients
    port: 9092
    targetPort: clients
  selector:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: ballast
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: ''
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: name
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-external
  namespace: team-a
spec:
  ports:
  - name: external
    port: 9094
    targetPort: 9094
  selector:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: ballast
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: node.example.com:32090
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: nodeport
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-external-0
  namespace: team-a
spec:
  ports:
  - name: external
    nodePort: 32090
    port: 32090
    targetPort: 9094
  publishNotReadyAddresses: true
  type: NodePort
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: node.example.com:32091
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: nodeport
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-external-1
  namespace: team-a
spec:
  ports:
  - name: external
    nodePort: 32091
    port: 32091
    targetPort: 9094
  publishNotReadyAddresses: true
  type: NodePort
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: node.example.com:32110
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: nodeport
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-external-20
  namespace: team-a
spec:
  ports:
  - name: external
    nodePort: 32110
    port: 32110
    targetPort: 9094
  publishNotReadyAddresses: true
  type: NodePort
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: ''
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: name
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-proxied
  namespace: team-a
spec:
  ports:
  - name: proxied
    port: 9096
    targetPort: 9096
  selector:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: ballast
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: kafka.example.com:9095
    external-dns.alpha.kubernetes.io/hostname: kafka.example.com
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: loadbalancer
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-public
  namespace: team-a
spec:
  externalTrafficPolicy: Local
  loadBalancerClass: example.com/balancer
  loadBalancerSourceRanges:
  - 203.0.113.0/24
  ports:
  - name: public
    port: 9095
    targetPort: 9095
  selector:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: ballast
  type: LoadBalancer
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: broker-0.example.com:9095
    external-dns.alpha.kubernetes.io/hostname: broker-0.example.com
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: loadbalancer
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-public-0
  namespace: team-a
spec:
  externalTrafficPolicy: Local
  loadBalancerClass: example.com/balancer
  loadBalancerSourceRanges:
  - 203.0.113.0/24
  ports:
  - name: public
    port: 9095
    targetPort: 9095
  publishNotReadyAddresses: true
  type: LoadBalancer
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: broker-1.example.com:9095
    external-dns.alpha.kubernetes.io/hostname: broker-1.example.com
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: loadbalancer
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-public-1
  namespace: team-a
spec:
  externalTrafficPolicy: Local
  loadBalancerClass: example.com/balancer
  loadBalancerSourceRanges:
  - 203.0.113.0/24
  ports:
  - name: public
    port: 9095
    targetPort: 9095
  publishNotReadyAddresses: true
  type: LoadBalancer
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: broker-20.example.com:9095
    external-dns.alpha.kubernetes.io/hostname: broker-20.example.com
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: loadbalancer
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-public-20
  namespace: team-a
spec:
  externalTrafficPolicy: Local
  loadBalancerClass: example.com/balancer
  loadBalancerSourceRanges:
  - 203.0.113.0/24
  ports:
  - name: public
    port: 9095
    targetPort: 9095
  publishNotReadyAddresses: true
  type: LoadBalancer
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: routed.example.com:443
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: tlsroute
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-routed
  namespace: team-a
spec:
  ports:
  - name: routed
    port: 9097
    targetPort: 9097
  selector:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: ballast
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: routed-0.example.com:443
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: tlsroute
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-routed-0
  namespace: team-a
spec:
  ports:
  - name: routed
    port: 9097
    targetPort: 9097
  publishNotReadyAddresses: true
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: routed-1.example.com:443
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: tlsroute
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-routed-1
  namespace: team-a
spec:
  ports:
  - name: routed
    port: 9097
    targetPort: 9097
  publishNotReadyAddresses: true
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    ballast.dev/address: routed-20.example.com:443
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/listener-type: tlsroute
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-routed-20
  namespace: team-a
spec:
  ports:
  - name: routed
    port: 9097
    targetPort: 9097
  publishNotReadyAddresses: true
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-zookeeper
  namespace: team-a
spec:
  clusterIP: None
  ports:
  - name: agent
    port: 7443
    targetPort: agent
  - name: clients
    port: 2181
    targetPort: clients
  - name: election
    port: 3888
    targetPort: election
  - name: metrics
    port: 9404
    targetPort: metrics
  - name: quorum
    port: 2888
    targetPort: quorum
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: ballast
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: coordinator
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-coordinator
  namespace: team-a
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  labels:
    app.kubernetes.io/component: cluster
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
    release: prometheus
  name: orders
  namespace: team-a
spec:
  endpoints:
  - port: metrics
    relabelings:
    - replacement: ballast/team-a/orders
      targetLabel: job
    - sourceLabels:
      - __meta_kubernetes_pod_name
      targetLabel: instance
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    ballast.dev/budgets: 'true'
    ballast.dev/replicas: '2'
    ballast.dev/storage: 1Ti
    ballast.dev/storage-disk-2: 2Ti
    ballast.dev/values: 9a940a0893b1d5e058dce72ba119f4c8585bf8c73340e0ccbfbfac628bdea850
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka
  namespace: team-a
spec:
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/component: kafka
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
  serviceName: orders-kafka
  template:
    metadata:
      annotations:
        sidecar.istio.io/inject: 'false'
      labels:
        app.kubernetes.io/component: kafka
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: ballast
        cost-center: orders
        team: a
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: kafka
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - args:
        - --node-dir
        - /ballast/node
        - --agent
        - /usr/bin/ballast-agent
        command:
        - ballast-init
        env:
        - name: TZ
          value: UTC
        image: registry.example.com:5000/team/kafka-with-plugins:7
        imagePullPolicy: Always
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
            memory: 8Gi
          requests:
            cpu: 2
            memory: 8Gi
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
        - mountPath: /disks/disk-2
          name: disk-2
        - mountPath: /run/ballast
          name: secrets
        - mountPath: /tmp
          name: tmp
        - mountPath: /secrets/orders-tls
          name: secret-orders-tls
          readOnly: true
        - mountPath: /secrets/orders-keytab
          name: secret-orders-keytab
          readOnly: true
        - mountPath: /var/run/secrets/vault
          name: vault
          readOnly: true
        - mountPath: /opt/plugins
          name: plugins
      - image: registry.example.com/tools:1
        name: ship-logs
        resources:
          limits:
            memory: 16Mi
          requests:
            cpu: 10m
            memory: 16Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      initContainers:
      - image: registry.example.com/tools:1
        name: fetch-plugins
        resources:
          limits:
            memory: 16Mi
          requests:
            cpu: 10m
            memory: 16Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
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
        - --rack-label
        - topology.kubernetes.io/zone
        command:
        - ballast-agent
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        image: registry.example.com:5000/team/kafka-with-plugins:7
        imagePullPolicy: Always
        name: join
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: 2
            memory: 8Gi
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
        - mountPath: /disks/disk-2
          name: disk-2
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
        disks: fast
        kubernetes.io/arch: amd64
      priorityClassName: important
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: kafka
      terminationGracePeriodSeconds: 300
      tolerations:
      - key: kafka
        operator: Exists
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: kafka
            app.kubernetes.io/instance: orders
            app.kubernetes.io/name: ballast
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          medium: Memory
          sizeLimit: 8Mi
        name: secrets
      - emptyDir: {}
        name: tmp
      - configMap:
          name: orders
        name: cluster
      - configMap:
          name: orders-born
          optional: true
        name: born
      - name: pki
        secret:
          defaultMode: 288
          secretName: orders-nodes
      - name: secret-orders-tls
        secret:
          defaultMode: 288
          secretName: orders-tls
      - name: secret-orders-keytab
        secret:
          defaultMode: 288
          secretName: orders-keytab
      - name: vault
        projected:
          sources:
          - serviceAccountToken:
              audience: vault
              expirationSeconds: 600
              path: token
      - emptyDir: {}
        name: plugins
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - metadata:
      annotations:
        backup: daily
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 100Gi
      storageClassName: fast
  - metadata:
      annotations:
        backup: daily
      name: disk-2
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 2Ti
      storageClassName: slow
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    ballast.dev/budgets: 'true'
    ballast.dev/class-data: fast
    ballast.dev/class-disk-3: fast
    ballast.dev/replicas: '1'
    ballast.dev/storage: 4Ti
    ballast.dev/storage-disk-3: 4Ti
    ballast.dev/values: 9a940a0893b1d5e058dce72ba119f4c8585bf8c73340e0ccbfbfac628bdea850
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    ballast.dev/first-id: '20'
    ballast.dev/pool: large
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-large
  namespace: team-a
spec:
  ordinals:
    start: 20
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/component: kafka
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
      ballast.dev/first-id: '20'
      ballast.dev/pool: large
  serviceName: orders-kafka
  template:
    metadata:
      annotations:
        sidecar.istio.io/inject: 'false'
      labels:
        app.kubernetes.io/component: kafka
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: ballast
        ballast.dev/first-id: '20'
        ballast.dev/pool: large
        cost-center: orders
        team: a
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: kafka
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - args:
        - --node-dir
        - /ballast/node
        - --agent
        - /usr/bin/ballast-agent
        command:
        - ballast-init
        env:
        - name: TZ
          value: UTC
        image: registry.example.com:5000/team/kafka-with-plugins:7
        imagePullPolicy: Always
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
            memory: 8Gi
          requests:
            cpu: 2
            memory: 8Gi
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
        - mountPath: /disks/disk-3
          name: disk-3
        - mountPath: /run/ballast
          name: secrets
        - mountPath: /tmp
          name: tmp
        - mountPath: /secrets/orders-tls
          name: secret-orders-tls
          readOnly: true
        - mountPath: /secrets/orders-keytab
          name: secret-orders-keytab
          readOnly: true
        - mountPath: /var/run/secrets/vault
          name: vault
          readOnly: true
        - mountPath: /opt/plugins
          name: plugins
      - image: registry.example.com/tools:1
        name: ship-logs
        resources:
          limits:
            memory: 16Mi
          requests:
            cpu: 10m
            memory: 16Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      initContainers:
      - image: registry.example.com/tools:1
        name: fetch-plugins
        resources:
          limits:
            memory: 16Mi
          requests:
            cpu: 10m
            memory: 16Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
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
        - --rack-label
        - topology.kubernetes.io/zone
        command:
        - ballast-agent
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        image: registry.example.com:5000/team/kafka-with-plugins:7
        imagePullPolicy: Always
        name: join
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: 2
            memory: 8Gi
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
        - mountPath: /disks/disk-3
          name: disk-3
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
      priorityClassName: important
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: kafka
      terminationGracePeriodSeconds: 300
      tolerations:
      - key: kafka
        operator: Exists
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: kafka
            app.kubernetes.io/instance: orders
            app.kubernetes.io/name: ballast
            ballast.dev/first-id: '20'
            ballast.dev/pool: large
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - emptyDir:
          medium: Memory
          sizeLimit: 8Mi
        name: secrets
      - emptyDir: {}
        name: tmp
      - configMap:
          name: orders
        name: cluster
      - configMap:
          name: orders-born
          optional: true
        name: born
      - name: pki
        secret:
          defaultMode: 288
          secretName: orders-nodes
      - name: secret-orders-tls
        secret:
          defaultMode: 288
          secretName: orders-tls
      - name: secret-orders-keytab
        secret:
          defaultMode: 288
          secretName: orders-keytab
      - name: vault
        projected:
          sources:
          - serviceAccountToken:
              audience: vault
              expirationSeconds: 600
              path: token
      - emptyDir: {}
        name: plugins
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
          storage: 4Ti
  - metadata:
      name: disk-3
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 4Ti
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    ballast.dev/budgets: 'true'
    ballast.dev/replicas: '5'
    ballast.dev/storage: 20Gi
    ballast.dev/values: 9a940a0893b1d5e058dce72ba119f4c8585bf8c73340e0ccbfbfac628bdea850
  labels:
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-zookeeper
  namespace: team-a
spec:
  ordinals:
    start: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/component: zookeeper
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: ballast
  serviceName: orders-zookeeper
  template:
    metadata:
      labels:
        app.kubernetes.io/component: zookeeper
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: ballast
        cost-center: orders
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: zookeeper
                  app.kubernetes.io/instance: orders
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
        image: registry.example.com/ballast/node:0.5.0-kafka-3.8.1
        imagePullPolicy: Always
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: probes
          periodSeconds: 10
          timeoutSeconds: 5
        name: zookeeper
        ports:
        - containerPort: 7443
          name: agent
        - containerPort: 2181
          name: clients
        - containerPort: 3888
          name: election
        - containerPort: 9404
          name: metrics
        - containerPort: 7080
          name: probes
        - containerPort: 2888
          name: quorum
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: probes
          periodSeconds: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 512Mi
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
      imagePullSecrets:
      - name: registry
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
        image: registry.example.com/ballast/node:0.5.0-kafka-3.8.1
        imagePullPolicy: Always
        name: join
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 512Mi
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
        disks: fast
        kubernetes.io/arch: amd64
      priorityClassName: important
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 300
      tolerations:
      - key: kafka
        operator: Exists
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: zookeeper
            app.kubernetes.io/instance: orders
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
          name: orders
        name: cluster
      - configMap:
          name: orders-born
          optional: true
        name: born
      - name: pki
        secret:
          defaultMode: 288
          secretName: orders-nodes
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
          storage: 20Gi
      storageClassName: fast
---
apiVersion: gateway.networking.k8s.io/v1alpha2
kind: TLSRoute
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-routed
  namespace: team-a
spec:
  hostnames:
  - routed.example.com
  parentRefs:
  - name: gateway
  rules:
  - backendRefs:
    - name: orders-kafka-routed
      port: 9097
---
apiVersion: gateway.networking.k8s.io/v1alpha2
kind: TLSRoute
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-routed-0
  namespace: team-a
spec:
  hostnames:
  - routed-0.example.com
  parentRefs:
  - name: gateway
  rules:
  - backendRefs:
    - name: orders-kafka-routed-0
      port: 9097
---
apiVersion: gateway.networking.k8s.io/v1alpha2
kind: TLSRoute
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-routed-1
  namespace: team-a
spec:
  hostnames:
  - routed-1.example.com
  parentRefs:
  - name: gateway
  rules:
  - backendRefs:
    - name: orders-kafka-routed-1
      port: 9097
---
apiVersion: gateway.networking.k8s.io/v1alpha2
kind: TLSRoute
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-routed-20
  namespace: team-a
spec:
  hostnames:
  - routed-20.example.com
  parentRefs:
  - name: gateway
  rules:
  - backendRefs:
    - name: orders-kafka-routed-20
      port: 9097
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-version.team-a
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: team-a
    resourceRules:
    - apiGroups:
      - apps
      apiVersions:
      - v1
      operations:
      - UPDATE
      resourceNames:
      - orders-kafka
      - orders-controller
      - orders-kafka-large
      resources:
      - statefulsets
  paramKind:
    apiVersion: v1
    kind: ConfigMap
  validations:
  - expression: '!oldObject.spec.template.spec.containers.exists(old, old.image.contains('':0.6.0-kafka-'')) || !object.spec.template.spec.containers.exists(c,
      c.image.matches('':0[.][0-4][.][^/]*-kafka-''))'
    message: Ballast goes back only one release at a time, so roll back to 0.5.0 first; to go further at your own risk, first
      upgrade with admissionPolicy.enabled=false
  - expression: variables.versions.all(v, v == '' || v >= variables.oldest)
    messageExpression: '''the data of this cluster needs Kafka '' + variables.oldest + '' or later; run helm upgrade with
      -f and your current values'''
  variables:
  - expression: 'has(params.data) && ''oldest-kafka'' in params.data ? params.data[''oldest-kafka''] : ''0.0'''
    name: oldest
  - expression: object.spec.template.spec.containers .filter(c, !oldObject.spec.template.spec.containers.exists(old, old.image
      == c.image)) .map(c, c.image.find('-kafka-[0-9][.][0-9][.]').find('[0-9][.][0-9]'))
    name: versions
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: kafka
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: ballast
    app.kubernetes.io/version: 0.6.0
    cost-center: orders
    helm.sh/chart: ballast-0.6.0
  name: orders-kafka-version.team-a
spec:
  paramRef:
    name: orders-born
    namespace: team-a
    parameterNotFoundAction: Allow
  policyName: orders-kafka-version.team-a
  validationActions:
  - Deny
