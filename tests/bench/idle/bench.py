"""Measures the CPU time of three idle brokers and Ballast, against the brokers while Ballast is paused."""

import argparse
import json
import os
import pathlib
import signal
import statistics
import subprocess
import time

import report
from felt import Cluster, running_seconds, wait_for, wait_until_quiet

DOCUMENT = "apiVersion: ballast/v1\nname: bench\nkafka: {version: 4.4.0, replicas: 3}\n"
# Ballast's programs are paused in this order, so that none replaces another.
PROGRAMS = ("ballast-init", "ballast-coordinator", "ballast-agent")
PARTITIONS_PER_TOPIC = 25


def find_processes(cluster):
    found = {"brokers": [node["pid"] for node in cluster.nodes().values()]}
    for program in PROGRAMS:
        pids = subprocess.check_output(["pgrep", "-f", rf"^\S*{program} .*{cluster.folder}"], text=True)
        found[program] = [int(pid) for pid in pids.split()]
    return found


def measure(processes, seconds):
    """Returns the percent of a core that each kind of process has used."""

    def used():
        return {name: sum(map(running_seconds, pids)) for name, pids in processes.items()}

    before = used()
    time.sleep(seconds)
    return {name: round(100 * (after - before[name]) / seconds, 2) for name, after in used().items()}


def measure_paused(processes, seconds):
    pids = [pid for program in PROGRAMS for pid in processes[program]]
    try:
        for pid in pids:
            os.kill(pid, signal.SIGSTOP)
        return measure(processes, seconds)
    finally:
        for pid in reversed(pids):
            os.kill(pid, signal.SIGCONT)


def compare(cluster, options):
    runs = []
    for _ in range(options.runs):
        wait_for("the health is OK", 300, lambda: cluster.run("health").returncode == 0)
        wait_until_quiet()
        processes = find_processes(cluster)
        time.sleep(10)  # The coordinator reads less only this long after the last question.
        running = measure(processes, options.seconds)
        runs.append({"running": running, "paused": measure_paused(processes, options.seconds)})
        print(runs[-1], flush=True)
    return runs


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=20)
    options = parser.parse_args()
    cluster = Cluster(DOCUMENT, {}, kafka="4.4.0")
    try:
        cluster.start()
        time.sleep(2 * options.seconds)  # The JVMs compile what they do at rest.
        samples = {"empty": compare(cluster, options)}
        for number in range(3000 // PARTITIONS_PER_TOPIC):
            cluster.create_topic(f"idle-{number}", PARTITIONS_PER_TOPIC)
        time.sleep(options.seconds)
        samples["full"] = compare(cluster, options)
    finally:
        cluster.stop()
    values = {
        name: statistics.median(sum(run["running"].values()) / run["paused"]["brokers"] for run in runs)
        for name, runs in samples.items()
    }
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("idle", samples, goals, values, report.judge(goals, values))


main()
