#!/usr/bin/env python3
"""check_tables.py BUILD: checks the tables in this directory against the sources and tests."""
import pathlib
import re
import sys

sys.dont_write_bytecode = True
import catalog  # noqa: E402
import changes  # noqa: E402

PRODUCT = ("agent/", "common/", "coordinator/", "charts/", "images/")


def area_problems(areas, files, tests):
    """Each directory of the product needs a slow test, and each row must refer to something."""
    with_slow_tests = [path for paths, names in areas for path in paths
                       if any("slow" in test.labels and test.matches(names) for test in tests)]
    sources = [file for file in files if file.startswith(PRODUCT) and not file.endswith(".md")]
    mapped = {changes.directory_of(file) for file in sources
              if any(is_named(file, path) for path in with_slow_tests)}
    for directory in sorted({changes.directory_of(file) for file in sources if "CMake" not in file} - mapped):
        yield f"no row has a slow test for {directory}; add the directory to a row"
    for paths, names in areas:
        yield from (f"no file matches {path}" for path in paths
                    if not any(changes.is_in(file, path) for file in files))
        yield from unknown_tests(names, tests)


def is_named(file, path):
    """A wildcard in a file name does not speak for the subdirectories that it happens to match."""
    return changes.is_in(file, path) and ("*" not in path or file.count("/") == path.count("/"))


def need_problems(needs, provided, tests):
    for names, wanted in needs:
        yield from unknown_tests(names, tests)
        yield from (f"needs.sh does not provide {need}" for need in wanted
                    if not any(changes.is_in(need, pattern) for pattern in provided))


def unknown_tests(names, tests):
    return [f"no test matches {name}" for name in names if not any(test.matches([name]) for test in tests)]


def main():
    tests = catalog.read_tests(pathlib.Path(sys.argv[1]))
    files = changes.git("ls-files", "--cached", "--others", "--exclude-standard").splitlines()
    cases = re.findall(r"^    ([a-z][a-z* |-]*)\)", (catalog.HERE / "needs.sh").read_text(), re.MULTILINE)
    provided = [pattern for case in cases for pattern in case.split(" | ")]
    problems = [f"tests/suite/areas.txt: {problem}" for problem in
                area_problems(catalog.read_table(catalog.HERE / "areas.txt"), files, tests)]
    problems += [f"tests/suite/needs.txt: {problem}" for problem in
                 need_problems(catalog.read_table(catalog.HERE / "needs.txt"), provided, tests)]
    for repeats, kept in catalog.read_table(catalog.HERE / "soak.txt"):
        unknown = unknown_tests(repeats, tests)
        unknown += unknown_tests(kept, [test for test in tests if "soak" not in test.labels])
        problems += [f"tests/suite/soak.txt: {problem}" for problem in unknown]
    print(*problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
