"""The cluster configuration, its revisions, drift and overrides."""

import re

from checks import has_setting, judges, rows
from strict_cluster import eventually


@judges("diff", "apply", "revisions", "revisions show", "revisions diff", "operations rollback")
def change_and_rollback(cluster):
    key = "message.max.bytes"
    original = cluster.kafka.configs("BROKER", "0")[key]
    number = cluster.json("revisions")["revisions"][0]["number"]
    assert rows(cluster.ballast(f"diff --set kafka.config.{key}=2222222", 1), key, 2222222)
    assert has_setting(cluster, key, original)
    cluster.ballast(f"apply --set kafka.config.{key}=2222222 --reason larger-records --wait")
    assert has_setting(cluster, key, "2222222")
    assert rows(cluster.ballast("revisions"), number + 1, "larger-records")
    assert rows(cluster.ballast("revisions show"), key, 2222222)
    assert not rows(cluster.ballast(f"revisions show {number}"), key)
    assert rows(cluster.ballast(f"revisions diff {number} {number + 1}", 1), key, 2222222)
    cluster.ballast("operations rollback --yes --wait")
    assert has_setting(cluster, key, original)


@judges("edit", "overrides list", "overrides drop")
def declared_topic(cluster):
    def has_limit(value):
        return cluster.kafka.configs("TOPIC", "declared")["max.message.bytes"] == value

    editor = cluster.file(
        "editor",
        "#!/bin/sh\necho 'topics: [{name: declared, config: {max.message.bytes: 300000}}]' >>\"$1\"\n",
    )
    editor.chmod(0o700)
    cluster.ballast("edit --wait", VISUAL=str(editor))
    eventually(lambda: has_limit("300000"))
    cluster.ballast("topic alter declared --config max.message.bytes=400000")
    eventually(lambda: has_limit("400000"))
    override = "topics/declared/max.message.bytes"
    assert rows(cluster.ballast("overrides list"), override)
    cluster.ballast(f"overrides drop {override}")
    eventually(lambda: has_limit("300000"), 10)


@judges("drift", "drift reset", "config get", "config explain")
def setting_by_hand(cluster):
    key = "log.cleaner.backoff.ms"
    original = cluster.kafka.configs("BROKER", "1")[key]
    cluster.ballast("drift")
    cluster.kafka.set_config("BROKER", "1", key, "17171")
    eventually(lambda: rows(cluster.ballast("drift", 1), "kafka-1", key, 17171))
    assert cluster.ballast(f"config get kafka-1 {key}") == "17171\n"
    assert cluster.ballast(f"config get kafka-0 {key}") == f"{original}\n"
    explained = cluster.ballast(f"config explain kafka-1 {key}")
    assert rows(explained, 17171) and "dynamic" in explained.lower()
    cluster.ballast(f"drift reset {key}")
    assert has_setting(cluster, key, original)


@judges("config render")
def rendered_files(cluster):
    rendered = cluster.ballast("config render - --node kafka-1", text=cluster.ballast("revisions show"))
    settings = dict(re.findall(r"^\s*([a-z][\w.]+)=(.*)$", rendered, re.M))
    used = cluster.kafka.configs("BROKER", "1")
    for key in (
        "node.id",
        "process.roles",
        "authorizer.class.name",
        "listener.security.protocol.map",
        "offsets.topic.num.partitions",
    ):
        assert settings[key] == used[key], key
