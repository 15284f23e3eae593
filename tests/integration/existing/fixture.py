"""What the tests of `doctor` and `attach` share."""

import collections
import contextlib
import itertools
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
import urllib.request
import warnings

import bare_kafka
from bare_kafka import wait_for

BALLAST = pathlib.Path(os.environ["BALLAST_BIN"]) / "ballast"
PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
AUTHORIZER = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS;User:admin;User:CN=localhost",
    "inter.broker.listener.name": "PEERS",
}
FILLER = b"x" * 1000 + b"\n"
INNER_LISTENERS = "RAFT://localhost:1910{n},PEERS://localhost:1920{n}"


def codes(findings):
    return {finding["code"] for finding in findings}


class ExistingCluster(unittest.TestCase):
    nodes = 3

    def prepare(self, version, first_id, count=3):
        warnings.simplefilter("ignore", ResourceWarning)  # Brokers are stopped by their pid files.
        # A rule objects to log directories below /tmp.
        self.folder = pathlib.Path(
            self.enterContext(tempfile.TemporaryDirectory(prefix="ballast-", dir="/var/tmp"))
        )
        os.environ["XDG_DATA_HOME"] = str(self.folder)
        self.kafka = bare_kafka.BareKafka(self.folder, version, first_id, count=count)
        self.restart = f"{bare_kafka.__file__} {self.folder} {{id}} {{host}}"
        self.addCleanup(self.kafka.stop)
        self.addCleanup(self.ballast, "detach", "prod", "--force", code=None)

    def ballast(self, *words, code=0, says=""):
        done = subprocess.run(
            [BALLAST, *map(str, words)],
            capture_output=True,
            text=True,
            timeout=300,
            check=False,
            cwd=self.folder,
            stdin=subprocess.DEVNULL,
        )
        said = done.stdout + done.stderr
        with self.subTest(" ".join(map(str, words))):
            self.assertIn(code, (None, done.returncode), said)
            self.assertIn(says, said)
            self.assertNotIn("s3cret", said)
            self.assertNotRegex(said, r"\bagents?\b|node show")
        return done.stdout

    def ask(self, *words, code=None):
        return json.loads(self.ballast(*words, "-o", "json", code=code))

    def connection(self, properties=None, server=None):
        file = bare_kafka.write_properties(self.folder / "client.properties", properties or {})
        return ["--bootstrap-server", server or self.kafka.bootstrap, "--command-config", file.name]

    def doctor(self, properties=None, code=None):
        """The state of the test host's disk is no part of these tests."""
        return self.ask("doctor", *self.connection(properties), "--ignore", "DISK_NEARLY_FULL", code=code)

    def metrics(self):
        identity = json.loads((self.folder / "ballast/prod/coordinator/coordinator.json").read_text())
        with urllib.request.urlopen(f"http://{identity['address']}:9404/metrics", timeout=10) as answer:
            return answer.read().decode()

    def wait_until_healthy(self):
        wait_for(
            "all nodes are healthy",
            lambda: self.ask("health").get("verdict") == "OK" and len(self.ask("top")["nodes"]) == self.nodes,
        )

    def attach_and_fill(self, properties=None):
        wait_for("all brokers are registered", lambda: len(self.doctor(properties).get("brokers", [])) == 3)
        self.ballast("attach", "prod", *self.connection(properties), says="read-only")
        self.ballast("topic", "create", "orders", code=4, says="--allow-changes")
        self.ballast("attach", "prod", "--allow-changes")
        for topic in ["orders", *(f"topic-{i}" for i in range(24))]:
            self.ballast("topic", "create", topic, "--partitions", 3)
        self.wait_until_healthy()

    @contextlib.contextmanager
    def load(self, title, topic, login=None):
        """Kafka's own producer writes numbers, and kcat reads them back."""
        settings = {"retries": 1000, "enable.idempotence": "true"}
        options = []
        if login:
            sasl = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN"}
            settings |= sasl | {"sasl.jaas.config": f'{PLAIN} username="{login}" password="s3cret";'}
            sasl |= {"sasl.username": login, "sasl.password": "s3cret"}
            options = [f"-X{key}={value}" for key, value in sasl.items()]
        config = bare_kafka.write_properties(self.folder / "producer", settings)
        log = self.folder / f"{topic}.log"
        bare_kafka.start(
            self.folder,
            topic,
            self.kafka.tool(
                "org.apache.kafka.tools.VerifiableProducer",
                "--topic",
                topic,
                "--throughput",
                50,
                "--repeating-keys",
                60,
                "--producer.config",
                config,
            ),
        )
        wait_for("the producer writes", lambda: "producer_send_success" in log.read_text())
        harm = {}
        yield harm
        self.wait_until_healthy()
        bare_kafka.stop(self.folder, topic)
        events = [json.loads(line) for line in log.read_text().splitlines() if line.startswith("{")]
        acknowledged = [event for event in events if event["name"] == "producer_send_success"]
        read = collections.Counter(
            subprocess.check_output(
                ["kcat", "-C", "-q", "-e", "-b", self.kafka.bootstrap, "-t", topic, *options],
                text=True,
                timeout=60,
            ).split()
        )
        del read[FILLER.decode().strip()]
        harm.update(
            failed=sum(
                one["name"] == "producer_send_error" and "close" not in one["message"] for one in events
            ),
            lost=sum(event["value"] not in read for event in acknowledged),
            duplicated=read.total() - len(read),
        )
        times = [[event["timestamp"] for event in acknowledged if event["partition"] == n] for n in range(3)]
        stall = max(after - before for one in times for before, after in itertools.pairwise(one))
        print(f"{title}: {len(acknowledged)} records, {harm}, longest stall {stall} ms")
