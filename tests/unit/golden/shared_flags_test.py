#!/usr/bin/env python3
"""shared_flags_test.py PROGRAM: walks the table of commands, and tries the shared flags of each one
against a stub coordinator."""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor

from stub_coordinator import StubCoordinator

PROGRAM = sys.argv.pop(1)
# What else each command needs that starts or steers an operation of the coordinator.
ARGUMENTS = {
    "apply": "--set kafka.config.num.io.threads=16",
    "certificates rotate": "",
    "drift reset": "num.io.threads",
    "edit": "",
    "maintenance end": "b",
    "maintenance start": "b",
    "migrate finalize": "-y",
    "migrate kraft": "",
    "migrate revert": "",
    "node drain": "kafka-1",
    "node replace": "kafka-2",
    "node replace-replica": "kafka-1 orders-0",
    "node undrain": "kafka-1",
    "operations cancel": "",
    "operations pause": "",
    "operations resume": "",
    "operations rollback": "apply-1",
    "quorum recover": "--lost kafka-1 -y",
    "rebalance": "",
    "roll": "",
    "scale": "kafka 2",
    "secrets rotate": "",
    "upgrade": "--to 3.9.1",
    "upgrade finalize": "-y",
    "upgrade revert": "",
}
# These call the agents, which the stub lacks.
WITH_AGENTS = {"agent upgrade", *(f"node {verb}" for verb in ("stop", "start", "restart", "hold", "release"))}
STEERS = {"maintenance end", "node undrain", "operations cancel", "operations pause", "operations resume"}
RESTARTS_NOTHING_SAFELY = {"drift reset", "node drain", "node replace", "quorum recover", "rebalance"}
IRREVERSIBLE = [
    "scale kafka 2 --purge",
    "scale controllers 3",
    "upgrade finalize",
    "upgrade finalize --no-wait",
]


def output_of(*words):
    return subprocess.check_output([PROGRAM, *words], text=True)


def read_table():
    paths = re.findall(r"^  ([a-z-]+(?: [a-z-]+)?)  ", output_of("help", "all"), re.MULTILINE)
    helps = {path: output_of(*path.split(), "--help").split("\nExit codes:")[0] for path in paths}
    return {
        path: set(
            re.findall(r"^  (?:    )?((?:-\w, )?--[a-z-]+)", text.partition("\nOptions:")[2], re.MULTILINE)
        )
        for path, text in helps.items()
    }


def run_line(line, scenario, answer=None):
    """With an answer, the command runs on a terminal. Returns its outcome and its requests."""
    words = line.split()
    steers = any(line.startswith(path) for path in STEERS - {"maintenance end"})
    earlier = {"kind": "drain" if "undrain" in words else "roll", "nodes": ["kafka-1"]} if steers else None
    zookeepers = 3 if words[0] == "migrate" else 0
    with (
        tempfile.TemporaryDirectory() as folder,
        StubCoordinator(pathlib.Path(folder), scenario, earlier, zookeepers) as stub,
    ):
        if answer is None:
            return stub.run(PROGRAM, words), stub.changes
        person, terminal = os.openpty()
        os.write(person, answer.encode() + b"\n")
        done = stub.run(PROGRAM, words, stdin=terminal, stderr=terminal)
        os.close(terminal)
        os.close(person)
        return done, stub.changes


class SharedFlags(unittest.TestCase):
    table = read_table()

    def for_each(self, paths, flags, scenario):
        lines = [f"{path} {ARGUMENTS[path]} {flags}" for path in sorted(paths)]
        with ThreadPoolExecutor(4) as pool:
            runs = list(pool.map(lambda line: run_line(line, scenario), lines))
        self.assertTrue(runs)
        return [(line, *run) for line, run in zip(lines, runs, strict=True)]

    def having(self, flag):
        return {path for path, options in self.table.items() if flag in options}

    def test_the_table_has_the_shared_flags(self):
        self.assertGreater(len(self.table), 100)
        operations = ARGUMENTS.keys() | WITH_AGENTS
        self.assertEqual(self.having("--wait"), operations)
        self.assertEqual(self.having("--no-wait"), operations)
        self.assertLessEqual(operations, self.having("--timeout"))
        self.assertEqual(operations - self.having("--reason"), STEERS)
        without = STEERS | RESTARTS_NOTHING_SAFELY | WITH_AGENTS - {"node restart", "node stop"}
        self.assertEqual(operations - self.having("--allow-unavailable"), without)
        self.assertEqual(self.having("--yes"), set(), "--yes lacks -y")

    def test_no_wait_returns_while_the_operation_runs(self):
        for line, done, changes in self.for_each(
            ARGUMENTS.keys() - {"maintenance start"}, "--no-wait", "slow"
        ):
            self.assertEqual((done.returncode, len(changes)), (0, 1), line + done.stderr)
            self.assertRegex(done.stdout, "RUNNING|host b", line)

    def test_a_maintenance_refuses_no_wait(self):
        done, changes = run_line("maintenance start b --no-wait", "done")
        self.assertEqual((done.returncode, changes), (2, []))

    def test_wait_reports_a_halt(self):
        for line, done, _ in self.for_each(ARGUMENTS, "--wait", "halted"):
            self.assertEqual(done.returncode, 1, line + done.stderr)
            self.assertRegex(done.stdout + done.stderr, "did not start|host b", line)

    def test_timeout_ends_the_wait(self):
        for line, done, _ in self.for_each(ARGUMENTS, "--timeout 1s", "slow"):
            self.assertEqual(done.returncode, 5, line + done.stderr)

    def test_the_reason_reaches_the_coordinator(self):
        for line, _, changes in self.for_each(ARGUMENTS.keys() - STEERS, "--reason ticket-7", "done"):
            self.assertEqual(changes[0][1]["reason"], "ticket-7", line)

    def test_allow_unavailable_reaches_the_coordinator(self):
        paths = self.having("--allow-unavailable") & ARGUMENTS.keys() - {"upgrade finalize"}
        for line, _, changes in self.for_each(paths, "--allow-unavailable", "done"):
            self.assertIs(changes[0][1]["allow_unavailable"], True, line)

    def test_a_dry_run_changes_nothing(self):
        for line, done, changes in self.for_each(
            self.having("--dry-run") & ARGUMENTS.keys(), "--dry-run", "done"
        ):
            self.assertEqual((done.returncode, changes), (0, []), line + done.stderr)

    def test_an_irreversible_change_needs_a_confirmation(self):
        for line in IRREVERSIBLE:
            for flags, answer, expected in (
                ("", "no", (4, 0)),
                ("", "yes", (0, 1)),
                ("-y", "no", (0, 1)),
                ("", None, (4, 0)),
                ("-y", None, (0, 1)),
            ):
                done, changes = run_line(f"{line} {flags}", "done", answer)
                self.assertEqual((done.returncode, len(changes)), expected, (line, flags, answer))

    def test_the_confirmation_reaches_the_coordinator(self):
        for line in [*IRREVERSIBLE, "migrate finalize"]:
            _, changes = run_line(f"{line} -y", "done")
            self.assertIs(changes[0][1].get("accept_irreversible"), True, line)

    def test_no_command_takes_a_busy_coordinator_for_an_absent_one(self) -> None:
        paths = ARGUMENTS.keys() - {"maintenance start", "maintenance end"}  # These wait for it.
        for line, done, _ in self.for_each(paths, "", "busy"):
            self.assertEqual(done.returncode, 3, line + done.stderr)
            self.assertIn("is busy", done.stderr, line)
            self.assertNotRegex(done.stdout + done.stderr, "not running|directly", line)

    def test_a_ca_rotation_fails_without_the_file_for_truststores(self) -> None:
        with tempfile.TemporaryDirectory() as name, StubCoordinator(pathlib.Path(name), "done") as stub:
            (stub.folder / "pki/new-ca.crt").mkdir(parents=True)
            (stub.folder / "pki/ca.crt").write_text(
                "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n" * 2
            )
            done = stub.run(PROGRAM, ["certificates", "rotate", "--ca"])
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("new-ca.crt", done.stderr)

    def test_a_user_stays_without_a_confirmation(self):
        done, _ = run_line("user delete billing -o json", "done", "no")
        self.assertEqual(json.loads(done.stdout)["error"]["code"], "NOT_CONFIRMED")


unittest.main()
