#!/usr/bin/python3
"""Compares the preview of every change with the CLI's dry run, and checks the dialogs and their input.
It takes the arguments of page_check.py."""

import re

from console_driver import SCOPE, ask, produce
from page_check import ballast, main
from preview_driver import PreviewDriver

TOPIC = ("topics", "skew")
GROUP = ("groups", "audit")
OPERATIONS = ("operations",)
SECURITY = ("security",)
CONFIGURATION = ("configuration",)


def node(name):
    return ("nodes", name)


def brokers():
    return [one for one in ask("status")["nodes"] if one["role"] == "kafka"]


def has_zookeeper():
    return any(one["role"] == "zookeeper" for one in ask("status")["nodes"])


def partitions_of(topic):
    return len(ask("topic describe", topic)["partitions"])


class Previews(PreviewDriver):
    def setUp(self):
        super().setUp()
        self.log_in()

    def configure(self, variant, says, assignment):
        """Makes the change in the text of the dialog that `--set` makes in the CLI."""
        self.open(*CONFIGURATION)
        self.see("apiVersion")
        text = self.text("pre")
        key, value = assignment.split("=")
        if key.startswith("kafka.config."):
            # The map is written as {} while it is empty, and with one key on each line after that.
            setting = f"  config:\n    {key.split('.', 2)[2]}: {value}"
            text = re.sub(r"(?m)^  config:( \{\})?$", setting, text, count=1)
        else:
            text = re.sub(rf"(?m)^(  {key.split('.')[1]}: ).*", rf"\g<1>{value}", text, count=1)
        self.assertNotEqual(text, self.text("pre"))
        command = f"apply --set {assignment}"
        self.compare(variant, says, CONFIGURATION, "Change configuration", command, document=text)

    def test_0_fill_the_cluster(self):
        ballast("node start", *(one["name"] for one in brokers()))
        self.open("")
        self.verdict("OK")
        ballast("topic create skew --partitions 48")
        ballast("topic create sparse --partitions 4")
        produce("skew", (f"record {n}" for n in range(100)), "-p", "30")
        produce("sparse", ("x" * 1000 for _ in range(900)))
        ballast("group reset audit --topic skew --topic sparse --to-earliest --create --yes")
        ballast("user create shop")
        ballast("acl allow shop read --topic skew")
        ballast("quota set --user shop producer_byte_rate=1048576")

    def test_1_topics(self):
        create = ("topics",), "Create topic"
        alter = TOPIC, "Alter topic"
        sparse = ("topics", "sparse"), "Alter topic"
        self.compare(
            "harmless",
            r"partitions 1 \(num.partitions\).*retention.ms 2d",
            *create,
            "topic create new --config retention.ms=2d",
            name=" new ",
            config="retention.ms=2d",
        )
        self.compare(
            "harmless",
            "throttles reassignments",
            *create,
            "topic create new --config leader.replication.throttled.replicas=*",
            name="new",
            config="leader.replication.throttled.replicas=*",
        )
        self.compare("refused", "already exists", *create, "topic create skew", name="skew")
        self.compare(
            "refused",
            "without .*replication.factor",
            *create,
            "topic create new --replication-factor 9",
            name="new",
            replicas=9,
        )
        self.compare(
            "harmless",
            r"retention.ms 7d.* 14d",
            *alter,
            "topic alter skew --config retention.ms=14d",
            config="retention.ms=14d",
        )
        self.compare(
            "harmful",
            "deletes none of its 900 records",
            *sparse,
            "topic alter sparse --config retention.ms=6d",
            config="retention.ms=6d",
        )
        self.compare(
            "harmful",
            "deletes up to 900 of its 900 records",
            *sparse,
            "topic alter sparse --config retention.ms=1",
            config="retention.ms=1",
        )
        self.compare(
            "refused", "can only add partitions", *alter, "topic alter skew --partitions 2", partitions=2
        )
        self.compare("empty", "skew is unchanged", *alter, "topic alter skew --partitions 48")
        truncate = TOPIC, "Delete records"
        self.compare(
            "harmful", "at most 100 records.*audit has not read up to 100", *truncate, "topic truncate skew"
        )
        self.compare(
            "empty", "no records to delete", *truncate, "topic truncate skew --partition 1", partition=1
        )
        self.compare(
            "refused",
            "ends at offset 100",
            *truncate,
            "topic truncate skew --partition 30 --before-offset 101",
            partition=30,
            offset=101,
        )
        self.compare(
            "harmful",
            "1 consumer group.*audit 100.*up to 100 records",
            TOPIC,
            "Delete topic",
            "topic delete skew",
        )
        self.compare(
            "refused",
            "internal topic",
            ("topics", "__consumer_offsets"),
            "Delete topic",
            "topic delete __consumer_offsets",
        )

    def test_2_groups(self):
        reset = GROUP, "Reset offsets"
        self.compare(
            "harmful",
            r"1 of 48 partitions. The group skips 100 records.*Effect skew 30 0 100 skips 100",
            *reset,
            "group reset audit --topic skew --to-latest",
            to="latest",
            topics="skew",
        )
        self.compare(
            "harmful",
            "[1-3] of 50 partitions",
            *reset,
            "group reset audit --topic sparse:0,2 --topic skew --to-latest",
            to="latest",
            topics="sparse:0,2, skew",
        )
        self.compare(
            "empty",
            "audit already has these offsets",
            *reset,
            "group reset audit --topic sparse:0,2 --topic skew --to-earliest",
            topics="sparse:0,2, skew",
        )
        self.compare(
            "refused",
            "no partition 9",
            *reset,
            "group reset audit --topic sparse:9 --to-earliest",
            topics="sparse:9",
        )
        self.compare(
            "harmful", "52 partitions.*has not read 1000 records", GROUP, "Delete group", "group delete audit"
        )

    def test_3_access(self):
        add = SECURITY, "Add ACL"
        self.compare(
            "harmless",
            "read on topic sparse from 10.1.2.3",
            *add,
            "acl allow shop read --topic sparse --host 10.1.2.3",
            principal="shop ",
            name="sparse ",
            host="10.1.2.3",
        )
        self.compare(
            "harmful",
            "overrides every allow ACL",
            *add,
            "acl deny * read --topic skew",
            principal="*",
            name="skew",
            permission="DENY",
        )
        self.compare(
            "refused",
            "not an IP address",
            *add,
            "acl allow shop read --topic skew --host db",
            principal="shop",
            name="skew",
            host="db",
        )
        self.dialog_lines(*add, principal="shop", name="skew,sparse")
        self.see("Refused: no topic can be named 'skew,sparse'")
        self.open(*SECURITY)
        self.compare(
            "harmful",
            "loses this access",
            SECURITY,
            "Remove ACL",
            "acl remove shop read --topic skew",
            row="skew",
        )
        quota = SECURITY, "Set quota"
        self.compare(
            "harmless",
            "request_percentage 0.5",
            *quota,
            "quota set --user shop request_percentage=0.5",
            user="shop ",
            key="request_percentage",
            value="0.5",
        )
        self.compare(
            "harmless",
            "not a wildcard",
            *quota,
            "quota set --client * producer_byte_rate=10MB/s",
            client="*",
            value="10MB/s",
        )
        self.compare(
            "refused",
            "connection_creation_rate",
            *quota,
            "quota set --user shop connection_creation_rate=1",
            user="shop",
            key="connection_creation_rate",
            value="1",
        )
        self.compare(
            "harmless",
            "producer_byte_rate removed",
            SECURITY,
            "Remove quota",
            "quota set --user shop producer_byte_rate=",
            row="user shop",
        )
        self.compare(
            "harmful", "removes 1 ACL and 1 quota", SECURITY, "Delete user", "user delete shop", row="shop"
        )

    def test_4_configuration(self):
        self.configure("harmless", "num.io.threads.* none", "kafka.config.num.io.threads=9")
        self.configure("harmless", "no such key and ignores it", "kafka.config.acme.gate.url=x")
        self.configure(
            "harmful", r"-> 1h.*the brokers have \d+ topics", "kafka.config.log.retention.ms=3600000"
        )
        self.configure("refused", "did you mean log.retention.ms", "kafka.config.log.retension.ms=1")
        self.configure("refused", "9 is more than the", "kafka.config.min.insync.replicas=9")
        self.configure(
            "refused", "99 is not installed", f"kafka.version={'3.9' if has_zookeeper() else '4.4'}.99"
        )
        self.configure("harmless", "would join", f"kafka.replicas={len(brokers()) + 1}")
        two_weeks = "kafka.config.log.retention.ms=1209600000"
        longer = ask(f"apply --set {two_weeks} --wait --accept-loss")["operation"]["id"]
        self.compare(
            "harmful",
            "14d.* -> default.*may lose records",
            ("operations", longer),
            "Roll back",
            f"operations rollback {longer}",
        )
        threads = ask("apply --set kafka.config.num.io.threads=9 --wait")["operation"]["id"]
        self.compare(
            "refused",
            "not the one that",
            ("operations", longer),
            "Roll back",
            f"operations rollback {longer}",
        )
        self.compare(
            "harmless",
            "num.io.threads: 9",
            ("operations", threads),
            "Roll back",
            f"operations rollback {threads}",
        )
        self.confirm()
        self.see("State DONE.*rollback of", limit=120)

    def operations(self, variant, says=None):
        """Previews each operation that a healthy cluster allows."""
        for expected, place, label, command, values in (
            (r"This restarts \d nodes", OPERATIONS, "Rolling restart", "roll", {}),
            ("This restarts 1 node", node("kafka-2"), "Restart", "roll --node kafka-2", {}),
            (
                "would join",
                OPERATIONS,
                "Scale",
                f"scale kafka {len(brokers()) + 1}",
                {"replicas": len(brokers()) + 1},
            ),
            ("step 1 of 3", SECURITY, "Rotate CA", "certificates rotate --ca", {}),
            ("both passwords", SECURITY, "Rotate replication password", "secrets rotate", {}),
        ):
            self.compare(variant, says or expected, place, label, command, **values)

    def test_5_operations(self):
        self.operations("harmless")
        self.compare("harmless", "issue certificates", SECURITY, "Rotate certificates", "certificates rotate")
        self.compare(
            "harmful",
            "reassign 4 partitions.*from 3 to 2.*needs a confirmation",
            ("topics", "sparse"),
            "Rebalance",
            "rebalance --topic sparse --replication-factor 2",
            replicas=2,
        )
        self.compare(
            "refused",
            "replica",
            TOPIC,
            "Rebalance",
            "rebalance --topic skew --replication-factor 9",
            replicas=9,
        )
        self.compare(
            "empty",
            "no replica has to move",
            OPERATIONS,
            "Rebalance",
            "rebalance --disks",
            moves="between disks",
        )
        self.compare("refused", "replica|controllers", OPERATIONS, "Scale", "scale kafka 2", replicas=2)
        self.compare(
            "refused",
            "nowhere",
            OPERATIONS,
            "Empty log directory",
            "rebalance --empty nowhere",
            directory="nowhere",
        )
        self.compare(
            "refused" if has_zookeeper() else "harmless",
            "kafka-2",
            node("kafka-2"),
            "Replace",
            "node replace kafka-2",
        )
        if has_zookeeper():
            self.compare(
                "harmless",
                "start the KRaft controllers",
                OPERATIONS,
                "KRaft migration",
                "migrate kraft",
                goal="kraft",
            )
            self.compare(
                "refused", "migrat", OPERATIONS, "KRaft migration", "migrate finalize", goal="finalize"
            )
            # With ZooKeeper, this is a configuration change, which only the CLI writes.
            self.dialog_lines(OPERATIONS, "Finalize upgrade")
            self.see("Refused.*ballast upgrade finalize")
            self.compared.add("Finalize upgrade")
        else:
            self.compare("empty", "already those", OPERATIONS, "Finalize upgrade", "upgrade finalize")

    def test_6_steering(self):
        self.compare(
            "harmless",
            "moves the leadership away from kafka-0",
            node("kafka-0"),
            "Drain",
            "node drain kafka-0",
        )
        ballast("node drain kafka-0")
        self.compare(
            "harmless",
            "returns the leadership to kafka-0",
            node("kafka-0"),
            "Undrain",
            "node undrain kafka-0",
        )
        ballast("node undrain kafka-0")
        roll = ask("roll --max-parallel 1")["id"]
        self.compare(
            "harmless", "finishes its current step", ("operations", roll), "Pause", f"operations pause {roll}"
        )
        ballast(f"operations pause {roll} --wait")
        self.compare("harmless", "continues", ("operations", roll), "Resume", f"operations resume {roll}")
        self.compare(
            "harmless", "ends as soon as", ("operations", roll), "Cancel", f"operations cancel {roll}"
        )
        self.operations("refused", f"{roll} is paused")
        ballast(f"operations cancel {roll} --wait")

    def test_7_a_sick_cluster(self):
        self.open("")
        self.verdict("OK")
        self.compare("harmless", "shuts kafka-1 down", node("kafka-1"), "Stop", "node stop kafka-1")
        ballast("node stop kafka-1")
        self.compare("refused", "UNDER_MIN_ISR", node("kafka-2"), "Stop", "node stop kafka-2")
        self.compare("refused", "UNDER_MIN_ISR", OPERATIONS, "Rolling restart", "roll")
        self.compare("refused", "kafka-1 is not serving", OPERATIONS, "Rebalance", "rebalance")
        self.configure("refused", "UNDER_MIN_ISR", "kafka.config.queued.max.requests=600")
        self.compare("harmless", "erases nothing", node("kafka-1"), "Replace", "node replace kafka-1")
        ballast("node hold kafka-1")
        self.compare("refused", "on hold", node("kafka-1"), "Start", "node start kafka-1")
        ballast("node release kafka-1")
        self.compare("harmless", "pre-start checks", node("kafka-1"), "Start", "node start kafka-1")
        self.confirm()
        self.see("State SERVING", limit=90)

    def test_8_every_change_was_compared(self):
        labels = set()
        for page, *name in (("topics",), TOPIC, GROUP, OPERATIONS, SECURITY, CONFIGURATION, node("kafka-0")):
            self.open(page, **({"name": name[0]} if name else {}))
            labels |= set(
                self.browser.run(
                    "return [...document.querySelectorAll('button.action')].map((one) => one.innerText)"
                )
            )
        self.assertGreater(len(labels), 20)
        self.assertEqual(labels - self.compared, set())

    def test_9_a_dialog_belongs_to_its_object(self):
        self.open("topics", name="sparse")
        self.browser.run("location.hash = '/topics?name=skew'")
        self.see("Topic skew")
        self.click("Alter topic")
        self.preview("Alter topic: skew.*partitions 48 50", partitions=50)
        self.browser.driver.back()
        self.see("Topic sparse")
        self.assertIsNone(self.browser.run("return document.querySelector('dialog[open]')"))
        self.assertEqual((partitions_of("skew"), partitions_of("sparse")), (48, 4))
        # One script clicks both buttons, so the dialog closes before the answer can arrive.
        confirm_and_close = SCOPE + "scope.querySelector('.preview form > button').click(); scope.close()"
        self.click("Alter topic")
        self.preview("partitions 4 5", partitions=5)
        self.browser.run(confirm_and_close)
        self.see("Alter topic: sparse Close The request succeeded")
        self.assertEqual(partitions_of("sparse"), 5)
        self.click("Close")
        self.click("Alter topic")
        self.preview("partitions . 6", partitions=6)
        ballast("topic alter sparse --partitions 7")
        self.browser.run(confirm_and_close)
        self.open("groups")
        self.see("Alter topic: sparse Close The request was refused: sparse has 7 partitions")
        self.check_looks("notice")

    def test_9_input_is_read_as_in_a_shell(self):
        self.dialog_lines(SECURITY, "Add ACL", principal=" shop ", name="sparse\u00a0")
        self.confirm()
        self.assertEqual(
            [acl["name"] for acl in ask("acl list --user shop --topic sparse")["acls"]], ["sparse"]
        )
        self.dialog_lines(SECURITY, "Set quota", user="shop ", key="request_percentage", value="0.5")
        self.confirm()
        quotas = {quota["user"]: quota["quotas"] for quota in ask("quota list")["quotas"]}
        self.assertEqual(quotas["shop"]["request_percentage"], 0.5)
        self.dialog_lines(("topics",), "Create topic", name="new", partitions=0)
        self.see("Refused: “Partitions”: must be an integer from 1")


main()
