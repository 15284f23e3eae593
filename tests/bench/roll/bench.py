"""Measures the client impact of a rolling restart and of a broker crash, beside a baseline with Kafka's defaults."""
import argparse
import itertools
import json
import os
import pathlib
import signal

import report
import stalls
from felt import Cluster, TOPIC, measure, show, wait_for

# Kafka's own values for those of Ballast's defaults that affect restarts. A principal builder of the user's
# turns the client gate off.
KAFKA_DEFAULTS = {
    "replica.fetch.backoff.ms": 1000, "fetch.purgatory.purge.interval.requests": 1000,
    "principal.builder.class": "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder"}
KRAFT_DEFAULTS = {"broker.heartbeat.interval.ms": 2000, "controller.socket.timeout.ms": 30000}
ZOOKEEPER_DEFAULTS = {"controlled.shutdown.max.retries": 3, "controlled.shutdown.retry.backoff.ms": 5000,
                      "num.recovery.threads.per.data.dir": 1}
FIGURES = {"stall": "longest stall in a roll", "time": "whole roll", "restart": "slowest clean restart",
           "crash": "stall after kill -9", "controller_crash": "stall after kill -9 of the active controller"}


def make_cluster(options, is_baseline):
    kafka = {"version": options.kafka, "replicas": options.brokers, "racks": ["a", "b", "c"]}
    if is_baseline:
        kafka["config"] = KAFKA_DEFAULTS | (KRAFT_DEFAULTS if options.kraft else ZOOKEEPER_DEFAULTS)
    # Clients use the small topic. With 300 subscribed partitions, librdkafka's consumers take half a core.
    return Cluster(json.dumps({"apiVersion": "ballast/v1", "name": "bench", "kafka": kafka}),
                   {TOPIC: 12, "still": 50 * options.brokers - 12}, options.kafka)


def slowest_restart(events):
    """From the stop until the broker serves. The active controller is faster, because its session ends with it."""
    stopped, seconds = {}, []
    for event in events:
        if event["kind"] == "transition" and event["state"] == "DRAINING":
            stopped.setdefault(event["node"], stalls.moment(event["ts"]))
        elif event["kind"] == "transition" and event["state"] == "SERVING" and event["node"] in stopped:
            seconds.append(stalls.moment(event["ts"]) - stopped.pop(event["node"]))
    return max(seconds)


def crash(cluster, is_baseline, of_controller):
    """The baseline's agent is frozen until Kafka has noticed the crash by itself."""
    controller = cluster.ask("plan", "roll")["last"]["node"]
    name, node = next(one for one in cluster.nodes().items() if (one[0] == controller) == of_controller)
    if not node["pid"] or not node["agent_pid"]:
        raise SystemExit(f"the status has no pid for {name}")
    if is_baseline:
        os.kill(node["agent_pid"], signal.SIGSTOP)
    try:
        os.kill(node["pid"], signal.SIGKILL)
        wait_for(f"{name} has left the ISR", 90, lambda: any(len(one["isr"]) < 3 for one in cluster.partitions(TOPIC)))
    finally:
        os.kill(node["agent_pid"], signal.SIGCONT)
    wait_for(f"{name} is in sync", 90, lambda: {len(one["isr"]) for one in cluster.partitions(TOPIC)} == {3})


def run_variant(name, options):
    """Each run has a new cluster, because the variants differ in static settings."""
    is_baseline = name == "baseline"
    cluster = make_cluster(options, is_baseline)

    def observe(title, commands):
        run = measure(cluster, itertools.repeat(commands), options.before, options.rate)
        show(f"{name}, {title}", run, {one["id"]: one["replicas"] for one in cluster.partitions(TOPIC)})
        return run

    try:
        cluster.start()
        # One command with several nodes would wait for more than readiness.
        roll = observe("roll", [["node", "restart", f"kafka-{i}", "--force"] for i in range(options.brokers)] if is_baseline
                       else [["roll", "--role", "kafka", "--wait"]])
        figures = roll | {"time": roll["seconds"]}
        if options.kraft and options.brokers == 3:
            figures["restart"] = slowest_restart(roll["events"])
            figures["crash"] = observe("kill -9", [lambda: crash(cluster, is_baseline, False)])["stall"]
            if not options.quick:
                figures["controller_crash"] = observe("kill -9 of the active controller",
                                                      [lambda: crash(cluster, is_baseline, True)])["stall"]
        return figures
    finally:
        cluster.stop()


def finish(runs, options):
    shown, values = {}, {}
    for key, title in FIGURES.items():
        if all(key in done[0] for done in runs.values()):
            shown[title] = report.figures({name: [run[key] for run in done] for name, done in runs.items()})
            report.print_table(title, shown[title])
            if len(runs) == 2:
                values[key] = shown[title]["ballast"]["median"] / shown[title]["baseline"]["median"]
    for name, done in runs.items():
        print(f"  {name}: the host was {[round(run['busy_percent']) for run in done]} % busy before the rolls, "
              f"and the clients had these errors: {[run['felt']['errors'] for run in done]}")
    if len(runs) == 2:
        values[f"time_{'kraft' if options.kraft else 'zookeeper'}_{options.brokers}"] = values.pop("time")
        values["unknown_topic"] = sum(count for run in runs["ballast"] for error, count in run["felt"]["errors"].items()
                                      if "UNKNOWN_TOPIC" in error)
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    goals = {name: goal for name, goal in goals.items() if name in values}
    report.write("roll", shown | {"runs": runs}, goals, values, report.judge(goals, values))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--brokers", type=int, default=6, choices=(3, 6), help="3 KRaft brokers also crash")
    parser.add_argument("--quick", action="store_true", help="one run with 3 brokers and one crash")
    parser.add_argument("--before", type=int, default=4, help="seconds without any disturbance, before each roll")
    parser.add_argument("--rate", type=int, default=60, help="records a second; one partition is watched for each 20")
    parser.add_argument("--only", choices=("baseline", "ballast"))
    parser.add_argument("--kafka", default="4.4.0", help="3.9.2: with ZooKeeper")
    options = parser.parse_args()
    options.kraft = not options.kafka.startswith("3.")
    if options.quick:
        options.runs, options.brokers = 1, 3
    runs = {name: [] for name in ([options.only] if options.only else ["baseline", "ballast"])}
    for _ in range(options.runs):
        for name, done in runs.items():
            done.append(run_variant(name, options))
    finish(runs, options)


if __name__ == "__main__":
    main()
