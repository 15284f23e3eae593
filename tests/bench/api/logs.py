"""Times what reads logs and events. At scale 10, the rotated files are as large as a node keeps them."""

import datetime
import json
import os

from objects import Api
from timing import Row, median_seconds, time_commands

LOGS = "{cluster}/nodes/kafka-0/log/kafka.log*"
EVENTS = "{cluster}/nodes/kafka-0/log/events.log* {cluster}/coordinator/log/events.log*"
COMMANDS = {
    "logs -n 10": "$ tail -n 10 {cluster}/nodes/kafka-0/log/kafka.log",
    "logs -n 10000": f"$ tail -n 10000 {LOGS}",
    "logs": f"$ cat {LOGS}",
    "logs --since 2s": "",
    "logs --level ERROR": f"$ grep -h ERROR {LOGS}",
    "logs --grep needle": f"$ grep -h needle {LOGS}",
    "events": f"$ cat {EVENTS}",
    "events --grep needle": f"$ grep -h needle {EVENTS}",
    "support --output {folder}/support-{n}.tar.gz": "$ tar -czf - -C {cluster} nodes/kafka-0/log",
}
ROUTES = (
    "/v1/nodes/kafka-0/logs",
    "/v1/nodes/kafka-0/logs?tail=100",
    "/v1/nodes/kafka-0/logs?grep=needle",
    "/v1/nodes/kafka-0/events",
    "/v1/coordinator/events",
    "/v1/cluster/events",
)


def log_line(moment, level, message):
    return f"{moment}+0000 {level:<5} kafka.log.UnifiedLog - {message}\n"


def event_line(moment, level, message):
    fields = {"fields": {"kind": "cluster"}, "level": level, "logger": "ballast", "message": message}
    return json.dumps(fields | {"ts": moment + "Z"}, separators=(",", ":")) + "\n"


def write_rotated(current, files, size, line_of):
    """Writes the older files of a log, with entries from yesterday. One in 10,000 is an error."""
    moment = datetime.datetime.now(datetime.UTC).replace(tzinfo=None) - datetime.timedelta(days=1)
    count = 0
    for number in range(files, 0, -1):
        path = current.with_name(f"{current.name}.{number}")
        with path.open("w") as file:
            written = 0
            while written < size:
                moment += datetime.timedelta(milliseconds=10)
                level, note = ("INFO", "") if count % 10_000 else ("ERROR", " with a needle")
                message = (
                    f"[UnifiedLog partition=topic-{count % 2000}-0, dir=/var/lib/kafka/data] Rolled new log "
                    f"segment at offset {count * 7919} in {count % 13} ms{note}"
                )
                written += file.write(line_of(moment.isoformat(timespec="milliseconds"), level, message))
                count += 1
        last_write = moment.replace(tzinfo=datetime.UTC).timestamp()
        os.utime(path, (last_write, last_write))


def time_logs(cluster, scale):
    node, mib = cluster.cluster / "nodes/kafka-0/log", (1 << 20) * scale // 10
    write_rotated(node / "kafka.log", 4, 20 * mib, log_line)
    write_rotated(node / "events.log", 3, mib, event_line)
    write_rotated(cluster.cluster / "coordinator/log/events.log", 1, mib, event_line)
    yield from time_commands(cluster, COMMANDS)
    api = Api(cluster)
    for path in ROUTES:
        yield f"GET {path}", Row(median_seconds(api.answer, "GET", path))
    yield "POST /v1/support-bundles", Row(median_seconds(api.answer, "POST", "/v1/support-bundles", {}))
