"""Times `ballast doctor` beside the Kafka tools that give the same facts, at 10,000 partitions."""

import argparse
import json
import pathlib
import subprocess
import time

import clusters
import report
from felt import Cluster, wait_until_quiet

TOOLS = [
    ["topics", "--describe"],
    ["configs", "--describe", "--entity-type", "brokers", "--all"],
    ["log-dirs", "--describe"],
    ["reassign-partitions", "--list"],
    ["metadata-quorum", "describe", "--replication"],
    ["features", "describe"],
    ["consumer-groups", "--describe", "--all-groups"],
]


def seconds_of(work):
    began = time.monotonic()
    work()
    return time.monotonic() - began


def run_doctor(bootstrap):
    done = subprocess.run(
        [clusters.BIN / "ballast", "doctor", "--bootstrap-server", bootstrap, "-o", "json"],
        capture_output=True,
        check=False,
    )
    if done.returncode > 1 or json.loads(done.stdout)["partitions"] < 10_000:
        raise SystemExit(f"doctor did not see the whole cluster: {done.stdout[:2000]}")


def run_tools(cluster):
    for tool in TOOLS:
        subprocess.run(
            [clusters.BIN / "ballast", *cluster.names, "kafka", *tool], check=True, stdout=subprocess.DEVNULL
        )


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    cluster = Cluster("apiVersion: ballast/v1\nname: bench\nkafka: {version: 4.4.0}\n", {}, "4.4.0")
    runs = {"Kafka's tools": [], "doctor": []}
    try:
        cluster.start()
        for number in range(100):
            cluster.create_topic(f"topic-{number}", 100, replicas=1)
        wait_until_quiet(120)
        for number in range(20):
            cluster.ballast(*f"group reset group-{number} --topic topic-0 --to-latest --create --yes".split())
        for _ in range(parser.parse_args().runs):
            runs["doctor"].append(seconds_of(lambda: run_doctor(cluster.bootstrap)))
            runs["Kafka's tools"].append(seconds_of(lambda: run_tools(cluster)))
    finally:
        cluster.stop()
    figures = report.figures(runs)
    report.print_table("the facts of 10,000 partitions", figures)
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    values = {"time": figures["doctor"]["median"] / figures["Kafka's tools"]["median"]}
    report.write("doctor", figures, goals, values, report.judge(goals, values))


main()
