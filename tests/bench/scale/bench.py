"""Replicas on their way from three brokers to six, and to four: what clients feel of it by how fast it may go, and how many
bytes move beside what `kafka-reassign-partitions --generate` would."""
import argparse
import json
import pathlib
import subprocess

import clusters
import report
from felt import Cluster, TOPIC, measure_once, show

DOCUMENT = """apiVersion: ballast/v1
name: bench
kafka: {replicas: 3}
zookeeper: {replicas: 1}
"""
BASELINE = "a6df61fe"  # This is 0.2.0.
FULL = "full"
PARTITIONS = {TOPIC: 12, FULL: 288}
RECORD = 10_000
NEW = ["kafka-3", "kafka-4", "kafka-5"]
FEWER = "six to four"
LIMITS = {"auto": "auto", "20 MB/s": "20MB/s", "none": "10GB/s"}


def tool(cluster, *words):
    """One of Kafka's own, which would take the cluster's name behind its words for its own."""
    done = subprocess.run([clusters.BIN / "ballast", "kafka", *cluster.names, *map(str, words)], capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"{words}: {done.stdout}{done.stderr}")
    return done.stdout


def fill(cluster, megabytes):
    """All replicas together have that much."""
    tool(cluster, "producer-perf-test", "--topic", FULL, "--num-records", megabytes * 1_000_000 // 3 // RECORD,
         "--record-size", RECORD, "--throughput", -1, "--producer-props", "acks=all",
         "bootstrap.servers=" + cluster.ask("status")["bootstrap"])


def replicas(assignment):
    return {(one["topic"], one["partition"]): set(one["replicas"]) for one in assignment["partitions"]}


def generated(cluster):
    """The part of all replicas that Kafka's own plan would copy to other brokers."""
    topics = cluster.folder / "topics.json"
    topics.write_text(json.dumps({"version": 1, "topics": [{"topic": FULL}]}))
    said = tool(cluster, "reassign-partitions", "--generate", "--bootstrap-server",
                cluster.ask("status")["bootstrap"], "--topics-to-move-json-file", topics, "--broker-list",
                "0,1,2,3,4,5")
    now, then = (replicas(json.loads(line)) for line in said.splitlines() if line.startswith("{"))
    return sum(len(then[one] - now[one]) for one in now) / sum(map(len, now.values()))


def limits_left(cluster):
    return sum(tool(cluster, "configs", "--describe", "--entity-type", kind).count("throttled")
               for kind in ("brokers", "topics"))


def measure_moves(programs, options):
    """Runs the four moves on a new cluster. The canary is always the current one."""
    moves = {}
    cluster = Cluster(DOCUMENT, PARTITIONS, programs=programs)
    try:
        cluster.start()
        cluster.settle()
        fill(cluster, options.megabytes)
        cluster.ballast("scale", "kafka", "6", "--no-rebalance")
        plan = cluster.ask("plan", "rebalance")
        fresh = generated(cluster) * options.megabytes * 1_000_000
        print(f"{plan['bytes'] / 1e6:.0f} MB move, at least {plan['least_bytes'] / 1e6:.0f}; "
              f"--generate would move {fresh / 1e6:.0f}", flush=True)
        for name, limit in LIMITS.items():
            if moves:
                back = [word for one in NEW for word in ("--leave", one)]
                cluster.ballast("rebalance", "--throttle", "10GB/s", "--wait", *back)
            there = ["rebalance", "--throttle", limit, "--wait"]
            moves[name] = measure_once(cluster, [there], options.before, options.rate)
            show(name, moves[name], {})
        moves[FEWER] = measure_once(cluster, [["scale", "kafka", "4"]], options.before, options.rate)
        show(FEWER, moves[FEWER], {})
        left = limits_left(cluster)
    finally:
        cluster.stop()
    return {"moves": moves, "bytes_ratio": plan["bytes"] / plan["least_bytes"], "generate_ratio": plan["bytes"] / fresh,
            "limits_left": left, "hurt": sum(move["felt"][key] for move in moves.values()
                                             for key in ("failed", "lost", "duplicated"))}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--before", type=int, default=5, help="seconds without any disturbance, before each move")
    parser.add_argument("--rate", type=int, default=80, help="records a second")
    parser.add_argument("--megabytes", type=int, default=2000)
    options = parser.parse_args()
    tree = subprocess.check_output(["tests/integration/released/build", BASELINE], text=True).strip()
    programs = {"0.2.0": pathlib.Path(tree) / "build/release/bin", "current": clusters.BIN}
    runs = {version: [] for version in programs}
    for version in [*programs] * options.runs:
        print(f"\n{version}", flush=True)
        runs[version].append(measure_moves(programs[version], options))
    finish(runs)


def finish(runs):
    values = {key: max(run[key] for run in runs["current"])
              for key in ("bytes_ratio", "generate_ratio", "hurt", "limits_left")}
    shown = {}
    for key in ("seconds", "stall"):
        ratios = []
        for move in (*LIMITS, FEWER):
            title = f"{move}: {key}"
            shown[title] = report.figures({version: [run["moves"][move][key] for run in done]
                                           for version, done in runs.items()})
            report.print_table(title, shown[title])
            ratios.append(shown[title]["current"]["median"] / shown[title]["0.2.0"]["median"])
        values[key] = max(ratios)
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("scale", shown | {"runs": runs}, goals, values, report.judge(goals, values))


main()
