"""Moves replicas from three brokers to six, with Ballast and with Kafka's tool at the same throttle."""

import argparse
import json
import pathlib
from typing import Any

import report
import time_split
from felt import TOPIC, Cluster, measure_once, show
from kafka_tools import move_with_tool, run_tool

DOCUMENT = "apiVersion: ballast/v1\nname: bench\nkafka: {{version: {}, replicas: 3}}\n"
FULL = "full"
PARTITIONS = {TOPIC: 12, FULL: 288}
RECORD_BYTES = 10_000
UNTHROTTLED = ("--throttle", "10GB/s")
ENTITIES = ("brokers", "topics")
Run = dict[str, Any]


def fill(cluster: Cluster, megabytes: int) -> None:
    """All replicas together have that much."""
    run_tool(
        cluster,
        *("producer-perf-test", "--topic", FULL, "--record-size", RECORD_BYTES, "--throughput", -1),
        *("--num-records", megabytes * 1_000_000 // 3 // RECORD_BYTES),
        *("--producer-props", "acks=all", "bootstrap.servers=" + cluster.ask("status")["bootstrap"]),
    )


def write_assignment(cluster: Cluster, name: str) -> pathlib.Path:
    partitions = [
        {"topic": topic, "partition": one["id"], "replicas": one["replicas"]}
        for topic in PARTITIONS
        for one in cluster.partitions(topic)
    ]
    file: pathlib.Path = cluster.folder / f"{name}.json"
    file.write_text(json.dumps({"version": 1, "partitions": partitions}))
    return file


def measure_all(cluster: Cluster, options: argparse.Namespace) -> dict[str, list[Run]]:
    runs: dict[str, list[Run]] = {"scale-out": [], "tool": [], "ballast": []}

    def measure(name: str, command: object) -> None:
        runs[name].append(run := measure_once(cluster, [command], options.before, options.rate))
        show(name, run | {"felt": run["felt"] | {"stalls": []}}, {})

    throttle = ("--throttle", f"{options.throttle}MB/s")
    bootstrap = cluster.ask("status")["bootstrap"]
    on_three = write_assignment(cluster, "three")
    for number in range(options.runs):
        if number > 0:
            cluster.ballast("scale", "kafka", "3", "--purge", "--yes", *UNTHROTTLED)
        measure("scale-out", ["scale", "kafka", "6", *throttle, "--wait"])
    on_six = write_assignment(cluster, "six")
    commands = {
        "tool": lambda: move_with_tool(cluster, bootstrap, on_six, options.throttle * 1_000_000),
        "ballast": ["rebalance", "--plan", on_six, *throttle, "--wait"],
    }
    for name in [*commands] * options.runs:
        cluster.ballast("rebalance", "--plan", on_three, *UNTHROTTLED, "--wait")
        measure(name, commands[name])
    return runs


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--before", type=int, default=5, help="seconds at rest before each move")
    parser.add_argument("--rate", type=int, default=80, help="records per second")
    parser.add_argument("--megabytes", type=int, default=2000)
    parser.add_argument("--throttle", type=int, default=20, help="MB/s")
    parser.add_argument("--kafka", default="4.4.0", help="3.9.2 runs with ZooKeeper")
    options = parser.parse_args()
    cluster = Cluster(DOCUMENT.format(options.kafka), PARTITIONS, kafka=options.kafka)
    try:
        cluster.start()
        cluster.settle()
        fill(cluster, options.megabytes)
        runs = measure_all(cluster, options)
        settings = [run_tool(cluster, "configs", "--describe", "--entity-type", kind) for kind in ENTITIES]
    finally:
        cluster.stop()
    shown, values = {}, {}
    for key in ("seconds", "stall"):
        shown[key] = report.figures({name: [run[key] for run in done] for name, done in runs.items()})
        report.print_table(key, shown[key])
        values[key] = shown[key]["ballast"]["median"] / shown[key]["tool"]["median"]
    splits = [
        time_split.split_of(run["events"], run["began"], run["seconds"], True) for run in runs["scale-out"]
    ]
    values["share"] = time_split.own_share("scale-out", splits)
    own = runs["scale-out"] + runs["ballast"]
    values["hurt"] = sum(run["felt"][key] for run in own for key in ("failed", "lost", "duplicated"))
    values["limits_left"] = "".join(settings).count("throttled")
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("scale", shown, goals, values, report.judge(goals, values))


main()
