#!/usr/bin/env python3
"""`doctor` names the cause on clusters that are misconfigured, and is steady during a migration."""

import json
import subprocess
import unittest

from bare_kafka import DEDICATED, stop, wait_for
from fixture import ExistingCluster, codes

TOPICS = "org.apache.kafka.tools.TopicCommand"


def subjects(report, code):
    return [name for one in report["findings"] if one["code"] == code for name in one["subjects"]]


class Causes(ExistingCluster):
    def tool(self, *words):
        subprocess.run(self.kafka.tool(*words), check=True, timeout=60)

    def check_missing_listener(self):
        some = self.connection(server="localhost:19300")
        print(self.ballast("doctor", *some, code=3, says="an unknown number of groups"))
        report = self.ask("doctor", *some)
        self.assertEqual(subjects(report, "LISTENER_MISSING"), ["kafka-2 (listener SOME)"])
        second = report["brokers"][1]
        self.assertEqual((second["state"], second["may_stop"]), ("UNREACHABLE", "unknown"))
        self.assertNotIn("OFFLINE_PARTITIONS", codes(report["health"]["findings"]))
        self.ballast("attach", "prod", *some)
        wait_for("health names the cause", lambda: "lacks the listener" in self.ballast("health", code=None))
        self.ballast("may-stop", 2, code=3)

    def check_reassignment(self):
        records = (b"x" * 1000 + b"\n") * 30_000
        subprocess.run(["kcat", "-P", "-b", self.kafka.bootstrap, "-t", "ledger"], input=records, check=True)
        move = self.folder / "move.json"
        move.write_text(json.dumps({"partitions": [{"topic": "ledger", "partition": 0, "replicas": [1]}]}))
        reassign = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand"
        self.tool(reassign, "--reassignment-json-file", move, "--execute", "--throttle", 1000)
        report = self.doctor()
        self.assertIn("REASSIGNING", codes(report["health"]["findings"]))
        self.assertIn("ledger", subjects(report, "SINGLE_REPLICA"))

    def test_misconfigured_brokers(self):
        self.prepare("4.4.0", 1, count=2)
        self.kafka.start_controller({})
        listeners = {
            1: "PLAINTEXT://localhost:19000,SOME://localhost:19300,SAME://localhost:19400",
            2: "PLAINTEXT://localhost:19001,SAME://localhost:19401",
        }
        self.kafka.start(
            DEDICATED | {"process.roles": "broker"},
            [],
            {
                broker: {"listeners": own, "advertised.listeners": own.replace("19401", "19400")}
                for broker, own in listeners.items()
            },
        )
        wait_for("both brokers are registered", lambda: len(self.doctor().get("brokers", [])) == 2)
        self.tool(
            TOPICS,
            "--create",
            "--topic",
            "ledger",
            "--replica-assignment",
            2,
            "--config",
            "min.insync.replicas=2",
        )
        self.tool(TOPICS, "--create", "--topic", "by-default")
        print(
            self.ballast("doctor", *self.connection(), code=1, says="critical, see OFFSETS_TOPIC_IMPOSSIBLE")
        )
        report = self.doctor()
        # The controller has applied its own default of one replica, although the brokers have 3.
        self.assertIn("by-default", subjects(report, "SINGLE_REPLICA"))
        self.assertIn("default.replication.factor on the dedicated controllers", report["not_checked"])
        self.assertNotIn("MIN_ISR_ABOVE_REPLICAS", codes(report["findings"]))
        same = self.connection(server="localhost:19400")
        self.ballast("doctor", *same, code=3, says="kafka-1 and kafka-2 advertise the same address")
        self.check_missing_listener()
        self.check_reassignment()
        stop(self.folder, 2)
        wait_for("a stopped broker is called so", lambda: self.doctor()["brokers"][1]["state"] == "STOPPED")

    def test_migration(self):
        """Once the controller has taken over, each answer names a random broker as the controller."""
        self.prepare("3.9.2", 1)
        migrates = {
            "zookeeper.metadata.migration.enable": "true",
            "zookeeper.connect": "127.0.0.1:12181/teams/kafka",
            "inter.broker.listener.name": "PLAINTEXT",
        }
        self.kafka.start(DEDICATED | migrates | {"listeners": "PLAINTEXT://localhost:1900{n}"})
        stored = self.folder / "data-1/meta.properties"
        self.kafka.start_controller(migrates, stored.read_text().split("cluster.id=")[1].split()[0])
        named = set()

        def has_named_all():
            listing = ["kcat", "-L", "-J", "-b", self.kafka.bootstrap]
            answer = subprocess.run(listing, capture_output=True, check=False).stdout
            named.add(json.loads(answer or "{}").get("controllerid"))
            return named >= {1, 2, 3}

        wait_for("the controller has taken over", has_named_all)
        wait_for("the cluster is healthy", lambda: self.doctor()["health"]["verdict"] == "OK")
        self.assertEqual([self.doctor()["health"]["verdict"] for _ in range(40)], ["OK"] * 40)


if __name__ == "__main__":
    unittest.main()
