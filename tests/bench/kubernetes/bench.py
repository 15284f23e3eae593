"""What clients feel of a restart of all brokers in Kubernetes: by `kubectl rollout restart`, and by `ballast roll`.
One real node (tests/k8s), the chart's 3 + 3, both ways in turn on the same StatefulSet."""
import argparse
import json
import pathlib
import subprocess
import sys
import tempfile
import time

import report

RIG = pathlib.Path("tests/k8s").resolve()
BALLAST = pathlib.Path("build/optimized/bin/ballast").resolve()
COORDINATOR = ("kubectl", "exec", "deploy/demo-coordinator", "-c", "coordinator", "--")
SET = "statefulset/demo-kafka"
TOPIC = "judged"


def run(*words, **more):
    return subprocess.run(list(map(str, words)), check=True, text=True, stdout=subprocess.PIPE, **more).stdout


def in_node(*words):
    return run(RIG / "in", *words)


def ballast(*words):
    return in_node(*COORDINATOR, "ballast", *words)


def update_strategy(name):
    in_node("kubectl", "patch", SET, "--type=merge", "-p", json.dumps({"spec": {"updateStrategy": {"type": name}}}))


def rollout_restart():
    update_strategy("RollingUpdate")  # the chart's is OnDelete, with which a rollout does nothing
    in_node("kubectl", "rollout", "restart", SET)
    in_node("kubectl", "rollout", "status", SET, "--timeout=600s")
    update_strategy("OnDelete")


VARIANTS = {
    "rollout restart": rollout_restart,
    "ballast roll": lambda: ballast("roll", "--role", "kafka", "--wait"),
}


def start_cluster(images):
    run("bash", "-c", f"source {RIG}/rig.sh && start_with_images {images}")
    run(RIG / "cluster_test.sh", "install")
    ballast("topic", "create", TOPIC, "--partitions", "12", "--replication-factor", "3",
            "--config", "min.insync.replicas=2")


def wait_until_well(limit=300):
    until = time.monotonic() + limit
    while subprocess.run([RIG / "in", *COORDINATOR, "ballast", "health"], stdout=subprocess.DEVNULL,
                         stderr=subprocess.DEVNULL, check=False).returncode != 0:
        if time.monotonic() > until:
            raise SystemExit("the cluster did not come to rest")
        time.sleep(1)


class Canary:
    """`ballast canary run` beside the pods, with the cluster's names and the operator's certificate."""

    def __init__(self, folder, before):
        archive = f"{folder}/demo.tar"
        with open(archive, "wb") as file:
            subprocess.run([RIG / "in", *COORDINATOR, "tar", "-C", "/data/ballast", "-cf", "-", "demo"],
                           stdout=file, check=True)
        run("tar", "-C", folder, "-xf", archive)
        names = run("bash", "-c", f"source {RIG}/rig.sh && echo $RIG_RUN/resolv.conf").strip()
        self.process = subprocess.Popen(
            [RIG / "in", "unshare", "--mount", "--propagation", "private", "sh", "-c",
             'mount --bind "$0" /etc/resolv.conf && exec "$@"', names, BALLAST, "canary", "run", "--topic", TOPIC,
             "--rate", "80", "--before", f"{before}s", "-o", "json", "--dir", f"{folder}/demo"],
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        while "DURING" not in (said := self.process.stderr.readline()):
            if not said:
                raise SystemExit(f"the canary ended: {self.process.communicate()}")

    def end(self):
        run("pkill", "-TERM", "--full", f"^{BALLAST} canary run")  # the process here is the script around it
        return json.loads(self.process.communicate()[0])


def measure(folder, restart, before):
    wait_until_well()
    canary = Canary(folder, before)
    began = time.monotonic()
    restart()
    seconds = time.monotonic() - began
    felt = canary.end()
    stall = max((one["ms"] for one in felt["during"]["longest_without_ack"]), default=0) / 1000
    return {"seconds": seconds, "stall": stall, "harmed": felt["failed"] + felt["lost"] + felt["duplicated"],
            "errors": felt["errors"]}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--before", type=int, default=20, help="seconds without any disturbance, before each restart")
    options = parser.parse_args()
    runs = {name: [] for name in VARIANTS}
    with tempfile.TemporaryDirectory() as folder:
        try:
            start_cluster(folder)
            for _ in range(options.runs):
                for name, restart in VARIANTS.items():
                    runs[name].append(measure(folder, restart, options.before))
                    print(f"{name}: {runs[name][-1]}", flush=True)
        finally:
            run(RIG / "down", stderr=sys.stderr)
    shown = {title: report.figures({name: [one[key] for one in done] for name, done in runs.items()})
             for title, key in (("longest stall", "stall"), ("all brokers", "seconds"))}
    for title, columns in shown.items():
        report.print_table(title, columns)
    stall = {name: row["median"] for name, row in shown["longest stall"].items()}
    values = {"stall_ratio": stall["ballast roll"] / stall["rollout restart"],
              "harmed": sum(one["harmed"] for one in runs["ballast roll"])}
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("kubernetes", shown | {"runs": runs}, goals, values, report.judge(goals, values))


main()
