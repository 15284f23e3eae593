"""Reassignments and scaling."""

import json

from checks import judges
from strict_cluster import eventually


def replicas(cluster, topic):
    return [one["replicas"] for one in cluster.kafka.partitions(topic)]


@judges("plan rebalance", "rebalance", "operations cancel")
def replication_factor(cluster):
    cluster.settle()
    cluster.topic("grown", ["x" * 100_000] * 60, [[0, 1]])
    change = "--topic grown --replication-factor 3"
    (planned,) = eventually(lambda: cluster.json(f"plan rebalance {change}")["partitions"])
    assert (planned["topic"], sorted(planned["replicas"])) == ("grown", [0, 1, 2])
    assert replicas(cluster, "grown") == [[0, 1]]

    cluster.ballast(f"rebalance {change} --throttle 100KB/s")
    eventually(lambda: cluster.kafka.reassignments() == ["grown-0"])
    cluster.ballast("operations cancel --wait")
    assert not cluster.kafka.reassignments()
    eventually(lambda: replicas(cluster, "grown") == [[0, 1]], 5)
    assert not cluster.kafka.configs("TOPIC", "grown")["follower.replication.throttled.replicas"]

    plan = cluster.file("plan.json", json.dumps({"version": 1, "partitions": [planned]}))
    cluster.ballast(f"rebalance --plan {plan} --throttle 100MB/s --wait")
    eventually(lambda: replicas(cluster, "grown") == [planned["replicas"]] and cluster.in_sync("grown"), 5)
    assert len(cluster.read("grown")) == 60
    cluster.kafka.delete_topic("grown")


@judges("scale")
def fourth_broker(cluster):
    def used_brokers(topics):
        return {one for topic in topics for each in replicas(cluster, topic) for one in each}

    cluster.settle()
    with cluster.load(cluster.topic("scaled", replicas=[[0, 1, 2]] * 6)):
        cluster.ballast("scale kafka 4 --throttle 100MB/s --wait")
        assert cluster.broker_ids() == [0, 1, 2, 3]
        assert any(3 in each for each in replicas(cluster, "scaled"))
        cluster.ballast("scale kafka 3 --throttle 100MB/s --wait")
        assert cluster.broker_ids() == [0, 1, 2]
        assert used_brokers(set(cluster.kafka.topics()) - {"__ballast_canary"}) == {0, 1, 2}
        eventually(lambda: used_brokers(["__ballast_canary"]) == {0, 1, 2})
        assert "kafka-3" not in cluster.jvms()
