#!/usr/bin/env python3
"""Every command is judged by a check of every_command_test, or named in its list of exceptions.

check_commands.py BUILD            prints each finding, and exits with 1 if there is one
check_commands.py BUILD --planted  plants one fault of each kind, and fails if one is not found
"""

import inspect
import json
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.append(str(ROOT / "tests/integration/commands"))
import checks  # noqa: E402

MOST_EXCEPTIONS = 8


def programs_of_tests(build):
    """Returns the names of the files that each CTest test runs. An unbuilt program has the test's name."""
    listed = json.loads(subprocess.check_output(["ctest", "--test-dir", build, "--show-only=json-v1"]))
    return {
        test["name"]: {pathlib.Path(word).stem for word in test.get("command", [test["name"]])}
        for test in listed["tests"]
    }


def has_command(source, command):
    """The words begin a string, or are strings that follow each other, or follow `ballast`."""
    code = re.sub(r"^\s*(@judges\([^)]*\)|(#|//).*)", "", source, flags=re.M)
    words = r'(?: |", "|", \{")'.join(map(re.escape, command.split()))
    return re.search(rf'(?:"|ballast \(?){words}(?![\w-])', code)


def check_problems(commands, judged):
    """`judged` has the name of each check, its commands, and the source of its file."""
    for name, claimed, source in judged:
        for command in claimed:
            if command not in commands:
                yield f"{name} judges `{command}`, which is no command"
            elif not has_command(source, command):
                yield f"{name} claims `{command}`, but its file does not run it"


def exception_problems(row, commands, covered, tests):
    if len(row) != 4 or not row[3].endswith("."):
        yield f"the row of `{row[0]}` needs a test, its file, and a sentence with the reason"
        return
    command, test, file, _ = row
    if command not in commands:
        yield f"`{command}` is no command; remove its row"
    elif command in covered:
        yield f"a check judges `{command}`; remove its row"
    elif test not in tests:
        yield f"the row of `{command}` names {test}, which is no test"
    elif not (ROOT / file).is_file() or pathlib.Path(file).stem not in tests[test]:
        yield f"the row of `{command}` names {file}, which is not the file of {test}"
    elif not has_command((ROOT / file).read_text(), command):
        yield f"{file} does not run `{command}`"


def problems(commands, judged, exceptions, tests):
    covered = {command for _, claimed, _ in judged for command in claimed}
    yield from check_problems(commands, judged)
    for row in exceptions:
        yield from (f"elsewhere.txt: {one}" for one in exception_problems(row, commands, covered, tests))
    if len(exceptions) > MOST_EXCEPTIONS:
        yield f"elsewhere.txt: {len(exceptions)} rows, at most {MOST_EXCEPTIONS}"
    for command in sorted(set(commands) - covered - {row[0] for row in exceptions}):
        yield f"no check in tests/integration/commands judges `ballast {command}`"


def finds_planted_faults(commands, judged, exceptions, tests):
    def row(command="fly", test="roll_test", file="tests/integration/roll_test.cpp", reason="It is so."):
        return [(command, test, file, reason)]

    faults = [  # Each has the words of its finding, and the commands, checks and rows that it adds.
        ("judges `ballast fly`", ["fly"], [], []),
        ("which is no command", [], [("a.b", ["fly"], 'ballast("fly")')], []),
        ("does not run it", ["fly"], [("a.b", ["fly"], '@judges("fly")\n# "fly"\nballast("fly-by")')], []),
        ("is no command; remove", [], [], row()),
        ("a check judges `roll`", [], [], row("roll")),
        ("which is no test", ["fly"], [], row(test="flight_test")),
        ("not the file of", ["fly"], [], row(file="tests/integration/scale_test.cpp")),
        ("not the file of", ["fly"], [], row(file="tests/roll_test.cpp")),
        ("does not run `fly`", ["fly"], [], row()),
        ("with the reason", ["fly"], [], row(reason="")),
        ("at most", [], [], exceptions[:1] * MOST_EXCEPTIONS),
    ]
    known = set(problems(commands, judged, exceptions, tests))
    missed = []
    for words, new_commands, new_checks, new_rows in faults:
        found = set(problems(commands + new_commands, judged + new_checks, exceptions + new_rows, tests))
        if [words in problem for problem in found - known] != [True]:
            missed.append(f"expected one finding with '{words}', but got {found - known}")
    print(*missed, f"{len(faults)} planted faults, {len(missed)} missed", sep="\n")
    return not missed


def main():
    judged = [
        (check.name, check.commands, inspect.getsource(inspect.getmodule(check.function)))
        for lane in checks.LANES
        for check in checks.checks_of(lane)
    ]
    tree = checks.documented_commands(), judged, checks.read_elsewhere(), programs_of_tests(sys.argv[1])
    if "--planted" in sys.argv:
        return 0 if finds_planted_faults(*tree) else 1
    found = list(problems(*tree))
    print(*found, f"{len(tree[0])} commands, {len(found)} problems", sep="\n")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
