#!/usr/bin/python3
"""The facts on the pages, and their searches and orders. It takes the arguments of page_check.py."""

import os
import re
import signal
import subprocess

from console_driver import ask, kcat, produce
from keyboard_driver import KeyboardDriver
from page_check import OUTPUT, ballast, main

# As a regular expression, this would be invalid.
NEEDLE = "needle(a+[b"


def jvm_of(name):
    return next(node["pid"] for node in ask("status")["nodes"] if node["name"] == name)


class Facts(KeyboardDriver):
    expected_errors = (*KeyboardDriver.expected_errors, "/scan - Failed to load resource")

    @classmethod
    def setUpClass(cls):
        # A topic with one replica would forbid the roll and the stop.
        for topic in ask("topic list")["topics"]:
            if topic["replication_factor"] == 1:
                ballast("topic delete --yes", topic["name"])
        cls.token = ballast("token create alice --role operator --read-records")
        cls.addClassCleanup(ballast, "token revoke alice")
        super().setUpClass()

    def setUp(self):
        super().setUp()
        self.log_in(self.token)

    def marks(self):
        return self.browser.run("return [...document.querySelectorAll('mark')].map((one) => one.textContent)")

    def test_1_the_search_covers_the_whole_log(self):
        ballast("quota set", f"--client=old-{NEEDLE}", "producer_byte_rate=1048576")
        ballast("topic create wide --partitions 48")
        for number in range(51):
            ballast(f"topic create paged-{number:02} --partitions 1")
        self.assertIn(f"old-{NEEDLE}", ballast("logs kafka-0 --grep needle"))
        self.assertNotIn("needle", ballast("logs kafka-0 -n 200"))
        self.open("nodes", name="kafka-0", tab="Log")
        self.see("These are the newest entries")
        self.fill(search="no line has this")
        self.see("There are no entries with this text", limit=10)
        self.fill(search=NEEDLE.upper())
        self.see(re.escape(f"old-{NEEDLE}"))
        self.assertEqual(set(self.marks()), {NEEDLE})
        ballast("quota set", f"--client=new-{NEEDLE}", "producer_byte_rate=1048576")
        # Kafka logs four entries for a quota, and the last one can reach the log after the others.
        self.see(f"CONTROLLER_MUTATION quota for client-id new-{re.escape(NEEDLE)}.*old-needle")
        found = ballast("logs kafka-0 -o json", f"--grep={re.escape(NEEDLE)}").splitlines()
        rows = "return document.querySelectorAll('#page tbody tr').length === arguments[0]"
        self.browser.wait("each match once", rows, len(found), limit=10)
        self.check_looks("log-search")

    def test_2_a_page_that_loses_its_last_row(self):
        self.open("topics", search="paged-", offset=50)
        self.see("paged-50 .*51 to 51 of 51")
        ballast("topic delete paged-50 --yes")
        self.see("paged-00 .*paged-49")
        for number in range(11):
            ballast(f"quota set --client paged-{number:02} producer_byte_rate=1048576")
        self.open("security")
        quotas = self.find("#page section")[2]
        quotas.find_element("css selector", "input").send_keys("paged-")
        self.see("1 to 10 of 11")
        quotas.find_element("xpath", ".//button[.='Next']").click()
        self.see("paged-10 .*11 to 11 of 11")
        ballast("quota set --client paged-10 producer_byte_rate=")
        self.see("paged-00 .*paged-09")

    def test_3_the_lag_comes_first(self):
        ballast("group reset behind --topic wide --to-earliest --create --yes")
        produce("wide", map(str, range(100)), "-p", "30")
        command = kcat("-X", "enable.auto.offset.store=false", "-X", "client.id=slow", "-G", "behind", "wide")
        with subprocess.Popen(command, stdout=subprocess.DEVNULL) as consumer:
            try:
                self.open("groups", name="behind")
                self.see(r"slow \S+ 48 100 Partitions .*Member wide 30 0 100 100 slow")
                self.check_looks("lag")
                self.click("Topic", row="Log end")
                self.see("Member wide 0 0 0 0 slow")
            finally:
                consumer.terminate()

    def test_4_a_search_marks_its_match(self):
        produce("wide", ['{"pad":"%s","id":"a.b"}' % ("x " * 3000), "aXb"], "-p", "1")
        for shown_as, mark in (("auto", '":"a.b'), ("JSON", '": "a.b'), ("hex", "22 3a 22 61 2e 62")):
            self.open("records", name="wide", text='":"a.b', format=shown_as)
            self.assertEqual(self.marks(), [mark])
            is_in_view = """const mark = document.querySelector('mark'), box = mark.closest('.payload');
              return mark.getBoundingClientRect().top < box.getBoundingClientRect().bottom"""
            self.assertTrue(self.browser.run(is_in_view), shown_as)

    def test_4_a_failed_poll_keeps_the_records(self):
        produce("wide", ["earlier"], "-p", "2")
        self.open("records", name="wide", partition=2, follow=1)
        self.see("earlier")
        self.browser.driver.execute_cdp_cmd("Network.setBlockedURLs", {"urls": ["*/scan"]})
        self.see("This is out of date.*earlier")
        produce("wide", ["meanwhile"], "-p", "2")
        self.browser.driver.execute_cdp_cmd("Network.setBlockedURLs", {"urls": []})
        self.see("meanwhile.*earlier")
        self.see("out of date", shown=False)

    def test_5_revisions(self):
        self.open("configuration")
        text, file = self.text("pre"), OUTPUT / "revision.yaml"
        for threads in (11, 12):
            file.write_text(text.replace("config: {}", f"config: {{num.io.threads: {threads}}}", 1))
            operation = ask("apply --wait --yes", file)["operation"]
        newest = ask("revisions")["revisions"][0]["number"]
        self.click(str(newest))
        self.see(rf"revision {newest - 1} to {newest}.* - num.io.threads: .?11.? \+ num.io.threads: .?12")
        self.assertEqual([len(self.find(tag)) for tag in ("del", "ins")], [1, 1])
        self.check_looks("revision")
        self.check_controls("a comparison")
        self.fill(against=newest - 2)
        self.see(rf"revision {newest - 2} to {newest}.* - config: {{}} \+ config: \+ num.io.threads: .?12")
        self.open("operations", name=operation["id"])
        self.assertEqual(self.check_keyboard("a configuration change"), {"Roll back"})

    def test_6_a_finished_move(self):
        operation = ask("rebalance --topic wide --replication-factor 2 --wait --yes")["operation"]
        self.open("operations", name=operation["id"])
        self.see("State DONE .*Partitions 48 of 48 moved")
        self.see("0 B|Time left", shown=False)
        ballast("topic delete wide --yes")

    def test_7_a_roll_that_pauses(self):
        ballast("roll --role kafka --no-wait")
        self.open("operations")
        self.click("roll-")
        self.see("State RUNNING")
        self.check_dialog("Pause")
        self.see(r"State RUNNING .* (draining|starting) ")
        name = self.browser.run("return document.querySelector('#page h2 a').textContent")
        ballast("operations pause", name)
        self.see("State PAUSING")
        self.assertNotIn("Time left", self.text("#page"))
        self.see("State PAUSED", limit=120)
        self.assertEqual(self.check_keyboard("a paused roll"), {"Resume", "Cancel"})
        ballast("operations cancel", name)
        self.verdict("OK")

    def test_8_a_node_that_a_token_stopped(self):
        self.open("nodes", name="kafka-2")
        self.see("Safe to stop")
        self.assertEqual(self.status("/v1/nodes/kafka-2/stop", "POST"), 202)
        self.see(r"State STOPPED.*Command: stop: requested through the API \(by alice\) alice", limit=90)
        self.assertNotIn("operator", self.text("#page table").partition("(by alice)alice")[0])
        self.check_controls("a stopped node")
        self.check_dialog("Start")
        self.fill(search="claim")
        self.see("Requested by [^A-Z]* INFO A new run of the coordinator has claimed this node")
        self.click("Effective configuration")
        self.see("kafka-2 is STOPPED. Only a serving broker")
        ballast("node start kafka-2")
        self.see("Key Value Source", limit=90)
        self.verdict("OK")

    def test_9_a_frozen_and_killed_broker(self):
        self.open("nodes", name="kafka-2")
        jvm = jvm_of("kafka-2")
        os.kill(jvm, signal.SIGSTOP)
        try:
            self.see("State FROZEN.*ERROR FROZEN: ", limit=90)
            self.see("FROZEN: FROZEN", shown=False, limit=0)
            self.check_looks("frozen")
            self.click("Restart")
            self.see("kafka-2 is FROZEN; its JVM does not respond")
            self.click("Close")
        finally:
            os.kill(jvm, signal.SIGKILL)
        self.see("State STARTING.*exited unexpectedly at .*WARN BACKOFF: KILLED")
        self.assertNotIn("as usual", self.text("#page section"))
        self.verdict("OK", limit=120)


main()
