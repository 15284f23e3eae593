"""The cluster and the objects of this benchmark. At scale 10, there are 2,000 topics and 10,000 ACLs."""

import contextlib
import http.client
import json
import pathlib
import re
import time

from felt import Cluster, wait_until_quiet

DOCUMENT = """apiVersion: ballast/v1
name: bench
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
def started(brokers):
    cluster = Cluster(DOCUMENT.format(brokers=brokers), {}, "4.4.0")
    try:
        cluster.start()
        wait_until_quiet()
        yield cluster
    finally:
        cluster.stop()


def inventory(scale, replicas=1):
    users = 100 * scale
    rule = {"resource": "TOPIC", "pattern": "LITERAL", "operation": "READ", "permission": "ALLOW"}
    return {
        "topics": {f"topic-{i}": {"partitions": 1, "replicas": replicas} for i in range(200 * scale)},
        "quotas": [{"user": f"user-{i}", "quotas": {"producer_byte_rate": 1e6}} for i in range(users)],
        "acls": [
            rule | {"name": f"topic-{i // 5}", "principal": f"User:user-{i % users}"}
            for i in range(1000 * scale)
        ],
    }


def write_export(cluster, scale, replicas=1):
    file = cluster.folder / "export.json"
    file.write_text(json.dumps(inventory(scale, replicas)))
    return file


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

    def routes(self):
        paths = json.loads(self.ask("GET", "/openapi.json")[1])["paths"]
        return [
            (method.upper(), path, one) for path, methods in paths.items() for method, one in methods.items()
        ]


def coordinator_pid(cluster):
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            words = (process / "cmdline").read_text().split("\0")
            if words[0].endswith("ballast-coordinator") and str(cluster.cluster / "coordinator") in words:
                return int(process.name)
    raise SystemExit("the coordinator does not run")


def peak_mib(pid):
    """It is the peak since the last call."""
    peak = int(re.search(r"VmHWM:\s+(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())[1]) / 1024
    pathlib.Path(f"/proc/{pid}/clear_refs").write_text("5")
    return peak
