#!/usr/bin/env python3
"""Tests of the choice of tests, and of the summary and the stages against real runs of CTest."""
import pathlib
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

sys.dont_write_bytecode = True
import catalog  # noqa: E402
import changes  # noqa: E402
import check_tables  # noqa: E402
import run  # noqa: E402
import shards  # noqa: E402
import summary  # noqa: E402

TESTS = r"""
add_test(plain true)
add_test(missing /no/such/program)
add_test(absent sh -c "exit 77")
add_test(partly sh -c "echo '[       OK ] A.a (1 ms)'; echo '[  SKIPPED ] A.b (0 ms)'; exit 77")
add_test(leaks sh -c "echo '[       OK ] B.a (1 ms)'; exit 1")
set_tests_properties(absent partly PROPERTIES SKIP_RETURN_CODE 77)
"""


class Shards(unittest.TestCase):
    SECONDS = {"a": 50, "b": 40, "c": 30, "d": 20, "e": 20, "long": 500}

    def test_every_test_is_in_one_shard(self):
        for count in range(1, 9):
            self.assertCountEqual(sum(shards.split(self.SECONDS, count), []), self.SECONDS)

    def test_only_a_single_test_exceeds_the_limit(self):
        self.assertEqual(shards.fewest(self.SECONDS, 90), [["long"], ["a", "d", "e"], ["b", "c"]])

    def test_recording_moves_no_test_before_the_last_shard(self):
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "durations.txt")
            shards.write_durations(self.SECONDS, file)
            shards.record({"a": 1}, ["1", "2"], file)
            shards.record({"b": 2}, [], file)
            self.assertEqual(shards.read_durations(file), self.SECONDS)
            shards.record({"c": 3}, ["2", "2"], file)
            shards.record({"d": 4}, [], file)
            self.assertEqual(shards.read_durations(file), self.SECONDS | {"a": 1, "b": 2, "c": 3, "d": 4})


class Summary(unittest.TestCase):
    def test_skipped_and_missing_tests_have_not_passed(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "CTestTestfile.cmake").write_text(TESTS)
            junit = pathlib.Path(folder, "results.xml")
            subprocess.run(["ctest", "--test-dir", folder, "--output-junit", junit], capture_output=True)
            lines = summary.summary([(61, "build")], list(summary.read_junit(junit))).splitlines()
        self.assertIn("   1:01  build", lines)
        self.assertEqual(lines[-5:], ["SKIPPED  absent", "SKIPPED  partly: A.b", "FAILED  missing",
                                      "FAILED  leaks", "3 passed, 2 failed, 2 skipped"])


class Stages(unittest.TestCase):
    def outcomes(self, lint_command):
        """Runs one test of each stage."""
        with tempfile.TemporaryDirectory() as folder:
            build = pathlib.Path(folder)
            tests = f"add_test(lint {lint_command})\nadd_test(jvm true)\nadd_test(other false)"
            trees = {catalog.PRESET: tests, "asan": "add_test(unit true)"}
            for tree, text in trees.items():
                (build / tree).mkdir()
                (build / tree / "CTestTestfile.cmake").write_text(text)
            for stage, name in {"checks": "lint", "sanitized": catalog.SANITIZERS, "clusters": "jvm"}.items():
                (build / stage).write_text(name)
            with unittest.mock.patch.object(catalog, "BUILD", build):
                return [(test.name, test.outcome) for test in run.run_tests(build, [])]

    def test_the_cluster_tests_run_last(self):
        self.assertEqual(self.outcomes("true"), [("lint", "passed"), ("unit", "passed"), ("jvm", "passed")])

    def test_no_cluster_starts_after_a_failure(self):
        self.assertEqual(self.outcomes("false"), [("lint", "failed"), ("unit", "passed")])


SLOW = {"integration", "slow"}
CATALOG = [catalog.Test("plan_test", {"unit"}, 1, "tests/unit/plan"),
           catalog.Test("jmx_test", {"unit"}, 1, "tests/unit/jmx"),
           catalog.Test("roll_test", SLOW, 100, "tests/integration"),
           catalog.Test("roll_test.long", SLOW, 2000, "tests/integration"),
           catalog.Test("apply_test", SLOW, 120, "tests/integration"),
           catalog.Test("requests_test", {"unit", "script"}, 5, "tests/unit/jmx"),
           catalog.Test("page_test", SLOW, 150, "tests/integration"),
           catalog.Test("kubernetes.api", {"kubernetes", "slow"}, 200, "tests/k8s")]
AREAS = [(["coordinator/plan"], ["roll_test*", "apply_test"]), (["coordinator/web"], ["page_test"])]


class Changes(unittest.TestCase):
    def selected(self, *files, budget=changes.BUDGET_SECONDS):
        selection = changes.select(CATALOG, files, AREAS, budget)
        return [[test.name for test in tests]
                for tests in (selection.sanitized, selection.slow, selection.left_out)]

    def test_a_directory_selects_its_unit_tests_and_its_rows(self):
        self.assertEqual(self.selected("coordinator/plan/may_stop.cpp"),
                         [["plan_test"], ["roll_test", "apply_test"], ["roll_test.long"]])

    def test_a_changed_test_selects_itself(self):
        self.assertEqual(self.selected("tests/unit/jmx/any.cpp", "tests/integration/apply_test.cpp",
                                       "tests/k8s/api_test.sh"),
                         [["jmx_test"], ["apply_test", "kubernetes.api"], []])

    def test_every_area_gets_a_test_before_one_gets_two(self):
        budget = changes.SANITIZER_BASE_SECONDS + changes.SANITIZER_PROGRAM_SECONDS + 260
        self.assertEqual(self.selected("coordinator/plan/a.cpp", "coordinator/web/a.js", budget=budget)[1],
                         ["roll_test", "page_test"])

    def test_an_unrelated_file_selects_nothing(self):
        self.assertEqual(self.selected("LICENSE"), [[], [], []])


class Tables(unittest.TestCase):
    def test_a_new_directory_and_stale_rows_are_reported(self):
        files = ["coordinator/plan/a.cpp", "coordinator/plan/deep/a.cpp", "coordinator/new/a.cpp",
                 "coordinator/main.cpp"]
        areas = [*AREAS, (["coordinator/*.cpp"], ["roll_test", "gone_test"])]
        self.assertEqual(list(check_tables.area_problems(areas, files, CATALOG)),
                         ["no row has a slow test for coordinator/new; add the directory to a row",
                          "no file matches coordinator/web", "no test matches gone_test"])

    def test_a_need_that_nothing_provides_is_reported(self):
        needs = [(["@kubernetes"], ["kafka-3.8.1", "sunshine"])]
        self.assertEqual(list(check_tables.need_problems(needs, ["kafka-*"], CATALOG)),
                         ["needs.sh does not provide sunshine"])


if __name__ == "__main__":
    unittest.main()
