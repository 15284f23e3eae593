#!/usr/bin/env python3
"""Chooses the tests for tests/run, and writes what to install, build and run into a directory."""
import argparse
import difflib
import math
import pathlib
import sys

sys.dont_write_bytecode = True
import catalog  # noqa: E402
import changes  # noqa: E402
import shards  # noqa: E402


def refuse(message):
    print(f"error: {message}", file=sys.stderr)
    sys.exit(2)


def find(tests, name, kind):
    """The suffix _test is optional."""
    by_name = {test.name: test for test in tests}
    for candidate in (name, f"{name}_test"):
        if candidate in by_name:
            return by_name[candidate]
    similar = difflib.get_close_matches(name, by_name) or difflib.get_close_matches(f"{name}_test", by_name)
    hint = f"Did you mean {' or '.join(similar)}? " if similar else ""
    return refuse(f"there is no {kind} named '{name}'. {hint}'tests/run --full --list' prints all names.")


def is_in_tier(test, options):
    """A subset is a part of another test of --full."""
    if options.full:
        return "subset" not in test.labels
    return options.ci if "ci" in test.labels else "slow" not in test.labels


def tier(tests, options):
    """The fuzz corpora only run with sanitizers."""
    return [test for test in tests if "fuzz" not in test.labels
            and options.soak == ("soak" in test.labels) and is_in_tier(test, options)
            and not (options.no_integration and test.uses_jvms)]


def shard_of(tests, shard):
    number, count = map(int, shard.split("/"))
    names = shards.split({test.name: test.seconds for test in tests}, count)[number - 1]
    if not names:
        sys.exit(f"error: shard {shard} is empty: there are only {len(tests)} tests")
    return [test for test in tests if test.name in names]


def list_shards(tests):
    seconds = {test.name: test.seconds for test in tests}
    measured = shards.read_durations()
    plan = shards.fewest(seconds)
    for number, shard in enumerate(plan, 1):
        names = " ".join(name if name in measured else f"{name}*" for name in shard)
        print(f"--shard {number}/{len(plan)}: {math.ceil(shards.total(shard, seconds) / 60)} min: {names}")
    if set(seconds) - set(measured):
        print("* was never measured, and counts with its timeout")


def choose_changed(tests, options):
    try:
        allowed = [test for test in tests if not (options.no_integration and test.uses_jvms)]
        selection = changes.choose(allowed, options.changed)
    except changes.UnknownRevision as error:
        refuse(error)
    if not selection.sanitized and not selection.slow:
        print("No test was selected, so nothing has passed. Name an earlier commit: tests/run --changed REV")
        sys.exit(3)
    if not options.no_integration:
        (options.plan / "commit").write_text(changes.commit_of("HEAD"))
    return selection.slow, selection.sanitized


def choose(tests, options):
    """Returns the tests to run without sanitizers, and those to run with them."""
    if options.unit:
        units = [test for test in tests if "unit" in test.labels]
        return [find(units, options.unit, "unit test program")], []
    if options.changed is not None:
        return choose_changed(tests, options)
    if options.only:
        chosen = [find(tests, name, "test") for name in options.only]
    else:
        chosen = shard_of(tier(tests, options), options.shard)
    return ([test for test in chosen if test.name != catalog.SANITIZERS],
            [test for test in chosen if test.name == catalog.SANITIZERS])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for flag in ("--ci", "--full", "--soak", "--no-integration", "--list", "--list-shards"):
        parser.add_argument(flag, action="store_true")
    parser.add_argument("--shard", default="1/1")
    parser.add_argument("--unit")
    parser.add_argument("--only", action="append")
    parser.add_argument("--changed", help="a revision, or an empty string for the default")
    parser.add_argument("plan", type=pathlib.Path)
    options = parser.parse_args()
    tree = catalog.BUILD / catalog.PRESET
    tests = catalog.read_tests(tree)
    if options.list_shards:
        list_shards(tier(tests, options))
        return
    release, sanitized = choose(tests, options)
    if options.list:
        if options.changed is None:
            print(*sorted(test.name for test in release + sanitized), sep="\n")
        return
    files = {
        "needs": catalog.needs_of(release) + ([catalog.SANITIZERS] if sanitized else []),
        "targets": catalog.targets_of(release, tree),
        "checks": [test.name for test in release if not test.uses_jvms],
        "sanitized": [test.name for test in sanitized],
        "shard": [] if options.shard == "1/1" else options.shard.split("/"),
        "clusters": [test.name for test in release if test.uses_jvms],
    }
    for name, lines in files.items():
        (options.plan / name).write_text("".join(f"{line}\n" for line in lines))


if __name__ == "__main__":
    main()
