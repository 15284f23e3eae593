"""Times the plans of moves on three brokers, which have the topics of objects.py with two replicas."""

import json

from felt import wait_for, wait_until_quiet
from objects import inventory, started
from timing import time_commands

GENERATE = "reassign-partitions --generate --topics-to-move-json-file {folder}/topics.json --broker-list "
COMMANDS = {
    "plan rebalance": GENERATE + "0,1,2",
    "plan rebalance --leave kafka-2": GENERATE + "0,1",
    "plan rebalance --leaders": "",
    "plan rebalance --topic topic-7 --replication-factor 3": "",
    "rebalance --dry-run": GENERATE + "0,1,2",
    "scale kafka 4 --dry-run": GENERATE + "0,1,2",
    "plan roll --allow-unavailable": "",
    "may-stop kafka-2": "topics --describe --at-min-isr-partitions",
}


def measure(scale):
    with started(3) as cluster:
        topics = inventory(scale, 2, {"min.insync.replicas": "1"})["topics"]
        export = cluster.folder / "export.json"
        export.write_text(json.dumps({"topics": topics}))
        cluster.ballast("import", export, "--yes")
        moved = {"version": 1, "topics": [{"topic": name} for name in topics]}
        (cluster.folder / "topics.json").write_text(json.dumps(moved))
        wait_until_quiet()
        wait_for("a roll is safe", 300, lambda: cluster.run("plan", "roll").returncode == 0)
        wait_until_quiet()
        yield from time_commands(cluster, COMMANDS)
