#!/usr/bin/env python3
"""`doctor` and `attach` on Kafka 2.8 with ZooKeeper and a chroot."""

import collections
import os
import re
import signal
import subprocess
import unittest

import bare_kafka
from bare_kafka import wait_for
from fixture import FILLER, ExistingCluster, codes

FAULTS = {
    "SINGLE_REPLICA": ["--replication-factor", "1", "--config", "min.insync.replicas=1"],
    "MIN_ISR_TOO_HIGH": ["--config", "min.insync.replicas=3"],
    "UNCLEAN_ELECTION": ["--config", "unclean.leader.election.enable=true"],
    "TINY_SEGMENTS": ["--config", "segment.ms=1000"],
    "TOPIC_THROTTLE_LEFT": ["--config", "leader.replication.throttled.replicas=*"],
}


class WithZooKeeper(ExistingCluster):
    def kill_coordinator(self):
        pattern = f"^[^ ]*ballast-coordinator .*{self.folder}"
        os.kill(int(subprocess.check_output(["pgrep", "-f", pattern]).split()[0]), signal.SIGKILL)
        wait_for("the next coordinator answers", lambda: "verdict" in self.ask("health"))

    def throttle(self, *change):
        subprocess.run(
            self.kafka.tool("kafka.admin.ConfigCommand", "--alter", "--broker", 2, *change), check=True
        )

    def find_planted_faults(self):
        before = codes(self.doctor(code=1)["findings"])
        self.assertEqual(before, {"NO_AUTHORIZER", "FEW_ZOOKEEPER_SERVERS"})
        for code, options in FAULTS.items():
            self.ballast("topic", "create", code, *options)
        self.throttle("--add-config", "leader.replication.throttled.rate=1000")
        subprocess.run(
            ["kcat", "-P", "-b", self.kafka.bootstrap, "-t", "topic-0"], input=b"x\n" * 500, check=True
        )
        for group in range(24):
            self.ballast(
                "group", "reset", f"group-{group}", "--topic", "topic-0", "--to-earliest", "--create", "--yes"
            )
        print(self.ballast("doctor", *self.connection(), code=1))
        report = self.doctor()
        self.assertEqual(
            {one["code"]: one["subjects"] for one in report["findings"] if one["code"] not in before},
            {code: [code] for code in FAULTS} | {"BROKER_THROTTLE_LEFT": ["kafka-2"]},
        )
        self.assertEqual([broker["may_stop"] for broker in report["brokers"]], ["no"] * 3)
        self.assertEqual([group["lag"] for group in report["groups"]], [500] * 24)
        self.assertEqual(
            codes(report["upgrade_blockers"]), {"USES_ZOOKEEPER", "PROTOCOL_TOO_OLD", "PROTOCOL_NOT_PINNED"}
        )
        self.ballast("roll", "--restart-command", self.restart, code=4, says="MIN_ISR_TOO_HIGH")
        self.throttle("--delete-config", "leader.replication.throttled.rate")
        for code in FAULTS:
            self.ballast("topic", "delete", code, "--yes")
        wait_for("a broker may stop", lambda: self.ask("may-stop", 3)["answer"] == "yes")
        return before

    def find_rejected_writes(self):
        """The topic inherits min.insync.replicas=2, which this version does not cap."""
        self.ballast("topic", "create", "lone", *FAULTS["SINGLE_REPLICA"])
        change = ["--alter", "--topic", "lone", "--delete-config", "min.insync.replicas"]
        subprocess.run(self.kafka.tool("kafka.admin.ConfigCommand", *change), check=True)
        producer = self.kcat("-P", "-t", "lone", "-X", "retries=0")
        self.assertIn(b"Not enough in-sync replicas", producer.communicate(b"x\n", 30)[1])
        report = self.doctor(code=1)
        self.assertIn("MIN_ISR_ABOVE_REPLICAS", codes(report["findings"]))
        self.assertIn("UNDER_MIN_ISR", codes(report["health"]["findings"]))
        self.ballast("topic", "delete", "lone", "--yes")

    def kcat(self, *words):
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        process = subprocess.Popen(["kcat", "-b", self.kafka.bootstrap, *words], **pipes)
        self.addCleanup(process.kill)
        return process

    def series(self, name):
        found = re.findall(rf'ballast_consumergroup_{name}{{consumergroup="(.*)"}} (\d+)', self.metrics())
        return collections.Counter({group: int(value) for group, value in found})

    def check_lag(self):
        """Two overlapping transactions write two records, and then two markers."""
        write = ["-P", "-t", "topic-2", "-p", "0", "-X"]
        producers = [self.kcat(*write, f"transactional.id={name}") for name in "ab"]
        for producer in producers:
            producer.stdin.write(b"x\n" + b"\n" * 20_000)  # kcat reads blocks, and skips empty lines.
            producer.stdin.flush()
        self.kcat("-C", "-t", "topic-2", "-c", "2", "-X", "isolation.level=read_uncommitted").wait(60)
        for producer in producers:
            producer.communicate(timeout=60)
        for group, offset in (("finished", 2), ("behind", 1)):
            self.ballast(
                "group", "reset", group, "--topic", "topic-2:0", "--to-offset", offset, "--create", "--yes"
            )
        stuck = self.kcat("-G", "stuck", "-X", "enable.auto.offset.store=false", "topic-0")
        wait_for("the group without a commit is stalled", lambda: self.series("stalled_seconds")["stuck"])
        wait_for("the unread record ages", lambda: self.series("lag_seconds")["behind"])
        self.assertEqual(self.series("lag_records")["finished"], 2)
        self.assertEqual(self.series("lag_seconds")["finished"], 0)
        self.assertEqual([one["name"] for one in self.doctor()["groups"] if not one["lag_known"]], ["stuck"])
        stuck.terminate()

    def roll_and_rebalance(self):
        self.ballast("roll")
        wait_for("a restart is running", (self.folder / "restarts").exists)
        self.kill_coordinator()
        self.ballast("detach", "prod", code=4, says="has not finished")
        self.assertNotIn("cannot be measured", self.ballast("operations", "watch"))
        restarts = sorted((self.folder / "restarts").read_text().splitlines())
        self.assertEqual(restarts, ["1 localhost", "2 localhost", "3 localhost"])
        # The throttle only slows a copy that takes several fetches.
        subprocess.run(
            ["kcat", "-P", "-b", self.kafka.bootstrap, "-t", "orders"], input=FILLER * 20_000, check=True
        )
        self.ballast("rebalance", "--topic", "orders", "--replication-factor", 2, "--yes", "--wait")
        self.ballast("rebalance", "--topic", "orders", "--replication-factor", 3, "--throttle", "500KB/s")
        wait_for("replicas are being copied", lambda: "REASSIGNING" in codes(self.ask("health")["findings"]))
        self.kill_coordinator()
        self.ballast("operations", "watch")

    def set_protocol(self, version):
        for broker in self.kafka.ids:
            with open(self.folder / f"{broker}.properties", "a") as file:
                print(f"inter.broker.protocol.version={version}", file=file)
        self.ballast("roll", "--wait")

    def upgrade(self):
        command = ["upgrade", "--restart-command", self.restart + " {version}", "--wait", "--to"]
        self.ballast(*command, "3.9.2", code=4, says="PROTOCOL_NOT_PINNED")
        self.set_protocol("2.8")
        self.ballast(*command, "4.4.0", code=4, says="USES_ZOOKEEPER")
        self.assertEqual([node["version"] for node in self.ask("status")["nodes"]], ["2.8"] * 3)
        print(self.ballast(*command, "3.9.2", says="ZooKeeper servers; that stays your job"))
        self.assertEqual([node["version"] for node in self.doctor()["brokers"]], ["3.9"] * 3)
        self.ballast("upgrade", "finalize", code=4, says="set inter.broker.protocol.version=3.9")
        self.set_protocol("3.9")
        self.ballast("upgrade", "finalize", says="already use the protocol of Kafka 3.9")
        self.ballast(*command, "3.8.1", code=4, says="ALREADY_FINALIZED")

    def test_doctor_and_attach(self):
        self.prepare("2.8.2", 1)
        self.kafka.start(
            {"listeners": "PLAINTEXT://localhost:1900{n}", "transaction.state.log.num.partitions": 1}
        )
        self.attach_and_fill()
        self.ballast("roll", code=2, says="--restart-command")
        before = self.find_planted_faults()
        self.find_rejected_writes()
        self.check_lag()
        for command in (
            ["up"],
            ["down", "--purge", "--yes"],
            ["node", "stop", "kafka-1"],
            ["scale", "kafka", "5"],
            ["user", "list"],
            ["certificates", "rotate"],
            ["drift"],
        ):
            self.ballast(*command, code=4, says="attached cluster")
        for command in (
            ["status"],
            ["group", "list"],
            ["topic", "list"],
            ["quota", "list"],
            ["export"],
            ["events"],
            ["rebalance", "--dry-run"],
            ["dashboard"],
        ):
            self.ballast(*command)
        with self.load("Ballast's roll and rebalance", "orders") as harm:
            self.roll_and_rebalance()
        self.assertEqual(harm, {"failed": 0, "lost": 0, "duplicated": 0})
        with self.load("A restart loop that waits for each port", "topic-1"):
            for n, broker in enumerate(self.kafka.ids):
                subprocess.run([bare_kafka.__file__, self.folder, str(broker)], check=True)
                wait_for("the broker listens", lambda n=n: bare_kafka.is_listening(19000 + n))
        self.wait_until_healthy()
        with self.load("Ballast's upgrade", "topic-3") as harm:
            self.upgrade()
        self.assertEqual(harm, {"failed": 0, "lost": 0, "duplicated": 0})
        self.ballast("detach", "prod")
        self.assertFalse((self.folder / "ballast/prod").exists())
        wait_for("the canary topic is gone", lambda: self.doctor()["topics"] == 27)
        self.assertEqual(codes(self.doctor()["findings"]) - {"LEADERS_NOT_PREFERRED"}, before)
        bare_kafka.stop(self.folder, 3)
        wait_for(
            "doctor sees the stopped broker",
            lambda: [(one["state"], one["may_stop"]) for one in self.doctor()["brokers"]][1:]
            == [("SERVING", "no"), ("STOPPED", "yes")],
        )


if __name__ == "__main__":
    unittest.main()
