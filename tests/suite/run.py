#!/usr/bin/env python3
"""Runs the tests that plan.py chose, and prints the summary.

The cluster tests come last and have the machine to themselves. They do not start after a failure.
"""
import argparse
import math
import os
import pathlib
import re
import signal
import subprocess
import sys
import time

sys.dont_write_bytecode = True
import catalog  # noqa: E402
import changes  # noqa: E402
import shards  # noqa: E402
import summary  # noqa: E402

# Each stage has a file of test names in the plan, a build tree and a title.
STAGES = [("checks", catalog.PRESET, "tests without JVMs"),
          ("sanitized", "asan", "tests with sanitizers"),
          ("clusters", catalog.PRESET, "tests on real clusters")]


def ctest(tree, junit, names):
    command = ["ctest", "--test-dir", tree, "--output-on-failure", "--no-tests=error",
               "-j", str(os.cpu_count()), "--output-junit", junit,
               "--test-output-size-passed", "4000000", "--test-output-size-failed", "4000000"]
    if names != [catalog.SANITIZERS]:
        command += ["-R", f"^({'|'.join(map(re.escape, names))})$"]
    return command


def run_stage(tree, junit, names, keep):
    command, environment = ctest(tree, junit, names), dict(os.environ)
    if keep:  # Later cases would change the cluster that is to be examined.
        command.append("--stop-on-failure")
        environment |= {"BALLAST_KEEP": "1", "GTEST_FAIL_FAST": "1",
                        "BALLAST_HOST_NETWORK": os.readlink("/proc/self/ns/net")}
    code = subprocess.call(command, env=environment)
    results = list(summary.read_junit(junit)) if junit.exists() else []
    if code and all(test.outcome != "failed" for test in results):
        results.append(summary.Test(f"ctest ({junit.stem})", "failed", 0))
    return results


def run_tests(plan, phases, keep=False):
    """Appends to `phases`. Returns the tests with their outcomes."""
    results = []
    for stage, tree, title in STAGES:
        names = (plan / stage).read_text().split()
        if not names:
            continue
        if stage == "clusters" and any(test.outcome == "failed" for test in results):
            print(f"The {title} did not run, because other tests failed.")
            break
        print(f"{title} ...", flush=True)
        started = time.monotonic()
        results += run_stage(catalog.BUILD / tree, plan / f"{stage}.xml", names, keep and stage == "clusters")
        phases.append((time.monotonic() - started, title))
        print(f"{title} ... done in {phases[-1][0]:.0f} s", flush=True)
    return results


def record(plan, phases, results):
    chosen = (plan / "checks").read_text().split() + (plan / "clusters").read_text().split()
    # Where a unit test ran in both trees, its time without sanitizers counts.
    measured = {test.name: test.seconds for test in reversed(results)
                if test.outcome == "passed" and test.name in chosen}
    if catalog.SANITIZERS in (plan / "sanitized").read_text().split():
        measured[catalog.SANITIZERS] = sum(seconds for seconds, name in phases if "with sanitizers" in name)
    rounded = {name: max(1, math.ceil(seconds)) for name, seconds in measured.items()}
    shards.record(rounded, (plan / "shard").read_text().split())


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--record", action="store_true")
    parser.add_argument("--keep", action="store_true")
    parser.add_argument("plan", type=pathlib.Path)
    parser.add_argument("phases", nargs="*", help='"SECONDS NAME" of each earlier phase')
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    phases = [(int(text.split()[0]), text.split(maxsplit=1)[1]) for text in options.phases]
    results = run_tests(options.plan, phases, options.keep)
    if options.record:
        record(options.plan, phases, results)
    print(summary.summary(phases, results))
    if any(test.outcome == "failed" for test in results):
        return 1
    if (options.plan / "commit").exists():
        changes.remember_pass((options.plan / "commit").read_text())
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
