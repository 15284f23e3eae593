"""The tests that CTest knows, and the tables that refer to them."""
import dataclasses
import fnmatch
import json
import os
import pathlib
import subprocess

import shards

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
BUILD = ROOT / "build"
# The CMake preset of the tests that run without sanitizers.
PRESET = os.environ.get("BALLAST_PRESET", "release")
# This entry stands for the whole build with sanitizers and all of its tests.
SANITIZERS = "sanitizers"


@dataclasses.dataclass
class Test:
    name: str
    labels: set
    seconds: int  # The recorded duration, or the timeout if none was recorded.
    directory: str = ""  # The directory of its CMakeLists.txt, relative to the repository.

    @property
    def program(self):
        return self.name.split(".")[0]

    @property
    def uses_jvms(self):
        return bool(self.labels & {"integration", "kubernetes"})

    def matches(self, patterns):
        """A pattern is a name, a name with wildcards, or @label."""
        return any(pattern[1:] in self.labels if pattern.startswith("@")
                   else fnmatch.fnmatchcase(self.name, pattern) for pattern in patterns)


def defined_in(graph, index):
    """The outermost frame of a test's backtrace is the CMakeLists.txt that defines it."""
    node = graph["nodes"][index]
    if "parent" in node:
        return defined_in(graph, node["parent"])
    return str(pathlib.Path(graph["files"][node["file"]]).parent.resolve().relative_to(ROOT))


def read_tests(tree):
    listed = json.loads(subprocess.check_output(["ctest", "--test-dir", tree, "--show-only=json-v1"]))
    measured = shards.read_durations()
    tests = [Test(SANITIZERS, {"slow"}, measured[SANITIZERS])]
    for test in listed["tests"]:
        properties = {entry["name"]: entry["value"] for entry in test["properties"]}
        labels = set(properties["LABELS"])
        unmeasured = 1 if labels & {"unit", "fuzz"} else int(properties.get("TIMEOUT", 60))
        directory = defined_in(listed["backtraceGraph"], test["backtrace"]) if "backtrace" in test else ""
        tests.append(Test(test["name"], labels, measured.get(test["name"], unmeasured), directory))
    repeats = [pattern for patterns, _ in read_table(HERE / "soak.txt") for pattern in patterns]
    for test in tests:
        if test.matches(repeats):
            test.labels = test.labels - {"slow"} | {"soak"}
    return tests


def read_table(file):
    """Returns (words before the colon, words after it) for each row. An indented line continues a row."""
    text = "\n".join(line for line in file.read_text().splitlines() if line and not line.startswith("#"))
    rows = [row.partition(" :") for row in text.replace("\n ", " ").splitlines()]
    return [(left.split(), right.split()) for left, _, right in rows]


def needs_of(tests):
    return sorted({need for patterns, needs in read_table(HERE / "needs.txt") for need in needs
                   if any(test.matches(patterns) for test in tests)})


def targets_of(tests, tree):
    """Returns the ninja targets that these tests run."""
    listed = subprocess.check_output(["ninja", "-C", tree, "-t", "targets", "all"], text=True)
    known = {line.partition(":")[0] for line in listed.splitlines()}
    targets = {test.program for test in tests if f"bin/{test.program}" in known}
    # CMake knows which programs a unit test starts, but not which ones a script starts.
    if any(test.uses_jvms or test.matches(["charts.*", "@script"]) for test in tests):
        targets |= {"ballast", "ballast-agent", "ballast-init", "ballast-coordinator"}
    return sorted(targets)
