"""Starts the JVMs of one version and quorum, and saves what they log."""

import collections
import contextlib
import os
import re
import shutil
import socket
import subprocess
import time
from pathlib import Path

from wire import Client

HERE = Path(__file__).resolve().parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "ballast/kafka"
LOG4J = HERE.parents[1] / "config/golden/log4j.kafka.properties"  # as the agent renders it
HEAD = re.compile(r"^(?=\d{4}-\d\d-\d\dT\S+ [A-Z]+ +\S+ - )", re.MULTILINE)
RECENT_ENTRIES = 200  # LogStore::kRecentEntries
PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"


def until(what, condition, seconds=40):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise TimeoutError(what)
        time.sleep(0.1)


def select(entries, loggers):
    """Keeps all warnings and errors, and the INFO entries of `loggers`, but three at most of a kind."""
    seen = collections.Counter()
    for entry in entries:
        _, level, logger, *words = entry.split("\n")[0].split() + [""] * 3
        kind = (logger, *(word for word in words if not re.search(r"\d", word)))
        seen[kind] += 1
        if seen[kind] <= 3 and (level != "INFO" or (loggers and re.search(loggers, logger))):
            yield entry


class Jvm:
    def __init__(self, rig, arguments, port):
        self.rig, self.port = rig, port
        self.log = rig.work / f"jvm-{len(rig.started)}.log"
        self.has_served = False
        with self.log.open("w") as log:
            self.process = subprocess.Popen(rig.java + arguments, stdout=log, stderr=log, cwd=rig.work)
        rig.started.append(self.process)

    def entries(self):
        return [entry for entry in HEAD.split(self.log.read_text(errors="replace")) if entry]

    def await_text(self, pattern, since=0, times=1):
        def is_logged():
            has_ended = self.process.poll() is not None
            if sum(bool(re.search(pattern, entry)) for entry in self.entries()[since:]) >= times:
                return True
            if has_ended:
                raise RuntimeError(f"{self.log} ends without '{pattern}'")
            return False

        until(f"{self.log} lacks '{pattern}'", is_logged)

    def serving(self):
        self.await_text(r"\] (Kafka Server )?started\n")
        self.has_served = True
        return Client(self.port)

    def save(self, name, entries, loggers=None, state="running"):
        self.rig.save(f"{name}.log", state + "\n" + "".join(select(entries, loggers)))

    @contextlib.contextmanager
    def scene(self, name, last_words, loggers=None, times=1, since=None):
        """Saves what the JVM logs from now on, once it has logged `last_words`."""
        since = len(self.entries()) if since is None else since
        yield
        self.await_text(last_words, since, times)
        self.save(name, self.entries()[since:], loggers)

    def save_exit(self, name):
        """Saves the entries that an agent would still have, and how the JVM has ended."""
        code = self.process.wait(40)
        self.save(name, self.entries()[-RECENT_ENTRIES:], state=f"exit {code}" + " served" * self.has_served)

    def stop(self):
        self.process.terminate()
        self.process.wait(40)

    def kill(self):
        self.process.kill()
        self.process.wait()


class Rig:
    def __init__(self, setup, work):
        self.version, quorum = setup.split("-")
        self.is_kraft, self.is_four = quorum == "kraft", self.version >= "4"
        self.work, self.out = work, HERE.parent / "recorded" / setup
        self.started, self.chroot = [], ""
        self.jars = sorted((CACHE / self.version / "libs").glob("*.jar"))
        self.java = ["java", "-Xmx400m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:disable"]
        self.java += [f"-Dlog4j.configuration=file:{LOG4J}", "-Dzookeeper.admin.enableServer=false"]
        self.java += ["-Dzookeeper.4lw.commands.whitelist=dump", "-cp", ":".join(map(str, self.jars))]
        self.archive = work / "classes.jsa"

    def save(self, name, content):
        self.out.mkdir(parents=True, exist_ok=True)
        (self.out / name).write_text(content.replace(str(self.work), "/volume"))
        print(f"  {name}", flush=True)

    def prepare(self):
        if self.is_kraft:
            for node in 0, 1:
                command = ["kafka.tools.StorageTool", "format", "-t", "MkU3OEVBNTcwNTJENDM2Qg", "-c"]
                settings = self.settings(node, {"log.dirs": self.work / f"empty-{node}"})
                assert Jvm(self, [*command, settings], 0).process.wait() == 0
        else:
            server = ["org.apache.zookeeper.server.ZooKeeperServerMain", "2181", "zookeeper", "500"]
            Jvm(self, server, 0).await_text("binding to port")
        self.lasting = len(self.started)

    def is_registered(self):
        with socket.create_connection(("127.0.0.1", 2181)) as connection:
            connection.sendall(b"dump")
            return f"{self.chroot}/brokers/ids/".encode() in connection.makefile("rb").read()

    def await_sessions(self):
        until("the old sessions do not expire", lambda: self.is_kraft or not self.is_registered())

    def end_jvms(self, first):
        for process in self.started[first:]:
            process.kill()
            process.wait()

    def volume(self, node=0, like=None):
        """Gives the node a new log directory, which is empty or a copy of `like`."""
        path = self.work / f"data-{node}"
        shutil.rmtree(path, ignore_errors=True)
        if like or self.is_kraft:
            subprocess.run(["cp", "-a", like or self.work / f"empty-{node}", path], check=True)
        return path

    def settings(self, node, changes, port=None):
        port = port or 9092 + 10 * node
        listeners = f"PLAINTEXT://127.0.0.1:{port},SASL_PLAINTEXT://127.0.0.1:{port + 1}"
        values = {
            "log.dirs": self.work / f"data-{node}",
            "listeners": listeners,
            "advertised.listeners": listeners,
            "sasl.enabled.mechanisms": "PLAIN",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config":
                f'{PLAIN} username="bob" password="wrong" user_bob="right";',
            "super.users": "User:ANONYMOUS",
            "auto.create.topics.enable": "false",
            "group.initial.rebalance.delay.ms": 0,
            "log.index.interval.bytes": 0,
            "log.cleaner.dedupe.buffer.size": 2000000,
            "offsets.topic.num.partitions": 1,
            "offsets.topic.replication.factor": 1,
            "transaction.state.log.num.partitions": 1,
            "transaction.state.log.replication.factor": 1,
            "transaction.state.log.min.isr": 1,
            "share.coordinator.state.topic.num.partitions": 1,
            "share.coordinator.state.topic.replication.factor": 1,
            "share.coordinator.state.topic.min.isr": 1,
        }
        if self.is_kraft:
            values |= {
                "node.id": node,
                "process.roles": "broker" if node else "broker,controller",
                "listeners": listeners + ("" if node else f",CONTROLLER://127.0.0.1:{port + 2}"),
                "listener.security.protocol.map":
                    "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.listener.names": "CONTROLLER",
                "controller.quorum.voters": "0@127.0.0.1:9094",
                "broker.heartbeat.interval.ms": 300,
                "broker.session.timeout.ms": 5000,
                "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            }
        else:
            values |= {
                "broker.id": node,
                "zookeeper.connect": f"127.0.0.1:2181{self.chroot}",
                "zookeeper.session.timeout.ms": 5000,
                "zookeeper.connection.timeout.ms": 20000,
                "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
            }
        path = self.work / f"jvm-{len(self.started)}.properties"
        path.write_text("".join(f"{key}={value}\n" for key, value in (values | changes).items()))
        return path

    def broker(self, changes=None, node=0, port=None, options=()):
        """With the archive of an earlier broker's classes, a start takes half as long."""
        shared = [f"-XX:SharedArchiveFile={self.archive}"] * self.archive.exists()
        arguments = [*shared, *options, "kafka.Kafka", self.settings(node, changes or {}, port)]
        return Jvm(self, arguments, port or 9092 + 10 * node)
