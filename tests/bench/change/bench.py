"""What clients feel of a changed setting, and how long it takes: one that brokers take while they run, and one that
takes restarts, beside restarting each broker as soon as the last one is ready, as who edits server.properties does."""
import argparse
import itertools
import json
import pathlib

import report
from felt import Cluster, TOPIC, measure, show

DOCUMENT = """apiVersion: ballast/v1
name: bench
kafka:
  version: {}
  replicas: 3
"""
PARTITIONS = {TOPIC: 12, "still": 88}
BY_HAND = [["node", "restart", f"kafka-{i}", "--force"] for i in range(3)]


def applied(key, values):
    return ([["apply", "--wait", "--set", f"kafka.config.{key}={value}"]] for value in itertools.cycle(values))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--before", type=int, default=15, help="seconds without any disturbance, before each change")
    parser.add_argument("--rate", type=int, default=80, help="records a second")
    parser.add_argument("--kafka", default="3.9.2", help="4.4.0: without ZooKeeper")
    options = parser.parse_args()
    variants = {"by hand": itertools.repeat(BY_HAND), "roll": itertools.repeat([["roll", "--role", "kafka", "--wait"]]),
                "restart": applied("queued.max.requests", (600, 700)),
                "dynamic": applied("num.io.threads", (9, 10))}
    runs = {name: [] for name in variants}
    cluster = Cluster(DOCUMENT.format(options.kafka), PARTITIONS, options.kafka)
    try:
        cluster.start()
        cluster.settle()
        partitions = {one["id"]: one["replicas"] for one in cluster.partitions(TOPIC)}
        for _ in range(options.runs):
            for name, commands in variants.items():
                runs[name].append(measure(cluster, commands, options.before, options.rate))
                show(name, runs[name][-1], partitions)
    finally:
        cluster.stop()
    finish(runs)


def finish(runs):
    shown = {title: report.figures({name: [run[key] for run in done] for name, done in runs.items()})
             for title, key in (("longest stall", "stall"), ("whole change", "seconds"))}
    for title, columns in shown.items():
        report.print_table(title, columns)
    stall = {name: row["median"] for name, row in shown["longest stall"].items()}
    hurt = sum(run["felt"][key] for name in ("restart", "dynamic") for run in runs[name]
               for key in ("failed", "lost", "duplicated"))
    values = {"restart_stall_ratio": stall["restart"] / stall["by hand"],
              "dynamic_stall_ratio": stall["dynamic"] / stall["by hand"], "hurt": hurt}
    seconds = {name: row["median"] for name, row in shown["whole change"].items()}
    values |= {"judging_seconds": seconds["restart"] - seconds["roll"], "dynamic_seconds": seconds["dynamic"]}
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("change", shown | {"runs": runs}, goals, values, report.judge(goals, values))


main()
