"""Stops, restarts, drains and repairs of nodes, and new agents."""

import os
import shutil

from checks import error_of, judges, numbers, rows
from strict_cluster import PROGRAMS, eventually, processes

SPREAD = [[0, 1, 2], [1, 2, 0], [2, 0, 1]]


def follower(cluster):
    """Returns the ID and the name of a node that is not the active controller."""
    broker = (cluster.kafka.quorum()["leader"] + 1) % 3
    return broker, f"kafka-{broker}"


def leaders(cluster, topic):
    return [one["leader"] for one in cluster.kafka.partitions(topic)]


@judges("may-stop", "node stop", "node start", "health", "status", "topic list")
def stopped_broker(cluster):
    cluster.settle()
    with cluster.load(cluster.topic("stopping", replicas=SPREAD)):
        eventually(lambda: cluster.ballast("may-stop kafka-1"))
        cluster.ballast("node stop kafka-1")
        assert "kafka-1" not in cluster.jvms()
        eventually(lambda: cluster.broker_ids() == [0, 2])
        assert "AT_MIN_ISR" in cluster.ballast("health", 1)
        assert rows(cluster.ballast("status", 1), "kafka-1", "STOPPED")
        assert rows(cluster.ballast("topic list --under-replicated"), "stopping")
        cluster.ballast("may-stop kafka-2", 4)
        cluster.ballast("node stop kafka-2", 4)
        assert cluster.broker_ids() == [0, 2]
        cluster.ballast("node start kafka-1")
        eventually(lambda: cluster.in_sync("stopping"))
    cluster.settle()


@judges("node drain", "node undrain")
def drain(cluster):
    with cluster.load(cluster.topic("drained", replicas=SPREAD)):
        cluster.ballast("node drain kafka-2")
        eventually(lambda: 2 not in leaders(cluster, "drained"), 5)
        cluster.ballast("node undrain kafka-2")
        eventually(lambda: leaders(cluster, "drained") == [0, 1, 2], 5)
    assert [one["replicas"] for one in cluster.kafka.partitions("drained")] == SPREAD


@judges(
    "plan roll",
    "roll",
    "operations pause",
    "operations resume",
    "operations watch",
    "operations show",
    "operations explain",
    "operations list",
)
def rolling_restart(cluster):
    def restarted():
        return {node for node, _ in before.items() - cluster.jvms().items()}

    cluster.settle()
    before, active = cluster.jvms(), f"kafka-{cluster.kafka.quorum()['leader']}"
    batches = [batch["nodes"] for batch in cluster.json("plan roll")["batches"]]
    assert sorted(batches) == [[node] for node in sorted(before)] and batches[-1] == [active]
    chosen = {*batches[0], active}
    with cluster.load(cluster.topic("rolled", replicas=SPREAD)):
        operation = cluster.json(f"roll --reason new-kernel --node {' '.join(chosen)}")["id"]
        (first,) = eventually(restarted)
        cluster.ballast("operations pause --wait")
        assert restarted() == {first} and cluster.broker_ids() == [0, 1, 2]
        paused = cluster.jvms()
        assert rows(cluster.ballast("operations list"), operation, "PAUSED")
        shown = cluster.json(f"operations show {operation}")
        assert (shown["nodes_done"], shown["reason"]) == (1, "new-kernel")
        assert rows(cluster.ballast(f"operations explain {operation}"), first)
        assert cluster.jvms() == paused
        cluster.ballast("operations resume")
        cluster.ballast("operations watch")
        assert restarted() == chosen and cluster.jvms()[first] == paused[first]
        assert cluster.in_sync("rolled")


@judges("node replace-replica")
def damaged_replica(cluster):
    cluster.settle()
    broker, node = follower(cluster)
    cluster.topic("damaged", numbers(100), [SPREAD[broker]])
    segment = cluster.folder / f"nodes/{node}/volume/data/damaged-0/00000000000000000000.log"
    sound = segment.read_bytes()
    with segment.open("r+b") as file:
        file.seek(70)
        file.write(b"\x7f" * 4)
    assert "corrupt" in error_of(cluster.read, "damaged")
    cluster.ballast(f"node replace-replica {node} damaged-0")
    assert cluster.read("damaged") == numbers(100)
    assert segment.read_bytes() == sound and cluster.in_sync("damaged")


@judges("node replace")
def lost_disk(cluster):
    cluster.settle()
    broker, node = follower(cluster)
    cluster.topic("copied", numbers(100))
    disk = cluster.kafka.quorum()["voters"][str(broker)]
    data = cluster.folder / f"nodes/{node}/volume/data"
    cluster.ballast(f"node stop {node}")
    shutil.rmtree(data)
    cluster.ballast(f"node replace {node}")
    eventually(lambda: cluster.in_sync("copied"))
    new_disk = cluster.kafka.quorum()["voters"][str(broker)]
    assert new_disk != disk and f"directory.id={new_disk}" in (data / "meta.properties").read_text()
    assert (data / "copied-0/00000000000000000000.log").stat().st_size > 0
    cluster.settle()


def programs_in_use(cluster, directory):
    """Returns the last bytes of the program of each agent or coordinator below this directory."""
    endings = []
    for pid in processes(f" run --node-dir {cluster.folder / directory}"):
        with open(f"/proc/{pid}/exe", "rb") as program:
            program.seek(-5, os.SEEK_END)
            endings.append(program.read())
    return endings


@judges("agent upgrade", "update")
def new_programs(cluster):
    """The same programs with a few more bytes stand for another build."""
    other = cluster.data / "other-build"
    other.mkdir()
    for name in ("ballast", "ballast-agent", "ballast-coordinator", "ballast-init"):
        with open(shutil.copy(PROGRAMS / name, other), "ab") as program:
            program.write(b"other")
    jvms = cluster.jvms()
    with cluster.load(cluster.topic("updated")):
        cluster.ballast(f"agent upgrade kafka-1 --binary {other}/ballast-agent")
        assert programs_in_use(cluster, "nodes").count(b"other") == 1
        cluster.environment["PATH"] = f"{other}:{cluster.environment['PATH']}"
        cluster.ballast("update")
        assert programs_in_use(cluster, "nodes") == [b"other"] * 3
        assert programs_in_use(cluster, "coordinator") == [b"other"]
    assert cluster.jvms() == jvms
    cluster.settle()
