#!/usr/bin/env python3
"""Wrong values are refused by name, and the document made of right ones is one that agents take.

check_values.py BALLAST-AGENT
"""
import pathlib
import re
import subprocess
import sys
import tempfile

import chart

LISTENER = "kafka.listeners[0].name=a,kafka.listeners[0].port=9094,kafka.listeners[0].type=internal,kafka.listeners[0].tls=true"
AUTHENTICATION = LISTENER + ",kafka.listeners[0].authentication"
# What Kerberos and OAuth listeners require.
PROVIDERS = ("kerberos.realm=EXAMPLE.ORG,kerberos.keytab=/secrets/keytab,"
             "oauth.issuer=https://login.invalid,oauth.keys=https://login.invalid/keys,oauth.audience=kafka")

OWN_BROKER = LISTENER.replace("internal", "clusterip") + ",kafka.listeners[0].brokers[0].id=0,kafka.listeners[0].brokers[0]."
POOL = "kafka.pools[0].name=large,kafka.pools[0].replicas=3,kafka.pools[0].storage.size=1Gi,kafka.pools[0].firstId="

# Spellings that cluster.yaml accepts.
ACCEPTED = [
    POOL + "20,kafka.replicas=0,kafka.version=3.9.2",
    "security=open",
    "metrics.web.secret=metrics-web,networkPolicy.metrics[0].podSelector.matchLabels.app=prometheus",
    "security=strict",
    "security=strict,kafka.version=3.9.2",
    "kafka.version=3.9.2,kafka.jvm.heap=1.5Gi,kafka.resources.limits.memory=2.5Gi,zookeeper.jvm.heap=0.25g",
    "kafka.version=4.4.0,controllers.replicas=3,controllers.jvm.heap=0.5G",
    *(f"{AUTHENTICATION}={name}" for name in ("none", "mtls", "tls", "scram-sha-256", "SCRAM-SHA-512", "Scram-Sha-512")),
    *(f"{AUTHENTICATION}={names}" for names in ("PLAIN", "{scram-sha-512,plain}")),
    *(f"{AUTHENTICATION}={name},{PROVIDERS}" for name in ("kerberos", "GSSAPI", "oauth", "OAUTHBEARER")),
    *(f"{AUTHENTICATION}.type={name}" for name in ("tls", "scram-sha-512")),
]

# (a wrong setting, words of the message)
REFUSED = [
    ("kafka.replica=3", "'/kafka': additional properties 'replica' not allowed"),
    ("kafak.replicas=3", "additional properties 'kafak' not allowed"),
    ("kafka.storage.sise=3", "'/kafka/storage': additional properties 'sise' not allowed"),
    ("kafka.jvm.home=/opt/java", "'/kafka/jvm': additional properties 'home' not allowed"),
    ("kafka.listeners[0].nodePort=1", "'/kafka/listeners/0'"),
    ("kafka.listeners[0].name=a,kafka.listeners[0].port=9094,kafka.listeners[0].type=nodeport", "missing property 'advertised'"),
    ("kafka.racks={a,b},kafka.rack.topologyKey=topology.kubernetes.io/zone", "kafka.racks and kafka.rack.topologyKey cannot both be set"),
    ("kafka.rack.topologykey=zone", "'/kafka/rack': additional properties 'topologykey' not allowed"),
    ("kafka.rack.topologyKey=a b", "'/kafka/rack/topologyKey'"),
    ("fullnameOverride=a,kafka.secrets[0]=a-user-credentials", "kafka.secrets must not contain a-user-credentials"),
    ("kafka.replicas=0", "kafka.replicas must be at least 1"),
    (POOL + "2", "the pool large cannot have the broker ID 2"),
    (POOL + "98", "the pool large cannot have the broker ID 100"),
    ("kafka.pools[0].name=large", "missing properties 'firstId', 'replicas', 'storage'"),
    ("kafka.replicas=three", "'/kafka/replicas': got string, want integer"),
    ("zookeeper.replicas=2", "'/zookeeper/replicas': value must be one of 0, 1, 3, 5, 7, 9"),
    ("kafka.version=", "For a new cluster, write `kafka: {version: 4.4.0}`"),
    ("kafka.version=null", "For an existing one, write the version that it runs, which is 3.9.2"),
    ("security=none", "'/security': value must be one of 'strict', 'open'"),
    ("security=strict,mirrors[0].name=old", "set `targetSecret: demo-user-mirror`"),
    ("kafka.version=5.0.0", "'/kafka/version'"),
    ("kafka.jvm.heap=big", "'/kafka/jvm/heap'"),
    ("kafka.jvm.heap=1.Gi", "'/kafka/jvm/heap'"),
    ("kafka.jvm.heap=1.1234567Gi", "'/kafka/jvm/heap'"),
    (AUTHENTICATION + "=DIGEST-MD5", "'/kafka/listeners/0/authentication': value must be one of 'none', 'mtls'"),
    (AUTHENTICATION + ".type=custom", "'/kafka/listeners/0/authentication/type': value must be one of 'none', 'mtls'"),
    (AUTHENTICATION + ".sasl=true", "missing property 'type'"),
    (f"{AUTHENTICATION}.type=oauth,{AUTHENTICATION}.clientId=a", "additional properties 'clientId' not allowed"),
    (LISTENER.replace("internal", "tlsroute") + ",kafka.listeners[0].advertised=b-{id}:443", "missing property 'parentRefs'"),
    ("kafka.storage.volumes[0].name=data,kafka.storage.volumes[0].size=1Gi", "'/kafka/storage/volumes/0/name'"),
    ("users[0].name=a,users[0].passwordSecret.key=b", "'/users/0/passwordSecret': missing property 'name'"),
    (f"{LISTENER},kafka.listeners[0].certificates=/secrets/public", "add that name to kafka.secrets"),
    (OWN_BROKER + "advertised=a:1", "broker 1 has no address on the listener a"),
    (OWN_BROKER + "nodePort=30001", "cannot have nodePort, which needs the type loadbalancer or nodeport"),
    (OWN_BROKER + "loadBalancerIP=here", "'/kafka/listeners/0/brokers/0/loadBalancerIP'"),
    (OWN_BROKER + "advertised=a:1,kafka.listeners[0].brokers[1].id=0", "two entries for one broker"),
    ("users[0].name=a,users[0].secret.name=b", "missing property 'namespace'"),
    ("users[0].name=a,users[0].authentication=external,users[0].secret.name=b,users[0].secret.namespace=c", "a is external"),
    ("metrics.rules.kafka.configMap=a", "missing property 'key'"),
    ("kafka.storage.labels.a=b c", "'/kafka/storage/labels/a'"),
    ("kafka.storage.size=10", "'/kafka/storage/size'"),
    ("kafka.config.a.b=3", "'/kafka/config/a'"),
    ("logging.level=LOUD", "'/logging/level': value must be one of"),
    ("image.pullPolicy=Sometimes", "'/image/pullPolicy'"),
    ("image.tag=a b", "'/image/tag'"),
    ("metrics.web.secret=a,metrics.serviceMonitor.enabled=true", "has no credentials for metrics.web"),
    ("metrics.serviceMonitor.enable=true", "'/metrics/serviceMonitor'"),
    ("fullnameOverride=Demo", "'Demo' is not a valid cluster name: the release name or fullnameOverride must have 1 to 40"),
    ("fullnameOverride=" + "a" * 41, "is not a valid cluster name"),
]


def check_refusals():
    for setting, words in REFUSED:
        result = chart.helm("template", "--set", setting)
        if result.returncode == 0:
            yield f"taken: {setting}"
        elif words not in result.stderr:
            yield f"refused without {words!r}: {setting}\n{result.stderr}"


def check_document(agent, *options):
    """As the agents of these images read it."""
    files = next(item for item in chart.render(*options).values()
                 if item["kind"] == "ConfigMap" and "cluster.yaml" in item["data"])["data"]
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as document:
        document.write(files["cluster.yaml"])
        document.flush()
        result = subprocess.run([agent, "check", "--document", document.name], capture_output=True, text=True, check=False)
    if result.returncode:
        yield f"{result.stdout}{result.stderr}{files['cluster.yaml']}"


def check_constants():
    """What the chart repeats of the sources."""
    ports = set(re.findall(r"= (\d+);", (chart.ROOT / "common/cluster/ports.hpp").read_text()))
    names = (chart.CHART / "templates/_names.tpl").read_text()
    for port in re.findall(r'" (\d{4,5})\b', names):
        if port not in ports:
            yield f"_names.tpl: port {port} is not in common/cluster/ports.hpp"
    default = re.search(r"KAFKA_DEFAULT=(\S+)", (chart.ROOT / "common/scripts/kafka.sh").read_text())[1]
    if f'"ballast.default_kafka" }}}}{default}{{{{' not in (chart.CHART / "templates/_existing.tpl").read_text():
        yield f"_existing.tpl: the default is not Kafka {default}, which images/build has"


def check_mode_is_left_to_coordinator():
    """Rendered manifests must not change the security of the cluster that they are applied to."""
    for version in ("3.9.2", "4.4.0"):
        objects = chart.render("--set", f"kafka.version={version}")
        document = objects["ConfigMap/demo"]["data"]["cluster.yaml"]
        if found := re.findall(r"(?m)^ *(security|tls|authorization|listeners|users):", document):
            yield f"the default values give Kafka {version} the keys {found}"
        if "demo-user-admin" not in str(objects["Role/demo-coordinator"]):
            yield "the coordinator cannot write the administrator's Secret"


def check_secrets_and_pruning():
    listener = LISTENER.replace("internal", "clusterip") + ",kafka.listeners[0].advertised=b{id}:9094,kafka.listeners[0]."
    objects = chart.render("--set", "kafka.secrets={tls-kafka-0,kafka.example.org-tls}",
                           "--set", listener + "certificates=/secrets/tls-{node}",
                           "--set", listener + r"annotations.argocd\.argoproj\.io/sync-options=Replace=true")
    volumes = objects["StatefulSet/demo-kafka"]["spec"]["template"]["spec"]["volumes"]
    names = {one["secret"]["secretName"]: one["name"] for one in volumes if "secret" in one}
    if names["tls-kafka-0"] != "secret-tls-kafka-0" or "." in names["kafka.example.org-tls"]:
        yield f"the volumes of Secrets have changed or invalid names: {names}"
    if "Replace=true,Prune=false" not in str(objects["Service/demo-kafka-a-0"]):
        yield "Argo CD would prune a broker's Service that has other sync options"


def main():
    lint = chart.helm("lint", "--strict", version="")
    problems = [lint.stdout + lint.stderr] if lint.returncode else []
    problems += check_refusals()
    problems += check_constants()
    problems += check_secrets_and_pruning()
    problems += check_mode_is_left_to_coordinator()
    problems += check_document(sys.argv[1])
    problems += check_document(sys.argv[1], "--set", "kafka.racks={a,b}")
    problems += check_document(sys.argv[1], "--values", chart.ALL_OPTIONS)
    for setting in ACCEPTED:
        problems += check_document(sys.argv[1], "--set", setting)
    print("\n".join(problems))
    return 1 if problems else 0


sys.exit(main())
