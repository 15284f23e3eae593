#!/usr/bin/env python3
"""Logins with too few rights, and a failing restart command, on Kafka 4 with a dynamic quorum."""

import pathlib
import unittest

from bare_kafka import wait_for
from fixture import AUTHORIZER, INNER_LISTENERS, PLAIN, ExistingCluster, codes


def login(user):
    return {
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": "PLAIN",
        "sasl.username": user,
        "sasl.password": "s3cret",
    }


class WithAcls(ExistingCluster):
    def allow(self, user, *words):
        self.ballast("acl", "allow", user, "describe", *words)

    def answers(self, user):
        return {broker["may_stop"] for broker in self.doctor(login(user))["brokers"]}

    def check_rights(self):
        self.assertEqual(self.answers("narrow"), {"unknown"})
        for user, topic in (("narrow", "orders"), ("reader", "*")):
            self.allow(user, "DescribeConfigs", "--cluster")
            self.allow(user, "DescribeConfigs", "--topic", topic)
            self.allow(user, "--group", "*")
        wait_for("five ACLs are enough", lambda: self.answers("reader") == {"yes"})
        report = self.doctor(login("reader"), code=0)
        self.assertEqual((report["quorum"], codes(report["findings"])), ("dynamic KRaft", set()))
        self.assertEqual(self.answers("narrow"), {"unknown"})
        print(
            self.ballast("doctor", *self.connection(login("narrow")), code=3, says="hides at least 24 topics")
        )
        self.ballast("acl", "deny", "reader", "describe", "--topic", "topic-7")
        wait_for("one denied topic is noticed", lambda: self.answers("reader") == {"unknown"})
        self.ballast("attach", "prod", *self.connection(login("reader")))
        self.ballast("may-stop", 8, code=3, says="topic-7")

    def check_roll(self):
        self.ballast("attach", "prod", *self.connection(login("admin")), "--read-only")
        self.ballast("may-stop", 8, says="not checked: ")
        self.ballast("roll", "--restart-command", "false {id}", code=4, says="--allow-changes")
        self.ballast("roll", "--dry-run", says="This restarts 3 nodes")
        for change in (["create", "new"], ["alter", "orders", "--config", "retention.ms=30d"]):
            self.ballast("topic", *change, "--dry-run", says="has not validated")
            self.ballast("topic", *change, code=4, says="--allow-changes")
        self.ballast("attach", "prod", "--allow-changes")
        before = self.ask("topic", "describe", "orders")["partitions"]
        self.ballast("roll", "--wait", code=1, says="exited with status 1")
        self.assertEqual(self.ask("operations", "show")["state"], "HALTED")
        self.ballast("attach", "prod", "--restart-command", self.restart)
        self.ballast("operations", "resume")
        print(self.ballast("operations", "watch"))
        self.assertEqual(len((self.folder / "restarts").read_text().splitlines()), 3)
        after = self.ask("topic", "describe", "orders")["partitions"]
        self.assertEqual(
            *([(one["replicas"], one["leader"]) for one in partitions] for partitions in (before, after))
        )

    def check_ambiguous_command(self):
        """All three brokers advertise localhost."""
        refusal = {"code": 4, "says": "same restart command as kafka-7"}
        roll = ["roll", "--node", "kafka-8"]
        self.ballast(*roll, "--restart-command", "touch {host}", "--dry-run", **refusal)
        self.ballast(*roll, "--restart-command", "touch {host}", **refusal)
        self.ballast(*roll, "--dry-run")  # The refused command was not stored.
        self.ballast("attach", "prod", "--restart-command", "touch {host}")
        self.ballast(*roll, "--dry-run", **refusal)
        self.ballast(*roll, **refusal)
        self.ballast(*roll, "--restart-command", "touch {host}:{port}", "--dry-run")
        self.assertFalse((self.folder / "localhost").exists())

    def leaders(self):
        partitions = self.ask("topic", "describe", "orders")["partitions"]
        return [(one["replicas"], one["leader"]) for one in partitions]

    def check_hanging_command(self):
        before = self.leaders()
        (self.folder / "hang").write_text('trap "" TERM\nsleep 600 &\necho $! >"hung-$1"\nwait\n')
        hung = self.folder / "hung-19001"
        roll = ["roll", "--node", "kafka-8", "--restart-command", "sh hang {port}"]
        for has_halted in (True, False):
            if has_halted:
                self.ballast(*roll, "--progress-deadline", "30s", "--wait", code=1, says="has not ended")
            else:
                self.ballast(*roll)
            child = pathlib.Path(
                "/proc", wait_for("it runs", lambda: hung.exists() and hung.read_text()).strip()
            )
            self.ballast("health", code=None)
            self.assertNotEqual(self.leaders(), before)
            self.ballast("operations", "cancel")
            wait_for("the roll ends", lambda: self.ask("operations", "show")["state"] == "CANCELLED")
            wait_for("its child ends", lambda child=child: not (child / "cwd").exists())
            wait_for("the leaders return", lambda: self.leaders() == before, 30)
            self.wait_until_healthy()
            hung.unlink()
        self.ballast("events", says="preferred leaders are restored")

    def test_rights_and_roll(self):
        self.prepare("4.4.0", 7)
        self.kafka.start(
            AUTHORIZER
            | {
                "listeners": INNER_LISTENERS + ",APPS://localhost:1900{n}",
                "sasl.enabled.mechanisms": "PLAIN",
                "listener.security.protocol.map": "RAFT:PLAINTEXT,PEERS:PLAINTEXT,APPS:SASL_PLAINTEXT",
                "listener.name.apps.plain.sasl.jaas.config": f'{PLAIN} user_admin="s3cret" '
                'user_reader="s3cret" user_narrow="s3cret";',
                "controller.quorum.bootstrap.servers": "localhost:19100,localhost:19101,localhost:19102",
            },
            [
                "--initial-controllers",
                ",".join(f"{7 + n}@localhost:1910{n}:ZGlyZWN0b3J5LW51bWJl{n}A" for n in range(3)),
            ],
        )
        self.attach_and_fill(login("admin"))
        self.check_rights()
        self.check_roll()
        self.check_ambiguous_command()
        self.check_hanging_command()
        self.assertIn("kafka-8", self.metrics())
        self.assertIn("ballast_consumergroups_complete", self.metrics())
        self.ballast("attach", "prod", "--consumer-lag", "off")
        self.assertNotIn("consumergroup", self.metrics())
        self.ballast("token", "create", "grafana", "--role", "viewer")
        self.ballast("detach", "prod")
        self.assertFalse((self.folder / "ballast/prod").exists())
        wait_for("the canary topic is gone", lambda: self.doctor(login("admin"))["topics"] == 25)


if __name__ == "__main__":
    unittest.main()
