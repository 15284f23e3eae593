"""Mirrors between two strict clusters. The source is `older`, because that one runs anyway."""

from checks import judges, numbers, rows
from strict_cluster import eventually


def start_mirror(source, target, name):
    """The topic, its group and the mirror have the same name."""
    source.topic(name, numbers(30))
    eventually(lambda: source.kafka.commit(name, name, 25) is None)
    login = f"--command-config {source.admin}"
    target.ballast(f"mirror create {name} {login} --topics {name} --groups {name}")
    eventually(lambda: name in target.kafka.topics())
    running = target.start(f"mirror run {name} {login} --tasks 1", KAFKA_HEAP_OPTS="-Xmx256m")
    eventually(lambda: target.read(name) == numbers(30), 120)
    return running


def status(target, name):
    return target.json(f"mirror status {name}", (0, 1))["mirrors"][0]


@judges("mirror create", "mirror run", "mirror cutover", "mirror status", "mirror delete")
def cutover(older, single):
    running = start_mirror(older, single, "moved")
    command = f"mirror cutover moved --command-config {older.admin} --quiet-period 5s"
    single.until_accepted(command, 90)
    assert single.read("moved", "moved") == numbers(5, 25)
    older.kafka.write(older.admin, "moved", ["late"])
    eventually(lambda: rows(single.ballast("mirror status moved", 1), "MIRROR_LATE_WRITES"))
    running.interrupt()
    own = [topic for topic in single.kafka.topics() if "moved" in topic and topic != "moved"]
    single.ballast("mirror delete moved --yes")
    eventually(lambda: own and not set(own) & set(single.kafka.topics()), 10)
    assert single.read("moved") == numbers(30)


@judges("mirror failover")
def failover(older, single):
    running = start_mirror(older, single, "rescued")
    readings = set()

    def has_stored_positions():
        """The first reading may have begun before the last record was copied."""
        now = status(single, "rescued")
        readings.add(now["measured"])
        return len(readings) > 1 and now["lag_records"] == 0 and now["translated"] == now["measured"]

    eventually(has_stored_positions, 90)
    older.ballast("down")
    single.until_accepted("mirror failover rescued --yes", 120)
    assert single.read("rescued", "rescued") == numbers(5, 25)
    running.interrupt()
