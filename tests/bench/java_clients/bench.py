"""Measures a rolling restart with Kafka's Java clients, on a cluster in which most partitions are idle."""

import argparse
import json
import pathlib
import statistics
import subprocess
import time
from typing import Any, NamedTuple

import clusters
import report
import time_split
from felt import TOPIC, Cluster, busy_percent, cpu_ticks, wait_for, wait_until_quiet

HERE = pathlib.Path(__file__).parent
TIMEOUT_SECONDS = 300
BUSY_PARTITIONS = 12
PARTITIONS_PER_IDLE_TOPIC = 25
CLIENTS = {
    "producer": "longest latency of the producer",
    "consumers": "longest pause of the consumer group",
    "transactions": "longest transaction",
}
METHODS = {
    "baseline": [["node", "restart", f"kafka-{i}", "--force"] for i in range(3)],
    "ballast": [["roll", "--wait"]],
}
# If the producer waits this long without any restart, the host is measured instead of the restart.
SATURATED_SECONDS = 0.25
# Without huge pages, the same load can saturate two virtual cores.
HUGE_PAGES = "-XX:+UseTransparentHugePages"

Run = dict[str, Any]


class Wait(NamedTuple):
    client: str
    partition: str
    start: float
    seconds: float


class Clients:
    def __init__(self, cluster: Cluster, rate: int) -> None:
        self.output = cluster.folder / "clients.out"
        jars = ":".join(
            str(jar)
            for name in ("kafka-clients", "slf4j-api")
            for jar in clusters.KAFKA.with_name(cluster.kafka).glob(f"libs/{name}-*.jar")
        )
        with self.output.open("w") as output:
            self.process = subprocess.Popen(
                [
                    clusters.JAVA_HOME / "bin/java",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-Xmn32m",
                    HUGE_PAGES,
                    "-cp",
                    jars,
                    HERE / "ClientLoad.java",
                    cluster.bootstrap,
                    TOPIC,
                    str(BUSY_PARTITIONS),
                    str(rate),
                ],
                stdin=subprocess.PIPE,
                stdout=output,
                start_new_session=True,
            )

    def waits_since(self, start: float) -> list[Wait]:
        """Returns once every client has made progress on every partition, so that no open wait is missing."""
        now = time.time()
        waits: list[Wait] = []

        def read() -> bool:
            if self.process.poll() is not None:
                raise SystemExit("a client failed")
            rows = (line.split() for line in self.output.read_text().split("\n")[:-1])
            waits[:] = [
                Wait(client, partition, int(at) / 1000, int(ms) / 1000) for client, partition, at, ms in rows
            ]
            return (
                len({(one.client, one.partition) for one in waits if one.start > now})
                == 2 * BUSY_PARTITIONS + 1
            )

        wait_for("every client makes progress", TIMEOUT_SECONDS, read)
        return [one for one in waits if start <= one.start <= now]


def longest(waits: list[Wait]) -> dict[str, float]:
    return {
        client: max((one.seconds for one in waits if one.client == client), default=0) for client in CLIENTS
    }


def is_healthy(cluster: Cluster) -> bool:
    return bool(cluster.run("health").returncode == 0)


def count_leaders(cluster: Cluster) -> list[int]:
    return [node["kafka"]["leaders"] for node in cluster.ask("top")["nodes"]]


def measure(cluster: Cluster, clients: Clients, method: str, rest_seconds: int) -> Run:
    leaders = count_leaders(cluster)
    wait_for(
        "the canary of the last roll has stopped",
        TIMEOUT_SECONDS,
        lambda: not any(cluster.ask("node", "show", f"kafka-{i}").get("canary") for i in range(3)),
    )
    wait_until_quiet(limit=10)
    rest_began, ticks = time.time(), cpu_ticks()
    time.sleep(rest_seconds)
    began, busy = time.time(), busy_percent(ticks)
    for words in METHODS[method]:
        cluster.ballast(*words)
    command_seconds = time.time() - began
    wait_for("the health is OK", TIMEOUT_SECONDS, lambda: is_healthy(cluster))
    seconds = time.time() - began
    # The first roll adds one canary partition to each broker.
    wait_for(
        "the preferred leaders are back",
        TIMEOUT_SECONDS,
        lambda: len({now - before for now, before in zip(count_leaders(cluster), leaders, strict=True)}) == 1,
    )
    until_balanced = time.time() - began
    time.sleep(2)  # Clients notice the last election after the metadata shows it.
    waits = clients.waits_since(rest_began)
    rest = longest([one for one in waits if one.start + one.seconds < began])
    during = longest([one for one in waits if one.start + one.seconds >= began])
    print(
        f"{method}: {seconds:.1f} s, leaders back after {until_balanced:.1f} s, "
        f"host {busy:.0f}% busy at rest; "
        + ", ".join(f"{client} {during[client]:.2f} s ({rest[client]:.2f} s at rest)" for client in CLIENTS),
        flush=True,
    )
    return during | {
        "time": seconds,
        "until_balanced": until_balanced,
        "rest": rest,
        "busy_percent": busy,
        "split": time_split.split_of(cluster.events_since(began), began, command_seconds),
    }


def finish(runs: dict[str, list[Run]]) -> None:
    rest = {
        client: statistics.median(run["rest"][client] for done in runs.values() for run in done)
        for client in CLIENTS
    }
    titles = {
        "time": "time until the health is OK",
        "until_balanced": "time until the preferred leaders are back",
    }
    worst = max(statistics.median(run["rest"]["producer"] for run in done) for done in runs.values())
    if worst < SATURATED_SECONDS:
        titles |= {client: f"{title} ({rest[client]:.2f} s at rest)" for client, title in CLIENTS.items()}
    else:
        print(
            f"\nLatencies are not compared, because the cores are saturated: the producer waited "
            f"{worst:.2f} s at rest."
        )
    shown, ratios = {}, {}
    for key, title in titles.items():
        shown[key] = report.figures({method: [run[key] for run in done] for method, done in runs.items()})
        report.print_table(title, shown[key])
        ratios[key] = shown[key]["ballast"]["median"] / shown[key]["baseline"]["median"]
    ratios["share"] = time_split.own_share("roll", [run["split"] for run in runs["ballast"]])
    goals = {
        key: goal for key, goal in json.loads((HERE / "goals.json").read_text()).items() if key in ratios
    }
    report.write("java_clients", shown | {"runs": runs}, goals, ratios, report.judge(goals, ratios))


def make_cluster(kafka: str, idle: int) -> Cluster:
    document = {
        "apiVersion": "ballast/v1",
        "name": "bench",
        "kafka": {"version": kafka, "replicas": 3, "jvm": {"options": [HUGE_PAGES]}},
    }
    topics = {
        f"idle-{first}": min(PARTITIONS_PER_IDLE_TOPIC, idle - first)
        for first in range(0, idle, PARTITIONS_PER_IDLE_TOPIC)
    }
    return Cluster(json.dumps(document), {TOPIC: BUSY_PARTITIONS} | topics, kafka)


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--idle", type=int, default=600, help="partitions without any traffic")
    parser.add_argument("--rate", type=int, default=60, help="records per second")
    parser.add_argument("--before", type=int, default=10, help="seconds at rest before each restart")
    parser.add_argument("--kafka", default="4.4.0")
    options = parser.parse_args()
    cluster = make_cluster(options.kafka, options.idle)
    runs: dict[str, list[Run]] = {method: [] for method in METHODS}
    try:
        cluster.start()
        clients = Clients(cluster, options.rate)
        with clients.process:
            clients.waits_since(0)
            wait_for("the health is OK", TIMEOUT_SECONDS, lambda: is_healthy(cluster))
            for _ in range(options.runs):
                for method in ("ballast", "baseline"):  # The baseline never has the cold clients.
                    runs[method].append(measure(cluster, clients, method, options.before))
    finally:
        cluster.stop()
    finish(runs)


if __name__ == "__main__":
    main()
