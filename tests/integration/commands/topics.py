"""Topics, groups, quotas, exports and Kafka's tools."""

from checks import judges, numbers, rows
from strict_cluster import eventually


@judges("topic create", "topic alter", "topic delete")
def life_of_a_topic(cluster):
    kafka = cluster.kafka
    cluster.ballast("topic create made --partitions 2 --config retention.ms=2d")
    eventually(lambda: [len(one["replicas"]) for one in kafka.partitions("made")] == [3, 3])
    eventually(lambda: kafka.configs("TOPIC", "made")["retention.ms"] == "172800000")
    cluster.ballast("topic alter made --partitions 4 --config retention.ms=3d")
    eventually(lambda: len(kafka.partitions("made")) == 4)
    eventually(lambda: kafka.configs("TOPIC", "made")["retention.ms"] == "259200000")
    cluster.ballast("topic delete made --yes")
    eventually(lambda: "made" not in kafka.topics())


@judges("topic list", "topic describe")
def planted_topic(cluster):
    cluster.topic("planted", numbers(37), [[2, 0, 1]])
    cluster.kafka.set_config("TOPIC", "planted", "max.message.bytes", "777777")
    eventually(lambda: rows(cluster.ballast("topic list"), "planted", 1, 3))
    eventually(lambda: rows(cluster.ballast("topic describe planted"), "max.message.bytes", 777777))
    assert rows(cluster.ballast("topic describe planted"), "2,0,1", 37)


@judges("topic producers")
def open_transaction(cluster):
    producer = cluster.kafka.open_transaction(cluster.topic("pending", numbers(41)))
    assert rows(cluster.ballast("topic producers pending"), producer, 41)
    cluster.kafka.abort_transaction()
    eventually(lambda: not rows(cluster.ballast("topic producers pending"), producer, 41))


@judges("topic truncate")
def truncation(cluster):
    cluster.topic("cut", numbers(10))
    cluster.ballast("topic truncate cut --before-offset 7 --yes")
    assert cluster.read("cut") == ["7", "8", "9"]


@judges("group list", "group describe", "group reset", "group delete")
def lagging_group(cluster):
    cluster.topic("backlog", numbers(50))
    eventually(lambda: cluster.kafka.commit("slow", "backlog", 13) is None)
    assert rows(cluster.ballast("group list --lag-above 36"), "slow", 37)
    assert not rows(cluster.ballast("group list --lag-above 37"), "slow")
    assert rows(cluster.ballast("group describe slow"), "backlog", 13, 50, 37)
    cluster.ballast("group reset slow --topic backlog --to-offset 48 --yes")
    assert cluster.read("backlog", "slow") == ["48", "49"]
    cluster.ballast("group delete slow --yes")
    assert "slow" not in cluster.kafka.groups()
    assert cluster.read("backlog", "slow") == numbers(50)


@judges("group settings", "group alter")
def group_settings(cluster):
    cluster.kafka.set_config("GROUP", "workers", "consumer.session.timeout.ms", "51000")
    eventually(lambda: rows(cluster.ballast("group settings workers"), "consumer.session.timeout.ms", 51000))
    cluster.ballast("group alter workers --config share.auto.offset.reset=earliest")
    eventually(lambda: cluster.kafka.configs("GROUP", "workers")["share.auto.offset.reset"] == "earliest")


@judges("quota list", "quota set")
def quotas(cluster):
    cluster.kafka.set_quota("limited", "request_percentage", 73.0)
    eventually(lambda: rows(cluster.ballast("quota list"), "limited", 73))
    cluster.ballast("quota set --user limited producer_byte_rate=123456 request_percentage=")
    eventually(lambda: cluster.kafka.quotas().get("user=limited") == {"producer_byte_rate": 123456})


@judges("export", "import")
def export_and_import(cluster):
    kafka = cluster.kafka
    cluster.topic("saved", replicas=[[0, 1, 2]] * 5)
    kafka.set_config("TOPIC", "saved", "max.message.bytes", "555555")
    kafka.set_quota("saver", "consumer_byte_rate", 654321.0)
    eventually(lambda: "654321" in cluster.ballast("export"))
    exported = cluster.ballast("export")
    kafka.delete_topic("saved")
    kafka.set_quota("saver", "consumer_byte_rate", None)
    eventually(lambda: "saved" not in kafka.topics() and "user=saver" not in kafka.quotas())
    cluster.ballast("import - --yes", text=exported)
    eventually(lambda: len(kafka.partitions("saved")) == 5)
    eventually(lambda: kafka.configs("TOPIC", "saved")["max.message.bytes"] == "555555")
    eventually(lambda: kafka.quotas().get("user=saver") == {"consumer_byte_rate": 654321})


@judges("kafka")
def kafkas_tools(cluster):
    cluster.topic("typed")
    cluster.ballast("kafka console-producer --topic typed", text="one\ntwo\n")
    assert cluster.read("typed") == ["one", "two"]
