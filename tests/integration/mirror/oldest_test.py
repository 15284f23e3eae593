#!/usr/bin/env python3
"""A mirror from a plaintext Kafka 2.8 without topic IDs into Kafka 3.9 with ZooKeeper."""

import json
import os
import shutil
import signal
import subprocess
import unittest

import bare_kafka
from mirroring import Mirroring

SOURCE = {"listeners": "PLAINTEXT://localhost:19000", "inter.broker.protocol.version": "2.7"}


class Oldest(Mirroring):
    def test_cutover(self):
        self.prepare("2.8.2")
        self.start_source(SOURCE)
        self.start_target(
            "zookeeper: {replicas: 1}\nkafka: {version: 3.9.2, replicas: 1, jvm: {heap: 256Mi}}\n"
        )
        bootstrap = json.loads(self.ballast("status", "-o", "json"))["bootstrap"]
        source = self.applications("source", {"bootstrap.servers": self.kafka.bootstrap})
        target = self.applications("target", {"bootstrap.servers": bootstrap})
        source.create("orders", 3)
        source.send("orders", 300)
        source.position("billing", 40, "orders")
        self.mirror("create", "old", "--from", bootstrap, code=4, says=["this cluster itself"])
        self.mirror("create", "old", "--from", self.kafka.bootstrap, "--topics", "*", code=2, says=["'.*'"])
        self.mirror("create", "old", "--from", self.kafka.bootstrap, says=["no topic IDs"])
        other = bare_kafka.write_properties(self.folder / "kcat", {"metadata.broker.list": "localhost:19000"})
        self.mirror("create", "old", "--command-config", other, code=2, says=["keys of librdkafka"])
        before = source.snapshot()
        self.run_mirror("old")
        self.await_caught_up("old")
        self.mirror("cutover", "old", "--quiet-period", "5s", says=["1 consumer group"])
        self.assertEqual(before, source.snapshot())
        self.assertEqual(target.exists("heartbeats"), "false")
        self.assertEqual(*(sorted(one.unread("billing", "orders").split()) for one in (source, target)))
        self.stop_mirror()
        source.create("events", 1)
        source.send("events", 100)
        self.mirror("create", "dr", "--from", self.kafka.bootstrap, "--topics", "events")
        self.run_mirror("dr")
        self.await_caught_up("dr")
        self.check_lost_copy(target)
        self.check_rebuilt_source()
        self.check_without_coordinator()

    def check_lost_copy(self, target):
        self.ballast("node", "stop", "kafka-0", "--force")
        for segment in self.folder.glob("new/**/events-0/*"):
            if segment.stem.isdigit():
                segment.unlink()
        self.ballast("node", "start", "kafka-0")
        self.await_problem("dr", "MIRROR_COPY_INCOMPLETE", "lost records on the target")
        self.mirror("cutover", "dr", "--quiet-period", "5s", code=4, says=["last record", "delete the topic"])
        self.ballast("topic", "delete", "events", "--yes")
        bare_kafka.wait_for("the copy is created again", self.create_unless_deleting, 30)
        self.await_caught_up("dr")
        self.assertEqual((target.total("events"), self.status("dr")["problems"]), ("100", []))

    def create_unless_deleting(self):
        """With ZooKeeper, Kafka refuses the name until it has finished the deletion."""
        try:
            self.mirror("create", "dr", says=["new topic"])
        except AssertionError as failure:
            if "marked for deletion" not in str(failure):
                raise
            return False
        return True

    def check_rebuilt_source(self):
        for process, data in ((1, "data-1"), ("zookeeper", "zookeeper")):
            bare_kafka.stop(self.folder, process, signal.SIGKILL)
            shutil.rmtree(self.folder / data)
        self.start_source(SOURCE)
        bare_kafka.wait_for("MirrorMaker is stopped", lambda: self.maker_pid() is None, 120)
        self.assertIn("another cluster answers", (self.folder / "mirror.log").read_text())

    def check_without_coordinator(self):
        pid = subprocess.check_output(["pgrep", "-f", f"ballast-coordinator .*{self.folder}/"])
        os.kill(int(pid), signal.SIGKILL)
        self.stop_mirror()
        self.ballast("mirror", "failover", "dr", "--accept-loss", says=["start the clients"])
        self.assertEqual(self.status("dr")["phase"], "failed-over")
        self.ballast("mirror", "delete", "dr", "--yes")


if __name__ == "__main__":
    unittest.main()
