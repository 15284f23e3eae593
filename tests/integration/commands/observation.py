"""The commands that look at a cluster. Each must find what was planted for it."""

import json
import re
import tarfile

from checks import judges, numbers, rows
from strict_cluster import eventually


@judges("status", "node show")
def nodes_and_addresses(cluster):
    status = cluster.json("status")
    assert {node["name"]: node["pid"] for node in status["nodes"]} == cluster.jvms()
    assert set(status["bootstrap"].split(",")) == set(cluster.kafka.brokers().values())
    assert rows(cluster.ballast("node show kafka-1"), cluster.jvms()["kafka-1"])


@judges("health", "doctor")
def risky_topic(cluster):
    assert "lonely" not in cluster.ballast("doctor", (0, 1))
    cluster.topic("lonely", replicas=[[1]])
    assert re.search(r"SINGLE_REPLICA[^`]*lonely", cluster.ballast("doctor", 1))
    eventually(lambda: rows(cluster.ballast("health", (0, 1)), "RF_ONE", "lonely-0"))
    cluster.kafka.delete_topic("lonely")
    eventually(lambda: "RF_ONE" not in cluster.ballast("health"))


@judges("top")
def leaders_and_quorum(cluster):
    def counts_as_kafka_does():
        topics = set(cluster.kafka.topics()) - {"__ballast_canary"}  # Ballast leaves its own topic out.
        partitions = [one for topic in topics for one in cluster.kafka.partitions(topic)]
        shown = {node["id"]: node["kafka"]["leaders"] for node in cluster.json("top")["nodes"]}
        return shown == {broker: [one["leader"] for one in partitions].count(broker) for broker in range(3)}

    cluster.topic("skewed", replicas=[[1, 2, 0]] * 7)
    eventually(counts_as_kafka_does, 30)
    assert f"leader kafka-{cluster.kafka.quorum()['leader']}" in cluster.ballast("top")
    cluster.kafka.delete_topic("skewed")


@judges("top")
def busy_client(cluster):
    cluster.topic("busy")
    cluster.ballast("user create heavy")
    cluster.ballast("acl allow heavy produce --topic busy")
    quotas = cluster.kafka.quotas()
    with cluster.load("busy", cluster.login("heavy"), rate=100):
        clients = cluster.json("top --clients --for 15s")["clients"]
    assert [50_000 < one["bytes_in"] < 200_000 for one in clients if one["user"] == "heavy"] == [True]
    eventually(lambda: cluster.kafka.quotas() == quotas)
    cluster.kafka.delete_topic("busy")


@judges("logs")
def logged_line(cluster):
    follower = cluster.start("logs --follow --since 1s --grep needle-0")
    cluster.topic("needle", replicas=[[2, 1]])
    eventually(lambda: "Created log for partition needle-0" in follower.said())
    follower.interrupt()
    lines = cluster.ballast("logs --level INFO --grep 'Created log for partition needle-0' -o json")
    assert {json.loads(line)["node"] for line in lines.splitlines()} == {"kafka-1", "kafka-2"}
    cluster.kafka.delete_topic("needle")


@judges("log-level")
def log_levels(cluster):
    def levels():
        return [cluster.kafka.configs("BROKER_LOGGER", broker)[logger] for broker in "012"]

    logger = "kafka.server.ReplicaManager"
    cluster.kafka.set_config("BROKER_LOGGER", "1", logger, "ERROR")
    assert rows(cluster.ballast(f"log-level kafka-1 {logger}"), logger, "ERROR")
    cluster.ballast(f"log-level {logger} WARN")
    assert levels() == ["WARN"] * 3
    cluster.ballast(f"log-level {logger} DEFAULT")
    assert levels() == ["INFO"] * 3


@judges("metrics", "metrics check", "jmx")
def counted_records(cluster):
    cluster.topic("counted", numbers(43), [[2, 1, 0]])
    bean = "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=counted"
    assert rows(cluster.ballast(f"jmx kafka-2 {bean} Count"), 43)
    eventually(lambda: rows(cluster.ballast("metrics kafka-2 --grep '(?i)messagesin.*counted'"), 43))
    rules = [
        {"pattern": "name=MessagesInPerSec, topic=counted><>Count", "name": "planted_records"},
        {"pattern": "name=NoSuchBean><>Value", "name": "never_there"},
    ]
    said = cluster.ballast(
        f"metrics check {cluster.file('rules.yml', json.dumps({'rules': rules}))} --node kafka-2"
    )
    assert rows(said, "planted_records") and rows(said, "never", "name=NoSuchBean><>Value")


@judges("events")
def recorded_change(cluster):
    token = cluster.file("witness.token", cluster.ballast("token create witness --role operator"))
    cluster.ballast(f"token use --file {token}")
    cluster.ballast("topic create witnessed")
    cluster.ballast("token use --reset")
    eventually(lambda: rows(cluster.ballast("events --since 1m"), "witnessed", "witness"), 15)


@judges("canary run")
def canary(cluster):
    cluster.topic("probed")
    assert " 0 failed, 0 lost" in cluster.ballast("canary run --topic probed --rate 20 --for 1s")
    assert len(cluster.read("probed")) >= 20
    running = cluster.start("canary run --topic probed --rate 20")
    eventually(lambda: " records a second " in running.said())
    cluster.kafka.set_config("TOPIC", "probed", "max.message.bytes", "1")
    bean = "kafka.network:type=RequestMetrics,name=ErrorsPerSec,request=Produce,error=MESSAGE_TOO_LARGE"
    eventually(lambda: cluster.ballast(f"jmx kafka-0 {bean} Count"))
    cluster.kafka.set_config("TOPIC", "probed", "max.message.bytes", "1000000")
    assert "MESSAGE_TOO_LARGE" in running.interrupt(1)
    cluster.kafka.delete_topic("probed")


@judges("support")
def support_bundle(cluster):
    cluster.topic("evidence")
    cluster.ballast("support --output support.tar.gz")
    with tarfile.open(cluster.space.folder / "support.tar.gz") as archive:
        files = {one.name: archive.extractfile(one).read() for one in archive if one.isfile()}
    for node in cluster.jvms():
        own = b"".join(text for name, text in files.items() if f"{node}/" in name)
        assert b"Created log for partition evidence-0" in own, f"{node}: no log in {list(files)}"
        assert b"kafka-request-handler" in own and b"java.lang.Thread.State" in own, f"{node}: no threads"
    for secret in (cluster.admin.with_name("password"), cluster.folder / "pki/replication.password"):
        assert not [name for name, text in files.items() if secret.read_bytes().split()[0] in text]
