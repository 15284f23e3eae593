#!/usr/bin/env python3
"""A secure cluster is used for an hour, or for BALLAST_SOAK_MINUTES. The memory, descriptors and files
of the agents and the coordinator must level off."""

import collections
import concurrent.futures
import itertools
import json
import os
import pathlib
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.request

import growth

BALLAST = pathlib.Path(os.environ["BALLAST_BIN"]) / "ballast"
SECONDS = float(os.environ.get("BALLAST_SOAK_MINUTES", "60")) * 60
# The kcat of Debian 12 cannot log in to Kafka 4 with SCRAM.
CLUSTER = """apiVersion: ballast/v1
name: soak
kafka:
  version: 4.4.0
  replicas: 3
  jvm: {heap: 384Mi}
  listeners: [{name: clients, port: 9092, type: internal, tls: true, authentication: mtls}]
  config:
    offsets.topic.num.partitions: 3
    group.initial.rebalance.delay.ms: 0
authorization: {allowEveryoneIfNoAclFound: false}
tls: {replication: true}
"""
# The pages of the dashboard ask for these.
PAGES = (
    "health nodes operations usage/topics usage/groups usage/history cluster/events?tail=1000 users acls "
    "quotas certificates document revisions may-stop?node=kafka-0"
).split()
# A topic and its groups live for this many rounds, so that the periodic readings see them.
LIVING_ROUNDS = 20


def run(*words, text=None):
    done = subprocess.run(
        list(map(str, words)), input=text or "", capture_output=True, text=True, timeout=300, check=False
    )
    if done.returncode != 0:
        raise AssertionError(f"{words} exited with {done.returncode}: {done.stdout}{done.stderr}")
    return done.stdout


def ballast(*words):
    return run(BALLAST, *words)


class Soak(unittest.TestCase):
    def setUp(self):
        work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="ballast-")))
        os.environ["XDG_DATA_HOME"] = str(work)
        self.folder = work / "ballast/soak"
        (work / "cluster.yaml").write_text(CLUSTER)
        self.addCleanup(subprocess.run, [BALLAST, "down", "--purge", "--yes"], check=False)
        ballast("up", "--file", work / "cluster.yaml")
        ballast("user", "create", "app")
        ballast("acl", "allow", "app", "all", "--topic", "app-", "--group", "app-", "--prefix", "--yes")
        ballast("topic", "create", "app-steady", "--partitions", 6)
        (work / "app.conf").write_text(ballast("client-config", "app", "--format=kcat"))
        self.kcat = ("kcat", "-q", "-F", work / "app.conf")
        self.received = work / "received"
        self.coordinator = json.loads((self.folder / "coordinator/coordinator.json").read_text())["address"]
        self.token = ballast("token", "create", "dashboard", "--role", "operator").strip()
        self.ended = threading.Event()
        self.counts = collections.Counter()

    def processes(self):
        """Returns the process ID and the directory of each agent and of the coordinator."""
        nodes = json.loads(ballast("status", "-o", "json"))["nodes"]
        found = {node["name"]: (node["agent_pid"], self.folder / "nodes" / node["name"]) for node in nodes}
        init = json.loads((self.folder / "coordinator/run/init.json").read_text())["pid"]
        child = int(pathlib.Path(f"/proc/{init}/task/{init}/children").read_text())
        return found | {"coordinator": (child, self.folder / "coordinator")}

    def rounds(self, name, period):
        for number in itertools.count():
            begin = time.monotonic()
            yield number
            self.counts[name] += 1
            if self.ended.wait(begin + period - time.monotonic()):
                return

    def api(self, path):
        url = f"http://{self.coordinator}:8080/v1/{path}"
        request = urllib.request.Request(url, headers={"Authorization": f"Bearer {self.token}"})
        return urllib.request.urlopen(request, timeout=60)

    def steady_clients(self):
        read = [*self.kcat, "-u", "-G", "app-steady", "-X", "auto.offset.reset=earliest", "app-steady"]
        write = [*self.kcat, "-P", "-t", "app-steady", "-X", "enable.idempotence=true"]
        with self.received.open("w") as output, subprocess.Popen(read, stdout=output) as consumer:
            try:
                sent = []
                with subprocess.Popen(write, stdin=subprocess.PIPE, text=True) as producer:
                    for number in self.rounds("batches", 0.5):
                        sent += [f"{number}-{i}" for i in range(20)]
                        print(*sent[-20:], sep="\n", file=producer.stdin, flush=True)
                self.assertEqual(producer.returncode, 0)
                deadline = time.monotonic() + 60
                while len(self.received.read_text().split()) < len(sent) and time.monotonic() < deadline:
                    time.sleep(0.5)
                self.assertTrue(sorted(self.received.read_text().split()) == sorted(sent), "records differ")
            finally:
                consumer.kill()

    def churn(self):
        """Every round has a new topic, groups and client IDs, and deletes those of an earlier round."""
        for number in self.rounds("topics", 3):
            name = f"app-{number}"
            ballast("topic", "create", name, "--partitions", 2)
            run(*self.kcat, "-P", "-t", name, "-X", f"client.id={name}", text="1\n2\n3\n")
            for group in (f"{name}-a", f"{name}-b"):
                options = ("-X", f"client.id={group}", "-X", "auto.offset.reset=earliest")
                records = run(*self.kcat, "-G", group, *options, "-e", name)
                self.assertEqual(sorted(records.split()), ["1", "2", "3"])
            if number >= LIVING_ROUNDS:
                old = f"app-{number - LIVING_ROUNDS}"
                ballast("group", "delete", f"{old}-a", "--yes")  # Kafka drops the other with its topic.
                ballast("topic", "delete", old, "--yes")

    def scrapes(self):
        nodes = json.loads(ballast("status", "-o", "json"))["nodes"]
        for _ in self.rounds("scrapes", 10):
            for address in [self.coordinator, *(node["address"] for node in nodes)]:
                with urllib.request.urlopen(f"http://{address}:9404/metrics", timeout=60) as answer:
                    self.assertIn(b"ballast_", answer.read())

    def dashboard_pages(self):
        for _ in self.rounds("page views", 5):
            for page in PAGES:
                with self.api(page) as answer:
                    json.load(answer)

    def dashboard_stream(self):
        """The coordinator ends a stream after 15 minutes, and a browser then opens the next one."""
        while not self.ended.is_set():
            opened = time.monotonic()
            with self.api("events") as stream:
                while stream.readline():
                    self.counts["stream lines"] += 1
                    if self.ended.is_set():
                        return
            self.assertGreater(time.monotonic() - opened, 14 * 60, "the dashboard's stream has ended early")

    def test_resources_level_off(self):
        processes = self.processes()
        samples = collections.defaultdict(list)
        loads = (self.steady_clients, self.churn, self.scrapes, self.dashboard_pages, self.dashboard_stream)
        with concurrent.futures.ThreadPoolExecutor(len(loads)) as pool:
            running = [pool.submit(load) for load in loads]
            try:
                for number in range(240):
                    if concurrent.futures.wait(running, SECONDS / 240, "FIRST_COMPLETED").done:
                        break
                    for name, (pid, folder) in processes.items():
                        samples[name].append(growth.measure(pid, folder))
                        if number % 20 == 0:
                            print(number, name, samples[name][-1], flush=True)
            finally:
                self.ended.set()
        print(dict(self.counts))
        for load in running:
            load.result()
        self.assertEqual(self.processes(), processes, "a process has restarted")
        self.assertGreater(self.counts["topics"], SECONDS / 12, "too few topics came and went")
        for name, (_, folder) in processes.items():
            print(name, {key: growth.quarters(samples[name], key) for key in growth.ALLOWED_RISE})
            with self.subTest(name):
                self.assertEqual(growth.still_growing(samples[name]), [])
                self.assertEqual(growth.unbounded_logs(folder), [])


if __name__ == "__main__":
    unittest.main()
