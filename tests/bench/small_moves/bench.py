"""Moves replicas of 300 nearly empty partitions to a fourth broker, with Ballast and with Kafka's tool."""

import argparse
import json
import pathlib
import subprocess
import time

import clusters
import report
from felt import TOPIC, Cluster, measure_once, show

DOCUMENT = "apiVersion: ballast/v1\nname: bench\nkafka: {version: 4.4.0, replicas: 4}\n"
PARTITIONS = {TOPIC: 12, "small": 288}


def write_plan(cluster, uses_fourth):
    """The fourth broker gets one replica of three in four partitions, and leads a third of those."""
    partitions = []
    for topic, count in PARTITIONS.items():
        for number in range(count):
            replicas = [(number + place) % 3 for place in range(3)]
            if uses_fourth and number % 4 < 3:
                replicas[number % 4] = 3
            partitions.append({"topic": topic, "partition": number, "replicas": replicas})
    file = cluster.folder / f"plan-{uses_fourth}.json"
    file.write_text(json.dumps({"version": 1, "partitions": partitions}))
    return file


def move_with_tool(cluster, bootstrap, plan):
    def tool(*words):
        command = [clusters.BIN / "ballast", "kafka", *cluster.names, *words, "--bootstrap-server", bootstrap]
        subprocess.run(command, check=True, capture_output=True)

    tool("reassign-partitions", "--execute", "--reassignment-json-file", plan)
    while any(len(one["replicas"]) > 3 for topic in PARTITIONS for one in cluster.partitions(topic)):
        time.sleep(0.1)
    tool("leader-election", "--election-type", "preferred", "--all-topic-partitions")


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    runs = {"tool": [], "ballast": []}
    cluster = Cluster(DOCUMENT, PARTITIONS, kafka="4.4.0")
    try:
        cluster.start()
        bootstrap = cluster.ask("status")["bootstrap"]
        back, there = (write_plan(cluster, uses_fourth) for uses_fourth in (False, True))
        commands = {
            "tool": lambda: move_with_tool(cluster, bootstrap, there),
            "ballast": ["rebalance", "--plan", there, "--wait"],
        }
        for name in [*runs] * parser.parse_args().runs:
            move_with_tool(cluster, bootstrap, back)
            runs[name].append(measure_once(cluster, [commands[name]], 5, 80))
            show(name, runs[name][-1] | {"felt": runs[name][-1]["felt"] | {"stalls": []}}, {})
    finally:
        cluster.stop()
    shown, values = {}, {}
    for goal, key in (("time", "seconds"), ("stall", "stall")):
        shown[goal] = report.figures({name: [run[key] for run in done] for name, done in runs.items()})
        report.print_table(goal, shown[goal])
        values[goal] = shown[goal]["ballast"]["median"] / shown[goal]["tool"]["median"]
    harms = ("failed", "lost", "duplicated")
    values["hurt"] = sum(run["felt"][key] for run in runs["ballast"] for key in harms)
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("small_moves", shown, goals, values, report.judge(goals, values))


main()
