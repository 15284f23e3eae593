#!/usr/bin/env python3
"""A mirror that 0.5.0 has created and run goes on, while the coordinator and agents are still its.

With SAVE_STATE=FILE, it also writes a fixture like that in tests/unit/stored/mirrored."""

import json
import os
import pathlib
import subprocess
import unittest

from mirroring import Mirroring

TOPICS = ("orders", "customers", "stamped")


class Released(Mirroring):
    def save_state(self, bootstrap, file):
        command = ["kcat", "-b", bootstrap, "-C", "-t", "__ballast_mirror.old", "-e", "-q", "-f", "%k %s\n"]
        pathlib.Path(file).write_bytes(subprocess.check_output(command))

    def test_cutover(self):
        build = pathlib.Path(__file__).parents[1] / "released/build"
        tree = subprocess.check_output([build, "40fcb976"], text=True).strip()
        self.prepare("3.9.2")
        current, self.program = self.program, pathlib.Path(tree, "build/release/bin/ballast")
        self.start_source({"listeners": "PLAINTEXT://localhost:19000"})
        self.start_target("kafka: {version: 4.4.0, replicas: 1, jvm: {heap: 256Mi}}\n")
        bootstrap = json.loads(self.ballast("status", "-o", "json"))["bootstrap"]
        source = self.applications("source", {"bootstrap.servers": self.kafka.bootstrap})
        target = self.applications("target", {"bootstrap.servers": bootstrap})
        source.create("orders", 3)
        source.create("customers", 1, "cleanup.policy=compact")
        source.create("stamped", 1, "message.timestamp.type=LogAppendTime")
        for topic in TOPICS:
            source.send(topic, 300)
        source.position("billing", 40, *TOPICS)
        self.mirror("create", "old", "--from", self.kafka.bootstrap)
        self.run_mirror("old")
        self.await_caught_up("old")
        if file := os.environ.get("SAVE_STATE"):
            self.save_state(bootstrap, file)
        self.stop_mirror()

        self.program = current
        for topic in TOPICS:
            source.send(topic, 60)
        self.run_mirror("old")
        source.create("later", 1)
        self.mirror("create", "old", says=["new topic later"])
        self.await_caught_up("old")
        self.assertEqual(self.status("old")["problems"], [])
        self.mirror("cutover", "old", "--quiet-period", "5s", says=["1 consumer group"])
        self.assertEqual([target.total(topic) for topic in TOPICS], ["360"] * 3)
        self.assertEqual(*(sorted(one.unread("billing", *TOPICS).split()) for one in (source, target)))
        self.assertIn("LogAppendTime", self.ballast("topic", "describe", "stamped"))
        self.stop_mirror()
        self.ballast("mirror", "delete", "old", "--yes")


if __name__ == "__main__":
    unittest.main()
