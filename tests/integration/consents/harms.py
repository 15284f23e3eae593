"""Each function brings about one harm of decisions.txt. It yields the arguments that would cause it, and
goes on when the command has been accepted. A `Harm` also tells whether it has happened."""

import itertools
import json
import shutil
import typing

from strict_cluster import eventually

CONFIGURATION = """
apiVersion: ballast/v1
name: consents
security: open
tls: {replication: true}
controllers: {replicas: 3, jvm: {heap: 256Mi}}
kafka:
  replicas: 3
  jvm: {heap: 256Mi}
  config:
    offsets.topic.num.partitions: 1
    offsets.topic.replication.factor: 2
    transaction.state.log.replication.factor: 2
    default.replication.factor: 2
    min.insync.replicas: 1
    log.retention.ms: 604800000
    group.initial.rebalance.delay.ms: 0
  listeners:
    - {name: clients, port: 9092, type: internal, tls: true, authentication: [scram-sha-512, plain]}
    - {name: spare, port: 9095, type: internal, tls: true, authentication: [scram-sha-512, plain]}
authorization: {superUsers: [admin], allowEveryoneIfNoAclFound: true}
users: [{name: admin}, {name: shop}]
"""
RETENTION = "kafka.config.log.retention.ms"
CLIENTS = "{name: clients, port: 9092, type: internal, tls: true, authentication: [scram-sha-512, plain]}"
WITHOUT_LOGIN = f"--set 'kafka.listeners=[{CLIENTS}, {{name: spare, port: 9095, type: internal, tls: true}}]'"
HARMS = {}
numbers = itertools.count(1)


class Harm(typing.NamedTuple):
    arguments: str
    has_happened: typing.Callable


def harm(command, name):
    return lambda function: HARMS.setdefault((command, name), function)


def new_topic(cluster, replicas=(0, 1), **settings):
    name = cluster.topic(f"topic-{next(numbers)}", ["a", "b"], [list(replicas)])
    for key, value in settings.items():
        cluster.kafka.set_config("TOPIC", name, key.replace("_", "."), value)
        eventually(lambda key=key, value=value: setting(cluster, name, key.replace("_", ".")) == value)
    return name


def setting(cluster, topic, key):
    return cluster.kafka.configs("TOPIC", topic)[key]


def broker_retention(cluster):
    return cluster.kafka.configs("BROKER", "0")["log.retention.ms"]


def shorter(cluster):
    return str(int(broker_retention(cluster)) - 1000)


def last_operation(cluster):
    return next(iter(cluster.json("operations list")["operations"]), {"id": ""})["id"]


def loss_flag(cluster):
    return "--accept-loss" if "--accept-loss" in cluster.ballast("apply --help") else "--yes"


def starts_operation(cluster, arguments):
    """The operation is cancelled, because only its start is of interest."""
    cluster.settle()
    before = last_operation(cluster)
    yield Harm(arguments, lambda: last_operation(cluster) != before)
    cluster.ballast("operations cancel --wait")
    cluster.ballast(f"apply --wait {loss_flag(cluster)} --allow-client-errors --allow-less-security")


def alters(cluster, name, key, value):
    return Harm(f"{name} --config {key}={value}", lambda: setting(cluster, name, key) == value)


@harm("topic alter", "nothing")
def longer_retention(cluster):
    yield alters(cluster, new_topic(cluster), "retention.ms", "904800000")


@harm("topic alter", "shorter retention")
def shorter_topic_retention(cluster):
    yield alters(cluster, new_topic(cluster), "retention.ms", "3600000")


@harm("topic alter", "default retention that is longer")
def default_retention(cluster):
    name = new_topic(cluster, retention_ms="3600000")
    yield Harm(f"{name} --unset retention.ms", lambda: setting(cluster, name, "retention.ms") != "3600000")


@harm("topic alter", "partitions of a compacted topic")
def compacted_partitions(cluster):
    name = new_topic(cluster, cleanup_policy="compact")
    yield Harm(f"{name} --partitions 2", lambda: len(cluster.kafka.partitions(name)) == 2)


@harm("topic truncate", "records")
def truncation(cluster):
    name = new_topic(cluster)
    yield Harm(name, lambda: not cluster.read(name))


@harm("topic delete", "records")
def deletion(cluster):
    name = new_topic(cluster)
    yield Harm(name, lambda: name not in cluster.kafka.topics())


def imports(cluster, partitions, config):
    name = new_topic(cluster)
    topic = {"partitions": partitions, "replicas": 2, "config": config}
    file = cluster.file("import.json", json.dumps({"topics": {name: topic}}))

    def has_happened():
        return len(cluster.kafka.partitions(name)) > 1 or setting(cluster, name, "retention.ms") == "3600000"

    return Harm(str(file), has_happened)


@harm("import", "shorter retention")
def imported_retention(cluster):
    yield imports(cluster, 1, {"retention.ms": "3600000"})


@harm("import", "partitions")
def imported_partitions(cluster):
    yield imports(cluster, 2, {})


@harm("import", "shorter retention and partitions")
def imported_retention_and_partitions(cluster):
    yield imports(cluster, 2, {"retention.ms": "3600000"})


def new_group(cluster):
    topic = new_topic(cluster)
    eventually(lambda: cluster.kafka.commit(topic, topic, 0) or True)
    return topic


@harm("group reset", "skipped records")
def skipping(cluster):
    name = new_group(cluster)
    yield Harm(
        f"{name} --all-topics --to-latest",
        lambda: cluster.json(f"group describe {name}")["partitions"][0]["current_offset"] == 2,
    )


@harm("group reset", "nothing")
def idle_reset(cluster):
    yield Harm(f"{new_group(cluster)} --all-topics --to-earliest", None)


@harm("group delete", "offsets")
def group_deletion(cluster):
    name = new_group(cluster)
    yield Harm(name, lambda: name not in cluster.kafka.groups())


@harm("group alter", "later start of a share group")
def later_start(cluster):
    name, key = f"share-{next(numbers)}", "share.auto.offset.reset"
    cluster.ballast(f"group alter {name} --config {key}=earliest")
    eventually(lambda: cluster.kafka.configs("GROUP", name)[key] == "earliest")
    yield Harm(f"{name} --config {key}=latest", lambda: cluster.kafka.configs("GROUP", name)[key] == "latest")


def changes_acls(cluster, arguments, topic, has_acl):
    count = lambda: json.dumps(cluster.kafka.acls()).count(topic)  # noqa: E731
    if has_acl:
        cluster.ballast(f"acl allow other read --topic {topic} --yes")
        eventually(count)
    before = count()
    return Harm(f"{arguments} --topic {topic}", lambda: count() != before)


@harm("acl allow", "first ACL")
def first_acl(cluster):
    yield changes_acls(cluster, "other read", f"closed-{next(numbers)}", False)


@harm("acl deny", "all users")
def denial_of_all(cluster):
    yield changes_acls(cluster, "'*' read", f"denied-{next(numbers)}", True)


@harm("acl remove", "last ACL")
def last_acl(cluster):
    yield changes_acls(cluster, "other read", f"opened-{next(numbers)}", True)


@harm("user delete", "access")
def user_deletion(cluster):
    name = f"user-{next(numbers)}"
    cluster.ballast(f"user create {name}")
    yield Harm(name, lambda: name not in cluster.ballast("user list"))


@harm("rebalance", "fewer replicas")
def fewer_replicas(cluster):
    name = new_topic(cluster, (0, 1, 2))
    yield Harm(
        f"--topic {name} --replication-factor 2 --wait",
        lambda: len(cluster.kafka.partitions(name)[0]["replicas"]) == 2,
    )


@harm("apply", "declared deletion")
def declared_deletion(cluster):
    name = new_topic(cluster)
    yield Harm(f"--set 'topics=[{{name: {name}, delete: true}}]'", lambda: name not in cluster.kafka.topics())
    cluster.ballast("apply --set topics=[]")


@harm("apply", "declared retention without confirm")
def declared_retention(cluster):
    name = new_topic(cluster)
    yield Harm(
        f"--set 'topics=[{{name: {name}, config: {{retention.ms: 3600000}}}}]'",
        lambda: setting(cluster, name, "retention.ms") == "3600000",
    )
    cluster.ballast("apply --set topics=[]")


@harm("apply", "shorter retention")
def shorter_retention(cluster):
    value = shorter(cluster)
    yield Harm(f"--set {RETENTION}={value} --wait", lambda: broker_retention(cluster) == value)


@harm("apply", "longer retention")
def longer_default_retention(cluster):
    value = str(int(broker_retention(cluster)) + 1000)
    yield Harm(f"--set {RETENTION}={value} --wait", lambda: broker_retention(cluster) == value)


@harm("operations rollback", "shorter retention")
def rollback(cluster):
    before = broker_retention(cluster)
    cluster.ballast(f"apply --set {RETENTION}=904800000 --wait {loss_flag(cluster)}")
    yield Harm("--wait", lambda: broker_retention(cluster) == before)


@harm("drift reset", "shorter retention")
def drift_reset(cluster):
    cluster.kafka.set_config("BROKER", "0", "log.retention.ms", "904800000")
    eventually(lambda: broker_retention(cluster) == "904800000" and cluster.ballast("drift", 1))
    yield Harm("log.retention.ms", lambda: broker_retention(cluster) != "904800000")


@harm("apply", "listener without a login")
def open_listener(cluster):
    yield from starts_operation(cluster, WITHOUT_LOGIN)


@harm("apply", "listener without a login, and shorter retention")
def open_listener_and_retention(cluster):
    yield from starts_operation(cluster, f"{WITHOUT_LOGIN} --set {RETENTION}={shorter(cluster)}")


def with_client(cluster, options, arguments):
    directory = cluster.space.folder / f"client-{next(numbers)}"
    cluster.ballast(f"client-config shop {options} --to {directory}")
    topic = new_topic(cluster)
    cluster.kafka.start_load(directory / "client.properties", topic, 5)
    eventually(lambda: len(cluster.read(topic)) > 2)
    yield from starts_operation(cluster, arguments)
    cluster.kafka.stop_load(topic)


@harm("apply", "listener with a client")
def listener(cluster):
    yield from with_client(cluster, "--listener spare", f"--set 'kafka.listeners=[{CLIENTS}]'")


@harm("apply", "denial of a client without an ACL")
def denial(cluster):
    yield from with_client(cluster, "", "--set authorization.allowEveryoneIfNoAclFound=false")


@harm("roll", "single replica")
def single_replica(cluster):
    name = new_topic(cluster, (2,))
    yield from starts_operation(cluster, "--node kafka-2")
    cluster.kafka.delete_topic(name)


@harm("apply", "fewer brokers")
def fewer_brokers(cluster):
    yield from starts_operation(cluster, "--set kafka.replicas=2 --no-wait")


@harm("scale", "purge")
def purge(cluster):
    for name in cluster.kafka.topics():
        if name.startswith("topic-"):
            cluster.kafka.delete_topic(name)
    cluster.ballast("scale kafka 3 --wait")
    yield Harm("kafka 2 --purge --wait", lambda: not (cluster.folder / "nodes/kafka-2").exists())


def with_lagging_replica(cluster):
    name = new_topic(cluster)
    cluster.ballast("node stop kafka-1 --force")
    eventually(lambda: not cluster.in_sync(name) and cluster.ballast("health", 1))
    return name


@harm("topic alter", "min ISR above the ISR")
def topic_min_isr(cluster):
    yield alters(cluster, with_lagging_replica(cluster), "min.insync.replicas", "2")


@harm("apply", "min ISR above the ISR")
def default_min_isr(cluster):
    before = last_operation(cluster)
    yield Harm("--set kafka.config.min.insync.replicas=2", lambda: last_operation(cluster) != before)
    cluster.ballast("operations cancel --wait", (0, 1, 4))
    cluster.ballast("node start kafka-1 --wait")


@harm("node replace", "last replica")
def last_replica(cluster):
    name = new_topic(cluster, (1,))
    cluster.ballast("node stop kafka-1 --force")
    for directory in list((cluster.folder / "nodes/kafka-1").rglob("meta.properties")):
        shutil.rmtree(directory.parent)
    cluster.ballast("node start kafka-1", (0, 1, 4))
    eventually(lambda: name in cluster.start("node replace kafka-1 --dry-run -o json").finish((0, 4)))
    yield Harm("kafka-1", lambda: cluster.kafka.partitions(name)[0]["leader"] == 1)


@harm("up", "shorter retention")
def stopped_cluster(cluster):
    text = cluster.ballast("revisions show").replace(broker_retention(cluster), shorter(cluster))
    cluster.ballast("down")
    yield Harm(f"--file {cluster.file('shorter.yaml', text)}", lambda: bool(cluster.jvms()))


@harm("down", "purge")
def whole_cluster(cluster):
    yield Harm("--purge", lambda: not cluster.folder.exists())
