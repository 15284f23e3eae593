"""Moves replicas as an administrator does with Kafka's own tools."""

import pathlib
import subprocess
import time

import clusters
from felt import Cluster


def run_tool(cluster: Cluster, *words: object) -> str:
    command = [clusters.BIN / "ballast", "kafka", *cluster.names, *map(str, words)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"{words}: {done.stdout}{done.stderr}")
    return done.stdout


def move_with_tool(cluster: Cluster, bootstrap: str, plan: pathlib.Path, throttle: int = 0) -> None:
    """Only `--verify` removes a throttle, so it runs if there is one."""
    server = ("--bootstrap-server", bootstrap)
    reassign = ("reassign-partitions", *server, "--reassignment-json-file", plan)
    run_tool(cluster, *reassign, "--execute", *(("--throttle", throttle) if throttle else ()))
    topics = cluster.partitions_of
    while any(len(one["replicas"]) > 3 for topic in topics for one in cluster.partitions(topic)):
        time.sleep(0.5 if throttle else 0.1)
    if throttle:
        run_tool(cluster, *reassign, "--verify")
    run_tool(cluster, "leader-election", *server, "--election-type", "preferred", "--all-topic-partitions")
