#!/usr/bin/env python3
"""Each example in charts/examples renders what it promises, and agents accept its configuration.

check_examples.py BALLAST-AGENT BALLAST
"""
import functools
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

import chart
import yaml
from policy import RULES

EXAMPLES = chart.ROOT / "charts/examples"
STRIMZI = chart.ROOT / "tests/fuzz/declarations/corpus/strimzi_kafka"
OUTSIDE = "Service/demo-kafka-outside"
BROKERS = "StatefulSet/demo-kafka"
POD = ("spec", "template", "spec")

# An object, the path to a field, and a text that the field has.
PROMISES = {
    "fixed-load-balancers.yaml": [
        (OUTSIDE, ("spec", "loadBalancerIP"), "192.0.2.16"),
        (f"{OUTSIDE}-1", ("spec", "loadBalancerIP"), "192.0.2.18"),
        (f"{OUTSIDE}-1", ("spec", "allocateLoadBalancerNodePorts"), "False"),
        (f"{OUTSIDE}-2", ("metadata", "annotations", "metallb.io/loadBalancerIPs"), "192.0.2.40"),
        (f"{OUTSIDE}-2", ("metadata", "annotations", "metallb.io/address-pool"), "kafka"),
    ],
    "public-certificate.yaml": [
        ("ConfigMap/demo", ("data", "cluster.yaml"), "certificates: /secrets/public-tls"),
        ("Deployment/demo-coordinator", (*POD, "volumes", -1, "secret", "items"), "[{'key': 'ca.crt'"),
    ],
    "own-routes.yaml": [("Service/demo-kafka-routed-2", ("spec", "type"), "ClusterIP")],
    "forwarded-node-ports.yaml": [(f"{OUTSIDE}-1", ("spec", "ports", 0, "nodePort"), "32101")],
    "metrics-rules.yaml": [
        ("ConfigMap/demo", ("data", "cluster.yaml"), "kafka: /metrics-rules/kafka-metrics/rules.yml"),
        (BROKERS, (*POD, "containers", 0, "volumeMounts", -1, "mountPath"), "/metrics-rules/kafka-metrics"),
    ],
    "claim-labels.yaml": [(BROKERS, ("metadata", "annotations", "ballast.dev/claim-labels"), "daily")],
    "delivered-secret.yaml": [("ConfigMap/demo", ("data", "deliveries"), "billing kafka billing")],
    "values.yaml": [("ConfigMap/demo", ("data", "cluster.yaml"), "connect-offsets")],
    "imported.yaml": [
        (f"{OUTSIDE}-0", ("spec", "loadBalancerIP"), "192.0.2.17"),
        (f"{OUTSIDE}-0", ("metadata", "annotations", "example.org/shared"), "true"),
        ("Service/demo-kafka-routed-1", ("spec", "type"), "ClusterIP"),
    ],
}


def check_configuration(objects: dict[str, Any]) -> Iterator[str]:
    document = yaml.safe_load(objects["ConfigMap/demo"]["data"]["cluster.yaml"])
    document.setdefault("security", "strict")  # as a new cluster is
    document.pop("metrics", None)  # The agent would read these files, which exist only in a pod.
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        yaml.safe_dump(document, file)
        command = [sys.argv[1], "check", "--document", file.name]
        result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        yield result.stderr


def check(values: pathlib.Path) -> Iterator[str]:
    objects = chart.render("--values", values)
    yield from (f"{key}: {problem}" for rule in RULES for key, problem in rule(objects))
    yield from check_configuration(objects)
    for key, path, text in PROMISES[values.name]:
        found = functools.reduce(lambda value, step: value[step], path, objects[key])
        if text not in str(found):
            yield f"{key}: {path} is {found!r}, without {text!r}"


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        imported = pathlib.Path(folder) / "imported.yaml"
        command = [sys.argv[2], "config", "import", "--helm-values", str(STRIMZI)]
        imported.write_bytes(subprocess.run(command, capture_output=True, check=True).stdout)
        files = [*sorted(EXAMPLES.glob("*.yaml")), EXAMPLES / "connect/values.yaml", imported]
        problems = [f"{file.name}: {problem}" for file in files for problem in check(file)]
    print("\n".join(problems))
    return 1 if problems else 0


sys.exit(main())
