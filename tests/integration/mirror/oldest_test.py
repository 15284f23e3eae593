#!/usr/bin/env python3
"""A mirror from a plaintext Kafka 2.8 without topic IDs into Kafka 3.9 with ZooKeeper."""

import json
import unittest

from mirroring import Mirroring


class Oldest(Mirroring):
    def test_cutover(self):
        self.prepare("2.8.2")
        self.start_source(
            {"listeners": "PLAINTEXT://localhost:19000", "inter.broker.protocol.version": "2.7"}
        )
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
        before = source.snapshot()
        self.run_mirror("old")
        self.await_caught_up("old")
        self.mirror("cutover", "old", "--quiet-period", "5s", says=["1 consumer group"])
        self.assertEqual(before, source.snapshot())
        self.assertEqual(target.exists("heartbeats"), "false")
        self.assertEqual(*(sorted(one.unread("billing", "orders").split()) for one in (source, target)))


if __name__ == "__main__":
    unittest.main()
