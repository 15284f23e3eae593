"""A hand-started source, a Ballast cluster as the target, and applications on both."""

import json
import os
import pathlib
import signal
import subprocess
import tempfile
import unittest
import warnings

import bare_kafka
from bare_kafka import wait_for


class Applications:
    """Calls the commands of Applications.java as methods."""

    def __init__(self, kafka, properties):
        program = pathlib.Path(__file__).with_name("Applications.java")
        self.process = subprocess.Popen(
            kafka.java(program, properties, version="3.9.2"),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )

    def __getattr__(self, command):
        def call(*words):
            print(command, *words, file=self.process.stdin, flush=True)
            for line in self.process.stdout:
                if line.startswith("="):
                    return line[1:].strip()
                if line.startswith("!"):
                    raise RuntimeError(f"{command} {words}: {line}")
            raise RuntimeError("the applications have exited")

        return call


class Mirroring(unittest.TestCase):
    maxDiff = 2000
    program = pathlib.Path(os.environ["BALLAST_BIN"]) / "ballast"
    source_file = ()  # These are the options that name the client files.
    target_file = ()

    def prepare(self, version, heap="256m"):
        warnings.simplefilter("ignore", ResourceWarning)  # Processes are stopped by their pid files.
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="ballast-")))
        os.environ["XDG_DATA_HOME"] = str(self.folder)
        self.kafka = bare_kafka.BareKafka(self.folder, version, heap=heap, count=1)
        self.addCleanup(self.kafka.stop)
        self.addCleanup(self.print_mirror_log)

    def start_source(self, settings, **options):
        single = (
            "default.replication.factor",
            "min.insync.replicas",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
            "transaction.state.log.min.isr",
            "transaction.state.log.num.partitions",
        )
        settings = dict.fromkeys(single, 1) | {"group.initial.rebalance.delay.ms": 0} | settings
        self.kafka.start(settings, **options)

    def start_target(self, text):
        file = self.folder / "cluster.yaml"
        file.write_text("apiVersion: ballast/v1\nname: new\n" + text)
        self.addCleanup(self.ballast, "down", "--purge", "--yes", code=None)
        self.ballast("up", "--file", file, "--dir", self.folder / "new")

    def applications(self, name, properties):
        file = self.folder / f"{name}.properties"
        if isinstance(properties, dict):
            bare_kafka.write_properties(file, properties)
        else:
            file.write_text(properties)
        clients = Applications(self.kafka, file)
        self.addCleanup(clients.process.wait)
        self.addCleanup(clients.process.kill)
        return clients

    def ballast(self, *words, code=0, says=()):
        done = subprocess.run(
            [self.program, *map(str, words)],
            capture_output=True,
            text=True,
            timeout=400,
            check=False,
            cwd=self.folder,
            stdin=subprocess.DEVNULL,
        )
        said = done.stdout + done.stderr
        if words[0] == "mirror" and code is not None:
            print("$ ballast", *words, "\n" + said, flush=True)
        self.assertIn(code, (None, done.returncode), said)
        for text in says:
            self.assertIn(text, said)
        return done.stdout

    def mirror(self, verb, name, *words, **expected):
        return self.ballast("mirror", verb, name, *self.source_file, *words, **expected)

    def run_mirror(self, name):
        command = [self.program, "mirror", "run", name, *self.source_file, *self.target_file]
        bare_kafka.start(self.folder, "mirror", command)

    def stop_mirror(self, how=signal.SIGTERM):
        bare_kafka.stop(self.folder, "mirror", how)

    def maker_pid(self):
        runner = (self.folder / "mirror.pid").read_text().strip()
        children = pathlib.Path(f"/proc/{runner}/task/{runner}/children").read_text().split()
        return int(children[0]) if children else None

    def print_mirror_log(self):
        if (log := self.folder / "mirror.log").exists():
            print("\n".join(line[:300] for line in log.read_text().splitlines() if line[:1] != "\t")[-9000:])

    def status(self, name):
        return json.loads(self.ballast("mirror", "status", name, "-o", "json", code=None))["mirrors"][0]

    def await_problem(self, name, code, text=""):
        def is_reported():
            return any(
                one["code"] == code and text in one["message"] for one in self.status(name)["problems"]
            )

        wait_for(f"the mirror reports {code} {text}", is_reported, 150)

    def await_caught_up(self, name):
        """The first reading may have begun before the last write."""
        seen = set()

        def is_caught_up():
            status = self.status(name)
            seen.add(status["measured"])
            return len(seen) > 2 and status["lag_records"] == 0 and status["translated"] == status["measured"]

        wait_for("the mirror has caught up", is_caught_up, 120)
