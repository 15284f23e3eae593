"""Times bulk changes, commands and routes beside the fastest other way."""

import pathlib
import statistics
import subprocess

import clusters
from felt import wait_until_quiet
from kafka_tools import run_tool
from objects import DOCUMENT, Api, seconds_of, started, write_export

# Each command has the Kafka tool for the same job, if there is one. {n} differs for each call.
COMMANDS = {
    "topic list": "topics --list",
    "topic describe topic-7": "topics --describe --topic topic-7",
    "topic create new-{n}": "topics --create --topic tool-{n}",
    "topic alter new-{n} --config segment.ms=9000000": (
        "configs --alter --topic tool-{n} --add-config segment.ms=9000000"
    ),
    "topic delete new-{n} --yes": "topics --delete --topic tool-{n}",
    "acl list": "acls --list",
    "acl allow new-{n} read --topic topic-7 --yes": (
        "acls --add --allow-principal User:tool-{n} --operation Read --topic topic-7"
    ),
    "quota list": "configs --describe --entity-type clients",
    "quota set --user new-{n} producer_byte_rate=9000000": (
        "configs --alter --user tool-{n} --add-config producer_byte_rate=9000000"
    ),
    "user list": "configs --describe --entity-type users",
    "user create new-{n}": "configs --alter --user tool-{n} --add-config SCRAM-SHA-512=[password=bench]",
    "user delete new-{n} --yes": "configs --alter --user tool-{n} --delete-config SCRAM-SHA-512",
    "group list": "consumer-groups --list --state",
    "group describe group-7": "consumer-groups --describe --group group-7",
    "group reset group-7 --all-topics --to-earliest --yes": (
        "consumer-groups --reset-offsets --group group-7 --all-topics --to-earliest --execute"
    ),
    "export": "topics --describe",
    "import {folder}/export.json --yes": "topics --describe",
    "diff {folder}/users.yaml": "",
    "apply {folder}/users.yaml --wait": "",
    "doctor": "",
    "status": "",
    "health": "",
    "top": "",
    "may-stop kafka-0": "",
    "plan roll": "",
    "events": "",
    "logs -n 10": "",
}


def batched_admin(cluster, job, scale):
    jars = clusters.KAFKA.with_name("4.4.0") / "libs/*"
    source = pathlib.Path(__file__).with_name("BatchedAdmin.java")
    bootstrap = cluster.bootstrap.split(",")[0]
    command = [clusters.JAVA_HOME / "bin/java", "-cp", jars, source, bootstrap, job, str(scale)]
    return float(subprocess.run(command, capture_output=True, text=True, check=True).stdout.split()[-1])


def run_command(cluster, line):
    done = cluster.run(*line.split())
    # A single broker must not stop.
    if done.returncode != 0 and not line.startswith(("may-stop", "plan roll", "doctor")):
        raise SystemExit(f"ballast {line}: {done.stdout[-500:]}{done.stderr}")


def time_commands(cluster):
    rows = {}
    for line, tool in COMMANDS.items():
        own = [seconds_of(run_command, cluster, line.format(n=n, folder=cluster.folder)) for n in range(3)]
        other = seconds_of(run_tool, cluster, *tool.format(n=0).split()) if tool else None
        rows[line.split(" --")[0].split(" {")[0]] = (statistics.median(own), other)
    return rows


def time_routes(cluster):
    """Routes that need parameters are timed through their commands."""
    api = Api(cluster)
    rows = {}
    for method, path, route in api.routes():
        needs_parameter = any(one.get("required") for one in route.get("parameters", []))
        is_json = "application/json" in route["responses"].get("200", {}).get("content", {})
        if method == "GET" and is_json and not needs_parameter and api.ask(method, path)[0] == 200:
            rows[f"GET {path}"] = (
                statistics.median(seconds_of(api.ask, method, path) for _ in range(3)),
                None,
            )
    return rows


def measure(scale):
    """Returns the seconds of Ballast and of the other way, by job. Each way has a new cluster."""
    with started(1) as cluster:
        users = batched_admin(cluster, "users", scale)
        wait_until_quiet()
        objects = batched_admin(cluster, "import", scale)
    with started(1) as cluster:
        file = cluster.folder / "users.yaml"
        names = "".join(f"  - {{name: user-{i}}}\n" for i in range(100 * scale))
        file.write_text(DOCUMENT.format(brokers=1) + "users:\n" + names)
        rows = {"declare users": (seconds_of(cluster.ballast, "apply", file, "--wait"), users)}
        wait_until_quiet()
        export = write_export(cluster, scale)
        rows["import new objects"] = (seconds_of(cluster.ballast, "import", export, "--yes"), objects)
        print(f"at scale {scale}:", rows)
        batched_admin(cluster, "groups", scale)
        wait_until_quiet()
        return rows | time_commands(cluster) | time_routes(cluster)
