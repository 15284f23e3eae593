"""Compares each `list` and `describe` command with the matching tool of Kafka."""

import re

from cluster import same, table


def numbers(text):
    return [int(number) for number in text.split(",") if number]


def number_or_none(text):
    return None if text == "-" else int(text)


def kafka_topics(cluster, *options):
    """Returns the lines of `kafka-topics --describe`, each as a dictionary."""
    return [
        {key: value.strip() for key, _, value in (field.partition(":") for field in line.split("\t"))}
        for line in cluster.tool("topics", "--describe", *options).splitlines()
    ]


def topics(cluster):
    lines = kafka_topics(cluster)
    listed = cluster.json("topic", "list")["topics"]
    assert len(listed) > 200
    same(
        "topic list",
        {one["name"]: (one["partitions"], one["replication_factor"]) for one in listed},
        {
            one["Topic"]: (int(one["PartitionCount"]), int(one["ReplicationFactor"]))
            for one in lines
            if "PartitionCount" in one
        },
    )
    described = [cluster.json("topic", "describe", one["name"]) for one in listed]
    same(
        "topic describe, partitions",
        {
            (topic["name"], one["id"]): (one["leader"], one["replicas"], sorted(one["isr"]))
            for topic in described
            for one in topic["partitions"]
        },
        {
            (one["Topic"], int(one["Partition"])): (
                int(one["Leader"]),
                numbers(one["Replicas"]),
                sorted(numbers(one["Isr"])),
            )
            for one in lines
            if "Partition" in one
        },
    )
    configs = {}
    for line in cluster.tool("configs", "--describe", "--entity-type", "topics").splitlines():
        if heading := re.fullmatch(r"Dynamic configs for topic (\S+) are:", line):
            own = configs[heading[1]] = {}
        elif setting := re.match(r"  ([^=]+)=(\S*) sensitive", line):
            own[setting[1]] = setting[2]
    same("topic describe, settings", {topic["name"]: topic["config"] for topic in described}, configs)


def offsets_of_idle_streams_groups(cluster, states):
    """`kafka-streams-groups --describe` has only assigned partitions, but a dry run of a reset has all."""
    idle = [
        f"--group={row['GROUP']}" for row in states if "streams" in row["GROUP"] and row["STATE"] == "Empty"
    ]
    current, latest = (
        {
            (row["GROUP"], row["TOPIC"], int(row["PARTITION"])): int(row["NEW-OFFSET"])
            for row in table(
                cluster.tool(
                    "streams-groups", "--reset-offsets", *idle, "--all-input-topics", to, "--dry-run"
                )
            )
        }
        for to in ("--to-current", "--to-latest")
    )
    return {place: (offset, latest[place] - offset) for place, offset in current.items()}


def groups(cluster):
    listed = cluster.json("group", "list")["groups"]
    assert len(listed) == 60 and {one["type"] for one in listed} == {
        "classic",
        "consumer",
        "share",
        "streams",
    }
    same(
        "group list, types",
        {one["name"]: one["type"] for one in listed},
        {row["GROUP"]: row["TYPE"].lower() for row in table(cluster.tool("groups", "--list"))},
    )
    tools = ("consumer-groups", "share-groups", "streams-groups")
    states = [
        row for tool in tools for row in table(cluster.tool(tool, "--describe", "--all-groups", "--state"))
    ]
    same(
        "group list, states",
        {one["name"]: (one["state"], one["members"], one["coordinator"]) for one in listed},
        {
            row["GROUP"]: (
                row["STATE"],
                int(row["#MEMBERS"]),
                "kafka-" + re.search(r"\((\d+)\)", row["COORDINATOR (ID)"])[1],
            )
            for row in states
        },
    )
    offsets = offsets_in_kafka(cluster, tools, states)
    try:
        group_offsets(cluster, offsets)
    except AssertionError:
        # A share group's state can change without a client, when an acquisition lock expires.
        later = offsets_in_kafka(cluster, tools, states)
        if later == offsets:
            raise
        group_offsets(cluster, later)


def offsets_in_kafka(cluster, tools, states):
    rows = [
        row
        for tool in tools
        for row in table(cluster.tool(tool, "--describe", "--all-groups", "--offsets", "--verbose"))
    ]
    offsets = {
        (row["GROUP"], row["TOPIC"], int(row["PARTITION"])): (
            number_or_none(row.get("CURRENT-OFFSET") or row["START-OFFSET"]),
            number_or_none(row.get("LAG") or row["OFFSET-LAG"]),
        )
        for row in rows
    }
    return offsets | offsets_of_idle_streams_groups(cluster, states)


def group_offsets(cluster, theirs):
    listed = cluster.json("group", "list")["groups"]
    described = [cluster.json("group", "describe", one["name"]) for one in listed]
    same(
        "group describe",
        {
            (group["name"], one["topic"], one["partition"]): (one["current_offset"], one["lag"])
            for group in described
            for one in group["partitions"]
        },
        theirs,
    )
    lags = {}
    for (group, _, _), (_, lag) in theirs.items():
        lags[group] = lags.get(group, 0) + (lag or 0)
    assert len(set(lags.values())) > 10
    same("group list, lag", {one["name"]: one["lag"] for one in listed}, lags)


def users_and_quotas(cluster):
    text = "".join(
        cluster.tool("configs", "--describe", *[f"--entity-type={kind}" for kind in kinds])
        for kinds in (["users"], ["clients"], ["users", "clients"], ["ips"])
    )
    same(
        "user list",
        {one["name"]: one["has_password"] for one in cluster.json("user", "list")["users"]},
        dict.fromkeys(re.findall(r"SCRAM credential configs for user-principal '(.+)' are", text), True),
    )
    theirs = {}
    for entity, values in re.findall(r"Quota configs for (.+) are (.+)", text):
        names = {
            kind: name or "<default>"
            for kind, name in re.findall(r"(user-principal|client-id|ip)(?: '([^']+)')?", entity)
        }
        theirs[names.get("user-principal"), names.get("client-id"), names.get("ip")] = {
            key: float(value) for key, value in re.findall(r"(\w+)=([^,]+)", values)
        }
    same(
        "quota list",
        {
            (one["user"], one["client"], one["ip"]): one["quotas"]
            for one in cluster.json("quota", "list")["quotas"]
        },
        theirs,
    )


def acls(cluster):
    theirs = {}
    for line in cluster.tool("acls", "--list").splitlines():
        if heading := re.search(r"resourceType=(\w+), name=(.+), patternType=(\w+)", line):
            resource = heading.groups()
        elif entry := re.search(r"principal=(.+), host=(.+), operation=(\w+), permissionType=(\w+)", line):
            theirs[resource + entry.groups()] = True
    members = ("resource", "name", "pattern", "principal", "host", "operation", "permission")
    same(
        "acl list",
        {tuple(one[member] for member in members): True for one in cluster.json("acl", "list")["acls"]},
        theirs,
    )
