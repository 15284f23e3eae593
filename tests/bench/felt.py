"""What clients feel of a command: the canary runs beside it, on a cluster that is at rest before."""
import contextlib
import json
import pathlib
import subprocess
import time
from collections.abc import Callable

import clusters
import stalls

# Clients use this one.
TOPIC = "canary"


class Cluster(clusters.Ballast):
    """By this document, with that many partitions of each topic, 3 replicas each."""

    def __init__(self, text, partitions_of, kafka=clusters.KAFKA.name, programs=clusters.BIN):
        super().__init__(kafka=kafka, programs=programs)
        self.text = text
        self.partitions_of = partitions_of

    def start(self):
        document = self.folder / "cluster.yaml"
        document.write_text(self.text)
        self.arguments = ("--file", document)
        super().start()
        self.finish_start()
        for topic, partitions in self.partitions_of.items():
            self.create_topic(topic, partitions)

    def ballast(self, *words):
        done = self.run(*words)
        if done.returncode != 0:
            raise SystemExit(f"ballast {' '.join(map(str, words))}: {done.stdout}{done.stderr}")
        return done.stdout

    def ask(self, *words):
        return json.loads(self.ballast(*words, "-o", "json"))

    def events_since(self, moment):
        since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(moment))
        return [json.loads(line) for line in self.ballast("events", "--since", since, "-o", "json").splitlines()]

    def partitions(self, topic):
        """None where the broker that was asked does not know the topic yet."""
        done = self.run("topic", "describe", topic, "-o", "json")
        return json.loads(done.stdout)["partitions"] if done.returncode == 0 else []

    def at_rest(self):
        """All replicas in sync, all leaders the preferred ones: every run begins so."""
        partitions = [one for topic in self.partitions_of for one in self.partitions(topic)]
        return len(partitions) == sum(self.partitions_of.values()) and all(
            len(one["isr"]) == 3 and one["leader"] == one["replicas"][0] for one in partitions)

    def settle(self):
        until = time.monotonic() + 300
        while not self.at_rest():
            if time.monotonic() > until:
                raise SystemExit("the partitions did not come to rest")
            elect_preferred_leaders(self.ask("status")["bootstrap"])


def elect_preferred_leaders(bootstrap):
    """With Kafka's own tool: it waits for what it asked for."""
    jars = ":".join(f"{clusters.KAFKA}/{folder}/*" for folder in ("libs", "tools-libs"))
    subprocess.run([clusters.JAVA_HOME / "bin/java", "-cp", jars, "org.apache.kafka.tools.LeaderElectionCommand",
                    "--bootstrap-server", bootstrap, "--election-type", "preferred", "--all-topic-partitions"],
                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)


def cpu_ticks():
    """(idle, all) of all cores since the start of the machine."""
    ticks = [int(word) for word in pathlib.Path("/proc/stat").read_text().splitlines()[0].split()[1:9]]
    return ticks[3] + ticks[4], sum(ticks)


def busy_percent(since):
    idle, every = (now - then for now, then in zip(cpu_ticks(), since))
    return 100 - 100 * idle / every


def running_seconds(pid: int, thread_name: str = "") -> float:
    """The CPU time of the process's present threads whose names begin like this."""
    total = 0
    for task in pathlib.Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if (task / "comm").read_text().startswith(thread_name):
                total += int((task / "schedstat").read_text().split()[0])
    return total / 1e9


def coordinator_pid(cluster):
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            words = (process / "cmdline").read_text().split("\0")
            if words[0].endswith("ballast-coordinator") and str(cluster.cluster / "coordinator") in words:
                return int(process.name)
    raise SystemExit("the coordinator does not run")


def wait_for(what: str, seconds: float, condition: Callable[[], bool]) -> None:
    until = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > until:
            raise SystemExit(f"timed out while waiting until {what}")
        time.sleep(0.5)


def wait_until_quiet(limit=40):
    """Waits until the host is mostly idle, or its load no longer falls. New JVMs compile for a while."""
    until = time.monotonic() + limit
    before = 200
    while time.monotonic() < until:
        since = cpu_ticks()
        time.sleep(2)
        busy = busy_percent(since)
        if busy < 35 or (busy < 70 and busy > before - 3):
            return
        before = busy


class Canary:
    """`ballast canary run` beside the roll."""

    def __init__(self, cluster, before, rate):
        self.process = subprocess.Popen(
            [clusters.BIN / "ballast", "canary", "run", "--topic", TOPIC, "--rate", str(rate), "--before",
             f"{before}s", "-o", "json", *cluster.names], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.wait_for("records a second")
        last = min(before, 10)
        time.sleep(before - last)
        since = cpu_ticks()
        self.wait_for("DURING")
        self.busy_percent = busy_percent(since)

    def wait_for(self, words):
        while words not in (said := self.process.stderr.readline()):
            if not said:
                raise SystemExit(f"the canary ended: {self.process.communicate()}")

    def end(self):
        self.process.terminate()
        out, said = self.process.communicate()
        if not out or "error" in (report := json.loads(out)):
            raise SystemExit(f"the canary has no report: {said}")
        return report


def measure(cluster, commands, before, rate):
    """By the next ones of `commands`: the same change twice would be none. A run that its own canary could not judge
    whole is no run."""
    for _ in range(5):
        run = measure_once(cluster, next(commands), before, rate)
        felt = run["felt"]
        if not felt["not_judged"] and not felt["unread"]:
            return run
        print(f"measured again, not judged: {felt['not_judged']}, unread: {felt['unread']}, "
              f"{run['busy_percent']:.0f} % busy before", flush=True)
    raise SystemExit("five runs that do not count")


def measure_once(cluster, commands, before, rate):
    cluster.settle()
    wait_until_quiet()
    canary = Canary(cluster, before, rate)
    began = time.time()
    try:
        for words in commands:
            if callable(words):
                words()
            else:
                cluster.ballast(*words)
    finally:
        seconds = time.time() - began
        felt = canary.end()
    events = cluster.events_since(began - 10)
    return {"began": began, "seconds": seconds, "busy_percent": canary.busy_percent, "felt": felt, "events": events,
            "stall": max((one["ms"] for one in felt["during"]["longest_without_ack"]), default=0) / 1000}


def show(name, run, partitions):
    felt = run["felt"]
    moved = felt["partition_seconds"]
    print(f"\n{name}: {run['seconds']:.1f} s, longest stall {run['stall']:.2f} s, p99 {felt['during']['p99_ms']} ms "
          f"(before {felt['before']['p99_ms']}), {felt['failed']} failed, {felt['strict_failed']} with a limit of 5 s, "
          f"{felt['lost']} lost, {felt['duplicated']} twice; {moved['under_min_isr']} partition-seconds under min ISR, "
          f"{felt['leader_moves']} leader moves; machine {run['busy_percent']:.0f} % busy before", flush=True)
    for line in stalls.table(felt["stalls"], run["events"], partitions):
        print(line, flush=True)
