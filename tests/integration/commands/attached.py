"""Another operator attaches the cluster with nothing but a login."""

import re

from checks import command_of, judges, rows, unit_command
from strict_cluster import Shell, eventually, processes


@judges("doctor", "attach", "coordinator unit", "coordinator serve", "detach")
def outside_operator(cluster):
    other = Shell(cluster.space, "strict-outside", "seen")
    login = f"--command-config {cluster.admin}"
    cluster.topic("unclean")
    cluster.kafka.set_config("TOPIC", "unclean", "unclean.leader.election.enable", "true")
    eventually(lambda: re.search(r"UNCLEAN_ELECTION[^`]*unclean", other.ballast(f"doctor {login}", 1)), 10)
    cluster.kafka.delete_topic("unclean")

    topics = set(cluster.kafka.topics()) - {"unclean"}
    other.ballast(f"attach seen {login}")
    other.ballast("topic create attached", 4)
    assert "attached" not in cluster.kafka.topics()
    other.ballast("attach seen --allow-changes")
    other.ballast("topic create attached")
    eventually(lambda: "attached" in cluster.kafka.topics())

    before = processes("ballast-coordinator", f"{other.data}/")
    _, *words = unit_command(other.ballast("coordinator unit"))
    assert command_of(words, ["coordinator serve"])
    service = other.start(" ".join(["coordinator serve", *words[2:]]))
    eventually(lambda: not set(before) & set(processes("ballast-coordinator", f"{other.data}/")))
    cluster.topic("served")
    eventually(lambda: rows(other.ballast("topic list"), "served") and other.ballast("health"))
    assert before and service.process.poll() is None
    service.interrupt()

    other.ballast("detach seen")
    assert not processes(f"{other.data}/")
    eventually(lambda: set(cluster.kafka.topics()) == topics | {"attached", "served"})
