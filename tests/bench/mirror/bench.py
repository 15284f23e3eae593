"""Times a mirror's copy beside MirrorMaker's defaults, and a cutover of 1,000 partitions and 50 groups."""

import argparse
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

    def cut_over(self):
        """The groups commit after the mirror has stopped, so that no position is known beforehand."""
        topics = [f"wide-{number}" for number in range(50)]
        for topic in topics:
            self.source.create(topic, 20)
            self.source.send(topic, 4000, 200)
        self.mirror("create", "wide", "--from", self.kafka.bootstrap, "--topics", "wide-.*")
        self.run_mirror("wide")
        self.await_caught_up("wide")
        self.stop_mirror()
        for number in range(50):
            self.source.position(f"group-{number}", 1 + 2 * number, *(topics * 2)[number : number + 10])
        began = time.monotonic()
        self.mirror("cutover", "wide", "--quiet-period", f"{QUIET}s", says=["50 consumer groups"])
        return time.monotonic() - began - QUIET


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
        runs["cutover"] = [bench.cut_over()]
    finally:
        bench.doCleanups()
    figures = report.figures(runs)
    report.print_table("3,000,000 records of 200 bytes, and a cutover", figures)
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    values = {
        "copy": figures["mirror"]["median"] / figures["defaults"]["median"],
        "cutover": runs["cutover"][0],
    }
    report.write("mirror", figures, goals, values, report.judge(goals, values))


main()
