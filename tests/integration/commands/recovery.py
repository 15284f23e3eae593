"""Backups, and the loss of the coordinator's state or of the quorum."""

import shutil

from checks import cannot_write, judges, numbers, writes
from strict_cluster import eventually, kill_all

PASSPHRASE = "--passphrase-file passphrase"


def lose_state_and_restore(cluster, backup):
    kill_all(cluster.folder / "coordinator")
    for directory in ("coordinator", "pki", "users"):
        shutil.rmtree(cluster.folder / directory)
    cluster.ballast(f"restore {backup} {PASSPHRASE}")
    cluster.ballast("up")
    cluster.settle()


@judges("backup", "restore")
def lost_state(cluster):
    cluster.file("passphrase", "more than twelve characters")
    cluster.ballast("user create early")
    cluster.ballast(f"acl allow early produce --topic {cluster.topic('restored')}")
    jvms = cluster.jvms()
    cluster.ballast(f"backup manual.backup {PASSPHRASE} --overwrite")
    lose_state_and_restore(cluster, "manual.backup")
    writes(cluster, cluster.login("early"), "restored")
    assert cluster.jvms() == jvms


@judges("coordinator backups")
def scheduled_backup(cluster):
    cluster.file("passphrase", "more than twelve characters")
    cluster.ballast("user create late")
    cluster.ballast(f"acl allow late produce --topic {cluster.topic('scheduled')}")
    directory = cluster.data / "backups"
    directory.mkdir()
    cluster.ballast(f"coordinator backups {directory} {PASSPHRASE}")
    lose_state_and_restore(cluster, eventually(lambda: max(directory.glob("*.backup"), default=None)))
    writes(cluster, cluster.login("late"), "scheduled")


@judges("quorum recover")
def lost_majority(cluster):
    cluster.topic("survivor", numbers(100))
    cluster.ballast("user create outsider")
    outsider = cluster.login("outsider")
    cluster.settle()
    cluster.ballast("node stop kafka-1 kafka-2 --force --force-after 1s")
    for node in ("kafka-1", "kafka-2"):
        data = cluster.folder / f"nodes/{node}/volume/data"
        shutil.rmtree(data)
        data.mkdir()
    cluster.ballast("node start kafka-1 kafka-2 --no-wait")
    eventually(lambda: "CONTROLLER_DISKS_LOST" in cluster.ballast("health", (1, 3)), 120)
    cluster.ballast("quorum recover --lost kafka-1 --lost kafka-2 --yes")
    eventually(lambda: cluster.in_sync("survivor") and len(cluster.kafka.quorum()["voters"]) == 3, 120)
    assert cluster.read("survivor") == numbers(100)
    writes(cluster, cluster.admin, "survivor")
    cannot_write(cluster, outsider, "survivor", "AuthorizationException")
