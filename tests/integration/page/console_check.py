#!/usr/bin/python3
"""Each page and action of the dashboard. It takes the arguments and the cluster of page_check.py."""

import subprocess
import urllib.request

from console_driver import AS_TEXT, HOSTILE, ConsoleDriver, ask, kcat, produce
from page_check import ballast, main
from selenium.webdriver import ActionChains, Keys

CODECS = ["none", "gzip", "snappy", "lz4", "zstd"]
PAGES = {
    "overview": ("", {}),
    "nodes": ("nodes", {}),
    "node": ("nodes", {"name": "kafka-1"}),
    "topics": ("topics", {}),
    "topic": ("topics", {"name": "orders"}),
    "groups": ("groups", {}),
    "group": ("groups", {"name": "billing"}),
    "operations": ("operations", {}),
    "operation": ("operations", {"name": "drain-1"}),
    "configuration": ("configuration", {}),
    "security": ("security", {}),
    "events": ("events", {}),
    "records": ("records", {"name": "orders"}),
}


class Console(ConsoleDriver):
    def setUp(self):
        super().setUp()
        self.log_in()

    def test_0_fill_the_cluster(self):
        ballast("topic create orders --partitions 12")
        produce("orders", (f"order {n}" for n in range(58_000)))
        for n in range(52):
            ballast(f"topic create team-{n:02} --partitions 1")
        for group in ["billing", HOSTILE]:
            ballast("group reset", group, "--topic", "orders", "--to-earliest", "--create", "--yes")
        for n in range(24):
            ballast(f"group reset app-{n:02} --topic orders:0 --to-offset {57_000 + n} --create --yes")
            ballast(f"user create app-{n:02}")
            ballast(f"acl allow app-{n:02} read --topic team-{n:02}")
        self.open("groups")
        self.see("billing Empty 0 58,000.* app-23 Empty 0 977")
        with urllib.request.urlopen(self.origin.replace(":8080", ":9404") + "/metrics", timeout=10) as answer:
            self.assertIn(
                b'kafka_consumergroup_lag_sum{consumergroup="billing",topic="orders"} 58000', answer.read()
            )

    def test_1_topics(self):
        self.open("topics")
        self.see("1 to 50 of 54")
        self.click("Next")
        self.see("team-51")
        self.click("Size")
        self.see(r"Groups orders in sync 12 3 \d MiB \d+ KiB/s 26")
        self.fill(search="TEAM-4")
        self.browser.driver.refresh()
        self.see("Groups team-40 ")
        self.click("Create topic")
        self.preview("Line 2 must have the form", name=HOSTILE, config="segment.ms=600000\noops")
        self.preview("a topic name must have", config="segment.ms = 600000\n\n")
        self.preview("Unknown topic config", name="made", config="retention.msx=1")
        self.preview("number of registered brokers", replicas=5, config="segment.ms=600000")
        self.assertFalse(self.can_confirm())
        self.preview("This creates", replicas=3, partitions=2, config="segment.ms=600000")
        self.confirm()
        self.click("Alter topic")
        self.preview("retention.ms", partitions=3, config="retention.ms=1000")
        self.confirm("made")
        topic = ask("topic describe made")
        self.assertEqual((len(topic["partitions"]), topic["config"]), (3, {"retention.ms": "1000"}))
        self.click("Delete topic")
        self.confirm("made", says="made was deleted")
        self.see("Groups kept ")
        self.assertNotIn("made", self.text("#page"))
        self.assertNotIn("made", ballast("topic list"))

    def test_2_groups(self):
        self.open("groups")
        self.click(HOSTILE)
        self.see("Group " + AS_TEXT)
        self.click("Reset offsets")
        self.preview("Enter a number", to="offset")
        self.preview("orders 0 0 8000 skips 8000", number=8000)
        self.check_looks("reset")
        self.fill(number=9000)
        self.see("skips", shown=False)
        self.preview("skips 9000")
        self.confirm(HOSTILE)
        self.assertEqual(ask("group describe", HOSTILE)["lag"], 49_000)
        with subprocess.Popen(
            kcat("-X", f"client.id={HOSTILE}", "-G", "app-00", "orders"), stdout=subprocess.DEVNULL
        ) as consumer:
            try:
                self.open("groups", name="app-00")
                self.see("down 1,000.*" + AS_TEXT)
                self.click("Reset offsets")
                self.preview("1 active member")
            finally:
                consumer.terminate()
        self.open("groups", name=HOSTILE)
        self.click("Delete group")
        self.confirm(HOSTILE, says="The group was deleted")
        self.see("billing Empty")
        self.assertNotIn(HOSTILE, self.text("#page"))
        self.assertNotIn("<img", ballast("group list"))

    def test_3_nodes(self):
        self.open("nodes")
        self.click("kafka-1")
        self.see("Command: stop operator")
        self.click("Effective configuration")
        self.fill(search="jaas")
        self.see(r"sasl.jaas.config \(hidden\)")
        self.fill(search="everyone")
        self.see("allow.everyone.if.no.acl.found false")
        self.click("Log")
        self.see("INFO")
        ballast("quota set", "--client", HOSTILE, "producer_byte_rate=1048576")
        self.see(AS_TEXT)
        self.check_looks("log")
        self.click("Drain")
        self.confirm()
        self.see("Broker drain.*Undrain State DRAINED", limit=90)
        self.see("PAUSED|Resume|Cancel|0 of 1", shown=False)
        self.check_looks("drain")
        self.open("operations")
        self.see("Broker drain DRAINED")
        self.open("nodes")
        self.see("kafka-1 SERVING Drained")
        self.open("nodes", name="kafka-1")
        self.see("Leaders [01] ")  # The canary partition keeps its leader.
        self.click("Undrain")
        self.confirm()
        self.open("operations")
        self.see("Broker drain DONE", limit=90)

    def test_4_security(self):
        self.open("security")
        self.see(r"Certificates.*in \d+ days")
        self.click("Delete user", row="app-03")
        self.confirm("app-03", says="app-03 is deleted")
        self.assertNotIn("app-03", ballast("user list"))
        self.click("Add ACL")
        self.preview(AS_TEXT, principal=HOSTILE, resource="GROUP", name="billing")
        self.see("there is no user|matches no client")
        self.confirm()
        self.click("Remove ACL", row=HOSTILE)
        self.confirm("billing")
        self.click("Remove quota", row=HOSTILE)
        self.confirm()
        self.see(AS_TEXT, shown=False)
        self.click("Set quota")
        self.preview("producer_byte_rate 5 MB/s", user="app-01", value=5_000_000)
        self.confirm()
        self.see("user app-01 producer_byte_rate 5,000,000")
        self.open("events")
        self.see(AS_TEXT + r".*\(by operator\) operator")
        for path in ("/v1/secrets", "/v1/client-config", "/v1/journal", "/v1/topics/orders/records"):
            self.assertEqual(self.status(path), 409, path)
        for path in ("/v1/users", "/v1/users/rotate", "/v1/tokens", "/v1/login-links"):
            self.assertEqual(self.status(path, "POST"), 409, path)

    def test_5_records_and_viewers(self):
        self.open("records", name="orders")
        self.see("needs a right of its own")
        self.log_in(ballast("token create support --role viewer --read-records"))
        for codec in CODECS:
            produce("team-00", [f"{codec}|{HOSTILE}"] * 3, "-z", codec, "-K|", "-H", "<b>=1")
        produce("team-00", ['{"id":9007199254740993,"tags":["a"]}', "x" * 100_000])
        self.open("records", name="team-00", format="JSON")
        self.see(".*".join(f"{codec} {AS_TEXT} <b> 1" for codec in reversed(CODECS)))
        self.see('first 64 KiB of 97 KiB.*"id": 9007199254740993')
        self.check_looks("json")
        self.open("records", name="orders")
        self.see("order 57999")
        self.click("Older")
        self.see("order 57960")
        for says, values in (
            ("6f 72 64 65 72 20 37 ", {"offset": 7, "format": "hex"}),
            ("not both", {"from": "2020-01-01T00:00", "format": "text"}),
            ("order 0 ", {"offset": ""}),
            ("no records here", {"from": "2200-01-01T00:00"}),
            ("with a partition 99", {"partition": 99}),
        ):
            self.fill(**values)
            self.click("Read")
            self.see(says)
        self.assertEqual(self.status("/v1/topics/orders/records"), 200)
        self.assertIn("of orders-0 (by support)", ballast("events"))
        self.assertEqual(self.status("/v1/topics/orders/records", is_page=False), 409)
        self.assertEqual(self.status("/v1/topics", "POST"), 403)
        for page, query in PAGES.values():
            self.open(page, **query)
            self.assertIsNone(self.browser.run("return document.querySelector('button.action')"), page)
        ballast("token revoke support")
        self.assertEqual(self.status("/v1/topics/orders/records"), 401)

    def test_6_configuration(self):
        self.open("configuration")
        self.see("ballast up")
        text = self.text("pre")
        self.click("Change configuration")
        self.preview("no changes")
        self.preview("did you mean", document=text.replace("replicas: 3", "replica: 3", 1))
        self.preview("Refused", document=text.replace("replicas: 3", "replicas: 2", 1))
        self.assertFalse(self.can_confirm())
        self.preview(
            "num.io.threads.* none", document=text.replace("config: {}", "config: {num.io.threads: 9}", 1)
        )
        self.check_looks("change")
        self.confirm()
        self.see("State DONE")
        self.assertEqual(ballast("config get kafka-0 num.io.threads"), "9")
        self.click("Roll back")
        self.preview("num.io.threads: 9")
        self.confirm()
        self.see("State DONE.*rollback of", limit=120)
        self.assertNotEqual(ballast("config get kafka-0 num.io.threads"), "9")

    def test_7_rolling_restart_by_keyboard(self):
        def press(*keys):
            ActionChains(self.browser.driver).send_keys(*keys).perform()

        self.open("operations")
        press(Keys.TAB, Keys.ENTER, Keys.ESCAPE)
        self.see("Preview", shown=False)
        press(Keys.ENTER, Keys.TAB * 3, HOSTILE, Keys.ENTER)
        self.see("This restarts 6 nodes")
        self.check_looks("roll-plan")
        press(Keys.TAB * 3, Keys.ENTER)
        self.see("State RUNNING.*" + AS_TEXT)
        self.open("")
        self.see("Rolling restart.*of 6 done.*Waiting")
        self.assertIn("RUNNING", self.browser.driver.title)
        self.assertIn("RUNNING", self.text("#announcement"))
        self.browser.wait("a planned restart", "return /as planned/.test(byId('findings').innerText)")
        self.check_looks("roll")
        self.click("roll-")
        for label, state in (("Pause", "PAUSED"), ("Resume", "RUNNING"), ("Cancel", "CANCELLED")):
            self.click(label)
            self.confirm()
            self.see(f"State {state}", limit=90)
        self.verdict("OK")

    def test_8_other_operations(self):
        self.open("topics", name="orders")
        self.click("Rebalance")
        self.preview(r"reassign 12 partitions.*kafka-0 .* -> .*from 3 to 2.*Needs a confirmation", replicas=2)
        self.check_looks("rebalance")
        for page, label, values, says in (
            ("operations", "Scale", {"replicas": 2}, "Refused"),
            ("operations", "KRaft migration", {"goal": "kraft"}, "controllers"),
            (
                "operations",
                "Empty log directory",
                {"directory": "nowhere"},
                "log director.*nowhere|nowhere.*log director",
            ),
            ("operations", "Finalize upgrade", {}, "Refused|ZooKeeper"),
            ("security", "Rotate CA", {}, "new CA"),
            ("security", "Rotate certificates", {}, "Close .*certificate.* Rotate certificates"),
            ("security", "Rotate replication", {}, "Close .*password"),
        ):
            self.open(page)
            self.click(label)
            (self.preview if values else self.see)(says, **values)
        self.open("operations")
        self.click("Scale")
        self.preview("kafka-3 would join", replicas=4)
        self.confirm()
        self.see("Scaling.*State DONE.*Stages", limit=150)
        self.open("operations")
        self.click("Rebalance")
        self.preview(r"kafka-3 \d+ \w+ -> 0 \w+ \d+ -> 0", leave="kafka-3")
        self.confirm()
        self.see("Partition reassignment.*State DONE", limit=90)

    def look_at_all_pages(self, state):
        for name, (page, query) in PAGES.items():
            self.open(page, **query)
            self.check_looks(f"{state}-{name}")

    def test_9_all_pages_healthy_and_degraded(self):
        self.browser.wait("four charts", "return document.querySelectorAll('#charts canvas').length === 4")
        self.look_at_all_pages("healthy")
        ballast("node stop kafka-1 --force")
        self.open("topics")
        self.see("DEGRADED.*orders 12 under-replicated")
        self.look_at_all_pages("degraded")
        self.open("nodes", name="kafka-2")
        self.click("Restart")
        self.see("Refused.*UNDER_MIN_ISR")
        self.assertFalse(self.can_confirm())
        self.click("Close")
        self.click("Replace")
        self.see("Close .*kafka-2")
        self.assertFalse(self.can_confirm())
        self.browser.collect()
        self.assertEqual(
            [url for url in self.browser.requests if not url.startswith((self.origin, "data:"))], []
        )


main()
