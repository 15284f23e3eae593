"""Measures how revocation scales in the coordinator, on a cluster with one broker."""

import contextlib
import hashlib
import json
import statistics
import time

import report
from felt import Cluster, coordinator_pid, running_seconds, wait_for, wait_until_quiet

DOCUMENT = """apiVersion: ballast/v1
name: bench
security: strict
kafka:
  version: 4.4.0
  replicas: 1
  jvm: {heap: 512Mi}
  listeners:
    - {name: clients, port: 9092, type: internal, tls: true, authentication: scram-sha-512}
    - {name: certs, port: 9093, type: internal, tls: true, authentication: mtls}
"""
DELETED, DELETION_RUNS = 100, 3
USERS, REVOKED = 300, 5000
# The coordinator compares the declarations every 30 s, so a window has two whole passes.
WINDOW_SECONDS = 60
# The coordinator reads less only this long after the last question.
ATTENTIVE_SECONDS = 10


@contextlib.contextmanager
def started():
    cluster = Cluster(DOCUMENT, {}, "4.4.0")
    try:
        cluster.start()
        yield cluster
    finally:
        cluster.stop()


def apply_users(cluster, users):
    """Returns the seconds until all is applied, which includes that the broker refuses deleted users."""
    file = cluster.folder / "users.yaml"
    file.write_text(f"{DOCUMENT}users: {json.dumps(users)}\n")
    began = time.monotonic()
    cluster.ballast("apply", file, "--wait", "--yes", "--timeout", "5m")
    return time.monotonic() - began


def time_deletion(cluster, prefix, count):
    """The file has only these users, so that no other declaration makes a single deletion look slow."""
    names = [f"{prefix}-{i}" for i in range(count)]
    acls = [{"operations": ["describe"], "topics": ["orders"]}]
    apply_users(cluster, [{"name": name, "acls": acls} for name in names])
    if missing := set(names) - users_of(cluster):
        raise SystemExit(f"these users were not created: {sorted(missing)}")
    wait_until_quiet(limit=4)
    seconds = apply_users(cluster, [{"name": name, "delete": True} for name in names])
    if left := users_of(cluster).intersection(names):
        raise SystemExit(f"these users were not deleted: {sorted(left)}")
    return seconds


def users_of(cluster):
    return {user["name"] for user in cluster.ask("user", "list")["users"]}


def measure_deletion():
    samples = {"delete 1": [], f"delete {DELETED}": []}
    with started() as cluster:
        time_deletion(cluster, "warm-up", 1)
        for run in range(DELETION_RUNS):
            for count in (1, DELETED):
                samples[f"delete {count}"].append(time_deletion(cluster, f"run-{run}-of-{count}", count))
    figures = report.figures(samples)
    report.print_table("Deleting declared users with a password, a certificate and an ACL", figures)
    one, many = map(statistics.median, samples.values())
    return figures, {"deletion": many / one}


def findings(cluster):
    return {finding["code"] for finding in json.loads(cluster.run("health", "-o", "json").stdout)["findings"]}


def fill_list(cluster):
    """Writes what so many deletions would leave, and lets the coordinator deliver it."""
    now = int(time.time())
    entry = f"{now * 1000} {now - 3600} {now + 730 * 86400}"
    lines = "ballast-revocations 1\n" + "".join(f"{entry} gone-{i:04}\n" for i in range(REVOKED))
    text = f"{lines}sha256 {hashlib.sha256(lines.encode()).hexdigest()}\n"
    incoming = cluster.cluster / "pki/revocations.new"
    incoming.touch(mode=0o600)
    incoming.write_text(text)
    incoming.rename(incoming.with_suffix(".txt"))
    copy = cluster.cluster / "nodes/kafka-0/volume/state/revocations.txt"
    wait_for("the node has the list", 60, lambda: copy.exists() and copy.read_text() == text)
    wait_for("health reports the full list", 60, lambda: "REVOCATIONS_FILLING" in findings(cluster))


def idle_percent(cluster):
    pid = coordinator_pid(cluster)
    time.sleep(ATTENTIVE_SECONDS)
    before = running_seconds(pid)
    time.sleep(WINDOW_SECONDS)
    return 100 * (running_seconds(pid) - before) / WINDOW_SECONDS


def measure_idle():
    with started() as cluster:
        apply_users(cluster, [{"name": f"user-{i}", "authentication": "mtls"} for i in range(USERS)])
        without = idle_percent(cluster)
        fill_list(cluster)
        full = idle_percent(cluster)
        if "REVOCATIONS_NOT_ENFORCED" in findings(cluster):
            raise SystemExit("the coordinator was not idle, because the broker does not enforce the list")
    print(f"\nThe idle coordinator with {USERS} mTLS users")
    print(f"  without revocations: {without:.2f}% of a core\n  with {REVOKED}: {full:.2f}% of a core")
    return report.figures({"idle percent": [without], "idle percent, full": [full]}), {"idle": full / without}
