#!/usr/bin/env python3
"""Runs every command on strict KRaft clusters, and judges each by what Kafka's own clients see.

every_command_test.py [--list] [--verbose] [PATTERN...]

A pattern selects checks by their name, such as `topics` or `nodes.drain`, or by a command, such as
`acl missing`. Each check can run alone. Those on several hosts need root; without it, the others run,
and the exit code is 77.
"""

import argparse
import multiprocessing
import os
import signal
import subprocess
import sys
import time
import traceback

sys.dont_write_bytecode = True
import checks  # noqa: E402
from machines import Hosts  # noqa: E402
from strict_cluster import StrictCluster, Workspace  # noqa: E402

PREVIOUS_KAFKA = "4.3.2"
NEEDS_ROOT = {"hosts", "host"}


def started(space, name, options=""):
    cluster = StrictCluster(space, name)
    cluster.up(options)
    return cluster


# A check gets these by the names of its parameters.
CLUSTERS = {
    "cluster": lambda space: started(space, "strict"),
    "single": lambda space: started(space, "single", "--brokers 1"),
    "older": lambda space: started(space, "older", f"--brokers 1 --kafka {PREVIOUS_KAFKA}"),
    "hosts": lambda space: Hosts(space, "hosts", "abcd"),
    "host": lambda space: Hosts(space, "first", "a"),
}


class Lane:
    """Runs checks in turn. A cluster starts before its first check, and is ended after its last."""

    def __init__(self, space, verbose):
        self.space, self.verbose = space, verbose
        self.commands = checks.documented_commands()
        self.clusters = {}

    def run(self, selected):
        """Yields the checks that pass."""
        for place, check in enumerate(selected):
            kept = {name for later in selected[place + 1 :] for name in later.clusters}
            if self.judge(check):
                yield check
            else:  # A failure may leave anything behind, so the next check gets a new cluster.
                kept -= set(check.clusters)
            self.clusters = {name: cluster for name, cluster in self.clusters.items() if name in kept}
            for cluster in set(self.space.clusters) - set(self.clusters.values()):
                cluster.discard()

    def judge(self, check):
        began, failure = time.monotonic(), ""
        self.space.transcript.clear()
        try:
            for name in check.clusters:
                self.clusters[name] = self.clusters.get(name) or CLUSTERS[name](self.space)
            self.space.history.clear()
            check.function(*(self.clusters[name] for name in check.clusters))
            executed = {checks.command_of(words, self.commands) for words in self.space.history}
            assert executed >= set(check.commands), f"it has not run {set(check.commands) - executed}"
        except Exception:
            failure = traceback.format_exc() + self.logs()
        report = [f"{'FAILED' if failure else 'ok':7} {time.monotonic() - began:4.0f} s  {check.name}"]
        if failure or self.verbose:
            report += self.space.transcript[None if self.verbose else -8 :]
        print("\n".join([*report, failure]).rstrip(), flush=True)
        return not failure

    def logs(self):
        command = [checks.HERE.parent / "print_logs", self.space.folder]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def is_selected(check, patterns):
    return not patterns or bool({check.name, check.name.split(".")[0], *check.commands} & set(patterns))


def run_lane(selected, verbose, passed):
    """The first signal ends the lane, and no further one interrupts its cleanup."""

    def interrupt(*_):
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        sys.exit(1)

    signal.signal(signal.SIGINT, lambda *_: None)
    signal.signal(signal.SIGTERM, interrupt)
    with Workspace() as space:
        for check in Lane(space, verbose).run(selected):
            passed.put(check.name)


def run_lanes(lanes, verbose):
    """Returns the names of the checks that have passed."""
    forks = multiprocessing.get_context("fork")
    passed = forks.SimpleQueue()
    # When this process exits, it sends SIGTERM to a daemon and waits for it.
    workers = [forks.Process(target=run_lane, args=(lane, verbose, passed), daemon=True) for lane in lanes]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()
    return set(iter(lambda: None if passed.empty() else passed.get(), None))


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--list", action="store_true", help="print the checks and their commands")
    parser.add_argument("--verbose", action="store_true", help="print every command and its output")
    parser.add_argument("patterns", nargs="*")
    options = parser.parse_args()
    lanes = [
        [check for check in checks.checks_of(subjects) if is_selected(check, options.patterns)]
        for subjects in checks.LANES
    ]
    selected = [check for lane in lanes for check in lane]
    for pattern in options.patterns:
        if not any(is_selected(check, [pattern]) for check in selected):
            parser.error(f"no check matches {pattern}")
    if options.list:
        print(*(f"{check.name}: {', '.join(check.commands)}" for check in selected), sep="\n")
        return 0

    skipped = [check for check in selected if os.geteuid() != 0 and NEEDS_ROOT & set(check.clusters)]
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    began = time.monotonic()
    passed = run_lanes([[check for check in lane if check not in skipped] for lane in lanes], options.verbose)
    failed = [check.name for check in selected if check.name not in passed and check not in skipped]
    judged = {command for check in selected if check.name in passed for command in check.commands}
    print(f"{len(passed)} checks have judged {len(judged)} commands in {time.monotonic() - began:.0f} s")
    if not options.patterns and not skipped:
        left = set(checks.documented_commands()) - judged - {row[0] for row in checks.read_elsewhere()}
        failed += [f"`ballast {command}`, which no check has judged" for command in sorted(left)]
    for name in failed:
        print(f"failed: {name}")
    for check in skipped:
        print(f"skipped, because only root makes network namespaces: {check.name}")
    return 1 if failed else 77 if skipped else 0


if __name__ == "__main__":
    sys.exit(main())
