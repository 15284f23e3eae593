"""Times the commands and routes that grow with the topics, ACLs, quotas, users and groups."""

import json
import statistics
import subprocess
import time

import bulk
from felt import wait_until_quiet
from objects import Api, batched_admin, bootstrap_of, seconds_of, write_declarations
from timing import CLIENT, RUNS, Row, median_seconds, time_commands

# Each command has the other way to do the same job, if there is one.
OBJECTS = {
    "topic list": "topics --list",
    "topic describe topic-7": "topics --describe --topic topic-7",
    "topic create new-{n}": "topics --create --topic tool-{n}",
    "topic alter new-{n} --config segment.ms=9000000": (
        "configs --alter --topic tool-{n} --add-config segment.ms=9000000"
    ),
    "topic delete new-{n} --yes": "topics --delete --topic tool-{n}",
    "acl list": "acls --list",
    "acl list --topic topic-7": "acls --list --topic topic-7 --resource-pattern-type match",
    "acl allow new-{n} read --topic topic-7 --yes": (
        "acls --add --allow-principal User:tool-{n} --operation Read --topic topic-7"
    ),
    "acl deny new-{n} write --topic topic-7 --yes": (
        "acls --add --deny-principal User:tool-{n} --operation Write --topic topic-7"
    ),
    "acl remove new-{n} read --topic topic-7 --yes": (
        "acls --remove --force --allow-principal User:tool-{n} --operation Read --topic topic-7"
    ),
    "quota list": "configs --describe --entity-type clients",
    "quota set --user new-{n} producer_byte_rate=9000000": (
        "configs --alter --user tool-{n} --add-config producer_byte_rate=9000000"
    ),
    "user list": "configs --describe --entity-type users",
    "user create new-{n}": "configs --alter --user tool-{n} --add-config SCRAM-SHA-512=[password=bench]",
    "user rotate new-{n}": "configs --alter --user tool-{n} --add-config SCRAM-SHA-512=[password=other]",
    "user delete new-{n} --yes": "configs --alter --user tool-{n} --delete-config SCRAM-SHA-512",
    "client-config user-7": "",
    "group list": "consumer-groups --list --state",
    "group describe group-7": "consumer-groups --describe --group group-7",
    "group settings group-7": "configs --describe --all --group group-7",
    "group alter group-{n} --config consumer.session.timeout.ms=50000 --yes": (
        "configs --alter --group group-7 --add-config consumer.session.timeout.ms=50000"
    ),
    "group reset group-7 --all-topics --to-earliest --yes": (
        "consumer-groups --reset-offsets --group group-7 --all-topics --to-earliest --execute"
    ),
    "export": "topics --describe",
    "import {folder}/export.json --yes": "topics --describe",
    "import {folder}/export.json --prune --dry-run": "topics --describe",
    "diff {folder}/users.yaml": "",
    "apply {folder}/users.yaml --wait": "",
    "drift": "configs --describe --entity-type brokers",
    "config get kafka-0 num.io.threads": "configs --describe --all --broker 0",
    "log-level kafka-0": "configs --describe --broker-logger 0",
    "doctor": "topics --describe",
    "status": "",
    "health": "topics --describe --under-replicated-partitions",
    "top": "log-dirs --describe",
    "may-stop kafka-0": "topics --describe --at-min-isr-partitions",
    "plan roll": "",
    "certificates": "",
    "metrics": "",
    "jmx kafka-0 kafka.log:type=Log,name=Size,* Value": "",
    "secrets import --dry-run": "",
    "backup {folder}/backup-{n} --unencrypted": "$ tar -czf - -C {cluster} pki users coordinator",
    "restore {folder}/backup-{n} --dry-run": "",
}
HISTORY = {
    "operations list": "",
    "operations show": "",
    "revisions": "",
    "revisions diff {revision}": "",
    "export --before {operation}": "",
    "token list": "",
    "token create new-{n} --role viewer": "",
    "token revoke new-{n}": "",
    "overrides list": "",
}
PARAMETERS = {"topic": "topic-7", "name": "kafka-0", "setting": "num.io.threads"}
# The admin client reads the same from Kafka.
READS = {
    "/v1/acls": "read-acls",
    "/v1/quotas": "read-quotas",
    "/v1/users": "read-users",
    "/v1/topic-list": "read-topics",
    "/v1/groups": "read-lag",
    "/v1/export": "read-all",
}
QUERIES = {
    "/v1/group": "?group=group-7",
    "/v1/group/settings": "?group=group-7",
    "/v1/may-stop": "?node=kafka-0",
    "/v1/client-config": "?user=user-7",
}


def fill(cluster, scale):
    bulk.declare_users(cluster, scale)
    bulk.import_objects(cluster, scale)
    wait_until_quiet()
    batched_admin(cluster, scale, "groups")
    wait_until_quiet()


def time_unnamed(cluster, *words):
    """Times a command that does not take the cluster's name."""
    began = time.monotonic()
    subprocess.run([cluster.program, *words], stdout=subprocess.DEVNULL, check=True)
    return Row(time.monotonic() - began)


def time_objects(cluster, _scale):
    yield from time_commands(cluster, OBJECTS)
    for verb in ("validate", "render"):
        yield (
            f"config {verb} users.yaml",
            time_unnamed(cluster, "config", verb, cluster.folder / "users.yaml"),
        )
    attached = ("attached", "--dir", cluster.folder / "attached")
    attach = time_unnamed(cluster, "attach", *attached, "--bootstrap-server", bootstrap_of(cluster))
    yield from {"attach": attach, "detach": time_unnamed(cluster, "detach", *attached)}.items()


def time_history(cluster, scale):
    """There are 10 operations, revisions, tokens and overrides for each unit of the scale."""
    count = 10 * scale
    quotas = [{"client": f"client-{i}", "limits": {"producer_byte_rate": 1000000}} for i in range(count)]
    file = write_declarations(cluster, "quotas.yaml", users=bulk.users(scale), quotas=quotas)
    cluster.ballast("apply", file, "--wait")
    for i in range(count):
        cluster.ballast("apply", "--set", f"healing.deadBrokerAfter={30 + i}m", "--wait")
        cluster.ballast("token", "create", f"token-{i}", "--role", "viewer")
        cluster.ballast("quota", "set", "--client", f"client-{i}", "producer_byte_rate=2000000")
    api = Api(cluster)
    yield from time_commands(cluster, HISTORY, operation=last_operation(api), revision=oldest_revision(api))
    names = [one["name"] for one in cluster.ask("overrides", "list")["overrides"]]
    yield "overrides drop (all)", Row(seconds_of(cluster.ballast, "overrides", "drop", *names))


def last_operation(api):
    operations = json.loads(api.answer("GET", "/v1/operations"))["operations"]
    return operations[0]["id"] if operations else "none"


def oldest_revision(api):
    return json.loads(api.answer("GET", "/v1/revisions"))["revisions"][-1]["number"]


def read_first_event(api):
    connection = api.send("GET", "/v1/events")
    response = connection.getresponse()
    while not response.readline().startswith(b"data:"):
        pass
    connection.close()


def time_routes(cluster, scale):
    """Times every GET route that this cluster answers. The others are timed through their commands."""
    api = Api(cluster)
    seconds = iter(batched_admin(cluster, scale, *(job for job in READS.values() for _ in range(RUNS))))
    others = {path: (statistics.median(next(seconds) for _ in range(RUNS)), CLIENT) for path in READS}
    parameters = PARAMETERS | {"id": last_operation(api), "number": oldest_revision(api)}
    refused = []
    for method, pattern, _ in api.routes():
        if method != "GET" or pattern == "/v1/events":
            continue
        path = pattern.format(**parameters) + QUERIES.get(pattern, "")
        if (status := api.ask(method, path)[0]) == 200:
            yield f"GET {pattern}", Row(median_seconds(api.answer, method, path), *others.get(pattern, ()))
        else:
            refused.append(f"{pattern} ({status})")
    yield "GET /v1/events (first event)", Row(median_seconds(read_first_event, api))
    print("  not timed here:", ", ".join(refused))
