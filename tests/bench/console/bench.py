"""Measures the lag reading, the dashboard's lists and the coordinator's memory on one real broker
with 10,000 topics and 2,000 groups, each of which has offsets in five partitions."""

import argparse
import concurrent.futures
import json
import pathlib
import re
import subprocess
import time
import urllib.request

import clusters
import report
from felt import Cluster, wait_until_quiet

HERE = pathlib.Path(__file__).parent
TOPICS, GROUPS = 10_000, 2_000
CONFIGURATION = "apiVersion: ballast/v1\nname: bench\nkafka: {version: 4.4.0, replicas: 1, jvm: {heap: 2g}}\n"


class Coordinator:
    def __init__(self, cluster):
        self.url = cluster.ballast("dashboard").split("/login")[0]
        token = cluster.ballast("token", "create", "bench", "--role", "operator").strip()
        self.headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}

    def call(self, path, body=None):
        request = urllib.request.Request(self.url + path, body and json.dumps(body).encode(), self.headers)
        with urllib.request.urlopen(request, timeout=300) as response:
            return response.read().decode()

    def metric(self, name):
        return float(re.search(f"^{name} (.*)", self.call("/metrics"), re.MULTILINE)[1])

    def create_group(self, number):
        offsets = [{"topic": f"topic-{5 * number + n}", "partition": 0, "to": 0} for n in range(5)]
        self.call("/v1/group/reset", {"group": f"group-{number}", "create": True, "partitions": offsets})

    def next_reading_seconds(self):
        began = time.monotonic()
        while (waited := time.monotonic() - began) < 150:
            reading = json.loads(self.call("/v1/usage/groups?limit=1"))
            if reading["age_seconds"] < waited and reading["total"] == GROUPS:
                return self.metric("ballast_consumergroups_reading_seconds")
            time.sleep(1)
        raise SystemExit(f"the coordinator did not read all groups: {reading}")


def fill(cluster, coordinator):
    file = cluster.folder / "topics.json"
    for first in range(0, TOPICS, 1000):
        topics = {f"topic-{first + n}": {"partitions": 1, "replicas": 1, "config": {}} for n in range(1000)}
        file.write_text(json.dumps({"topics": topics}))
        cluster.ballast("import", file)
    coordinator.create_group(0)
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        list(pool.map(coordinator.create_group, range(1, GROUPS)))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    cluster = Cluster(CONFIGURATION, {}, "4.4.0")
    runs = {"kafka-consumer-groups": [], "lag reading": []}
    try:
        cluster.start()
        coordinator = Coordinator(cluster)
        fill(cluster, coordinator)
        wait_until_quiet(120)
        tool = [
            clusters.BIN / "ballast",
            *cluster.names,
            "kafka",
            "consumer-groups",
            "--describe",
            "--all-groups",
        ]
        for _ in range(parser.parse_args().runs):
            runs["lag reading"].append(coordinator.next_reading_seconds())
            began = time.monotonic()
            subprocess.run(tool, check=True, capture_output=True)
            runs["kafka-consumer-groups"].append(time.monotonic() - began)
        browse = ["/usr/bin/python3", "-B", HERE.parents[1] / "integration/page/time_lists.py"]
        runs |= json.loads(subprocess.check_output(browse, input=cluster.ballast("dashboard"), text=True))
        memory = coordinator.metric("ballast_coordinator_resident_bytes") / 2**20
        lines = coordinator.call("/metrics").count("\n")
        print(f"coordinator: {memory:.0f} MiB resident, {lines} lines of metrics")
    finally:
        cluster.stop()
    figures = report.figures(runs)
    report.print_table("10,000 topics and 2,000 groups", figures)
    goals = json.loads((HERE / "goals.json").read_text())
    values = {"lag": figures["lag reading"]["median"] / figures["kafka-consumer-groups"]["median"]}
    report.write("console", figures, goals, values, report.judge(goals, values))


main()
