#!/usr/bin/env python3
"""An upgrade keeps the addresses that brokers still advertise, or is refused.

Helm's lookups go to a stub of the API server, which has the Services of the earlier values.
"""

import http.server
import json
import sys
import tempfile
import threading

import chart
import yaml

NODE_PORT = {
    "name": "out",
    "port": 9094,
    "type": "nodeport",
    "advertised": "node:32090+{id}",
    "bootstrap": "node:32089",
}
MOVED = NODE_PORT | {"advertised": "node:32190+{id}", "bootstrap": "node:32189"}
FORWARDED = NODE_PORT | {
    "advertised": "gateway:9094+{id}",
    "brokers": [{"id": n, "nodePort": 32100 + n} for n in range(3)],
}
HOST_NAME = "external-dns.alpha.kubernetes.io/hostname"
BALANCER = {
    "name": "out",
    "port": 9094,
    "type": "loadbalancer",
    "advertised": "b{id}:443",
    "annotations": {HOST_NAME: "b{id}"},
}
FIXED = {
    "name": "out",
    "port": 9094,
    "type": "loadbalancer",
    "brokers": [
        {"id": n, "advertised": f"192.0.2.{n + 1}:443", "loadBalancerIP": f"192.0.2.{n + 1}"}
        for n in range(3)
    ],
}
CLUSTER_IP = {"name": "out", "port": 9094, "type": "clusterip", "advertised": "b{id}:443"}
ROUTED = CLUSTER_IP | {"type": "tlsroute", "tls": True, "parentRefs": [{"name": "gateway"}]}
INTERNAL = {"name": "out", "port": 9094, "type": "internal"}
LOGIN = {"tls": True, "authentication": "scram-sha-512"}
BROKER, BOOTSTRAP = "Service/demo-kafka-out-0", "Service/demo-kafka-out"

# (the accepted listener, the new one, the ports of broker 0 as "name port nodePort>targetPort")
KEPT = [
    (NODE_PORT, NODE_PORT, ["out 32090 32090>9094"]),
    (NODE_PORT, NODE_PORT | {"advertised": "other:32090+{id}"}, ["out 32090 32090>9094"]),
    (NODE_PORT, MOVED, ["out 32190 32190>9094", "was-32090-9094 32090 32090>9094"]),
    (NODE_PORT, MOVED | {"port": 9095}, ["out 32190 32190>9095", "was-32090-9094 32090 32090>9094"]),
    (NODE_PORT, BALANCER, ["out 443 ->9094", "was-32090-9094 32090 32090>9094"]),
    (NODE_PORT, INTERNAL, ["out 32090 32090>9094"]),
    (FORWARDED, MOVED, ["out 32190 32190>9094", "was-9094-9094 32100 32100>9094"]),
    (
        FORWARDED,
        FORWARDED | {"brokers": [{"id": n, "nodePort": 32200 + n} for n in range(3)]},
        ["out 32200 32200>9094"],
    ),
    (INTERNAL, BALANCER, ["out 443 ->9094"]),
    (INTERNAL, BALANCER | LOGIN | {"port": 9095}, ["out 443 ->9095"]),
    (INTERNAL | LOGIN, BALANCER | LOGIN, ["out 443 ->9094"]),
    (BALANCER, BALANCER | {"advertised": "b{id}:8443"}, ["out 8443 ->9094", "was-443-9094 443 ->9094"]),
    (
        BALANCER,
        BALANCER | {"advertised": "c{id}:443", "annotations": {HOST_NAME: "b{id},c{id}"}},
        ["out 443 ->9094"],
    ),
    (CLUSTER_IP, CLUSTER_IP | {"port": 9095}, ["out 9095 ->9095", "was-443-9094 9094 ->9094"]),
    (CLUSTER_IP, NODE_PORT, ["out 9094 32090>9094"]),
    (CLUSTER_IP, BALANCER, ["out 443 ->9094", "was-443-9094 9094 ->9094"]),
    (ROUTED, ROUTED | {"advertised": "b{id}:8443"}, ["out 9094 ->9094"]),
]

# (the accepted listener, the new one, words of the message)
REFUSED = [
    (
        NODE_PORT,
        NODE_PORT | {"port": 9095},
        "would lead to the port 9095 while the brokers still listen on 9094",
    ),
    (BALANCER, BALANCER | {"port": 9095}, "b0:443 would lead to the port 9095"),
    (NODE_PORT, NODE_PORT | {"advertised": "node:32091+{id}"}, "demo-kafka-out-1 still serves it"),
    (NODE_PORT, NODE_PORT | {"name": "renamed"}, "demo-kafka-out still serves it"),
    (NODE_PORT, CLUSTER_IP, "the type clusterip would give up node:32090"),
    (BALANCER, CLUSTER_IP, "the type clusterip would give up b0:443"),
    (BALANCER, NODE_PORT, "the type nodeport would give up b0:443"),
    (
        BALANCER,
        BALANCER | {"advertised": "c{id}:443", "annotations": {HOST_NAME: "c{id}"}},
        "would give up b0 while",
    ),
    (FIXED, json.loads(json.dumps(FIXED).replace("192.0.2.", "192.0.2.1")), "would give up 192.0.2.1 while"),
    (ROUTED, ROUTED | {"advertised": "c{id}:443"}, "its TLSRoute would stop serving b0:443"),
    (ROUTED, ROUTED | {"port": 9095}, "its TLSRoute would stop serving b0:443"),
    (INTERNAL, BALANCER | LOGIN, "would admit external clients without a login"),
    (INTERNAL, NODE_PORT | LOGIN | {"name": "next"}, "the internal listener out still has the port 9094"),
]

KINDS = {
    "v1": ["Service", "ConfigMap", "Pod", "ServiceAccount"],
    "apps/v1": ["StatefulSet", "Deployment"],
    "policy/v1": ["PodDisruptionBudget"],
    "rbac.authorization.k8s.io/v1": ["Role", "RoleBinding"],
    "networking.k8s.io/v1": ["NetworkPolicy"],
    "gateway.networking.k8s.io/v1alpha2": ["TLSRoute"],
}


def discovery():
    answers = {
        "/version": {"major": "1", "minor": "34", "gitVersion": "v1.34.0"},
        "/api": {"kind": "APIVersions", "versions": ["v1"]},
        "/apis": {"kind": "APIGroupList", "groups": []},
    }
    for path, kinds in KINDS.items():
        group, _, version = path.rpartition("/")
        if group:
            answers["/apis"]["groups"].append(
                {"name": group, "versions": [{"groupVersion": path, "version": version}]}
            )
        answers[f"/apis/{path}" if group else "/api/v1"] = {
            "kind": "APIResourceList",
            "groupVersion": path,
            "resources": [
                {"name": kind.lower() + "s", "kind": kind, "namespaced": True, "verbs": ["get", "list"]}
                for kind in kinds
            ],
        }
    return answers


class ApiServer(http.server.BaseHTTPRequestHandler):
    answers = discovery()

    def do_GET(self):
        answer = self.answers.get(self.path.partition("?")[0])
        self.send_response(200 if answer else 404)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(
            json.dumps(
                answer or {"kind": "Status", "apiVersion": "v1", "reason": "NotFound", "code": 404}
            ).encode()
        )

    def log_message(self, *_):
        pass


class Cluster:
    """It runs with one listener, whatever the upgrades write into its Services."""

    def __init__(self, kubeconfig, listener):
        self.kubeconfig = kubeconfig
        self.objects = chart.render(*self.values([listener]))
        self.accepted = self.objects["ConfigMap/demo"]

    @staticmethod
    def values(listeners):
        return (
            "--set",
            "security=open,statusHook=never",
            "--set-json",
            "kafka.listeners=" + json.dumps(listeners),
        )

    def options(self, listeners):
        services = [item for item in self.objects.values() if item["kind"] == "Service"]
        for service in services:
            if "ballast.dev/listener-type" in service["metadata"]["labels"]:
                service["metadata"].setdefault("annotations", {})["ballast.dev/in-use"] = "true"
        folder = "/api/v1/namespaces/default/"
        ApiServer.answers[folder + "services"] = {
            "apiVersion": "v1",
            "kind": "ServiceList",
            "items": services,
        }
        ApiServer.answers[folder + "configmaps/demo-born"] = self.accepted
        return (
            *self.values(listeners),
            "--dry-run=server",
            "--disable-openapi-validation",
            "--kubeconfig",
            self.kubeconfig,
        )

    def upgrade(self, *listeners):
        self.objects = chart.render(*self.options(listeners))
        return self

    def ports(self, key=BROKER):
        return [
            f"{port['name']} {port['port']} {port.get('nodePort', '-')}>"
            f"{port.get('targetPort', port['port'])}"
            for port in self.objects[key]["spec"]["ports"]
        ]


def differs(what, found, wanted):
    if found != wanted:
        yield f"{what}: {found} instead of {wanted}"


def check_changes(kubeconfig):
    for before, after, ports in KEPT:
        cluster = Cluster(kubeconfig, before)
        yield from differs(f"from {before} to {after}", cluster.upgrade(after).ports(), ports)
        cluster.upgrade(before)  # A revert is never refused.
    for before, after, words in REFUSED:
        result = chart.helm("template", *Cluster(kubeconfig, before).options([after]))
        if result.returncode == 0 or words not in result.stderr:
            yield f"not refused with {words!r}: from {before} to {after}\n{result.stderr}"


def check_waiting_change(kubeconfig):
    cluster = Cluster(kubeconfig, NODE_PORT).upgrade(MOVED).upgrade(MOVED)
    yield from differs(
        "the same values again", cluster.ports(), ["out 32190 32190>9094", "was-32090-9094 32090 32090>9094"]
    )
    yield from differs(
        "the bootstrap Service",
        cluster.ports(BOOTSTRAP),
        ["out 32189 32189>9094", "was-32089-9094 9094 32089>9094"],
    )
    cluster.upgrade(NODE_PORT)
    yield from differs(
        "a revert", cluster.ports(), ["out 32090 32090>9094", "was-32190-9094 32190 32190>9094"]
    )
    yield from differs(
        "its bootstrap Service",
        cluster.ports(BOOTSTRAP),
        ["out 9094 32089>9094", "was-32189-9094 32189 32189>9094"],
    )


def check_released_services(kubeconfig):
    """Those of 0.4.0 name no address, and have the listener's port."""
    for after, ports in (
        (NODE_PORT, ["out 9094 32090>9094"]),
        (MOVED, ["out 32190 32190>9094", "was-32090-9094 9094 32090>9094"]),
    ):
        cluster = Cluster(kubeconfig, NODE_PORT)
        del cluster.objects[BROKER]["metadata"]["annotations"]
        cluster.objects[BROKER]["spec"]["ports"][0]["port"] = 9094
        yield from differs("a Service of 0.4.0", cluster.upgrade(after).ports(), ports)


def check_removed_listener(kubeconfig):
    for before in (NODE_PORT, INTERNAL):
        cluster = Cluster(kubeconfig, before).upgrade()
        yield from differs(
            "the open ports",
            cluster.objects["NetworkPolicy/demo-kafka"]["spec"]["ingress"][-1]["ports"],
            [{"port": 9092}, {"port": 9094}],
        )
        yield from differs(
            "the shared bootstrap Service",
            cluster.ports("Service/demo-kafka-bootstrap")[1:],
            ["was-9094 9094 ->9094"] if before is INTERNAL else [],
        )


def check_advice(kubeconfig):
    cluster = Cluster(kubeconfig, BALANCER)
    second = CLUSTER_IP | {"name": "next", "port": 9095, "advertised": "c{id}:443"}
    for listeners in ((BALANCER, second), (second,)):
        yield from differs(
            "the first listener's type",
            cluster.upgrade(*listeners).objects[BROKER]["spec"]["type"],
            "LoadBalancer",
        )


def main():
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), ApiServer)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with tempfile.NamedTemporaryFile("w") as kubeconfig:
        yaml.safe_dump(
            {
                "current-context": "stub",
                "contexts": [{"name": "stub", "context": {"cluster": "stub"}}],
                "clusters": [
                    {"name": "stub", "cluster": {"server": f"http://127.0.0.1:{server.server_port}"}}
                ],
            },
            kubeconfig,
        )
        checks = (
            check_changes,
            check_waiting_change,
            check_released_services,
            check_removed_listener,
            check_advice,
        )
        problems = [problem for check in checks for problem in check(kubeconfig.name)]
    print("\n".join(problems))
    return 1 if problems else 0


sys.exit(main())
