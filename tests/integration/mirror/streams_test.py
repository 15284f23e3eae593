#!/usr/bin/env python3
"""A Kafka Streams application with state and a backlog moves as the manual says."""

import json
import pathlib
import shutil
import subprocess
import unittest

import bare_kafka
from bare_kafka import wait_for
from mirroring import Mirroring

QUICK = ("--quiet-period", "5s")
WITHOUT_REPARTITION = "clicks,moved-sums,moved-.*-changelog"


class Streams(Mirroring):
    def start_application(self, bootstrap, name, limit=1_000_000):
        process = subprocess.Popen(
            [
                *("java", "-Xmx128m", "-XX:TieredStopAtLevel=1"),
                *("-cp", bare_kafka.CACHE / "4.4.0/streams-libs/*"),
                pathlib.Path(__file__).with_name("Summing.java"),
                *(bootstrap, name, self.folder / "state", str(limit)),
            ],
            stdin=subprocess.PIPE,
        )
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def final_sums(self, clients, bootstrap, name):
        process = self.start_application(bootstrap, name)
        for topic in ("clicks", f"{name}-digits-repartition"):
            wait_for(f"{name} has read {topic}", lambda topic=topic: not clients.unread(name, topic), 180)
        process.stdin.close()
        self.assertEqual(process.wait(90), 0)
        return dict(one.split("=") for one in clients.dump(f"{name}-sums").split())

    def test_results_equal_those_without_a_move(self):
        self.prepare("3.9.2")
        self.start_source({"listeners": "PLAINTEXT://localhost:19000"})
        self.start_target(
            "kafka: {version: 4.4.0, replicas: 1, jvm: {heap: 256Mi}, "
            "config: {group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 3}}\n"
        )
        old, new = self.kafka.bootstrap, json.loads(self.ballast("status", "-o", "json"))["bootstrap"]
        source = self.applications("source", {"bootstrap.servers": old})
        target = self.applications("target", {"bootstrap.servers": new})
        source.create("clicks", 3)
        for name in ("moved", "unmoved"):
            source.create(f"{name}-sums", 1)
        source.send("clicks", 3000)
        self.assertEqual(self.start_application(old, "moved", 3000).wait(120), 0)
        self.mirror("create", "old", "--from", old, "--topics", WITHOUT_REPARTITION)
        self.run_mirror("old")
        source.send("clicks", 60_000)
        self.assertEqual(self.start_application(old, "moved", 10_000).wait(120), 0)
        backlog = len(source.unread("moved", "moved-digits-repartition").split())
        print("unread records in the repartition topic:", backlog)
        self.assertGreater(backlog, 0)
        self.await_caught_up("old")
        refusal = ["UNREAD_RECORDS_LEFT_BEHIND", "moved in moved-digits-repartition"]
        self.mirror("cutover", "old", *QUICK, code=4, says=refusal)

        # Streams deletes from the repartition topic while it is copied.
        self.mirror("create", "old", "--topics", "clicks,moved-.*")
        self.await_caught_up("old")
        self.assertEqual(self.start_application(old, "moved", 10_000).wait(120), 0)
        self.assertNotEqual(source.unread("moved", "moved-digits-repartition"), "")
        self.await_caught_up("old")
        self.mirror("cutover", "old", *QUICK, "--dry-run", says=["moved would repeat no record"])
        self.mirror("cutover", "old", *QUICK)
        self.stop_mirror()

        shutil.rmtree(self.folder / "state")
        for clients in (source, target):
            clients.send("clicks", 2000)
        moved = self.final_sums(target, new, "moved")
        self.assertEqual(moved, self.final_sums(source, old, "unmoved"))
        self.assertEqual(sum(int(total.split("/")[0]) for total in moved.values()), 65_000)


if __name__ == "__main__":
    unittest.main()
