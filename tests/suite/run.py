#!/usr/bin/env python3
"""The second half of tests/run: selects the tests, runs them and prints the summary.

The JVM tests spend much of their time waiting. Meanwhile, at the lowest priority, the tree with
sanitizers is built and the tests without deadlines run: lints, simulations and chart tests.
"""
import argparse
import concurrent.futures
import json
import math
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import shards  # noqa: E402
import summary  # noqa: E402

BUILD = pathlib.Path(__file__).resolve().parents[2] / "build"
# The build with sanitizers and all of its tests go into one shard.
SANITIZERS = "sanitizers"
WITH_JVMS = {"integration", "kubernetes"}
# With autogroups, Linux shares processors among sessions, and nice counts only within one.
LOWEST_PRIORITY = ["sh", "-c", '{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 "$@"', "sh"]
# Huge pages make the compiler and clang-tidy faster.
HUGE_PAGES = ["env", "GLIBC_TUNABLES=glibc.malloc.hugetlb=1"]


def release_tests(options):
    """{name: its CTest properties}, without the unit tests, which run with sanitizers."""
    listed = subprocess.check_output(["ctest", "--test-dir", BUILD / "release", "--show-only=json-v1"])
    left_out = {"unit", "fuzz"}
    left_out |= set() if options.full else {"slow"}
    left_out |= WITH_JVMS if options.no_integration else set()
    tests = {test["name"]: {entry["name"]: entry["value"] for entry in test["properties"]}
             for test in json.loads(listed)["tests"]}
    return {name: test for name, test in tests.items() if not left_out & set(test["LABELS"])}


def expected_seconds(tests):
    """A test that was never measured counts with its timeout."""
    measured = shards.read_durations()
    limits = {name: int(test.get("TIMEOUT", 60)) for name, test in tests.items()}
    limits[SANITIZERS] = shards.TEST_SECONDS
    return {name: measured.get(name, limit) for name, limit in limits.items()}


def list_shards(seconds):
    measured = shards.read_durations()
    plan = shards.fewest(seconds)
    for number, shard in enumerate(plan, 1):
        names = " ".join(name if name in measured else f"{name}*" for name in shard)
        print(f"--shard {number}/{len(plan)}: {math.ceil(shards.total(shard, seconds) / 60)} min: {names}")
    if set(seconds) - set(measured):
        print("* was never measured, and counts with its timeout")


def ctest(tree, junit, names=None):
    chosen = ["-R", f"^({'|'.join(map(re.escape, names))})$"] if names else []
    return ["ctest", "--test-dir", tree, "--output-on-failure", "--no-tests=error", "-j", str(os.cpu_count()),
            "--output-junit", junit, "--test-output-size-passed", "4000000",
            "--test-output-size-failed", "4000000", *chosen]


class Background:
    """Runs commands in turn at the lowest priority, with their output in a file."""

    def __init__(self, commands, log):
        self.log, self.process, self.stopped = log, None, False
        self.done = concurrent.futures.ThreadPoolExecutor(1).submit(self.run, commands)

    def run(self, commands):
        """{name: (exit code, seconds of processor time)}"""
        ended = {}
        with self.log.open("w") as log:
            for name, command in commands.items():
                if self.stopped:
                    break
                self.process = subprocess.Popen([*LOWEST_PRIORITY, *HUGE_PAGES, *command],
                                                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                                start_new_session=True)
                _, status, usage = os.wait4(self.process.pid, 0)
                self.process.returncode = os.waitstatus_to_exitcode(status)
                ended[name] = (self.process.returncode, usage.ru_utime + usage.ru_stime)
        return ended

    def stop(self):
        self.stopped = True
        if self.process and self.process.returncode is None:
            os.killpg(self.process.pid, signal.SIGTERM)


def run_tests(tests, chosen, phases, work):
    """Appends to `phases`. Returns the tests with their outcomes."""

    def phase(name, action):
        print(f"{name} ...", flush=True)
        started = time.monotonic()
        result = action()
        phases.append((time.monotonic() - started, name))
        print(f"{name} ... done in {phases[-1][0]:.0f} s", flush=True)
        return result

    with_jvms = [name for name in chosen if name in tests and WITH_JVMS & set(tests[name]["LABELS"])]
    checks = [name for name in chosen if name in tests and name not in with_jvms]
    commands = {}
    if SANITIZERS in chosen:
        commands[SANITIZERS] = ["ninja", "-C", BUILD / "asan", "-k", "0", "-j", str(os.cpu_count())]
    if checks:  # from another directory, since two runs of CTest would share their log files
        commands["checks"] = ctest(BUILD / "release/tests", work / "checks.xml", checks)
    background = Background(commands, work / "background.log")
    codes = {}
    try:
        if with_jvms:
            command = ctest(BUILD / "release", work / "jvms.xml", with_jvms)
            codes["jvms"] = phase("[4/6] JVM and Kubernetes tests", lambda: subprocess.call(command))
        ended = phase("[5/6] rest of the sanitizer build, lints and simulations", background.done.result)
    finally:
        background.stop()
    print(re.sub(r"(?m)^\[\d+/\d+\] .*\n", "", background.log.read_text(errors="replace")))
    for name, (code, seconds) in ended.items():
        print(f"{name}: {seconds:.0f} s of processor time")
        codes[name] = code
    results = []
    if codes.get(SANITIZERS) == 0:
        command = ctest(BUILD / "asan", work / "unit.xml")
        codes["unit"] = phase("[6/6] unit tests with sanitizers", lambda: subprocess.call(command))
        seconds = ended[SANITIZERS][1] / os.cpu_count() + phases[-1][0]
        results.append(summary.Test(SANITIZERS, "passed", seconds))
    results += [test for file in sorted(work.glob("*.xml")) for test in summary.read_junit(file)]
    if any(codes.values()) and all(test.outcome != "failed" for test in results):
        results += [summary.Test(name, "failed", 0) for name, code in codes.items() if code]
    return results


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for flag in ("--full", "--no-integration", "--list-shards", "--record"):
        parser.add_argument(flag, action="store_true")
    parser.add_argument("--shard", default="1/1")
    parser.add_argument("phases", nargs="*", help='"SECONDS NAME" of each earlier phase')
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    tests = release_tests(options)
    seconds = expected_seconds(tests)
    if options.list_shards:
        list_shards(seconds)
        return 0
    number, count = map(int, options.shard.split("/"))
    chosen = shards.split(seconds, count)[number - 1]
    if not chosen:
        sys.exit(f"error: shard {options.shard} is empty: there are only {len(seconds)} tests")
    phases = [(int(text.split()[0]), text.split(maxsplit=1)[1]) for text in options.phases]
    with tempfile.TemporaryDirectory() as work:
        results = run_tests(tests, chosen, phases, pathlib.Path(work))
    if options.record:
        measured = {test.name: math.ceil(test.seconds) for test in results
                    if test.outcome == "passed" and test.name in seconds}
        shards.write_durations(shards.read_durations() | measured)
    print(summary.summary(phases, results))
    return int(any(test.outcome == "failed" for test in results))


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
