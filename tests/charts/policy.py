"""The rules. Each takes {"Kind/name": object} and yields (key, what is wrong)."""
import re

# Kubernetes' Pod Security Standards, level restricted.
VOLUMES = {"configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret"}
# What only the coordinator has: a token for the API server.
TRUSTED = "coordinator"
# The coordinator makes them itself.
MADE_LATER = ("-nodes", "-born")


def pods(objects):
    """(key, labels, spec, names of claimed volumes)"""
    for key, item in objects.items():
        if item["kind"] == "Pod":
            yield key, item["metadata"]["labels"], item["spec"], set()
        elif item["kind"] in ("Deployment", "StatefulSet", "DaemonSet", "Job"):
            template = item["spec"]["template"]
            claims = {claim["metadata"]["name"] for claim in item["spec"].get("volumeClaimTemplates", [])}
            yield key, template["metadata"]["labels"], template["spec"], claims


def containers(spec):
    return spec.get("initContainers", []) + spec["containers"]


def matches(selector, labels):
    """Of a Service, or with matchLabels and matchExpressions."""
    if not {"matchLabels", "matchExpressions"} & set(selector):
        selector = {"matchLabels": selector}
    wanted = selector.get("matchLabels", {}).items()
    return wanted <= labels.items() and all(
        each["operator"] == "In" and labels.get(each["key"]) in each["values"]
        for each in selector.get("matchExpressions", []))


def restricted_pods(objects):
    for key, _, spec, _ in pods(objects):
        context = spec["securityContext"]
        if not context.get("runAsNonRoot") or context.get("runAsUser") == 0:
            yield key, "may run as root"
        if context.get("seccompProfile", {}).get("type") not in ("RuntimeDefault", "Localhost"):
            yield key, "no seccomp profile"
        yield from ((key, f"{name} is set") for name in ("hostNetwork", "hostPID", "hostIPC") if spec.get(name))
        for volume in spec.get("volumes", []):
            yield from ((key, f"a volume of type {kind}") for kind in set(volume) - {"name"} - VOLUMES)


def restricted_containers(objects):
    for key, _, spec, _ in pods(objects):
        for container in containers(spec):
            context = container["securityContext"]
            capabilities = context.get("capabilities", {})
            if context.get("allowPrivilegeEscalation") is not False or context.get("privileged"):
                yield key, f"{container['name']} may get more rights"
            if capabilities.get("drop") != ["ALL"] or capabilities.get("add"):
                yield key, f"{container['name']} has capabilities"
            if not context.get("readOnlyRootFilesystem"):
                yield key, f"{container['name']} may write to its image"
            if any("hostPort" in port for port in container.get("ports", [])):
                yield key, f"{container['name']} has a port of its machine"


def bounded(objects):
    for key, _, spec, _ in pods(objects):
        for container in containers(spec):
            resources = container["resources"]
            if not {"cpu", "memory"} <= set(resources.get("requests", {})) or "memory" not in resources.get("limits", {}):
                yield key, f"{container['name']} does not say what it needs"


def exact_images(objects):
    for key, _, spec, _ in pods(objects):
        for container in containers(spec):
            tag = re.search(r"(?:@sha256:[0-9a-f]{64}|:([\w.-]+))$", container["image"])
            if not tag or tag[1] == "latest":
                yield key, f"the image {container['image']} may be another one tomorrow"


def no_tokens(objects):
    for key, labels, spec, _ in pods(objects):
        if labels["app.kubernetes.io/component"] != TRUSTED and spec.get("automountServiceAccountToken") is not False:
            yield key, "has a token for the API server"


def no_user_credentials(objects):
    """Only the coordinator reads them, and it does so through the API server."""
    for key, _, spec, _ in pods(objects):
        for volume in spec.get("volumes", []):
            if volume.get("secret", {}).get("secretName", "").endswith("-user-credentials"):
                yield key, "mounts the credentials of users"


def volumes_exist(objects):
    for key, _, spec, claims in pods(objects):
        there = {volume["name"] for volume in spec.get("volumes", [])} | claims
        mounted = {mount["name"] for container in containers(spec) for mount in container.get("volumeMounts", [])}
        yield from ((key, f"mounts {name}, which is no volume") for name in mounted - there)
        yield from ((key, f"nobody mounts {name}") for name in there - mounted)
        for volume in spec.get("volumes", []):
            if volume["name"].startswith(("secret-", "metrics-rules-")):
                continue  # of `kafka.secrets` and `metrics.rules`, which others make
            for kind, name in (("ConfigMap", volume.get("configMap", {}).get("name")),
                               ("Secret", volume.get("secret", {}).get("secretName"))):
                if name and f"{kind}/{name}" not in objects and not name.endswith(MADE_LATER):
                    yield key, f"there is no {kind} {name}"


def selectors_match(objects):
    """Of workloads their own pods, of all others the pods of some workload."""
    labels = {key: {**labels, "statefulset.kubernetes.io/pod-name": None} for key, labels, _, _ in pods(objects)}
    for key, item in objects.items():
        selector = item.get("spec", {}).get("selector") or item.get("spec", {}).get("podSelector")
        if not selector or item["kind"] == "ServiceMonitor":
            continue
        # They protect the dedicated controllers that outlive a rollback to combined mode.
        if key.endswith("-controller") and f"StatefulSet/{item['metadata']['name']}" not in objects:
            continue
        pod = selector.get("statefulset.kubernetes.io/pod-name")
        if pod:
            if f"StatefulSet/{pod.rpartition('-')[0]}" not in objects:
                yield key, f"there is no pod {pod}"
        elif not any(matches(selector, each) for owner, each in labels.items()
                     if key not in labels or owner == key):
            yield key, "selects no pod"


def ports_exist(objects):
    """Ports of probes and Services that go by name."""
    for key, labels, spec, _ in pods(objects):
        names = {port["name"] for container in containers(spec) for port in container.get("ports", [])}
        wanted = {container[probe]["httpGet"]["port"] for container in containers(spec)
                  for probe in ("startupProbe", "livenessProbe", "readinessProbe") if "httpGet" in container.get(probe, {})}
        for item in objects.values():
            if item["kind"] == "Service" and "selector" in item["spec"] and matches(item["spec"]["selector"], labels):
                wanted |= {port.get("targetPort", port["port"]) for port in item["spec"]["ports"]}
        yield from ((key, f"has no port {name}") for name in wanted - names if isinstance(name, str))


def is_everywhere(item):
    """Of no namespace."""
    return item["kind"].startswith(("ClusterRole", "ValidatingAdmissionPolicy"))


def few_rights_everywhere(objects):
    """To see the machines, and only where their labels are the brokers' racks."""
    wanted = any("--rack-label" in container.get("args", [])
                 for _, labels, spec, _ in pods(objects) if labels["app.kubernetes.io/component"] == TRUSTED
                 for container in spec["containers"])
    for key, item in objects.items():
        rules = item.get("rules", [])
        if is_everywhere(item) and (
                not wanted or rules not in ([], [{"apiGroups": [""], "resources": ["nodes"], "verbs": ["get"]}])):
            yield key, "has rights in other namespaces"


def few_rights(objects):
    changes = {"get", "update", "patch", "delete"}
    for key, item in objects.items():
        for rule in item.get("rules", []):
            resources, verbs = set(rule["resources"]), set(rule["verbs"])
            if "*" in resources | verbs | set(rule["apiGroups"]):
                yield key, "a right to everything"
            if resources & {"pods/exec", "pods/attach", "pods/portforward", "pods/ephemeralcontainers"}:
                yield key, "a right to enter pods"
            if "secrets" in resources and verbs & {"list", "watch"}:
                yield key, "a right to read all secrets"
            if resources & {"secrets", "configmaps", "statefulsets/scale"} and verbs & changes and not rule.get("resourceNames"):
                yield key, f"a right to others' {', '.join(sorted(resources))}"


def rights_are_given(objects):
    for key, item in objects.items():
        if item["kind"] not in ("RoleBinding", "ClusterRoleBinding"):
            continue
        for name in [item["roleRef"], *item["subjects"]]:
            if f"{name['kind']}/{name['name']}" not in objects:
                yield key, f"there is no {name['kind']} {name['name']}"


def calm_sets(objects):
    """Nothing but the coordinator stops a node."""
    for key, item in objects.items():
        if item["kind"] == "StatefulSet":
            if "replicas" in item["spec"]:
                yield key, "a smaller number would delete pods at once"
            if item["spec"]["updateStrategy"] != {"type": "OnDelete"}:
                yield key, "an upgrade would restart pods by itself"


def own_names(objects):
    """Several clusters share a namespace, and `kubectl apply -n` must not move a part of one."""
    cluster = next(item["metadata"]["labels"]["app.kubernetes.io/instance"] for item in objects.values())
    namespace = next(item["metadata"]["namespace"] for item in objects.values() if item["kind"] == "ServiceAccount")
    for key, item in objects.items():
        if not re.fullmatch(rf"{cluster}(-.+)?", item["metadata"]["name"]):
            yield key, "another cluster may have this name, too"
        if not is_everywhere(item) and not item["metadata"].get("namespace"):
            yield key, "no namespace"
        if is_everywhere(item) and not item["metadata"]["name"].endswith(f".{namespace}"):
            yield key, "a cluster in another namespace may have this name, too"
        if set(item["metadata"].get("annotations", {}).get("helm.sh/hook", "test").split(",")) != {"test"}:
            yield key, "a hook, which Argo CD and kubectl do not run as Helm does"


RULES = [restricted_pods, restricted_containers, bounded, exact_images, no_tokens, no_user_credentials, volumes_exist,
         selectors_match, ports_exist, few_rights, few_rights_everywhere, rights_are_given, calm_sets, own_names]
