# A step of install_test.sh: what the chart renders beside the remains of an earlier release. No pod starts.
# shellcheck shell=bash disable=SC2154,SC2317  # release.sh sets $work, and calls the steps by name.

renders() { # [OPTION...]
  in_node "$helm" install demo "$chart" --namespace remains --dry-run=server "$@"
}

# remains NAME CONFIGURATION replaces the ConfigMap.
remains() {
  kube -n remains create configmap "$1" --from-literal "cluster.yaml=$2" --dry-run=client -o yaml | kube -n remains apply -f - >/dev/null
}

lookups() {
  local helm secret=(--set 'kafka.config.plugin\.api\.password=literal')
  for helm in helm helm3; do
    kube create namespace remains >/dev/null
    check "$helm: a new release gets Kafka 4.4" prints 'Pods: 3 Kafka 4.4.0, 1 coordinator' renders
    check "or ZooKeeper with one value" prints '3 Kafka 3.9.2, 3 ZooKeeper' renders --set kafka.version=3.9.2
    check "its own image needs a version" fails_with 'in your own image' renders --set kafka.image=own/kafka:1
    check "a literal secret is refused" fails_with 'plugin.api.password is a literal secret' renders "${secret[@]}"
    # shellcheck disable=SC2016  # This is Kafka's syntax.
    check "but not a reference" renders --set-json 'kafka.config={"plugin.api.password": "${dir:/secrets/a:b}"}'
    check "a mirror needs a login" fails_with targetSecret renders --set 'mirrors[0].name=old'

    kube -n remains create -f - >/dev/null <<<'{"apiVersion": "v1", "kind": "PersistentVolumeClaim",
      "metadata": {"name": "data-demo-kafka-0", "labels": {"app.kubernetes.io/name": "ballast", "app.kubernetes.io/instance": "demo"}},
      "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}'
    check "a kept volume alone needs a version" fails_with 'nothing records which Kafka wrote' renders
    remains demo-born '{kafka: {version: 3.8.1, config: {plugin.api.password: hidden}}, zookeeper: {replicas: 3}}'
    check "a kept cluster keeps its version and ZooKeeper" prints '3 Kafka 3.8.1, 3 ZooKeeper' renders
    check "its literal secret is only a warning" prints 'WARNING: plugin.api.password' renders "${secret[@]}"
    check "its mirror needs no login" lacks 'need TLS' renders --set 'mirrors[0].name=old'
    remains demo-born '{kafka: {version: 3.9.2}, zookeeper: {replicas: 0}}'
    check "a KRaft cluster does not get ZooKeeper" fails_with 'runs in KRaft mode' renders
    remains demo-born '{security: strict, kafka: {version: 4.2.2}, zookeeper: {replicas: 0}}'
    check "an older Kafka 4 stays" prints 'image: ballast/node:.*-kafka-4.2.2$' renders
    remains demo '{kafka: {version: 4.2.2}}'
    check "values that lose their version are refused" fails_with 'previous values set kafka.version to 4.2.2' renders
    kube delete namespace remains >/dev/null
  done
}
