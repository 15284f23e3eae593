"""Measures the CPU time of an idle cluster with the canary turned off and on in turn."""

import argparse
import json
import pathlib
import statistics
import subprocess
import time

import report
from felt import Cluster, running_seconds

DOCUMENT = "apiVersion: ballast/v1\nname: bench\nkafka: {version: 4.4.0, replicas: 3}\n"
BROKERS = 3
# The coordinator reads the key every 20 s, and reads less once nothing has changed for a while.
SETTLES_SECONDS = 25


def measure(cluster: Cluster, is_enabled: bool, seconds: int) -> float:
    """Returns the percent of a core that each broker, its agent and its share of the coordinator use."""
    cluster.ballast("apply", "--set", f"canary.enabled={json.dumps(is_enabled)}", "--wait")
    found = subprocess.check_output(["pgrep", "-f", rf"^\S*ballast-\S* .*{cluster.folder}"], text=True)
    pids = [*map(int, found.split()), *(node["pid"] for node in cluster.nodes().values())]
    time.sleep(SETTLES_SECONDS)
    before = sum(map(running_seconds, pids))
    time.sleep(seconds)
    return 100 * (sum(map(running_seconds, pids)) - before) / seconds / BROKERS


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=30)
    options = parser.parse_args()
    cluster = Cluster(DOCUMENT, {}, kafka="4.4.0")
    try:
        cluster.start()
        time.sleep(options.seconds)  # The JVMs compile what they do at rest.
        samples = [measure(cluster, run % 2 == 1, options.seconds) for run in range(2 * options.runs + 1)]
    finally:
        cluster.stop()
    # The JVMs keep getting faster, so the difference to the next run is an upper bound.
    added = [samples[run] - samples[run + 1] for run in range(1, len(samples), 2)]
    print("percent of a core, off and on in turn:", *(f"{sample:.2f}" for sample in samples))
    values = {"cpu": statistics.median(added)}
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("canary", {"samples": samples}, goals, values, report.judge(goals, values))


main()
