"""A coordinator that answers every operation in one chosen way, and the directory of its cluster."""

import errno
import http.server
import json
import os
import subprocess
import threading

PORT = 8080
TOKEN = "operator-operator-operator"
TIME = "2027-01-01T00:00:00Z"
DOCUMENT = """apiVersion: ballast/v1
name: golden
kafka: {{version: 3.9.2, replicas: 3}}
zookeeper: {{replicas: {zookeepers}}}
"""
# The members that identify an operation with stages, as coordinator/operations/kinds.def has them.
SUBJECTS = {
    "scale": "role replicas remove purge rebalance",
    "kraft-migration": "goal",
    "replace-node": "node",
    "finalize-upgrade": "eligible_leaders",
    "rotate-certificates": "nodes",
    "rotate-ca": "step",
    "rotate-password": "",
    "empty-log-dir": "log_dir",
    "recover-quorum": "lost",
    "replace-replica": "node partition",
}
DETAILS = {
    "scale": {"warnings": ["the quorum gets smaller"], "racks": {"kafka-3": "a"}},
    "finalize-upgrade": {"left_disabled": [], "changes": [{"key": "metadata.version", "old": 20, "new": 21}]},
    "replace-node": {"node": "kafka-2", "data_loss": False},
    "replace-replica": {"copies": ["kafka-1 has a damaged batch"]},
    "recover-quorum": {
        "copies": [
            {"node": "kafka-0", "epoch": 3, "offset": 90, "last_write": TIME},
            {"node": "kafka-1", "problem": "no answer"},
        ],
        "source": "kafka-0",
        "leader": "kafka-0",
        "lost": ["kafka-1", "kafka-2"],
        "loss": "changes after offset 90",
        "loss_id": "b2",
        "out_of_sync": [],
        "without_replica": [],
    },
}
LOSS = {"data_loss": True, "partitions": "orders-0\n", "loss_id": "a1"}
PREVIEW = {"summary": ["a change"], "effects": []}
FEWER_REPLICAS = {"id": "c3", "risk": "accept_loss", "needs_consent": True, "intended": True}
REFUSAL = {"code": "NOT_SAFE", "message": "orders-0 would be offline"}
# What becomes of an operation in each scenario. In `resumed`, an earlier one is paused at first.
ENDS = {"halted": "HALTED", "slow": "RUNNING"} | dict.fromkeys(("done", "refused", "resumed"), "DONE")


def subject_of(request):
    return request["kind"] + "".join(
        f" {name}={json.dumps(request[name], separators=(',', ':'))}"
        for name in SUBJECTS[request["kind"]].split()
        if name in request
    )


def is_irreversible(request):
    return (
        request["kind"] == "finalize-upgrade"
        or request.get("goal") == "finalize"
        or request.get("purge")
        or request.get("role") == "controller"
    )


def goal_of(request):
    replicas = request.get("replicas", 0)
    return {
        "role": request.get("role", "kafka"),
        "replicas": replicas,
        "replicas_before": 3 if replicas else 0,
        "joining": ["kafka-3"] if replicas > 3 else [],
        "leaving": ["kafka-2"] if 0 < replicas < 3 else [],
        "nodes": request.get("nodes", []),
        "accepted_loss": [],
        "also_lost": request.get("also_lost", []),
        "eligible_leaders": request.get("eligible_leaders", False),
        "step": "trust" if request["kind"] == "rotate-ca" else request.get("goal", ""),
    }


def operation_of(request, state):
    kind = request["kind"]
    is_drained = kind == "drain" and state == "DONE"
    nodes = [
        {
            "name": name,
            "role": "kafka",
            "turn": "done" if state == "DONE" else "waiting",
            "note": "",
            "began": None,
            "ended": None,
        }
        for name in request.get("nodes", [])
    ]
    operation = {
        "id": kind + "-1",
        "kind": kind,
        "reason": request.get("reason", ""),
        "by": "operator",
        "state": "PAUSED" if is_drained else state,
        "created": TIME,
        "nodes": nodes,
        "history": [],
        "waits": [],
        "code": "DRAINED" if is_drained else "NODE_FAILED" if state == "HALTED" else "",
        "message": "kafka-1 did not start" if state == "HALTED" else "",
        "ended": TIME if state == "DONE" and not is_drained else None,
        "nodes_done": len(nodes) if state == "DONE" else 0,
        "nodes_total": len(nodes),
    }
    if kind in SUBJECTS:
        name = (
            "issue-certificates"
            if kind.startswith("rotate-c")
            else "rebalance"
            if kind == "scale"
            else "first"
        )
        operation |= {
            "subject": subject_of(request),
            "goal": goal_of(request),
            "stages": [
                {
                    "name": name,
                    "state": "running",
                    "items": ["3"],
                    "operation": "rebalance-2" if request.get("replicas", 0) > 3 else "",
                }
            ],
        }
    return operation


class StubCoordinator(http.server.HTTPServer):
    """`changes` has the requests that change a cluster. `earlier` is the request of a paused operation."""

    def __init__(self, folder, scenario, earlier=None, zookeepers=0):
        while True:
            address = "127.{}.{}.{}".format(*(200 + byte % 50 for byte in os.urandom(3)))
            try:
                super().__init__((address, PORT), Handler)
                break
            except OSError as error:
                if error.errno != errno.EADDRINUSE:  # Another test has this address.
                    raise
        self.folder = folder
        self.scenario = scenario
        self.document = DOCUMENT.format(zookeepers=zookeepers)
        self.request = earlier
        self.state = "PAUSED"
        self.changes = []
        self.unknown = []
        self.write_cluster(address)

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.01,)).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def write_cluster(self, address):
        nodes = [
            {
                "address": address,
                "cluster": "golden",
                "id": number,
                "name": f"kafka-{number}",
                "role": "kafka",
                "kafka_home": "/opt/kafka",
                "java_home": "/opt/java",
                "secrets_dir": "/run/golden",
                "birth": False,
                "zookeepers": [{"address": address, "id": 1}],
            }
            for number in range(3)
        ]
        files = {
            "cluster.json": json.dumps(
                {
                    "name": "golden",
                    "created": TIME,
                    "block": 200,
                    "born": True,
                    "kafka_home": "/opt/kafka",
                    "java_home": "/opt/java",
                }
            ),
            "cluster.yaml": self.document,
            "coordinator/token": f"operator:{TOKEN}\n",
            "coordinator/coordinator.json": json.dumps({"cluster": "golden", "address": address}),
            **{f"nodes/{node['name']}/node.json": json.dumps(node) for node in nodes},
        }
        for name, text in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(0o600)

    def run(self, program, words, **options):
        return subprocess.run(
            [program, *words, "--dir", self.folder],
            text=True,
            timeout=120,
            env={"HOME": str(self.folder), "PATH": os.defpath, "EDITOR": "sed -i s/3.9.2/3.9.1/"},
            check=False,
            **{"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE} | options,
        )

    def plan(self, request):
        """It has no effects, like that of 0.5.0."""
        details = DETAILS.get(request["kind"], {}) | (LOSS if request.get("accept_loss") else {})
        return {
            "goal": goal_of(request),
            "stages": [{"name": "first", "summary": "the first stage"}],
            "details": details,
            "node_control": "coordinator",
            "blocked_by": self.request["kind"] + "-1" if self.request else None,
            "refusal": REFUSAL if self.scenario == "refused" else None,
        } | ({"irreversible": "This cannot be undone."} if is_irreversible(request) else {})

    def change(self, path, body):
        self.changes.append([path, body])
        if self.scenario == "refused" or (path == "/v1/operations" and self.request):
            code = REFUSAL["code"] if self.scenario == "refused" else "OPERATION_ACTIVE"
            return 409, {"error": REFUSAL | {"code": code, "details": {}, "blockers": []}}
        if path == "/v1/maintenance":
            states = {
                "DONE": "ready" if body["action"] == "start" else "ended",
                "HALTED": "failed",
                "RUNNING": "stopping" if body["action"] == "start" else "starting",
            }
            return 200, {
                "operation": "maintenance-1",
                "state": states[ENDS[self.scenario]],
                "message": "host b",
            }
        self.request = body if path == "/v1/operations" else self.request or {"kind": "apply"}
        self.state = ENDS[self.scenario]
        return 200, operation_of(self.request, "RUNNING")

    def answer(self, method, path, body):
        if self.scenario == "busy":
            return 503, {"error": {"code": "BUSY", "message": "too many connections", "details": {}}}
        operations = [operation_of(self.request, self.state)] if self.request else []
        spread = {"least": 0.9, "most": 1.1}
        reads = {
            "/healthz": {},
            "/v1/health": {"verdict": "OK", "coordinator_version": "99.0.0"},
            "/v1/operations": {"operations": operations},
            "/v1/document": {"text": self.document, "number": 2},
            "/v1/declarations": {"text": ""},
            "/v1/revisions": {"revisions": [{"kafka_version": "3.9.2"}, {"kafka_version": "3.9.1"}]},
            "/v1/certificates": {"certificates": []},
            "/v1/migration": {
                goal: {"steps": ["the first step"]} for goal in ("kraft", "revert", "finalize")
            },
            "/v1/migration/comparison": {"differences": 1, "summary": "one topic differs"},
            "/v1/plan": {"batches": [], "refused": [REFUSAL] if self.scenario == "refused" else []},
            "/v1/plan/rebalance": {
                "partitions": [],
                "refused": [],
                "before": spread,
                "after": spread,
                "warnings": [{"message": "orders gets fewer replicas"}],
                "preview": PREVIEW | {"effects": [FEWER_REPLICAS] if "replicas" in (body or {}) else []},
            },
            "/v1/plan/apply": {
                "changes": [{"what": "a change", "restarts": "kafka", "may_lose_records": False}],
                "refused": [],
                "preview": PREVIEW,
            },
        }
        if path == "/v1/plan/operation":
            return 200, self.plan(body)
        if path.startswith(("/v1/plan/operations/", "/v1/plan/drain", "/v1/plan/drift")):
            return 200, {"preview": PREVIEW}
        if path == "/v1/apply":
            status, answer = self.change(path, body)
            return status, {"operation": answer} if status == 200 else answer
        if method == "POST" and path.startswith(("/v1/operations", "/v1/maintenance")):
            return self.change(path, body)
        if path in reads:
            return 200, reads[path]
        if path.startswith("/v1/operations/") and operations:
            return 200, operations[0]
        self.unknown.append(path)
        return 404, {"error": {"code": "UNKNOWN_ROUTE", "message": path, "details": {}, "blockers": []}}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        text = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, answer = self.server.answer(self.command, self.path, json.loads(text) if text else None)
        body = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_POST(self):
        self.do_GET()

    def log_message(self, *_):
        pass
