#!/usr/bin/env python3
"""Mirrors from Kafka 4.4 with tiered storage, a share group and a partition under min ISR, into a
cluster whose disk runs full.

With SAVE_STATE=FILE, it also writes the fixture shared.txt in tests/unit/stored/mirrored."""

import os
import pathlib
import subprocess
import sys
import unittest

import bare_kafka
from bare_kafka import wait_for
from mirroring import Mirroring

QUICK = ("--quiet-period", "5s")
PLUGIN = bare_kafka.CACHE.parent / "tiered-storage/libs/kafka-storage-4.4.0-test-fixtures.jar"
TIERED_PARTITIONS = 24
TARGET = """kafka:
  version: 4.4.0
  replicas: 1
  jvm: {heap: 256Mi}
  storage: {dirs: [DISK/kafka]}
  config: {offsets.topic.num.partitions: 1, share.coordinator.state.topic.num.partitions: 1}
  listeners: [{name: login, port: 9095, type: internal, tls: true, authentication: scram-sha-512},
    {name: clients, port: 9092, type: internal}]
authorization: {superUsers: [admin], allowEveryoneIfNoAclFound: true}
"""


class Newest(Mirroring):
    def start_clusters(self):
        self.prepare("4.4.0")
        self.kafka.ids = range(1, 3)
        (self.folder / "remote").mkdir()
        share_topic = ("replication.factor", "min.isr", "num.partitions")
        self.start_source(
            {
                "listeners": "PLAINTEXT://localhost:1900{n},RAFT://localhost:1910{n}",
                "controller.quorum.voters": "1@localhost:19100",
                "listener.security.protocol.map": "RAFT:PLAINTEXT,PLAINTEXT:PLAINTEXT",
                "log.retention.check.interval.ms": 1000,
                "log.initial.task.delay.ms": 1000,
                "remote.log.storage.system.enable": "true",
                "remote.log.storage.manager.class.name": "org.apache.kafka.server.log.remote.storage."
                "LocalTieredStorage",
                "remote.log.storage.manager.class.path": PLUGIN,
                "remote.log.metadata.manager.listener.name": "PLAINTEXT",
                "remote.log.manager.task.interval.ms": 2000,
                # More reads at once than these two allow are rejected.
                "remote.log.reader.threads": 1,
                "remote.log.reader.max.pending.tasks": 20,
                "rlmm.config.remote.log.metadata.topic.num.partitions": 1,
                "rlmm.config.remote.log.metadata.topic.replication.factor": 2,
                "rlmm.config.remote.log.metadata.topic.min.isr": 1,
                "rsm.config.dir": self.folder / "remote",
            }
            | {f"share.coordinator.state.topic.{key}": 1 for key in share_topic},
            format_options=(),
            by_broker={2: {"process.roles": "broker", "listeners": "PLAINTEXT://localhost:19001"}},
        )
        self.disk = self.folder / "disk"
        self.disk.mkdir()
        if os.geteuid() == 0:
            subprocess.run(["mount", "-t", "tmpfs", "-o", "size=1200m", "tmpfs", self.disk], check=True)
            self.addCleanup(subprocess.run, ["umount", "--lazy", self.disk], check=False)
        self.start_target(TARGET.replace("DISK", str(self.disk)))
        files = {}
        for user in ("admin", "mirror"):
            self.ballast("user", "create", user)
            files[user] = self.folder / f"{user}.properties"
            files[user].write_text(self.ballast("client-config", user, "--with-password"))
        self.target_file = ("--target-config", files["mirror"])
        self.admin_file = files["admin"]
        self.login = self.admin_file.read_text().split("bootstrap.servers=")[1].split()[0]
        self.source = self.applications("source", {"bootstrap.servers": self.kafka.bootstrap})
        self.target = self.applications("target", self.admin_file.read_text())

    def tool(self, name, *words, bootstrap=None):
        command = self.kafka.java(
            f"org.apache.kafka.tools.{name}", "--bootstrap-server", bootstrap or self.kafka.bootstrap, *words
        )
        done = subprocess.run(command, check=False, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def kcat(self, *words, lines=()):
        text = "".join(f"{line}\n" for line in lines)
        command = ["kcat", "-b", self.kafka.bootstrap, *words]
        return subprocess.run(command, input=text, check=True, capture_output=True, text=True).stdout

    def work(self, count, *words, **where):
        options = ("--topic", "jobs", "--group", "workers", "--max-messages", count, "--timeout-ms", 60_000)
        said = self.tool("consumer.ConsoleShareConsumer", *options, *words, **where)
        return [line for line in said.split() if line.startswith("job-")]

    def fill_source(self):
        replicas = ("--replica-assignment", "1:2", "--config", "min.insync.replicas=2")
        self.tool("TopicCommand", "--create", "--topic", "orders", *replicas)
        self.kcat("-P", "-t", "orders", lines=range(100))
        wait_for("the remote index has its topic", lambda: "__remote_log_metadata" in self.kcat("-L"))
        bare_kafka.stop(self.folder, 2)
        self.kcat("-P", "-t", "orders", "-X", "request.required.acks=1", lines=range(50))

        self.source.create("jobs", 1)
        self.source.create("device-heartbeats", 1)
        self.source.create("forever", 1, "cleanup.policy=")
        tiered = ("remote.storage.enable=true", "segment.ms=1000", "local.retention.ms=1000")
        self.source.create("archive", TIERED_PARTITIONS, *tiered)
        self.source.send("archive", 2400)
        self.kcat("-P", "-t", "jobs", lines=(f"job-{number}" for number in range(40)))
        reset = ("--reset-offsets", "--group", "workers", "--topic", "jobs", "--execute")
        self.tool("consumer.group.ShareGroupCommand", *reset, "--to-earliest")
        self.assertEqual(len(self.work(40)), 40)
        print(self.tool("consumer.group.ShareGroupCommand", "--describe", "--group", "workers"))
        self.tool("consumer.group.ShareGroupCommand", *reset, "--to-latest")
        self.kcat("-P", "-t", "jobs", lines=(f"job-{number}" for number in range(40, 100)))
        self.source.send("archive", 2400)
        wait_for(
            "the first records of each partition are remote",
            lambda: len({one.parent for one in self.folder.glob("remote/**/*.log")}) == TIERED_PARTITIONS,
        )
        self.source.position("billing", 40, "archive")

    def create_mirror(self):
        choice = ("--from", self.kafka.bootstrap, "--user", "mirror")
        self.mirror("create", "old", *choice, code=4, says=["lock other clients out", "--yes"])
        self.assertEqual(self.target.exists("jobs"), "false")
        self.mirror("create", "old", *choice, "--yes", code=1, says=["names", "device-heartbeats", "workers"])
        self.assertEqual(self.ballast("acl", "list", "--cluster", "-o", "json").count("mirror"), 0)
        describe = ("--describe", "--topic", "forever", "--command-config", self.admin_file)
        self.assertIn("retention.ms=-1", self.tool("TopicCommand", *describe, bootstrap=self.login))

    def codes(self):
        return {problem["code"] for problem in self.status("old")["problems"]}

    def check_rights(self):
        self.ballast("acl", "allow", "admin", "describe", "--cluster", "--yes")
        self.await_problem("old", "MIRROR_SPACE_UNKNOWN")
        self.mirror("create", "old", code=1)
        wait_for("the mirror sees the disks", lambda: "MIRROR_SPACE_UNKNOWN" not in self.codes())

    def check_pause(self):
        space = os.statvfs(self.disk)
        with open(self.disk / "filler", "wb") as filler:
            os.posix_fallocate(filler.fileno(), 0, (space.f_bavail - space.f_blocks // 20) * space.f_frsize)
        self.await_problem("old", "MIRROR_PAUSED", "of broker 0")
        self.assertIsNone(self.maker_pid())
        self.source.send("forever", 10)
        wait_for("the lag is measured", lambda: self.status("old")["lag_records"] == 60)
        self.assertEqual(self.target.total("forever"), "0")
        wait_for("health reports the pause", lambda: "MIRROR_PAUSED" in self.ballast("health", code=None))
        (self.disk / "filler").unlink()
        wait_for("the copy resumes", lambda: self.target.total("forever") == "10")

    def check_cutover(self):
        refusals = ["MIRROR_SOURCE_UNREPLICATED", "orders-0 (50 records)", "NAME_RESERVED"]
        self.mirror("cutover", "old", *QUICK, code=4, says=refusals)
        bare_kafka.start(self.folder, 2)
        self.await_caught_up("old")
        accepted = (*QUICK, "--accept-loss-in", "device-heartbeats")
        self.mirror("cutover", "old", *accepted, "--dry-run", says=["workers would repeat no record"])
        self.mirror("cutover", "old", *accepted)
        self.assertEqual(self.target.total("orders"), "150")
        unread = (sorted(one.unread("billing", "archive").split()) for one in (self.source, self.target))
        self.assertEqual(*unread)
        jobs = self.work(60, "--command-config", self.admin_file, bootstrap=self.login)
        self.assertEqual(jobs, [f"job-{number}" for number in range(40, 100)])

        self.mirror("cutover", "old", says=["accepted a loss in: device-heartbeats", "can be retired"])
        self.kcat("-P", "-t", "jobs", lines=["late"])
        self.mirror("cutover", "old", "--dry-run", code=4, says=["MIRROR_LATE_WRITES", "jobs-0 (up to 1)"])

    def save_state(self, file):
        options = ("--topic", "__ballast_mirror.old", "--from-beginning", "--timeout-ms", 8000)
        keys = ("--formatter-property", "print.key=true", "--command-config", self.admin_file)
        said = self.tool("consumer.ConsoleConsumer", *options, *keys, bootstrap=self.login)
        latest = dict(line.split("\t") for line in said.splitlines() if "\t{" in line)
        pathlib.Path(file).write_text("".join(f"{key} {value}\n" for key, value in sorted(latest.items())))

    def test_cutover(self):
        self.start_clusters()
        self.fill_source()
        self.create_mirror()
        self.run_mirror("old")
        self.await_problem("old", "MIRROR_SOURCE_UNREPLICATED", "orders-0 (50 records)")
        self.assertNotIn("Error while responding to offset request", (self.folder / "1.log").read_text())
        self.check_rights()
        wait_for("the visible records are copied", lambda: self.status("old")["lag_records"] == 50, 180)
        if os.geteuid() == 0:
            self.check_pause()
        self.check_cutover()
        if file := os.environ.get("SAVE_STATE"):
            self.save_state(file)


if __name__ == "__main__":
    if os.geteuid() == 0 and "OWN_MOUNTS" not in os.environ:
        command = ["unshare", "--mount", "--propagation", "private", *sys.argv]
        os.execvpe(command[0], command, os.environ | {"OWN_MOUNTS": "1"})
    unittest.main()
