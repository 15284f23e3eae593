"""check.py BALLAST NAME DIRECTORY BOOTSTRAP KAFKA_HOME: the checks of lived_in_test."""

import json
import pathlib
import subprocess
import sys
import time

import comparisons
from cluster import Cluster, eventually, run


def resets_the_first_group(cluster):
    """Kafka has not created its offsets topic yet."""
    cluster.ballast("topic", "create", "moving", "--partitions", "1", "--replication-factor", "2")
    record = "x" * 999 + "\n"
    run(["kcat", "-b", cluster.bootstrap, "-t", "moving", "-P"], text=record * 30_000)
    reset = ["group", "reset", "new", "--topic", "moving", "--to-offset", "7", "--yes"]
    assert "--create" in cluster.ballast(*reset, code=1)
    cluster.ballast(*reset, "--create")
    assert cluster.json("group", "describe", "new")["lag"] == 29_993
    cluster.ballast("group", "delete", "new", "--yes")


def adds_users(cluster):
    for i in range(20):
        user = f"app{i}"
        cluster.ballast("user", "create", user)
        cluster.ballast(
            "acl", "allow", user, "consume", "--topic", f"team{i % 7}.", "--group", user, "--prefix"
        )
        cluster.ballast("acl", "deny", user, "write", "--topic", "moving", "--host", f"10.0.0.{i}")
        cluster.ballast("quota", "set", "--user", f"User:{user}", f"producer_byte_rate={i + 1}M")
    cluster.ballast("quota", "set", "--user", "app1", "--client", "batch", "request_percentage=12.5")
    cluster.ballast("quota", "set", "--client", "report", "consumer_byte_rate=1M", "producer_byte_rate=2M")
    cluster.ballast("quota", "set", "--user", "<default>", "controller_mutation_rate=100000")
    cluster.ballast("quota", "set", "--ip", "192.0.2.1", "connection_creation_rate=5")


def reassign(cluster, *options):
    return cluster.tool(
        "reassign-partitions", "--reassignment-json-file", f"{cluster.scratch}/move.json", *options
    )


def starts_a_slow_reassignment(cluster):
    replicas = cluster.json("topic", "describe", "moving")["partitions"][0]["replicas"]
    others = [broker for broker in range(4) if broker not in replicas]
    cluster.file(
        "move.json", {"version": 1, "partitions": [{"topic": "moving", "partition": 0, "replicas": others}]}
    )
    reassign(cluster, "--execute", "--throttle", "1000")


def imports_without_harm(cluster):
    exported = cluster.json("export")
    assert exported["topics"]["moving"]["replicas"] == 2 and "throttled" not in json.dumps(exported)
    # A controller refuses more than 10,000 records in one request.
    before = list(exported["acls"])
    exported["acls"] += [before[0] | {"name": f"bulk-{i}"} for i in range(10_500)]
    cluster.ballast("import", cluster.file("more.json", exported), "--yes")
    assert len(cluster.json("acl", "list")["acls"]) == len(exported["acls"])
    fewer = cluster.file("fewer.json", exported | {"acls": before, "brokers": {}})
    cluster.ballast("import", fewer, "--yes")
    assert len(cluster.json("acl", "list")["acls"]) == len(exported["acls"])
    cluster.ballast("import", fewer, "--prune", "--yes", "--allow-less-security")  # They are deny ACLs.
    eventually(lambda: len(cluster.json("acl", "list")["acls"]) == len(before), "the ACLs are pruned")
    assert "leader.replication.throttled.replicas" in cluster.json("topic", "describe", "moving")["config"]


def protects_internal_topics(cluster):
    for topic in ("__consumer_offsets", "__share_group_state"):
        for words in (["alter", topic, "--partitions", "99"], ["delete", topic]):
            assert "--allow-internal" in cluster.ballast("topic", *words, "--yes", code=4)


def ends_the_reassignment(cluster):
    assert "moving-0" in cluster.tool("reassign-partitions", "--list")
    reassign(cluster, "--cancel")


def is_cordoned(cluster, broker):
    return "cordoned.log.dirs=*" in cluster.tool("configs", "--describe", "--broker", str(broker))


def cordons_a_leaving_broker(cluster):
    """kafka-2 is the only broker of rack c."""
    cluster.ballast("topic", "create", "slow", "--partitions", "1", "--replication-factor", "3")
    run(["kcat", "-b", cluster.bootstrap, "-t", "slow", "-P"], text=("x" * 999 + "\n") * 30_000)
    scale_in = ["scale", "kafka", "3", "--remove", "kafka-2"]
    assert "no broker in rack c" in cluster.ballast(*scale_in, "--dry-run")
    cluster.ballast(*scale_in, "--throttle", "1MB/s", "--timeout", "5s", code=5)
    eventually(lambda: is_cordoned(cluster, 2), "kafka-2 is cordoned")
    cluster.ballast("topic", "create", "during", "--partitions", "8", "--replication-factor", "3")
    assert all(2 not in one["replicas"] for one in cluster.json("topic", "describe", "during")["partitions"])
    cluster.ballast("operations", "cancel", "--wait")
    eventually(lambda: not is_cordoned(cluster, 2), "kafka-2 has lost its cordon")
    assert "no broker in rack c" in cluster.ballast(*scale_in, "--throttle", "500MB/s", "--wait")


def fills_the_empty_rack(cluster):
    eventually(
        lambda: "RACK_WITHOUT_BROKER"
        in subprocess.getoutput(" ".join([cluster.program, "health", *cluster.choice])),
        "health reports the rack",
    )
    plan = cluster.ballast("scale", "kafka", "4", "--dry-run")
    assert "kafka-5" in plan and "rack c" in plan, plan
    cluster.ballast("scale", "kafka", "4", "--no-rebalance", "--wait")
    assert cluster.json("config", "get", "kafka-5", "broker.rack")["value"] == "c"


def lists_what_kafka_has_no_tool_for(cluster):
    scales = [
        one["state"] for one in cluster.json("operations", "list")["operations"] if one["kind"] == "scale"
    ]
    assert scales == ["DONE", "DONE", "CANCELLED"], scales
    cluster.ballast("token", "create", "grafana", "--role", "viewer")
    assert [one["name"] for one in cluster.json("token", "list")["tokens"]] == ["grafana"]
    assert "no hosts" in cluster.ballast("hosts", "list", code=4)


def run_steps(cluster, *steps):
    for step in steps:
        began = time.monotonic()
        step(cluster)
        print(f"ok in {time.monotonic() - began:.0f} s: {step.__name__}", flush=True)


def main():
    cluster = Cluster(*sys.argv[1:])
    run_steps(cluster, resets_the_first_group)
    class_path = f"{cluster.kafka_home}/tools-libs/*:{cluster.kafka_home}/streams-libs/*"
    source = pathlib.Path(__file__).with_name("Tenants.java")
    with subprocess.Popen(
        [*cluster.java, "-cp", class_path, source, cluster.bootstrap],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as tenants:
        try:
            assert "ready\n" in tenants.stdout, "Tenants.java failed"
            run_steps(
                cluster,
                adds_users,
                starts_a_slow_reassignment,
                comparisons.topics,
                comparisons.groups,
                comparisons.users_and_quotas,
                comparisons.acls,
            )
        finally:
            tenants.kill()
    run_steps(
        cluster,
        imports_without_harm,
        protects_internal_topics,
        ends_the_reassignment,
        cordons_a_leaving_broker,
        fills_the_empty_rack,
        lists_what_kafka_has_no_tool_for,
    )


if __name__ == "__main__":
    main()
