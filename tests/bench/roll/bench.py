"""What clients feel of a rolling restart of 6 brokers, and how long it takes: one by one on readiness
alone, one by one with the settle gate, and in batches."""
import argparse
import itertools
import json
import pathlib

import report
from felt import Cluster, TOPIC, measure, show

BROKERS = [f"kafka-{i}" for i in range(6)]
VARIANTS = {  # commands, one after the other: several nodes in one would wait for more than readiness
    "naive": [["node", "restart", broker] for broker in BROKERS],
    "settle gate": [["roll", "--role", "kafka", "--max-parallel", "1", "--wait"]],
    "batches": [["roll", "--role", "kafka", "--wait"]],
}
# The first one's partitions are led by all brokers in turn; the other one only has to be moved.
# librdkafka asks for all partitions of a subscription each time: with 300 of them its consumers took half a core.
PARTITIONS = {TOPIC: 12, "still": 288}
DOCUMENT = """apiVersion: ballast/v1
name: bench
kafka:
  version: {}
  replicas: 6
  racks: [a, b, c]
"""


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--before", type=int, default=30, help="seconds without any disturbance, before each roll")
    parser.add_argument("--rate", type=int, default=80, help="records a second; one partition is watched for each 20")
    parser.add_argument("--only", choices=VARIANTS, action="append", help="variants; default: all")
    parser.add_argument("--kafka", default="3.9.2", help="4.4.0: without ZooKeeper")
    options = parser.parse_args()
    chosen = options.only or list(VARIANTS)
    runs = {name: [] for name in chosen}
    cluster = Cluster(DOCUMENT.format(options.kafka), PARTITIONS, options.kafka)
    try:
        cluster.start()
        cluster.settle()
        partitions = {one["id"]: one["replicas"] for one in cluster.partitions(TOPIC)}
        for _ in range(options.runs):
            for name in chosen:
                runs[name].append(measure(cluster, itertools.repeat(VARIANTS[name]), options.before, options.rate))
                show(name, runs[name][-1], partitions)
    finally:
        cluster.stop()
    finish(runs)


def finish(runs):
    shown = {title: report.figures({name: [run[key] for run in done] for name, done in runs.items()})
             for title, key in (("longest stall", "stall"), ("whole roll", "seconds"))}
    for title, columns in shown.items():
        report.print_table(title, columns)
    median = {title: {name: row["median"] for name, row in columns.items()} for title, columns in shown.items()}
    values = {"busy_percent": max(run["busy_percent"] for done in runs.values() for run in done)}
    if set(VARIANTS) <= set(runs):
        stall, whole = median["longest stall"], median["whole roll"]
        values |= {"stall_ratio": stall["batches"] / stall["naive"], "stall_seconds": stall["batches"],
                   "time_ratio": whole["batches"] / whole["settle gate"],
                   "time_ratio_aim": whole["batches"] / whole["settle gate"]}
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    goals = {name: goal for name, goal in goals.items() if name in values}
    met = report.judge(goals, values)
    report.write("roll", shown | {"runs": runs}, goals, values, met)


main()
