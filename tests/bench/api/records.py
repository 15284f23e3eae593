"""Times the work on one topic, which has 100 partitions and 100,000 records for each unit of the scale."""

import json

from felt import wait_until_quiet
from kafka_tools import run_tool
from objects import Api, batched_admin, bootstrap_of, seconds_of
from timing import TOOL, Row, median_seconds, run_command, time_commands, time_other_way

COMMANDS = {
    "topic describe wide": "topics --describe --topic wide",
    "topic producers wide": "transactions find-hanging --topic wide --broker-id 0",
    "group describe wide": "consumer-groups --describe --group wide",
    "group reset wide --all-topics --to-earliest --yes": (
        "consumer-groups --reset-offsets --group wide --all-topics --to-earliest --execute"
    ),
    "group delete wide-{n} --yes": "consumer-groups --delete --group wide-tool",
    "topic truncate wide --dry-run": "get-offsets --topic wide",
}


def write_records(cluster, topic, scale):
    cluster.create_topic(topic, 100 * scale, replicas=1)
    wait_until_quiet()
    sizes = ("--num-records", 100_000 * scale, "--record-size", 200, "--throughput", -1)
    server = ("--bootstrap-server", bootstrap_of(cluster))
    run_tool(cluster, "producer-perf-test", "--topic", topic, *sizes, *server)


def search_all(api, least_bytes):
    """Searches for a text that no record has, until nothing remains to be read."""
    request, read = {"text": "no such text"}, 0
    while True:
        scan = json.loads(api.answer("POST", "/v1/topics/wide/scan", request))
        read += scan["bytes"]
        if not scan["at_limit"]:
            break
        request["ranges"] = [{key: one[key] for key in ("partition", "from", "to")} for one in scan["ranges"]]
    if read < least_bytes:
        raise SystemExit(f"the search read only {read} bytes")


def time_reads(cluster, scale):
    api = Api(cluster)
    token = {"name": "reader", "role": "viewer", "read_records": True}
    api.use_token(json.loads(api.answer("POST", "/v1/tokens", token))["token"])
    records, consume = 100_000 * scale, "console-consumer --topic wide --max-messages"
    own = median_seconds(api.answer, "GET", "/v1/topics/wide/records?partition=7&offset=0")
    other = time_other_way(cluster, f"{consume} 20 --partition 7 --offset earliest")
    yield "GET /v1/topics/wide/records", Row(own, *other)
    own = median_seconds(api.answer, "POST", "/v1/topics/wide/scan", {})
    yield "POST /v1/topics/wide/scan (newest)", Row(own)
    own = median_seconds(api.answer, "POST", "/v1/topics/wide/scan", {"timestamp": 0})
    other = time_other_way(cluster, f"{consume} 20 --from-beginning")
    yield "POST /v1/topics/wide/scan (oldest)", Row(own, *other)
    own = median_seconds(search_all, api, 200 * records)
    other = time_other_way(cluster, f"{consume} {records} --from-beginning")
    yield "POST /v1/topics/wide/scan (search all)", Row(own, *other)


def time_truncation(cluster, scale):
    """Both ways delete all records of a topic of their own."""
    write_records(cluster, "wide-tool", scale)
    file = cluster.folder / "offsets.json"
    partitions = [{"topic": "wide-tool", "partition": i, "offset": -1} for i in range(100 * scale)]
    file.write_text(json.dumps({"version": 1, "partitions": partitions}))
    wait_until_quiet()
    own = seconds_of(run_command, cluster, "topic truncate wide --yes")
    other = seconds_of(run_tool, cluster, "delete-records", "--offset-json-file", file)
    yield "topic truncate wide", Row(own, other, TOOL)


def time_records(cluster, scale):
    write_records(cluster, "wide", scale)
    batched_admin(cluster, scale, "wide-group")
    wait_until_quiet()
    yield from time_commands(cluster, COMMANDS)
    yield from time_reads(cluster, scale)
    yield from time_truncation(cluster, scale)
