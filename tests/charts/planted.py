"""One violation for each thing that a rule may say."""

SET = "StatefulSet/orders-kafka"
POD = "spec.template.spec"
ROLE = "Role/orders-coordinator"
EVERYWHERE = "ClusterRole/orders-coordinator.default"

# (object, where in it, the wrong value, words of what the rule says); a value of None: it is gone
VIOLATIONS = [
    (SET, f"{POD}.securityContext.runAsNonRoot", None, "may run as root"),
    (SET, f"{POD}.securityContext.runAsUser", 0, "may run as root"),
    (SET, f"{POD}.securityContext.seccompProfile", None, "no seccomp profile"),
    (SET, f"{POD}.hostNetwork", True, "hostNetwork is set"),
    (SET, f"{POD}.volumes.0", {"name": "secrets", "hostPath": {"path": "/"}}, "of type hostPath"),
    (SET, f"{POD}.initContainers.1.securityContext.allowPrivilegeEscalation", None, "join may get more rights"),
    (SET, f"{POD}.containers.0.securityContext.privileged", True, "kafka may get more rights"),
    (SET, f"{POD}.containers.0.securityContext.capabilities.add", ["SYS_ADMIN"], "has capabilities"),
    (SET, f"{POD}.containers.0.securityContext.readOnlyRootFilesystem", False, "may write to its image"),
    (SET, f"{POD}.containers.0.ports.0.hostPort", 9092, "has a port of its machine"),
    (SET, f"{POD}.containers.0.resources.limits", {}, "does not say what it needs"),
    (SET, f"{POD}.containers.0.image", "registry:5000/kafka", "may be another one tomorrow"),
    (SET, f"{POD}.containers.0.image", "kafka:latest", "may be another one tomorrow"),
    (SET, f"{POD}.automountServiceAccountToken", None, "has a token"),
    (SET, f"{POD}.volumes.0.name", "other", "mounts secrets, which is no volume"),
    (SET, f"{POD}.volumes.0.name", "other", "nobody mounts other"),
    (SET, f"{POD}.volumes.4.secret.secretName", "orders-user-credentials", "mounts the credentials of users"),
    (SET, f"{POD}.volumes.2.configMap.name", "other", "there is no ConfigMap other"),
    (SET, "spec.selector.matchLabels.app", "kafka", "selects no pod"),
    ("PodDisruptionBudget/orders-kafka", "spec.selector.matchLabels.app", "kafka", "selects no pod"),
    ("NetworkPolicy/orders-kafka", "spec.podSelector.matchLabels.app", "kafka", "selects no pod"),
    ("Service/orders-kafka-external-0", "spec.selector", {"statefulset.kubernetes.io/pod-name": "kafka-0"}, "no pod kafka-0"),
    ("Service/orders-kafka", "spec.ports.0.targetPort", "api", "has no port api"),
    (SET, f"{POD}.containers.0.readinessProbe.httpGet.port", "health", "has no port health"),
    (ROLE, "kind", "ClusterRole", "rights in other namespaces"),
    (EVERYWHERE, "rules.0.verbs", ["get", "list"], "rights in other namespaces"),
    (EVERYWHERE, "rules.0.resources", ["nodes", "secrets"], "rights in other namespaces"),
    (EVERYWHERE, "metadata.name", "orders-coordinator", "in another namespace may have this name"),
    ("Deployment/orders-coordinator", f"{POD}.containers.0.args", ["run"], "rights in other namespaces"),
    (ROLE, "rules.0.verbs", ["*"], "a right to everything"),
    (ROLE, "rules.0.resources", ["pods/exec"], "a right to enter pods"),
    (ROLE, "rules.1.verbs", ["get", "list"], "a right to read all secrets"),
    (ROLE, "rules.1.resourceNames", None, "a right to others' secrets"),
    ("RoleBinding/orders-coordinator", "roleRef.name", "admin", "there is no Role admin"),
    (SET, "spec.replicas", 3, "would delete pods at once"),
    (SET, "spec.updateStrategy.type", "RollingUpdate", "would restart pods by itself"),
    (SET, "metadata.name", "kafka", "another cluster may have this name"),
    (SET, "metadata.namespace", None, "no namespace"),
    ("ConfigMap/orders", "metadata.annotations", {"helm.sh/hook": "pre-install"}, "a hook"),
]


def plant(objects, key, path, value):
    *above, last = path.split(".")
    place = objects[key]
    for word in above:
        place = place[int(word) if isinstance(place, list) else word]
    if isinstance(place, list):
        place[int(last)] = value
    elif value is None:
        del place[last]
    else:
        place[last] = value
