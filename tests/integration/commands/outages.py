"""What stops a whole cluster, and is therefore quickest with a single broker."""

import os
import signal
import time

from checks import has_setting, judges, unit_command
from strict_cluster import eventually


@judges("node hold", "node release", "node restart")
def held_broker(single):
    single.topic("held", ["kept"])
    first = single.jvms()["kafka-0"]
    single.ballast("node restart kafka-0 --allow-unavailable")
    second = single.jvms()["kafka-0"]
    assert second != first and single.read("held") == ["kept"]
    single.ballast("node hold kafka-0")
    single.ballast("node restart kafka-0 --force", 4)
    os.kill(second, signal.SIGKILL)
    eventually(lambda: not single.jvms())
    # Without the hold, the agent starts another JVM within this time.
    for _ in range(20):
        assert not single.jvms()
        time.sleep(0.25)
    single.ballast("node release kafka-0")
    assert single.read("held") == ["kept"]
    single.settle()


@judges("node unit", "coordinator adopt")
def node_with_another_configuration(single):
    """The command line of the unit stands for systemd, which systemd_test has."""
    single.topic("booted", ["kept"])
    unit = single.ballast("node unit kafka-0")
    single.ballast("down")
    service = single.launch(unit_command(unit))
    assert eventually(lambda: single.read("booted")) == ["kept"]
    service.process.terminate()
    service.finish()
    assert not single.jvms()

    state = single.folder / "nodes/kafka-0/volume/state/desired.json"
    state.write_text(state.read_text().replace("group.initial.rebalance.delay.ms", "log.cleaner.backoff.ms"))
    single.ballast("up", 4)
    single.ballast("coordinator adopt kafka-0 --yes")
    single.ballast("up")
    assert has_setting(single, "log.cleaner.backoff.ms", "0")
    single.settle()


@judges("secrets rotate")
def inter_broker_password(single):
    def log_in(password):
        settings = {
            "bootstrap.servers": single.kafka.brokers()["0"].replace(":9092", ":9091"),
            "security.protocol": "SASL_SSL",
            "ssl.ca.location": single.admin.with_name("ca.crt"),
            "sasl.mechanism": "PLAIN",
            "sasl.username": "ballast-broker",
            "sasl.password": password,
        }
        file = single.file("peer.properties", "".join(f"{key}={value}\n" for key, value in settings.items()))
        kcat = single.launch(["kcat", "-F", file, "-L", "-m", "3"])
        kcat.finish((0, 1))
        return kcat.said()

    stored = single.folder / "pki/replication.password"
    old = stored.read_text().split()[0]
    eventually(lambda: "1 brokers" in log_in(old))
    single.ballast("secrets rotate --allow-unavailable")
    eventually(lambda: "1 brokers" in log_in(stored.read_text().split()[0]))
    eventually(lambda: "Invalid username or password" in log_in(old), 20)
