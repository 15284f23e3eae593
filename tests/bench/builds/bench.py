"""Compares the programs of ./quickstart with those of the packages. The two builds alternate."""
import argparse
import functools
import json
import pathlib
import statistics
import subprocess
import time
import urllib.request

import clusters
import report

BUILDS = {"quickstart": pathlib.Path("build/release/bin").resolve(), "packaged": clusters.BIN}
KAFKA = "4.4.0"
PARTITIONS_OF_A_TOPIC = 100


def alternate(title, runs, measure):
    """Returns {build: [seconds]}. The build that goes first changes with each run."""
    samples = {build: [] for build in BUILDS}
    for run in range(runs):
        for build in sorted(BUILDS, reverse=run % 2 == 1):
            samples[build].append(measure(BUILDS[build]))
            print(f"{title}, run {run + 1} of {runs}, {build}: {samples[build][-1]:.4f} s", flush=True)
    return samples


def startup(programs):
    cluster = clusters.Ballast(kafka=KAFKA, programs=programs)
    try:
        started = time.monotonic()
        cluster.start()
        cluster.finish_start()
        return time.monotonic() - started
    finally:
        cluster.stop()


class Broker:
    """One JVM serves both builds, because an agent can be replaced while its broker runs."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.partitions = 0

    def grow_to(self, partitions):
        while self.partitions < partitions:
            self.cluster.create_topic(f"orders-{self.partitions:05}", PARTITIONS_OF_A_TOPIC, replicas=1)
            self.partitions += PARTITIONS_OF_A_TOPIC
        deadline = time.monotonic() + 300
        while self.cluster.run("health").returncode != 0:
            if time.monotonic() > deadline:
                raise SystemExit(f"the broker is not healthy with {partitions} partitions")
            time.sleep(0.5)

    def use_agent_of(self, programs):
        done = self.cluster.run("agent", "upgrade", "--binary", programs / "ballast-agent")
        if done.returncode != 0:
            raise SystemExit(f"the agent was not replaced: {done.stdout}{done.stderr}")

    def scrape(self, programs):
        """Returns the median of five scrapes, after the one that connects to the JVM."""
        self.use_agent_of(programs)
        url = f"http://{self.cluster.nodes()['kafka-0']['address']}:9404/metrics"
        seconds = []
        for _ in range(6):
            started = time.monotonic()
            with urllib.request.urlopen(url, timeout=120) as answer:
                text = answer.read()
            seconds.append(time.monotonic() - started)
        if b"\njmx_scrape_error 0.0\n" not in text or text.count(b"\nkafka_") < self.partitions:
            raise SystemExit(f"the scrape with {programs} is incomplete")
        return statistics.median(seconds[1:])

    def read(self, programs):
        """Returns the median of 100 reads, after the one that also reads the topics' settings."""
        self.use_agent_of(programs)
        probe = [programs / "view_probe", self.cluster.cluster / "coordinator", "101"]
        _, *reads = map(json.loads, subprocess.check_output(probe, text=True).splitlines())
        if reads[-1]["partitions"] < self.partitions:
            raise SystemExit(f"the read with {programs} is incomplete")
        return statistics.median(read["seconds"] for read in reads)


def startups(runs):
    startup(clusters.BIN)  # This creates the CDS archives.
    return alternate("startup", runs, startup)


def on_one_broker(title, partitions, measure, runs):
    cluster = clusters.Ballast("--brokers", "1", kafka=KAFKA)
    try:
        cluster.start()
        cluster.finish_start()
        broker = Broker(cluster)
        broker.grow_to(partitions)
        measure(broker, clusters.BIN)  # This warms up the JVM.
        return alternate(title, runs, functools.partial(measure, broker))
    finally:
        cluster.stop()


MEASUREMENTS = {"startup": startups,
                "scrape": functools.partial(on_one_broker, "scrape", 2000, Broker.scrape),
                "read": functools.partial(on_one_broker, "read", 10_000, Broker.read)}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--only", choices=MEASUREMENTS)
    options = parser.parse_args()
    samples = {title: measure(options.runs) for title, measure in MEASUREMENTS.items()
               if options.only in (None, title)}
    for title, columns in samples.items():
        report.print_table(title, report.figures(columns))
    ratios = {f"{title}_ratio": statistics.median(of["quickstart"]) / statistics.median(of["packaged"])
              for title, of in samples.items()}
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    goals = {name: goals[name] for name in ratios}
    report.write("builds", samples, goals, ratios, report.judge(goals, ratios))


main()
