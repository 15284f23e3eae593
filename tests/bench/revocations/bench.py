"""Measures what revocations cost. declared.py has the steps `deletion` and `idle`.

The step `check` measures the check for revoked users in a broker that gets one small record per request.
Two brokers of Kafka 4.4 take turns: an unchanged one, and one with Ballast's Java classes and 1,000
revoked users. Their difference is within the noise, so the check's own time is measured too. The
listener has SCRAM without TLS, whose requests are the cheapest that the check can meet.
"""

import argparse
import contextlib
import hashlib
import json
import pathlib
import shutil
import socket
import statistics
import subprocess
import tempfile
import time

import clusters
import declared
import report
from felt import running_seconds, wait_for

HERE = pathlib.Path(__file__).parent
CLASSES = HERE.parents[2] / "agent/extensions/classes"
LIBS = clusters.KAFKA.with_name("4.4.0") / "libs/*"
JAVA = clusters.JAVA_HOME / "bin/java"
REVOKED = 1000
REQUESTS = 30_000
WARM_UP_RUNS = 5
SETTINGS = """process.roles=broker,controller
node.id=0
controller.quorum.voters=0@127.0.0.1:{controller}
controller.listener.names=CONTROLLER
inter.broker.listener.name=BROKERS
listeners=CLIENTS://127.0.0.1:{clients},BROKERS://127.0.0.1:{brokers},CONTROLLER://127.0.0.1:{controller}
listener.security.protocol.map=CLIENTS:SASL_PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT
listener.name.clients.sasl.enabled.mechanisms=SCRAM-SHA-512
listener.name.clients.scram-sha-512.sasl.jaas.config=\
org.apache.kafka.common.security.scram.ScramLoginModule required;
log.dirs={folder}/data
"""


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def write_list(classes: pathlib.Path) -> str:
    lines = "ballast-revocations 1\n" + "".join(f"1 1 1 user-{i:04}\n" for i in range(REVOKED))
    digest = hashlib.sha256(lines.encode()).hexdigest()
    (classes / "ballast/revocations").write_text(f"{lines}sha256 {digest}\n")
    return digest


class Broker:
    """A broker and its producer."""

    def __init__(
        self, stack: contextlib.ExitStack, folder: pathlib.Path, classes: pathlib.Path | None
    ) -> None:
        folder.mkdir()
        port = free_port()
        settings = SETTINGS.format(clients=port, brokers=free_port(), controller=free_port(), folder=folder)
        file = folder / "server.properties"
        file.write_text(settings)
        subprocess.run(
            [
                JAVA,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                LIBS,
                "kafka.tools.StorageTool",
                "format",
                "--config",
                file,
                "--cluster-id",
                "cmV2b2NhdGlvbnMtYmVuYw",
                "--add-scram",
                "SCRAM-SHA-512=[name=bench,password=bench]",
            ],
            check=True,
            capture_output=True,
        )
        options = ["-cp", LIBS]
        if classes:
            file.write_text(
                settings + "listener.name.clients.principal.builder.class=ballast.ClientPrincipalBuilder\n"
            )
            options = [f"-javaagent:{classes}/kafka-corrections.jar", "-cp", f"{LIBS}:{classes}"]
        self.jvm = stack.enter_context(
            subprocess.Popen([JAVA, "-Xms512m", "-Xmx512m", *options, "kafka.Kafka", file])
        )
        stack.callback(self.jvm.kill)
        self.producer = stack.enter_context(
            subprocess.Popen(
                [
                    JAVA,
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    LIBS,
                    HERE / "SmallBatches.java",
                    f"127.0.0.1:{port}",
                ],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                text=True,
            )
        )
        stack.callback(self.producer.kill)

    def busy_seconds(self) -> float:
        """The compilers are left out, because their work ends."""
        pid = self.jvm.pid
        return running_seconds(pid) - running_seconds(pid, "C1 Comp") - running_seconds(pid, "C2 Comp")

    def microseconds_per_request(self) -> float:
        before = self.busy_seconds()
        print(REQUESTS, file=self.producer.stdin, flush=True)
        while (line := self.producer.stdout.readline()) != "sent\n":
            if not line:
                raise SystemExit("the producer failed")
        return (self.busy_seconds() - before) * 1e6 / REQUESTS


def measure_check(runs: int) -> tuple[dict, dict]:
    with contextlib.ExitStack() as stack:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        classes = shutil.copytree(CLASSES, folder / "classes")
        digest = write_list(classes)
        proof = classes / "ballast/revocations-enforced"
        check_ns = float(subprocess.check_output([JAVA, "-cp", f"{LIBS}:{classes}", HERE / "CheckCost.java"]))
        proof.unlink()
        unchanged = Broker(stack, folder / "unchanged", None)
        checking = Broker(stack, folder / "checking", classes)
        wait_for("the broker has loaded the list", 120, proof.exists)
        if not proof.read_text().endswith(f" asked {digest}"):
            raise SystemExit(f"the broker does not check each request: {proof.read_text()}")
        for broker in [unchanged, checking] * WARM_UP_RUNS:
            broker.microseconds_per_request()

        samples: dict[str, list[float]] = {"unchanged": [], "checking": []}
        polled, began = running_seconds(checking.jvm.pid, "ballast-revoc"), time.monotonic()
        for _ in range(runs):
            samples["unchanged"].append(unchanged.microseconds_per_request())
            samples["checking"].append(checking.microseconds_per_request())
        polled = running_seconds(checking.jvm.pid, "ballast-revoc") - polled
        elapsed = time.monotonic() - began

    # The thread that follows the list also ran during the other broker's turns. All of that counts.
    own_us = check_ns / 1000 + polled * 1e6 / (runs * REQUESTS)
    figures = report.figures(samples)
    for name, row in figures.items():
        print(f"  {name}: {row['median']} µs of CPU per request ({row['least']} to {row['most']})")
    print(f"  the check: {check_ns:.0f} ns per request")
    print(f"  following the list: {100 * polled / elapsed:.2f}% of a core")
    return figures, {"check_percent": 100 * own_us / statistics.median(samples["unchanged"])}


def main() -> None:
    steps = {
        "check": lambda: measure_check(options.runs),
        "deletion": declared.measure_deletion,
        "idle": declared.measure_idle,
    }
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=9, help="of the step `check`")
    parser.add_argument("--only", nargs="+", choices=steps, default=list(steps))
    options = parser.parse_args()
    figures, values = {}, {}
    for name in options.only:
        its_figures, its_values = steps[name]()
        figures |= its_figures
        values |= its_values
    goals = json.loads((HERE / "goals.json").read_text())
    goals = {name: goals[name] for name in values}
    report.write("revocations", figures, goals, values, report.judge(goals, values))


if __name__ == "__main__":
    main()
