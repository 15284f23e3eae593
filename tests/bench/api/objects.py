"""The cluster and the objects of this benchmark. At scale 10, there are 2,000 topics and 10,000 ACLs."""

import contextlib
import http.client
import json
import pathlib
import re
import subprocess
import time

import clusters
from felt import Cluster, wait_until_quiet

DOCUMENT = """apiVersion: ballast/v1
name: {name}
security: open
kafka:
  version: 4.4.0
  replicas: {brokers}
  listeners:
    - {{name: clients, port: 9092, type: internal}}
    - {{name: secure, port: 9095, type: internal, tls: true, authentication: scram-sha-512}}
authorization: {{superUsers: [ANONYMOUS]}}
"""


@contextlib.contextmanager
def started(brokers, name="bench"):
    cluster = Cluster(DOCUMENT.format(brokers=brokers, name=name), {}, "4.4.0")
    cluster.names = ["--name", name, "--dir", str(cluster.cluster)]
    try:
        cluster.start()
        wait_until_quiet()
        yield cluster
    finally:
        cluster.stop()


def inventory(scale, replicas=1, config=None):
    topic = {"partitions": 1, "replicas": replicas} | ({"config": config} if config else {})
    users = 100 * scale
    rule = {"resource": "TOPIC", "pattern": "LITERAL", "operation": "READ", "permission": "ALLOW"}
    return {
        "topics": {f"topic-{i}": topic for i in range(200 * scale)},
        "quotas": [{"user": f"user-{i}", "quotas": {"producer_byte_rate": 1e6}} for i in range(users)],
        "acls": [
            rule | {"name": f"topic-{i // 5}", "principal": f"User:user-{i % users}"}
            for i in range(1000 * scale)
        ],
    }


def write_export(cluster, scale, replicas=1, config=None):
    file = cluster.folder / "export.json"
    file.write_text(json.dumps(inventory(scale, replicas, config)))
    return file


def write_declarations(cluster, name, **lists):
    file = cluster.folder / name
    text = "".join(f"{key}: {json.dumps(entries)}\n" for key, entries in lists.items())
    file.write_text(cluster.text + text)
    return file


def bootstrap_of(cluster):
    return cluster.bootstrap.split(",")[0]


def batched_admin(cluster, scale, *jobs):
    """Returns the seconds of each job of BatchedAdmin.java."""
    jars = clusters.KAFKA.with_name("4.4.0") / "libs/*"
    source = pathlib.Path(__file__).with_name("BatchedAdmin.java")
    command = [clusters.JAVA_HOME / "bin/java", "-cp", jars, source, bootstrap_of(cluster), str(scale), *jobs]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"{jobs}: {done.stderr}")
    return [float(word) for word in done.stdout.split()[-len(jobs) :]]


def seconds_of(work, *arguments):
    began = time.monotonic()
    work(*arguments)
    return time.monotonic() - began


class Api:
    def __init__(self, cluster):
        self.address = cluster.ballast("dashboard").split("/")[2]
        token = (cluster.cluster / "coordinator/token").read_text().splitlines()[0].split(":", 1)[1].strip()
        self.headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}

    def send(self, method, path, body=None):
        connection = http.client.HTTPConnection(self.address, timeout=300)
        connection.request(method, path, body, self.headers)
        return connection

    def ask(self, method, path, body=None):
        with contextlib.closing(self.send(method, path, body)) as connection:
            response = connection.getresponse()
            return response.status, response.read()

    def answer(self, method, path, body=None):
        """Returns the body of a response that must be successful."""
        status, text = self.ask(method, path, None if body is None else json.dumps(body))
        if status >= 300:
            raise SystemExit(f"{method} {path} got {status}: {text[:500]}")
        return text

    def use_token(self, secret):
        self.headers["Authorization"] = f"Bearer {secret}"

    def routes(self):
        paths = json.loads(self.ask("GET", "/openapi.json")[1])["paths"]
        return [
            (method.upper(), path, one) for path, methods in paths.items() for method, one in methods.items()
        ]


def peak_mib(pid):
    """It is the peak since the last call."""
    peak = int(re.search(r"VmHWM:\s+(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())[1]) / 1024
    pathlib.Path(f"/proc/{pid}/clear_refs").write_text("5")
    return peak
