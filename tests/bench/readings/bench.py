"""Measures what an agent's periodic readings cost, beside those of 0.3.0, on brokers with 3,000 partitions.

Both agents are optimized as in the packages. The other programs come from the `release` preset."""

import argparse
import contextlib
import json
import os
import pathlib
import shutil
import signal
import statistics
import subprocess
import tempfile
import time

import clusters
import report
from felt import running_seconds

BASELINE = "ab3e404b"
TOPICS = 300
FAILING_TOPICS = 20
# The first command is throttled, and each round writes a record that is too large to each topic.
CLIENTS = """
yes "$(printf '%0999d' 0)" | kcat -b "$1" -P -t topic-99 -X client.id=slow -X batch.size=20000 \\
  -X max.in.flight=1 -X queue.buffering.max.kbytes=200 &
while sleep 2; do
  for i in $(seq "$2"); do
    printf '%01100000d' 0 | kcat -b "$1" -P -t "topic-$i" -X message.max.bytes=2000000
  done
done
"""


def measure(nodes, seconds):
    """Returns the percent of a core that each agent and the JMX threads of its broker have used."""

    def used():
        return {
            name: running_seconds(node["agent_pid"]) + running_seconds(node["pid"], "RMI TCP Conn")
            for name, node in nodes.items()
        }

    before = used()
    time.sleep(seconds)
    return {name: 100 * (after - before[name]) / seconds for name, after in used().items()}


def with_optimized_agent(tree, stack):
    """The flags are given again, because the tree of a release has lost them."""
    presets = json.loads(pathlib.Path("CMakePresets.json").read_text())["configurePresets"]
    flags = next(one for one in presets if one["name"] == "optimized")["cacheVariables"]["CMAKE_CXX_FLAGS"]
    flags = flags.replace("${sourceDir}", str(tree))
    for command in (
        ["cmake", "--preset", "optimized", f"-DCMAKE_CXX_FLAGS={flags}"],
        ["ninja", "-C", "build/optimized", "ballast-agent"],
    ):
        subprocess.run(command, cwd=tree, check=True, stdout=subprocess.DEVNULL)
    folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="ballast-bench-")))
    for name in ("ballast", "ballast-coordinator", "ballast-init"):
        shutil.copy(tree / "build/release/bin" / name, folder)
    shutil.copy(tree / "build/optimized/bin/ballast-agent", folder)
    return folder


def start(name, programs, stack):
    cluster = clusters.Ballast("--brokers", "1", kafka="4.4.0", programs=programs)
    cluster.names[1] = name  # Two clusters cannot have the same one.
    stack.callback(cluster.stop)
    cluster.start()
    cluster.finish_start()
    for number in range(TOPICS):
        cluster.create_topic(f"topic-{number}", 10, replicas=1)
    cluster.run("quota", "set", "--client", "slow", "producer_byte_rate=10K").check_returncode()
    return cluster


def start_clients(cluster, stack):
    command = ["bash", "-c", CLIENTS, "clients", cluster.bootstrap.split(",")[0], str(FAILING_TOPICS)]
    clients = subprocess.Popen(command, stderr=subprocess.DEVNULL, start_new_session=True)
    stack.callback(os.killpg, clients.pid, signal.SIGKILL)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=60)
    arguments = parser.parse_args()
    tree = subprocess.check_output(["tests/integration/released/build", BASELINE], text=True).strip()
    samples = {}
    with contextlib.ExitStack() as stack:
        baseline, current = (with_optimized_agent(pathlib.Path(one).resolve(), stack) for one in (tree, "."))
        both = {"0.3.0": start("baseline", baseline, stack), "current": start("current", current, stack)}
        nodes = {name: cluster.nodes()["kafka-0"] for name, cluster in both.items()}
        for phase in ("idle", "failing"):
            for cluster in both.values() if phase == "failing" else ():
                start_clients(cluster, stack)
            measure(nodes, arguments.seconds / 2)  # The JVMs compile what the phase uses.
            samples[phase] = [measure(nodes, arguments.seconds) for _ in range(arguments.runs)]
            print(phase, [{name: round(value, 2) for name, value in run.items()} for run in samples[phase]])
        health = both["current"].run("health").stdout
        if "MESSAGE_TOO_LARGE" not in health or "CLIENTS_THROTTLED" not in health:
            raise SystemExit(f"the readings have missed the failing clients:\n{health}")
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    values = {
        f"{phase}_percent": statistics.median(run["current"] - run["0.3.0"] for run in runs)
        for phase, runs in samples.items()
    }
    report.write("readings", samples, goals, values, report.judge(goals, values))


main()
