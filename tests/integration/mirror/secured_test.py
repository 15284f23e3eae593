#!/usr/bin/env python3
"""Mirrors from Kafka 3.9 with ZooKeeper, TLS and a SCRAM login that may only read, into Kafka 4.4
with `security: strict`. The first is cut over. The second loses records, and then its source."""

import json
import os
import pathlib
import signal
import subprocess
import threading
import unittest
import urllib.request

import bare_kafka
from bare_kafka import wait_for
from mirroring import Mirroring

SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
KEYS = """
keytool -genkeypair -alias own -keyalg RSA -dname CN=localhost -ext san=dns:localhost -validity 365 \
  -keystore own.jks -storetype JKS -storepass s3cret -keypass s3cret
keytool -exportcert -alias own -keystore own.jks -storepass s3cret -file own.crt
keytool -importcert -noprompt -file own.crt -keystore trust.jks -storetype JKS -storepass s3cret
"""
TARGET = """security: strict
controllers: {replicas: 0}
kafka:
  version: 4.4.0
  replicas: 3
  jvm: {heap: 256Mi}
  config: {offsets.topic.num.partitions: 3}
"""
PLAIN_TOPICS = [f"app.orders-{number}" for number in range(8)]
TOPICS = [*PLAIN_TOPICS, "app.transactions", "app.compacted", "app.trimmed", "app.stamped"]
QUICK = ("--quiet-period", "5s")


class Secured(Mirroring):
    def start_clusters(self):
        self.prepare("3.9.2")
        folder = self.folder
        subprocess.run(["sh", "-ec", KEYS], cwd=folder, check=True, capture_output=True)
        self.start_source(
            {
                "listeners": "APPS://localhost:19000,PEERS://localhost:19200",
                "listener.security.protocol.map": "APPS:SASL_SSL,PEERS:PLAINTEXT",
                "inter.broker.listener.name": "PEERS",
                "sasl.enabled.mechanisms": "SCRAM-SHA-512",
                "listener.name.apps.scram-sha-512.sasl.jaas.config": SCRAM + ";",
                "ssl.keystore.location": folder / "own.jks",
                "ssl.keystore.password": "s3cret",
                "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
                "super.users": "User:ANONYMOUS",
                "log.retention.hours": 500,
                "log.cleaner.backoff.ms": 500,
            }
        )
        for words in (
            "kafka.admin.ConfigCommand --alter --entity-type users --entity-name reader "
            "--add-config SCRAM-SHA-512=[password=s3cret]",
            "kafka.admin.AclCommand --add --allow-principal User:reader --topic * --operation Read "
            "--operation DescribeConfigs",
            "kafka.admin.AclCommand --add --allow-principal User:reader --group * --operation Describe",
        ):
            command = self.kafka.java(*words.split(), "--bootstrap-server", "localhost:19200")
            subprocess.run(command, check=True, capture_output=True)
        self.source_file = (
            "--command-config",
            bare_kafka.write_properties(
                folder / "reader",
                {
                    "security.protocol": "SASL_SSL",
                    "sasl.mechanism": "SCRAM-SHA-512",
                    "sasl.jaas.config": f'{SCRAM} username="reader" password="s3cret";',
                    "ssl.truststore.location": folder / "trust.jks",
                    "ssl.truststore.password": "s3cret",
                    "max.partition.fetch.bytes": 2000000,
                },
            ),
        )
        self.source = self.applications("source", {"bootstrap.servers": "localhost:19200"})
        self.start_target(TARGET)
        self.ballast("user", "create", "mirror")
        self.ballast("client-config", "mirror", "--to", "mirror-kafka")
        wait_for("the administrator exists", lambda: "admin" in self.ballast("user", "list"))
        self.ballast("client-config", "admin", "--to", "admin-kafka")
        writer = (folder / "mirror-kafka/client.properties").read_text()
        (folder / "writer").write_text(writer + "linger.ms=20\n")
        self.target_file = ("--target-config", folder / "writer")
        self.target = self.applications("target", (folder / "admin-kafka/client.properties").read_text())

    def fill_source(self):
        source = self.source
        for topic in (*PLAIN_TOPICS, "app.transactions", "app.trimmed"):
            source.create(topic, 3)
        source.create(
            "app.stamped",
            2,
            "message.timestamp.type=LogAppendTime",
            "message.timestamp.after.max.ms=7200000",
            "segment.ms=86400123",
            "message.downconversion.enable=false",
            "leader.replication.throttled.replicas=*",
        )
        source.create(
            "app.compacted",
            1,
            "cleanup.policy=compact",
            "segment.bytes=4000",
            "min.cleanable.dirty.ratio=0.01",
        )
        for _ in range(6):
            for topic in TOPICS:
                source.send(topic, 150)
            for outcome in (source.commit, source.abort):
                source.begin("app.transactions", 90)
                outcome()
        source.trim("app.trimmed", 170)
        wait_for("compaction", lambda: len(source.unread("nobody", "app.compacted").split()) < 800)

    def check_refusals(self):
        self.source.join("busy", TOPICS[0])
        self.source.begin("app.transactions", 30)
        self.source.create("app.later", 1)
        self.source.grow(TOPICS[1], 4)
        stops = threading.Event()

        def produce():
            while not stops.wait(0.1):
                self.source.send(TOPICS[0], 30)

        producer = threading.Thread(target=produce)
        producer.start()
        try:
            os.kill(self.maker_pid(), signal.SIGKILL)
            self.ballast("mirror", "failover", "old", "--accept-loss", code=4, says=["still reached"])
            self.mirror(
                "cutover",
                "old",
                code=4,
                says=[
                    "SOURCE_STILL_WRITTEN",
                    "GROUP_ACTIVE",
                    "OPEN_TRANSACTION",
                    "NOT_CAUGHT_UP",
                    "are new: app.later",
                    "new partitions: " + TOPICS[1],
                ],
            )
        finally:
            stops.set()
            producer.join()
        self.source.leave()
        self.source.abort()
        wait_for("health reports the new topic", lambda: "app.later" in self.ballast("health", code=None))
        self.mirror("create", "old", says=["app.later", "3 -> 4"])
        self.source.send(TOPICS[1], 40)

    def metrics(self):
        address = json.loads((self.folder / "new/coordinator/coordinator.json").read_text())["address"]
        with urllib.request.urlopen(f"http://{address}:9404/metrics", timeout=10) as answer:
            return answer.read().decode()

    def check_secrets(self):
        password = (self.folder / "mirror-kafka/password").read_text()
        texts = [
            pathlib.Path(f"/proc/{self.maker_pid()}/{name}").read_bytes() for name in ("cmdline", "environ")
        ]
        for topic in {one.name.rpartition("-")[0] for one in self.folder.glob("new/**/__ballast_mirror.*")}:
            texts.append(self.target.dump(topic).encode())
        for key in (b"max.partition.fetch.bytes}", b"linger.ms}", b"sasl.jaas.config}"):
            self.assertTrue(any(key in text for text in texts), key)
        for secret in ("s3cret", password):
            self.assertFalse(any(secret.encode() in text for text in texts))
            self.assertNotIn(secret, (self.folder / "mirror.log").read_text())

    def use_token(self, name, role):
        (self.folder / "token").write_text(self.ballast("token", "create", name, "--role", role))
        self.ballast("token", "use", "--file", "token")

    def check_viewer(self):
        self.ballast("token", "use", "--reset")
        self.use_token("victor", "viewer")
        self.ballast("mirror", "status", "old")
        refused = {"code": 4, "says": ["does not allow this"]}
        self.mirror("cutover", "old", *QUICK, **refused)
        self.mirror("create", "old", **refused)
        self.ballast("mirror", "delete", "old", "--yes", **refused)
        self.ballast("token", "use", "--reset")

    def check_events(self, *texts):
        lines = self.ballast("events").splitlines()
        for text in texts:
            self.assertTrue(any(text in line and "alice" in line for line in lines), (text, lines))

    def check_cutover(self):
        self.fill_source()
        choice = ("--from", self.kafka.bootstrap, "--topics", r"app\..*", "--user", "mirror")
        left_out = [
            "downconversion.enable=false is left out",
            "throttled.replicas=* is left out",
            "with all replicas, and ",
        ]
        self.mirror("create", "old", *choice, says=left_out)
        self.assertIn("1800000000", self.ballast("topic", "describe", TOPICS[0], "-o", "json"))
        self.ballast("mirror", "status", "old", code=1, says=["never run"])
        self.run_mirror("old")
        self.await_caught_up("old")
        wait_for(
            "the lag is exported", lambda: 'ballast_mirror_lag_records{mirror="old"} 0' in self.metrics()
        )
        self.check_refusals()
        groups = {f"group-{percent}": percent for percent in (0, 3, 10, 25, 33, 50, 61, 75, 80, 90, 99, 100)}
        for group, percent in groups.items():
            self.source.position(group, percent, *TOPICS)
        self.source.position("partial", 100, TOPICS[0])
        before = self.source.snapshot()
        self.await_caught_up("old")
        self.check_secrets()
        self.check_viewer()
        self.use_token("alice", "operator")
        self.target.position("group-50", 0, TOPICS[0])
        self.target.position("partial", 100, TOPICS[1])
        self.mirror("cutover", "old", *QUICK, code=4, says=["GROUP_HAS_OFFSETS"])
        said = self.mirror("cutover", "old", "--overwrite-offsets", says=["later writes to the source"])
        self.assertIn("13 consumer groups", said)
        rehearsed = self.target.unread("partial", TOPICS[1]).split()
        self.assertEqual(len(rehearsed), int(self.target.total(TOPICS[1])))
        for group in groups:
            unread, gets = (set(one.unread(group, *TOPICS).split()) for one in (self.source, self.target))
            self.assertEqual(unread - gets, set(), group)
            # The target keeps what the source has compacted since.
            self.assertEqual({one for one in gets - unread if "compacted" not in one}, set(), group)
        self.assertEqual(before, self.source.snapshot())
        self.ballast("topic", "describe", "app.stamped", says=["LogAppendTime", "7200000", "86400123"])
        self.mirror("cutover", "old", says=["already complete"])
        self.source.send(TOPICS[2], 3)
        self.await_problem("old", "MIRROR_LATE_WRITES", "3 records")
        self.stop_mirror()
        self.ballast("mirror", "delete", "old", code=4, says=["--yes"])
        self.ballast("mirror", "delete", "old", "--yes")
        self.check_events("cut over the mirror old with 13 topics", "deleted the mirror old")

    def creates_again(self):
        try:
            return self.source.create("dr.recreated", 1) == ""
        except RuntimeError as error:
            self.assertIn("TopicExistsException", str(error))
            return False

    def check_expired_copies(self):
        """A group whose records the target has deleted must not be left to auto.offset.reset."""
        self.source.send("dr.short", 50)
        self.source.position("late", 10, "dr.short")
        self.await_caught_up("dr")
        self.target.trim("dr.short", 100)
        self.mirror(
            "cutover",
            "dr",
            *QUICK,
            "--accept-loss",
            "--dry-run",
            says=["possible now", "source keeps in: dr.short-0"],
        )

    def check_losses(self):
        source = self.source
        for topic in ("dr.recreated", "dr.overtaken", "dr.large", "dr.events", "dr.short", "dr.deleted"):
            source.create(topic, 1, "max.message.bytes=3000000")
            source.send(topic, 100)
        source.position("analytics", 50, "dr.events")
        source.position("orphan", 30, "dr.deleted")
        self.mirror("create", "dr", "--from", self.kafka.bootstrap, "--topics", r"dr\..*", "--user", "mirror")
        self.run_mirror("dr")
        self.await_caught_up("dr")
        self.stop_mirror()
        wait_for("health reports the stop", lambda: "MIRROR_STOPPED" in self.ballast("health", code=None))
        source.delete("dr.recreated")
        wait_for("the topic is created again", self.creates_again)
        source.send("dr.recreated", 150)
        source.send("dr.overtaken", 100)
        source.trim("dr.overtaken", 160)
        self.run_mirror("dr")
        self.await_problem("dr", "MIRROR_TOPIC_RECREATED")
        self.await_problem("dr", "MIRROR_RECORDS_LOST", "up to 60 records")
        self.await_caught_up("dr")
        self.assertEqual(self.target.total("dr.recreated"), "100")
        self.ballast("topic", "delete", "dr.recreated", "--yes")
        self.mirror("create", "dr")
        self.await_caught_up("dr")
        self.assertEqual(self.target.total("dr.recreated"), "150")
        self.mirror("cutover", "dr", *QUICK, code=4, says=["--accept-loss"])

    def check_failover(self):
        self.source.delete("dr.deleted")
        self.ballast("topic", "alter", "dr.short", "--config", "retention.ms=86400000", "--accept-loss")
        self.await_problem("dr", "MIRROR_RETENTION_SHORTER", "dr.short (it needs retention.ms=1800000000)")
        self.await_problem("dr", "MIRROR_RECORDS_LOST", "dr.deleted")
        self.ballast("topic", "alter", "dr.large", "--config", "max.message.bytes=100000", "--yes")
        self.source.send("dr.large", 1, 2000000)
        self.await_problem("dr", "MIRROR_STALLED", "RecordTooLarge")
        self.assertGreaterEqual(self.status("dr")["lag_seconds"], 60)
        self.source.send("dr.events", 25)
        wait_for("the lag is measured", lambda: self.status("dr")["lag_records"] in (1, 26))
        topics = ("dr.events", "dr.large")
        written = sum(int(self.source.total(topic)) for topic in topics)
        unread = set(self.source.unread("analytics", "dr.events").split())
        measured = self.status("dr")["measured"]
        wait_for("the next reading", lambda: self.status("dr")["measured"] != measured)
        bare_kafka.stop(self.folder, 1, signal.SIGKILL)
        wait_for(
            "the source is known to be lost",
            lambda: "lost:" in self.ballast("mirror", "failover", "dr", "--dry-run", code=None),
        )
        self.ballast("mirror", "failover", "dr", code=4, says=["records to be lost", "--yes"])
        expected = ["up to 60 records", "repeated: ", "in: dr.short", "oldest record: late in dr.short-0"]
        said = self.ballast("mirror", "failover", "dr", "--accept-loss", says=expected)
        self.assertEqual(len(self.target.unread("orphan", "dr.deleted").split()), 70)
        lost = written - sum(int(self.target.total(topic)) for topic in topics)
        print("really lost:", lost)
        self.assertTrue(0 < lost <= int(said.split("at most ")[1].split()[0]))
        gets = set(self.target.unread("analytics", "dr.events").split())
        self.assertLessEqual(gets, unread)
        self.assertEqual(len(unread - gets), lost - 1)
        late = json.loads(self.ballast("group", "describe", "late", "-o", "json"))
        self.assertEqual([one["current_offset"] for one in late["partitions"]], [100])
        self.check_events("set up the mirror dr", "failed over the mirror dr")

    def test_both_mirrors(self):
        self.start_clusters()
        self.check_cutover()
        self.check_losses()
        self.check_expired_copies()
        self.check_failover()


if __name__ == "__main__":
    unittest.main()
