#!/usr/bin/python3
"""Finding records, freeing a disk and stopping a node. It takes the arguments of page_check.py."""

import pathlib
import re
import subprocess
import time

from console_driver import AS_TEXT, HOSTILE, ConsoleDriver, ask, kcat, produce
from page_check import ballast, coordinator, main


def offsets(topic):
    partitions = ask("topic describe", topic)["partitions"]
    return [(one["log_start_offset"], one["log_end_offset"]) for one in partitions]


def peak_memory_mib():
    status = pathlib.Path(f"/proc/{coordinator()}/status").read_text()
    return int(re.search(r"VmHWM:\s+(\d+)", status)[1]) // 1024


class OnCall(ConsoleDriver):
    @classmethod
    def setUpClass(cls):
        cls.reader = ballast("token create on-call --role viewer --read-records")
        cls.addClassCleanup(ballast, "token revoke on-call")
        super().setUpClass()

    def setUp(self):
        super().setUp()
        self.log_in(self.reader)

    def read(self, says, **values):
        self.fill(**values)
        self.click("Read")
        self.see(says)

    def test_0_facts(self):
        ballast("node start kafka-1")
        ballast("topic create payments --partitions 3 --config retention.bytes=10GiB")
        for partition in range(3):
            produce("payments", (f"pay-{partition}-{n}" for n in range(1000)), "-p", str(partition))
        ballast("topic create ledger --partitions 1 --config cleanup.policy=compact")
        produce("ledger", ["a|1"], "-K|")
        for topic in ("payments", "ledger"):
            ballast("group reset", HOSTILE, "--topic", topic, "--to-earliest", "--create", "--yes")
        self.log_in()
        self.open("topics", name="payments")
        self.see(r"at most 3,000 Retention 7d or 10GiB per partition.* 0 1,000 \d+ KiB")
        self.click("Alter topic")
        self.fill(key="retention.ms")
        config = self.browser.run("return document.querySelector('textarea').value")
        self.assertEqual(config, "retention.bytes=10737418240\nretention.ms=7d")
        self.preview(r"7d.* \(604800000\) 2d.* \(172800000\)", config=config.replace("7d", "2d"))
        self.check_looks("alter")
        self.confirm("payments")
        self.see(rf"retention.ms 172800000 \(2d\) this topic.*{AS_TEXT} Empty 0 3,000 3,001")
        self.check_looks("facts")
        self.assertRegex(
            ballast("topic describe payments"),
            rf"(?s)cleanup.policy=delete \(default\).* 0 +1000 +\d+ KiB.*{AS_TEXT} +Empty +3000",
        )
        self.assertEqual(self.status("/v1/topics/payments/scan", "POST"), 409)

    def test_0_findings_about_applications(self):
        ballast("topic create expired --partitions 1")
        produce("expired", map(str, range(100)))
        ballast("group reset late --topic expired --to-earliest --create --yes")
        ballast("topic truncate expired --partition 0 --before-offset 60 --yes")
        for page, name in (("topics", "expired"), ("groups", "late")):
            self.open(page, name=name)
            self.see('"late" has lost about 60 records.*Next step')
        self.check_looks("lost-records")
        self.assertIn('"late" has lost about 60 records', ballast("health").partition("applications")[2])
        ballast("topic delete expired --yes")

    def test_1_search_and_follow(self):
        produce("payments", [f"{HOSTILE}|\x01\x02ab"], "-K|")
        produce("payments", ["traced"], "-p", "1", "-H", f"trace={HOSTILE}")
        self.open("records", name="payments")
        self.see(f"traced.*{AS_TEXT} binary 01 02 61 62.*pay-2-999")
        self.check_looks("newest")
        self.read(f"reached the end.*traced trace {AS_TEXT}.*binary", text=HOSTILE)
        self.see("pay-", shown=False)
        self.fill(format="hex")
        self.see(f"74 72 61 63 65 64.*{AS_TEXT} 01 02")
        self.fill(format="auto")
        self.see("traced")
        self.click("Follow")
        self.see("New records appear")
        for partition in "012":
            produce("payments", [f"live-{partition}"], "-p", partition)
            self.see(f"live-{partition}")
        self.assertEqual(re.findall(r"live-(\d)", self.text("#page")), ["2", "1", "0"])
        self.check_looks("follow")
        events = ballast("events")
        self.assertEqual(events.count("follow the records of payments (by on-call)"), 1)
        self.assertEqual(events.count("of payments and found 2 records (by on-call)"), 1)
        for path in ("topics/payments/truncate", "nodes/kafka-0/stop", "nodes/kafka-0/start"):
            self.assertEqual(self.status(f"/v1/{path}", "POST"), 403)

    def test_2_transactions(self):
        ballast("topic create transfers --partitions 1")
        produce("transfers", ["first"], "-m", "60", "-X", "transactional.id=t")
        self.open("records", name="transfers", follow=1)
        command = kcat("-P", "-t", "transfers", "-m", "60", "-X", "transactional.id=t")
        with subprocess.Popen(command, stdin=subprocess.PIPE, bufsize=0) as producer:
            try:
                producer.stdin.write(b"undone\n" + b"x" * 9000)  # kcat reads whole blocks.
                self.see("pending when read null undone")
            finally:
                producer.kill()
        # The next producer with this ID aborts the open transaction.
        produce("transfers", ["last"], "-m", "60", "-X", "transactional.id=t")
        self.see("last")
        self.read("null last .* aborted null undone .* committed null first")

    def test_3_search_in_a_gigabyte(self):
        ballast("topic create large --partitions 4 --replication-factor 1")
        for partition in "0123":
            produce("large", [f"needle-{partition}"] + ["x" * 1000] * 250_000, "-p", partition)
        before = peak_memory_mib()
        self.open("records", name="large", text="needle")
        self.see("of 1,000,004 offsets remain.*limit of 256 MiB or 10 seconds.*Nothing matches")
        self.check_looks("search")
        found = []
        began = time.monotonic()
        while "Continue" in self.text(".pager"):
            self.click("Continue")
            self.see("The search read")
            found += re.findall(r"needle-(\d)", self.text("#page"))
            print(f"  {time.monotonic() - began:.1f} s: {self.text('.pager span')}")
        self.assertEqual(sorted(found), list("0123"))
        print(f"  the coordinator's peak memory went from {before} to {peak_memory_mib()} MiB")
        self.assertLess(peak_memory_mib() - before, 64)
        plan = ask("topic truncate large --dry-run")
        self.assertAlmostEqual(plan["bytes"], 1e9, delta=5e7)
        ballast("topic delete large --yes")

    def test_4_truncate(self):
        self.log_in()
        for topic, says in (("ledger", "compact; first run ballast"), ("__consumer_offsets", "internal")):
            self.open("topics", name=topic)
            self.click("Delete records")
            self.preview(says)
            self.assertFalse(self.can_confirm())
        self.assertIn("no records to delete", ballast("topic truncate payments --before 1h"))
        ballast("topic truncate payments --partition 1 --before-offset 5 --yes")
        self.assertEqual(offsets("payments"), [(0, 1002), (5, 1002), (0, 1001)])
        self.open("topics", name="payments")
        self.click("Delete records")
        self.preview(rf"at most 3000 .* about \d+ KiB.*{AS_TEXT} has not read up to 3000")
        self.check_looks("truncate")
        produce("payments", ["after the preview"])
        self.confirm("payments", says=r"were deleted. The disk space returns within .*\(5m0s\)")
        self.assertEqual(offsets("payments"), [(1002, 1003), (1002, 1002), (1001, 1001)])
        self.assertIn("truncated topic payments: deleted at most 3000 records", ballast("events"))

    def start_broker(self, name):
        self.open("nodes", name=name)
        self.click("Start")
        self.confirm()
        self.see("State SERVING Address", limit=90)

    def test_5_stop_and_start(self):
        self.log_in()
        self.open("nodes", name="kafka-1")
        self.see("Safe to stop")
        self.click("Stop")
        self.preview("stays stopped", reason=HOSTILE)
        self.confirm()
        self.assertEqual(self.status("/v1/nodes/kafka-2/stop", "POST"), 409)
        self.see(f"kafka-1 Start Replace State STOPPED.*{AS_TEXT}", limit=90)
        self.check_looks("stopped")
        self.click("Replace")
        self.see("It erases nothing")
        self.open("nodes", name="kafka-2")
        self.see("Not safe to stop.*UNDER_MIN_ISR")
        self.check_looks("unsafe")
        self.click("Stop")
        self.preview("Refused")
        self.assertFalse(self.can_confirm())
        self.open("")
        self.browser.wait("a consequence", "return !!document.querySelector('li:first-child + .consequence')")
        self.assertIn("kafka-1", self.text("#findings > li"))
        self.assertNotIn("`", self.text("#live"))
        self.check_looks("cause")
        self.start_broker("kafka-1")
        self.verdict("OK")

    def test_6_offline_partition(self):
        ballast("topic create single --partitions 2 --replication-factor 1")
        produce("single", ["still here"])
        leader = f"kafka-{ask('topic describe single')['partitions'][1]['leader']}"
        ballast("node stop --force", leader)
        self.open("records", name="single")
        self.see("1 partition could not be read.*still here")
        self.read("Continue the search.*It is incomplete.*still here", text="still")
        self.read("not available: single-1 has no leader", partition=1)
        self.assertNotIn("still here", self.text("#page"))
        self.log_in()
        self.open("topics", name="single")
        self.see("at most unknown")
        self.check_looks("offline")
        self.click("Delete records")
        self.preview("single-1 has no leader; start a broker")
        self.start_broker(leader)


main()
