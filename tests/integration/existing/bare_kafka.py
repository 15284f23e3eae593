#!/usr/bin/env python3
"""Kafka clusters started from Kafka's own jars and a plain server.properties, without Ballast.

As a program, `bare_kafka.py DIRECTORY ID [HOST [VERSION]]` restarts one node, as `systemctl restart`
would, with another version of Kafka if one is given.
"""

import json
import os
import pathlib
import re
import select
import signal
import socket
import subprocess
import sys
import time

CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME", pathlib.Path.home() / ".cache")) / "ballast/kafka"
LOG4J = (
    "log4j.rootLogger=WARN, out\nlog4j.appender.out=org.apache.log4j.ConsoleAppender\n"
    "log4j.appender.out.layout=org.apache.log4j.SimpleLayout\n"
)
CLUSTER_ID = "bmV2ZXItYS1mYWxzZS15ZQ"
DEDICATED = {
    "controller.quorum.voters": "50@localhost:19150",
    "controller.listener.names": "RAFT",
    "listener.security.protocol.map": "RAFT:PLAINTEXT,PLAINTEXT:PLAINTEXT,SOME:PLAINTEXT,SAME:PLAINTEXT",
}
SOUND = {
    "default.replication.factor": 3,
    "min.insync.replicas": 2,
    "auto.create.topics.enable": "false",
    "offsets.topic.num.partitions": 6,
    "log.cleaner.dedupe.buffer.size": 8 << 20,
}


def wait_for(what, condition, seconds=90):
    until = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > until:
            raise TimeoutError(f"timed out while waiting until {what}")
        time.sleep(0.2)
    return result


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def write_properties(path, values):
    path.write_text("".join(f"{key}={value}\n" for key, value in values.items()))
    return path


def start(folder, name, command=None):
    saved = folder / f"{name}.command"
    if command:
        saved.write_text(json.dumps(list(map(str, command))))
    with open(folder / f"{name}.log", "a") as log:
        process = subprocess.Popen(
            json.loads(saved.read_text()),
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            start_new_session=True,
        )
    (folder / f"{name}.pid").write_text(str(process.pid))


def stop(folder, name, how=signal.SIGTERM):
    file = folder / f"{name}.pid"
    try:
        handle = os.pidfd_open(int(file.read_text()))
        signal.pidfd_send_signal(handle, how)
        select.select([handle], [], [], 120)
        os.close(handle)
    except ProcessLookupError:
        print(f"{name} had already exited")
    file.unlink()


class BareKafka:
    """The n-th broker listens on port 19000 + n, and its controller on 19100 + n."""

    bootstrap = "localhost:19000"

    def __init__(self, folder, version, first_id=1, heap="256m", count=3):
        self.folder, self.version, self.heap = folder, version, heap
        self.ids = range(first_id, first_id + count)
        (folder / "log4j.properties").write_text(LOG4J)

    def java(self, *words, version=None):
        home = CACHE / (version or self.version)
        return [
            "java",
            f"-Xmx{self.heap}",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            f"{home}/libs/*:{home}/tools-libs/*:{self.folder}/classes",
            f"-Dlog4j.configuration=file:{self.folder}/log4j.properties",
            f"-Djava.security.krb5.conf={self.folder}/krb5.conf",
            *map(str, words),
        ]

    def tool(self, name, *words):
        """The command line of one of the tools of Kafka 3.9, which work with all versions."""
        return self.java(name, "--bootstrap-server", self.bootstrap, *words, version="3.9.2")

    def start(self, settings, format_options=None, by_broker=None):
        """In `settings`, {n} is the broker's position. Without `format_options`, ZooKeeper is used."""
        if format_options is None:
            config = write_properties(
                self.folder / "zoo.cfg",
                {
                    "dataDir": self.folder / "zookeeper",
                    "clientPort": 12181,
                    "clientPortAddress": "127.0.0.1",
                    "admin.enableServer": "false",
                },
            )
            start(
                self.folder, "zookeeper", self.java("org.apache.zookeeper.server.ZooKeeperServerMain", config)
            )
        files = {}
        for n, broker in enumerate(self.ids):
            own = {"log.dirs": self.folder / f"data-{broker}", "broker.rack": f"zone-{n}"}
            own |= (
                {"broker.id": broker, "zookeeper.connect": "127.0.0.1:12181/teams/kafka"}
                if format_options is None
                else {
                    "node.id": broker,
                    "process.roles": "broker,controller",
                    "controller.listener.names": "RAFT",
                }
            )
            own |= {key: str(value).replace("{n}", str(n)) for key, value in settings.items()}
            own |= (by_broker or {}).get(broker, {})
            files[broker] = write_properties(self.folder / f"{broker}.properties", SOUND | own)
            if format_options is not None:
                self.format(files[broker], *format_options)
        for broker, file in files.items():
            start(self.folder, broker, self.java("kafka.Kafka", file))
        wait_for("the brokers listen", lambda: all(is_listening(19000 + n) for n in range(len(files))))

    def format(self, file, *options, cluster=CLUSTER_ID):
        command = self.java("kafka.tools.StorageTool", "format", f"--cluster-id={cluster}", "-c", file)
        subprocess.run([*command, *options], check=True, stdout=subprocess.DEVNULL)

    def start_controller(self, settings, cluster=CLUSTER_ID):
        """Starts the dedicated controller that DEDICATED names."""
        own = {
            "node.id": 50,
            "process.roles": "controller",
            "listeners": "RAFT://localhost:19150",
            "log.dirs": self.folder / "data-50",
        }
        file = write_properties(self.folder / "50.properties", DEDICATED | own | settings)
        self.format(file, cluster=cluster)
        start(self.folder, 50, self.java("kafka.Kafka", file))

    def stop(self):
        for file in self.folder.glob("*.pid"):
            stop(self.folder, file.stem, signal.SIGKILL)


if __name__ == "__main__":
    directory, number = pathlib.Path(sys.argv[1]), sys.argv[2]
    with open(directory / "restarts", "a") as record:
        print(*sys.argv[2:], file=record)
    stop(directory, number)
    if len(sys.argv) > 4:
        saved = directory / f"{number}.command"
        saved.write_text(re.sub(r"ballast/kafka/[\d.]+", f"ballast/kafka/{sys.argv[4]}", saved.read_text()))
    start(directory, number)
