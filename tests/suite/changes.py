"""Chooses the tests for `tests/run --changed`."""
import dataclasses
import fnmatch
import math
import pathlib
import re
import subprocess

import catalog

BUDGET_SECONDS = 30 * 60
# The build with sanitizers and its tests, on 2 cores: what every unit test needs, and each program.
SANITIZER_BASE_SECONDS = 240
SANITIZER_PROGRAM_SECONDS = 8
# These test a real release, so they compile the optimized build first.
RELEASE_TESTS = ["portable_test", "kubernetes.registry"]
OPTIMIZED_BUILD_SECONDS = 900
INCLUDE = re.compile(r'^#include "(.+)"', re.MULTILINE)


class UnknownRevision(Exception):
    pass


def git(*arguments):
    return subprocess.run(["git", "-C", catalog.ROOT, "-c", "core.quotePath=false", *arguments],
                          capture_output=True, text=True, check=False).stdout.strip()


def commit_of(revision):
    return git("rev-parse", "--verify", "--quiet", "--end-of-options", f"{revision}^{{commit}}")


def last_pass_file():
    return catalog.ROOT / git("rev-parse", "--git-path", "ballast-changed-passed")


def remember_pass(commit):
    last_pass_file().write_text(commit)


def day_before_head():
    """Returns the last commit that is a day older than HEAD, or else the first commit."""
    before = int(git("log", "-1", "--format=%ct")) - 24 * 3600
    return git("rev-list", "-1", f"--before=@{before}", "HEAD") or git("rev-list", "HEAD").split()[-1]


def default_base():
    """Returns the commit, and why it was chosen."""
    passed = commit_of(last_pass_file().read_text().strip()) if last_pass_file().exists() else ""
    if passed:
        return passed, "where --changed last passed"
    return day_before_head(), "a day before HEAD"


def changed_files(base):
    """Uncommitted and untracked files count. Documentation selects no test."""
    names = git("diff", "--name-only", "--no-renames", base).splitlines()
    names += git("ls-files", "--others", "--exclude-standard").splitlines()
    return sorted({name for name in names if not name.endswith(".md")})


def directory_of(file):
    return str(pathlib.PurePosixPath(file).parent)


def is_in(file, pattern):
    """A pattern stands for a file or for a directory with all of its subdirectories."""
    return fnmatch.fnmatchcase(file, pattern) or fnmatch.fnmatchcase(file, f"{pattern}/*")


def includes_of(directory):
    sources = (catalog.ROOT / directory).glob("*.[ch]pp")
    return {header for source in sources for header in INCLUDE.findall(source.read_text(errors="replace"))}


def is_sanitized(test):
    """A script has no program that could be built with sanitizers."""
    return bool(test.labels & {"unit", "fuzz"}) and "script" not in test.labels


def coverage(tests, files, areas):
    """Returns {test name: the changed files that it covers}.

    A test covers the files of its rows in areas.txt, and its own files. A unit or fuzz test also
    covers each directory from which it includes a header.
    """
    covered = {}
    for test in tests:
        patterns = [pattern for paths, names in areas if test.matches(names) for pattern in paths]
        patterns += [f"tests/*/{test.program}", f"tests/*/{test.program}.*"]
        if test.directory.count("/") >= 2:  # It has a directory of its own, such as tests/unit/plan.
            patterns.append(test.directory)
        if "kubernetes" in test.labels:
            patterns.append(f"tests/k8s/{test.name.split('.')[1]}_test.*")
        headers = includes_of(test.directory) if is_sanitized(test) else set()
        directories = {directory_of(header) for header in headers if not header.startswith("tests/")}
        covered[test.name] = {file for file in files if file in headers or directory_of(file) in directories
                              or any(is_in(file, pattern) for pattern in patterns)}
    return covered


@dataclasses.dataclass
class Selection:
    sanitized: list
    sanitizer_seconds: int
    slow: list = dataclasses.field(default_factory=list)
    left_out: list = dataclasses.field(default_factory=list)


def select(tests, files, areas, budget=BUDGET_SECONDS):
    """The slow tests that cover the most changed files in a second come first.

    A file that a chosen test covers counts for less afterwards, so the tests spread over the change.
    """
    covered = coverage(tests, files, areas)
    related = [test for test in tests if covered[test.name]]
    sanitized = [test for test in related if is_sanitized(test)]
    selection = Selection(sanitized, SANITIZER_BASE_SECONDS * bool(sanitized)
                          + SANITIZER_PROGRAM_SECONDS * len(sanitized))
    budget -= selection.sanitizer_seconds
    weights = dict.fromkeys(files, 1.0)
    left = [dataclasses.replace(test, seconds=test.seconds + OPTIMIZED_BUILD_SECONDS)
            if test.matches(RELEASE_TESTS) else test for test in related if "slow" in test.labels]
    while left:
        best = max(left, key=lambda test: sum(weights[file] for file in covered[test.name]) / test.seconds)
        left.remove(best)
        if best.seconds > budget:
            selection.left_out.append(best)
            continue
        selection.slow.append(best)
        budget -= best.seconds
        for file in covered[best.name]:
            weights[file] /= 4
    return selection


def minutes(seconds):
    return f"{math.ceil(seconds / 60)} min"


def describe(selection):
    lines = []
    if selection.sanitized:
        lines.append(f"With ASan and UBSan (up to {minutes(selection.sanitizer_seconds)} with the build): "
                     + " ".join(test.name for test in selection.sanitized))
    for title, tests in (("Slow tests", selection.slow),
                         (f"Left out, to stay within {minutes(BUDGET_SECONDS)}", selection.left_out)):
        if tests:
            lines.append(f"{title} ({minutes(sum(test.seconds for test in tests))}):")
            lines += [f"  {test.seconds:5} s  {test.name}" for test in tests]
    if selection.left_out:
        lines.append("To run a test that was left out, use 'tests/run --only NAME'.")
    return lines


def choose(tests, revision):
    """Prints the plan and returns it. An empty revision stands for the default."""
    base, reason = (commit_of(revision), "as requested") if revision else default_base()
    if not base:
        raise UnknownRevision(f"'{revision}' is not a commit of this repository")
    files = changed_files(base)
    print(f"Changed since {base[:8]} ({reason}), without documentation: {len(files)} "
          f"file{'' if len(files) == 1 else 's'}")
    selection = select(tests, files, catalog.read_table(catalog.HERE / "areas.txt"))
    print(*describe(selection), sep="\n", flush=True)
    return selection
