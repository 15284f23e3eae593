"""Moves replicas of 300 nearly empty partitions to a fourth broker, with Ballast and with Kafka's tool."""

import argparse
import json
import pathlib

import report
import time_split
from felt import TOPIC, Cluster, measure_once, show
from kafka_tools import move_with_tool

DOCUMENT = "apiVersion: ballast/v1\nname: bench\nkafka: {{version: {}, replicas: 4}}\n"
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


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--kafka", default="4.4.0", help="3.9.2 runs with ZooKeeper")
    options = parser.parse_args()
    runs = {"tool": [], "ballast": []}
    cluster = Cluster(DOCUMENT.format(options.kafka), PARTITIONS, kafka=options.kafka)
    try:
        cluster.start()
        bootstrap = cluster.ask("status")["bootstrap"]
        back, there = (write_plan(cluster, uses_fourth) for uses_fourth in (False, True))
        commands = {
            "tool": lambda: move_with_tool(cluster, bootstrap, there),
            "ballast": ["rebalance", "--plan", there, "--wait"],
        }
        for name in [*runs] * options.runs:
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
    splits = [time_split.split_of(run["events"], run["began"], run["seconds"]) for run in runs["ballast"]]
    values["share"] = time_split.own_share("small move", splits)
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("small_moves", shown, goals, values, report.judge(goals, values))


main()
