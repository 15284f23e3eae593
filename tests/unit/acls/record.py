#!/usr/bin/env python3
"""record.py VERSION-QUORUM...: writes what a real authorizer logs at DEBUG to recorded/.

Run it with tests/integration/own_network, after `tests/run` has fetched those versions of Kafka.
"""

import os
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parent / "kafka_output/record"))
from rig import PLAIN, Rig, until  # noqa: E402
from wire import Client, array, i16, i32, text  # noqa: E402

TOPIC, CLUSTER, WRITE, ALTER = b"\2", b"\4", b"\4", b"\7"
GROUP = "größe for request = x".encode()


def log_in(user):
    client = Client(9093)
    assert client.log_in(user, "right") == 0
    return client


def allow_eve(admin, operation, resource, name):
    acl = resource + text(name) + b"\3" + text("User:eve") + text("*") + operation + b"\3"
    assert admin.ask(30, 1, array(acl)).skip(8).number(2) == 0


def ask_for_producer_id(client):
    client.ask(22, 0, text(None), i32(1000))


def record(rig):
    rig.prepare()
    rig.volume()
    users = f'{PLAIN} user_bob="right" user_eve="right";'
    broker = rig.broker({
        "allow.everyone.if.no.acl.found": "true",
        "listener.name.sasl_plaintext.plain.sasl.jaas.config": users,
    })
    admin, bob, eve = broker.serving(), log_in("bob"), log_in("eve")
    for topic in "orders", "guarded":
        admin.create(topic)
        until(f"{topic} takes no record", lambda topic=topic: admin.produce(topic) == 0)
    allow_eve(admin, WRITE, TOPIC, "guarded")
    until("the ACL has no effect", lambda: bob.produce("guarded") != 0)
    since = len(broker.entries())
    assert admin.alter(8, "0", "kafka.authorizer.logger", "DEBUG")[0] == 0

    assert admin.produce("orders") == bob.produce("orders") == eve.produce("guarded") == 0
    assert bob.produce("guarded") != 0
    bob.ask(10, 1, i16(len(GROUP)) + GROUP, b"\0")  # FindCoordinator
    bob.ask(23, 2, array(text("orders") + array(i32(0) + i32(-1) + i32(0))))  # OffsetForLeaderEpoch
    assert bob.create("made")[0] == 0
    ask_for_producer_id(eve)
    # With an ACL on the cluster, Kafka asks whether the client may write to any topic.
    allow_eve(admin, ALTER, CLUSTER, "kafka-cluster")
    until("Kafka does not ask", lambda: ask_for_producer_id(bob) or "RefCount = 0" in broker.log.read_text())

    messages = {}
    for entry in broker.entries()[since:]:
        if " kafka.authorizer.logger - " in entry.split("\n")[0]:
            messages.setdefault(entry.split(" ", 1)[1], entry)
    return "".join(messages.values())


def main():
    os.environ["LC_ALL"] = "C.UTF-8"  # as the agent sets it
    for setup in sys.argv[1:]:
        with tempfile.TemporaryDirectory() as work:
            rig = Rig(setup, Path(work))
            try:
                (HERE / "recorded" / f"{setup}.log").write_text(record(rig))
            finally:
                rig.end_jvms(0)


if __name__ == "__main__":
    main()
