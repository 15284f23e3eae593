"""The faults. Each story starts its own brokers, so it can be recorded again by itself."""

import contextlib
import json
import resource
import shutil
import socket
import subprocess
import time

from rig import HERE, until
from wire import Client, array, i32, i64

FIRST = "00000000000000000000"
GROUPS = r"group\.Group(Coordinator|MetadataManager)$"
LOADERS = r"GroupMetadataManager$|CoordinatorRuntime$|TransactionStateManager$"
TIERED = r"TopicBasedRemoteLogMetadataManager$|ConsumerTask$"
STORIES = {}


def story(function):
    STORIES[function.__name__] = function
    return function


def overwrite(path, position, data):
    with path.open("r+b") as file:
        file.seek(position)
        file.write(data)


def fill(client, topic, records=3, timestamp=None, **settings):
    answer = client.create(topic, **settings)
    assert answer[0] == 0, answer
    for _ in range(records):
        until(f"{topic} takes no record", lambda: client.produce(topic, timestamp) == 0)


def use_coordinators(rig, client):
    until("no commit", lambda: client.find_coordinator("g") == 0 and client.commit("g", "orders") == 0)
    until("no producer", lambda: client.find_coordinator("t", 1) == 0 and client.init_producer("t") == 0)


def empty(rig, name):
    rig.chroot = f"/{name}"
    return rig.volume()


def used(rig):
    """Returns the log directory of a broker that has a few topics and was stopped cleanly."""
    rig.chroot, kept = "/used", rig.work / "used"
    if not kept.exists():
        data = rig.volume()
        broker = rig.broker(options=[f"-XX:ArchiveClassesAtExit={rig.archive}"] * (not rig.archive.exists()))
        client = broker.serving()
        for topic in "orders", "payments", "refunds":
            fill(client, topic)
        use_coordinators(rig, client)
        if rig.is_four:
            state = rig.work / f"data-0/__share_group_state-0/{FIRST}.log"
            until("no share group", lambda: client.heartbeat("share", "s", 0, "orders") == 0)
            until("no share state", lambda: state.exists() and state.stat().st_size > 0)
        broker.stop()
        subprocess.run(["cp", "-a", data, kept], check=True)
    rig.await_sessions()
    return rig.volume(like=kept)


@story
def recovery(rig):
    data = used(rig)
    (data / ".kafka_cleanshutdown").unlink()
    (data / "recovery-point-offset-checkpoint").unlink()
    overwrite(data / f"orders-0/{FIRST}.log", 2 * 70 + 68, b"x")  # the value of the third record
    overwrite(data / f"payments-0/{FIRST}.log", 2 * 70, i64(1))  # its offset
    broker = rig.broker()
    with broker.scene("recovery", "Loaded \\d+ logs", r"\.LogManager$|\.ZooKeeperClient$", since=0):
        client = broker.serving()
    with broker.scene("coordinators_loaded", "Finished loading \\d+ transaction", LOADERS, since=0):
        use_coordinators(rig, client)
        if rig.is_four:
            broker.await_text("Finished loading of metadata from __share")
    (data / "replication-offset-checkpoint.tmp").symlink_to("/dev/full")
    broker.save_exit("disk_full")


@story
def damaged_files(rig):
    data = used(rig)
    (data / f"payments-0/{FIRST}.index").unlink()
    (data / f"refunds-0/{FIRST}.txnindex").write_bytes(bytes(2) + i64(-5) * 4)
    overwrite(data / f"orders-0/{FIRST}.index", 0, (i32(1000) + i32(0)) * 2)
    for topic in "__consumer_offsets", "__transaction_state", *["__share_group_state"] * rig.is_four:
        overwrite(data / f"{topic}-0/{FIRST}.log", 61, b"\x02")  # the size of the first record
    broker = rig.broker()
    with broker.scene("indexes_rebuilt", "Loaded \\d+ logs", r"\.LogManager$", since=0):
        client = broker.serving()
    with broker.scene("coordinators_damaged", "ERROR.*(Error loading|Failed to load) ", LOADERS, since=0,
                      times=2 + rig.is_four):
        pass
    with broker.scene("index_refuses", "InvalidOffsetException"):
        until("the index takes all records", lambda: client.produce("orders") not in (0, 3, 6))
    client.alter(2, "refunds", "segment.ms", "1")
    resource.prlimit(broker.process.pid, resource.RLIMIT_NOFILE, (50, 50))
    with contextlib.suppress(ConnectionError):
        until("no segment rolls", lambda: client.produce("refunds") != 0)
    broker.save_exit("open_files")


def two_directories(rig):
    data, second = used(rig), rig.work / "second"
    shutil.rmtree(second, ignore_errors=True)
    second.mkdir()
    lines = (data / "meta.properties").read_text().splitlines(keepends=True)
    (second / "meta.properties").write_text("".join(line for line in lines if "directory.id" not in line))
    return data, second


@story
def second_directory(rig):
    data, second = two_directories(rig)
    (second / "log-start-offset-checkpoint").write_text("0\n1\nnonsense\n")
    broker = rig.broker({"log.dirs": f"{data},{second}"})
    with broker.scene("one_directory_fails", "Stopping serving logs", since=0):
        broker.serving()


@story
def metadata_directory(rig):
    if rig.is_kraft:
        data, second = two_directories(rig)
        broker = rig.broker({"log.dirs": f"{data},{second}", "metadata.log.dir": data})
        broker.serving()
        (data / "replication-offset-checkpoint.tmp").symlink_to("/dev/full")
        broker.save_exit("metadata_directory_full")


def failed_start(name, damage=None, settings=None):
    def record(rig):
        data = used(rig)
        if damage:
            damage(data)
        rig.broker(settings).save_exit(name)

    STORIES[name] = record


def replace_in_meta(old, new):
    def damage(data):
        path = data / "meta.properties"
        lines = [line for line in path.read_text().splitlines() if not line.startswith(old)]
        key = "node.id" if "version=1" in lines else "broker.id"
        path.write_text("\n".join([*lines, new.format(id=key)]) + "\n")

    return damage


def overlap_offsets(data):
    (data / f"orders-0/{FIRST}.index").unlink()
    overwrite(data / f"orders-0/{FIRST}.log", 2 * 70, i64(1))


def write(name, content):
    return lambda data: (data / name).write_text(content)


failed_start("bad_value", settings={"num.io.threads": "many"})
failed_start("missing_class", settings={"authorizer.class.name": "com.example.Missing"})
failed_start("missing_reporter", settings={"metric.reporters": "com.example.Missing"})
failed_start("other_node", replace_in_meta(("node.id", "broker.id"), "{id}=7"))
failed_start("foreign_folder", lambda data: (data / "lost+found").mkdir())
failed_start("epoch_checkpoint", write("orders-0/leader-epoch-checkpoint", "0\n2\n0 0\n"))
failed_start("partition_metadata", write("orders-0/partition.metadata", "nonsense\n"))
failed_start("empty_partition_metadata", write("orders-0/partition.metadata", ""))
failed_start("overlapping_offsets", overlap_offsets)


@story
def other_cluster(rig):
    """In KRaft mode, only a second directory can contradict the first."""
    data, second = used(rig), rig.work / "other"
    second.mkdir()
    shutil.copy(data / "meta.properties", second)
    replace_in_meta(("cluster.id", "directory.id"), "cluster.id=b3RoZXItY2x1c3Rlci1pZA")(second)
    rig.broker({"log.dirs": f"{data},{second}"}).save_exit("other_cluster")


@story
def unusable_directory(rig):
    data, file = used(rig), rig.work / "file"
    file.touch()
    metadata = {"metadata.log.dir": data} if rig.is_kraft else {}
    rig.broker({"log.dirs": file / "data"} | metadata).save_exit("unusable_directory")


@story
def port_taken(rig):
    used(rig)
    with socket.create_server(("127.0.0.1", 9092)):
        rig.broker().save_exit("port_taken")
    if rig.is_kraft:
        with socket.create_server(("127.0.0.1", 9094)):
            rig.broker().save_exit("controller_port_taken")


@story
def second_jvm(rig):
    used(rig)
    rig.broker().serving()
    rig.broker(port=9192).save_exit("directory_locked")
    if not rig.is_kraft:
        rig.broker({"log.dirs": rig.work / "twin"}, port=9192).save_exit("still_registered")


@story
def no_quorum(rig):
    rig.volume(1)
    nowhere = {} if rig.is_kraft else {"zookeeper.connect": "127.0.0.1:2182"}
    short = {"initial.broker.registration.timeout.ms": 2000, "zookeeper.connection.timeout.ms": 3000}
    broker = rig.broker(nowhere | short, node=1)
    broker.save_exit("no_quorum")
    if not rig.is_kraft:
        broker.save("waiting_for_zookeeper", broker.entries(), r"\.ZooKeeperClient$|\.ClientCnxn$")
        broker = rig.broker(nowhere, node=1)
        broker.await_text("Waiting until connected")
        broker.process.terminate()
        broker.save_exit("stopped_in_startup")


@story
def refused_peers(rig):
    used(rig)
    broker = rig.broker({"super.users": "User:nobody"})
    with broker.scene("peers_not_authorized", "(?i)CLUSTER_?AUTHORIZATION", since=0):
        pass
    broker.kill()
    used(rig)
    login = {"sasl.mechanism.inter.broker.protocol": "PLAIN", "sasl.mechanism.controller.protocol": "PLAIN"}
    if rig.is_kraft:
        jaas = rig.settings(0, {}).read_text().split("jaas.config=")[1].split("\n")[0]
        login["listener.name.controller.plain.sasl.jaas.config"] = jaas
        login["listener.security.protocol.map"] = (
            "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
    broker = rig.broker(login | {"inter.broker.listener.name": "SASL_PLAINTEXT"})
    with broker.scene("peers_not_authenticated", "ERROR.*authentication", since=0):
        pass


@story
def clients(rig):
    used(rig)
    short = {"heartbeat.interval.ms": 100, "session.timeout.ms": 1000}
    broker = rig.broker({"max.connections.per.ip.overrides": "127.0.0.9:0"} | {
        f"group.{kind}.{least}{key}": value
        for kind in ("consumer", "share", "streams") for least in ("", "min.") for key, value in short.items()
        if rig.is_four
    })
    client = broker.serving()
    use_coordinators(rig, client)
    with broker.scene("denied", "Denied", "authorizer.logger"):
        bob = Client(9093)
        assert bob.log_in("bob", "right") == 0
        bob.produce("orders")
    with broker.scene("wrong_password", "authentication with", "Selector"):
        Client(9093).log_in("bob", "wrong")
    with broker.scene("no_login", "Selector", "Selector"):
        stranger = Client(9093)
        stranger.ask(18, 0)
        stranger.send(3, 1, array())
    with broker.scene("request_too_large", "InvalidReceiveException"):
        stranger = Client(9092)
        stranger.socket.sendall(i32(120 << 20))
    with broker.scene("too_many_connections", "127.0.0.9", "Acceptor"):
        Client(9092, source="127.0.0.9")
    with broker.scene("classic_rebalances", "rebalance group", GROUPS, times=2):
        client.leave("billing", client.join("billing")[1])
    with broker.scene("group_too_large", "RecordTooLarge"):
        client.sync("large", *client.join("large"), bytes(2 << 20))
    for kind in ("consumer", "share", "streams") * rig.is_four:
        with broker.scene(f"{kind}_rebalances", "fenced", GROUPS):
            for epoch in 0, -1, 0:
                assert client.heartbeat(kind, f"{kind}-group", epoch, "orders") == 0


@story
def retention(rig):
    data = empty(rig, "retention")
    broker = rig.broker({"log.retention.check.interval.ms": 500, "log.initial.task.delay.ms": 0,
                         "log.cleaner.backoff.ms": 200})
    client = broker.serving()
    with broker.scene("uncleanable", "uncleanable"):
        fill(client, "profiles", segment_ms=1, timestamp=int(time.time() * 1000) - 1000, records=1)
        until("no new segment", lambda: client.produce("profiles") == 0)
        overwrite(data / f"profiles-0/{FIRST}.log", 61, b"\x02")
        assert client.alter(2, "profiles", "cleanup.policy", "compact")[0] == 0
    with broker.scene("expired_on_arrival", "Deleting segment.*retention", "UnifiedLog"):
        fill(client, "seconds", timestamp=int(time.time()), records=1)
    if rig.is_four:
        with broker.scene("future_timestamp", "WARN.*future"):
            fill(client, "future", timestamp=1 << 42, message_timestamp_after_max_ms=1 << 50)


@story
def replication(rig):
    data = empty(rig, "replication")
    rig.volume(1)
    leader = rig.broker()
    client = leader.serving()
    follower = rig.broker(node=1)
    for topic in "checksum", "offsets", "size":
        fill(client, topic)
    overwrite(data / f"checksum-0/{FIRST}.log", 68, b"x")
    overwrite(data / f"offsets-0/{FIRST}.log", 2 * 70, i64(0))
    overwrite(data / f"size-0/{FIRST}.log", 8, i32(0))
    with leader.scene("damage_read", "ERROR.*size-0"):
        client.fetch("size")
    follower.serving()
    with follower.scene("damage_fetched", "ERROR.*Fetcher.*checksum-0", times=2):
        assert client.reassign("checksum", 0, 1) == 0
    with follower.scene("copy_deleted", "checksum-0 is (renamed|marked)", r"\.LogManager$"):
        assert client.reassign("checksum") == 0
    with follower.scene("append_failed", "ERROR.*Fetcher.*offsets-0"):
        client.reassign("offsets", 0, 1)
    fill(client, "orders", replicas=(0, 1))
    copy = rig.work / f"data-1/orders-0/{FIRST}.log"
    until("the follower does not fetch", lambda: copy.exists() and copy.stat().st_size > 0)
    with follower.scene("leader_unreachable", "Error in response"):
        leader.kill()


@story
def tiered_storage(rig):
    empty(rig, "tiered")
    subprocess.run(["javac", "-proc:none", "-cp", rig.java[-1], "-d", rig.work / "plugin",
                    HERE / "FailingStorage.java"], check=True)
    broker = rig.broker({
        "remote.log.storage.system.enable": "true",
        "remote.log.storage.manager.class.name": "FailingStorage",
        "remote.log.storage.manager.class.path": rig.work / "plugin",
        "remote.log.metadata.manager.listener.name": "PLAINTEXT",
        "remote.log.manager.task.interval.ms": 500,
        "rlmm.config.remote.log.metadata.topic.num.partitions": 1,
        "rlmm.config.remote.log.metadata.topic.replication.factor": 1,
        "rlmm.config.remote.log.metadata.topic.min.isr": 1,
    })
    with broker.scene("remote_index_loads", "Initialized for all the [1-9]", TIERED, since=0):
        client = broker.serving()
        fill(client, "tiered", remote_storage_enable="true", segment_ms=1, records=1)
    with broker.scene("upload_fails", "busy|retriable", "RemoteLogManager"):
        until("no new segment", lambda: client.produce("tiered") == 0)
    with broker.scene("remote_index_stops", "ERROR.*ConsumerTask"):
        assert client.produce("__remote_log_metadata") == 0


@story
def error_texts(rig):
    empty(rig, "errors")
    broker = rig.broker()
    client = broker.serving()
    fill(client, "orders")
    answers = {
        "topic_exists": client.create("orders"),
        "unknown_quota": client.set_quota("bob", "nonsense_rate"),
        "static_setting": client.alter(4, "", "auto.create.topics.enable", "true"),
        "setting_of_one_broker": client.alter(4, "", "sasl.enabled.mechanisms", "PLAIN"),
        "invalid_setting": client.alter(4, "", "num.io.threads", "many"),
    }
    if not rig.is_kraft:
        # A deletion stays pending while a broker with a replica is down.
        client.create("pending", replicas=(0, 1))
        until("pending takes no record", lambda: client.produce("pending") == 0)
        client.delete("pending")
        until("the deletion does not begin", lambda: client.produce("pending") == 3)
        answers["deletion_pending"] = client.create("pending")
    by_name = {name: {"code": code, "message": message} for name, (code, message) in answers.items()}
    rig.save("errors.json", json.dumps(by_name, indent=1) + "\n")
    if rig.version >= "3":
        topics = rig.work / "topics.json"
        topics.write_text('{"version": 1, "topics": [{"topic": "orders"}]}')
        tools = rig.jars[0].parents[1] / "tools-libs/*"
        output = subprocess.run(
            [*rig.java[:4], "-cp", tools, "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
             "--bootstrap-server", "127.0.0.1:9092", "--generate", "--broker-list", "0",
             "--topics-to-move-json-file", topics], check=True, capture_output=True, text=True)
        rig.save("reassignment.txt", output.stdout)
