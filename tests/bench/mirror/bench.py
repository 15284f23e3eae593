"""Times a mirror's copy beside MirrorMaker's defaults, and counts the requests of cutovers with 50 groups."""

import argparse
import collections
import json
import pathlib
import sys
import time

import report

INTEGRATION = pathlib.Path(__file__).parents[2] / "integration"
sys.path += [str(INTEGRATION / "existing"), str(INTEGRATION / "mirror")]

import bare_kafka  # noqa: E402
from mirroring import Mirroring  # noqa: E402

RECORDS = 3_000_000
QUIET = 5
# The target's other requests come from its coordinator and its controller all the time.
CUTOVER_REQUESTS = ("ListOffsets", "OffsetCommit", "Produce", "DescribeConfigs", "IncrementalAlterConfigs")


class Bench(Mirroring):
    def start(self):
        self.prepare("3.9.2", heap="512m")
        self.start_source({"listeners": "PLAINTEXT://localhost:19000"})
        self.start_target(
            "controllers: {replicas: 0}\nkafka: {version: 4.4.0, replicas: 1, jvm: {heap: 1Gi}}\n"
        )
        self.bootstrap = json.loads(self.ballast("status", "-o", "json"))["bootstrap"]
        self.source = self.applications("source", {"bootstrap.servers": self.kafka.bootstrap})
        self.target = self.applications("target", {"bootstrap.servers": self.bootstrap})
        self.source.create("bulk", 12)
        self.source.send("bulk", RECORDS, 200)

    def time_copy(self, topic):
        """It counts from the first record on the target to the last."""
        bare_kafka.wait_for("the copy begins", lambda: self.target.total(topic) != "0")
        began = time.monotonic()
        bare_kafka.wait_for("the copy ends", lambda: int(self.target.total(topic)) >= RECORDS, 600)
        seconds = time.monotonic() - began
        self.stop_mirror()
        self.ballast("topic", "delete", topic, "--yes")
        return seconds

    def copy_with_ballast(self):
        self.mirror("create", "speed", "--from", self.kafka.bootstrap, "--topics", "bulk")
        self.run_mirror("speed")
        seconds = self.time_copy("bulk")
        self.ballast("mirror", "delete", "speed", "--yes")
        return seconds

    def copy_with_defaults(self, alias):
        factors = (
            "",
            "checkpoints.topic.",
            "heartbeats.topic.",
            "offset-syncs.topic.",
            "offset.storage.",
            "status.storage.",
            "config.storage.",
        )
        settings = {
            "clusters": f"{alias},target",
            f"{alias}.bootstrap.servers": self.kafka.bootstrap,
            "target.bootstrap.servers": self.bootstrap,
            f"{alias}->target.enabled": "true",
            "topics": "bulk",
        } | {prefix + "replication.factor": 1 for prefix in factors}
        self.target.create(f"{alias}.bulk", 12)
        bare_kafka.start(
            self.folder,
            "mirror",
            [
                "java",
                "-Xmx1g",
                "-cp",
                f"{bare_kafka.CACHE.parent}/mirror-maker/libs/*",
                "org.apache.kafka.connect.mirror.MirrorMaker",
                bare_kafka.write_properties(self.folder / "defaults", settings),
                "--clusters",
                "target",
            ],
        )
        return self.time_copy(f"{alias}.bulk")

    def requests(self):
        """Counts what both brokers have received, apart from the requests that read records."""
        nodes = json.loads(self.ballast("status", "-o", "json"))["nodes"]
        counts = collections.Counter()
        for side, pid in (("source", (self.folder / "1.pid").read_text()), ("target", nodes[0]["pid"])):
            for kind, count in (one.split("=") for one in self.source.requests(pid).split()):
                if not kind.startswith("Fetch") and (side == "source" or kind in CUTOVER_REQUESTS):
                    counts[f"{side} {kind}"] = int(count)
        return counts

    def cut_over(self, name, partitions):
        """The groups commit after the mirror has stopped, so that no position is known beforehand."""
        topics = [f"{name}-{number}" for number in range(50)]
        for topic in topics:
            self.source.create(topic, partitions // 50)
            self.source.send(topic, 4 * partitions, 200)
        choice = ("--topics", f"{name}-.*", "--groups", f"{name}-.*")
        self.mirror("create", name, "--from", self.kafka.bootstrap, *choice)
        self.run_mirror(name)
        self.await_caught_up(name)
        self.stop_mirror()
        for number in range(50):
            self.source.position(f"{name}-{number}", 1 + 2 * number, *(topics * 2)[number : number + 10])
        before = self.requests()
        began = time.monotonic()
        self.mirror("cutover", name, "--quiet-period", f"{QUIET}s", says=["50 consumer groups"])
        seconds = time.monotonic() - began - QUIET
        requests = self.requests() - before
        print(f"{partitions} partitions: {requests.total()} requests: {dict(requests)}")
        return seconds, requests.total()


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    bench = Bench()
    runs = {"defaults": [], "mirror": []}
    try:
        bench.start()
        for number in range(parser.parse_args().runs):
            runs["defaults"].append(bench.copy_with_defaults(f"run{number}"))
            runs["mirror"].append(bench.copy_with_ballast())
        _, few = bench.cut_over("narrow", 100)
        seconds, many = bench.cut_over("wide", 1000)
        runs["cutover"] = [seconds]
    finally:
        bench.doCleanups()
    figures = report.figures(runs)
    report.print_table("3,000,000 records of 200 bytes, and a cutover", figures)
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    values = {
        "copy": figures["mirror"]["median"] / figures["defaults"]["median"],
        "cutover": seconds,
        "requests": many / few,
    }
    report.write("mirror", figures, goals, values, report.judge(goals, values))


main()
