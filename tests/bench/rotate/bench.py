"""New certificates for all nodes: what clients of a listener with TLS feel, and how long it takes, beside restarting
each broker as soon as the last one is ready, as who has no reload does."""
import argparse
import itertools
import json
import pathlib

import report
from felt import Cluster, TOPIC, measure, show

DOCUMENT = """apiVersion: ballast/v1
name: bench
kafka:
  replicas: 3
  listeners: [{name: clients, port: 9092, type: internal, tls: true, authentication: mtls}]
zookeeper:
  replicas: 3
"""
PARTITIONS = {TOPIC: 12, "still": 88}
VARIANTS = {"restarts": [["node", "restart", f"kafka-{i}", "--force"] for i in range(3)],
            "ballast": [["certificates", "rotate", "--wait"]]}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--before", type=int, default=15, help="seconds without any disturbance, before each rotation")
    parser.add_argument("--rate", type=int, default=80, help="records a second")
    options = parser.parse_args()
    runs = {name: [] for name in VARIANTS}
    cluster = Cluster(DOCUMENT, PARTITIONS)
    try:
        cluster.start()
        cluster.settle()
        partitions = {one["id"]: one["replicas"] for one in cluster.partitions(TOPIC)}
        for _ in range(options.runs):
            for name, commands in VARIANTS.items():
                runs[name].append(measure(cluster, itertools.repeat(commands), options.before, options.rate))
                show(name, runs[name][-1], partitions)
    finally:
        cluster.stop()
    finish(runs)


def finish(runs):
    shown = {title: report.figures({name: [run[key] for run in done] for name, done in runs.items()})
             for title, key in (("longest stall", "stall"), ("whole rotation", "seconds"))}
    for title, columns in shown.items():
        report.print_table(title, columns)
    stall, seconds = ({name: row["median"] for name, row in columns.items()} for columns in shown.values())
    hurt = sum(run["felt"][key] for run in runs["ballast"] for key in ("failed", "lost", "duplicated"))
    values = {"stall_ratio": stall["ballast"] / stall["restarts"],
              "time_ratio": seconds["ballast"] / seconds["restarts"], "hurt": hurt}
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("rotate", shown | {"runs": runs}, goals, values, report.judge(goals, values))


main()
