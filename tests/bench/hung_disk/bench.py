"""Freezes one of a broker's two disks, and measures how long writes fail. It needs root.

The remedies are: none, a drain as soon as `health` names the disk, and `healing.slowBroker`. Before
that, it measures what the agents cost at rest.
"""

import argparse
import contextlib
import json
import pathlib
import subprocess
import threading
import time

import clusters
import report
from felt import Cluster, wait_for, wait_until_quiet

PARTITIONS = 12
WATCHED_SECONDS = 300
REST_SECONDS = 60
CONFIGURATION = """apiVersion: ballast/v1
name: bench
kafka: {version: 4.4.0, replicas: 3, jvm: {heap: 256Mi}, storage: {dirs: [data, more]}}
"""


def run(*command):
    subprocess.run(command, check=True)


@contextlib.contextmanager
def own_disk(cluster):
    """Moves the second log directory of kafka-2 to a loop device."""
    directory = cluster.cluster / "nodes/kafka-2/volume/more"
    image, copy = cluster.folder / "disk", cluster.folder / "more"
    cluster.ballast("node", "stop", "kafka-2", "--force")
    directory.rename(copy)
    directory.mkdir()
    run("mkfs.ext4", "-q", image, "8G")
    run("mount", "-o", "loop", image, directory)
    try:
        (directory / "lost+found").rmdir()
        run("cp", "-a", f"{copy}/.", directory)
        cluster.ballast("node", "start", "kafka-2")
        yield directory
    finally:
        run("umount", "--lazy", directory)


def all_take_writes(bootstrap):
    """Gives a new client of each partition three seconds."""
    command = ["kcat", "-b", bootstrap, "-P", "-t", "events", "-X", "message.timeout.ms=3000"]
    clients = [
        subprocess.Popen([*command, "-p", str(number)], stdin=subprocess.PIPE, stderr=subprocess.DEVNULL)
        for number in range(PARTITIONS)
    ]
    for client in clients:
        client.stdin.write(b"x\n")
        client.stdin.close()
    codes = [client.wait() for client in clients]
    return not any(codes)


def freeze(cluster, disk, when_named=None):
    """Returns the seconds until health names the disk, and until writes work or the watch ends."""
    wait_for("the cluster is healthy", 120, lambda: cluster.run("health").returncode == 0)
    cluster.settle()
    named = []

    def watch_health():
        wait_for("health names the disk", 120, lambda: "DISK_HUNG" in cluster.run("health").stdout)
        named.append(time.monotonic() - began)
        if when_named:
            cluster.run(*when_named)

    watcher = threading.Thread(target=watch_health)
    run("fsfreeze", "--freeze", disk)
    try:
        began = time.monotonic()
        watcher.start()
        while not all_take_writes(cluster.bootstrap) and time.monotonic() - began < WATCHED_SECONDS:
            pass
        failing = time.monotonic() - began
        watcher.join()
    finally:
        run("fsfreeze", "--unfreeze", disk)
    return named[0], failing


def cpu_seconds(pid, thread_prefix=""):
    """Of the whole process, or of its living threads whose names begin so."""
    if not thread_prefix:
        return time.clock_gettime((~pid << 3) | 2)  # This is the clock ID of clock_getcpuclockid(3).
    total = 0
    for task in pathlib.Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if (task / "comm").read_text().startswith(thread_prefix):
                total += int((task / "schedstat").read_text().split()[0])
    return total / 1e9


def cost_at_rest(cluster):
    """Returns the percent of a core for one broker's agent, and the JVM's threads that answer it."""
    wait_until_quiet(120)
    nodes = cluster.nodes().values()

    def used():
        return sum(cpu_seconds(node["agent_pid"]) + cpu_seconds(node["pid"], "RMI TCP") for node in nodes)

    before = used()
    time.sleep(REST_SECONDS)
    return 100 * (used() - before) / REST_SECONDS / len(nodes)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("--earlier-agent", help="an agent without the probes, whose cost is subtracted")
    options = parser.parse_args()
    cluster = Cluster(CONFIGURATION, {}, "4.4.0")
    runs = {"Kafka alone": [], "drain": [], "self-healing": [], "disk is named": []}

    def measure(name, *when_named):
        named, failing = freeze(cluster, disk, when_named)
        runs["disk is named"].append(named)
        runs[name].append(failing)
        print(f"{name}: the disk is named after {named:.0f} s, and writes fail for {failing:.0f} s")

    try:
        cluster.start()
        with own_disk(cluster) as disk:
            cluster.partitions_of = {"events": PARTITIONS}
            cluster.create_topic("events", PARTITIONS)
            cluster.settle()
            earlier = 0
            if options.earlier_agent:
                cluster.ballast("agent", "upgrade", "--binary", options.earlier_agent)
                earlier = cost_at_rest(cluster)
                cluster.ballast("agent", "upgrade", "--binary", clusters.BIN / "ballast-agent")
            cost = cost_at_rest(cluster)
            print(f"at rest: {cost:.2f}% of a core for each broker; the earlier agent: {earlier:.2f}%")
            for _ in range(options.runs):
                measure("Kafka alone")
                measure("drain", "node", "drain", "kafka-2")
                cluster.ballast("node", "undrain", "kafka-2")
                keys = ("healing.slowBroker.stopAfter=", "healing.slowBroker.killAfter=")
                cluster.ballast("apply", "--set", keys[0] + "1s", "--set", keys[1] + "10s", "--wait")
                measure("self-healing")
                cluster.ballast("node", "start", "kafka-2")
                cluster.ballast("apply", "--set", keys[0], "--set", keys[1], "--wait")
    finally:
        cluster.stop()
    figures = report.figures(runs)
    report.print_table(f"until all partitions take writes; the watch ends after {WATCHED_SECONDS} s", figures)
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    values = {"named": max(runs["disk is named"]), "healed": max(runs["self-healing"]), "cpu": cost - earlier}
    report.write("hung_disk", figures, goals, values, report.judge(goals, values))


main()
