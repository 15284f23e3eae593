#!/usr/bin/env python3
"""Tests of the shard plan, and of the summary and the phases against real runs of CTest."""
import pathlib
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

sys.dont_write_bytecode = True
import run  # noqa: E402
import shards  # noqa: E402
import summary  # noqa: E402

TESTS = r"""
add_test(plain true)
add_test(missing /no/such/program)
add_test(absent sh -c "exit 77")
add_test(partly sh -c "echo '[       OK ] A.a (1 ms)'; echo '[  SKIPPED ] A.b (0 ms)'; exit 77")
add_test(leaks sh -c "echo '[       OK ] B.a (1 ms)'; echo 'EXCUSED 3 records'; exit 1")
set_tests_properties(absent partly PROPERTIES SKIP_RETURN_CODE 77)
"""


class Shards(unittest.TestCase):
    SECONDS = {"a": 50, "b": 40, "c": 30, "d": 20, "e": 20, "long": 500}

    def test_every_test_is_in_one_shard(self):
        for count in range(1, 9):
            self.assertCountEqual(sum(shards.split(self.SECONDS, count), []), self.SECONDS)

    def test_only_a_single_test_exceeds_the_limit(self):
        self.assertEqual(shards.fewest(self.SECONDS, 90), [["long"], ["a", "d", "e"], ["b", "c"]])


class Summary(unittest.TestCase):
    def test_skipped_and_missing_tests_have_not_passed(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "CTestTestfile.cmake").write_text(TESTS)
            junit = pathlib.Path(folder, "results.xml")
            subprocess.run(["ctest", "--test-dir", folder, "--output-junit", junit], capture_output=True)
            lines = summary.summary([(61, "build")], list(summary.read_junit(junit))).splitlines()
        self.assertIn("   1:01  build", lines)
        self.assertTrue(lines[-6].endswith(": 3"), lines[-6])
        self.assertEqual(lines[-5:], ["SKIPPED  absent", "SKIPPED  partly: A.b", "FAILED  missing",
                                      "FAILED  leaks", "3 passed, 2 failed, 2 skipped"])


class Phases(unittest.TestCase):
    def outcomes(self, build_command):
        """Of a run with one test of each kind."""
        with tempfile.TemporaryDirectory() as folder:
            build = pathlib.Path(folder)
            for tree, name in {"release": "jvm", "release/tests": "lint", "asan": "unit"}.items():
                (build / tree).mkdir()
                (build / tree / "CTestTestfile.cmake").write_text(f"add_test({name} true)")
            (build / "asan/build.ninja").write_text(f"rule r\n  command = {build_command}\nbuild x: r\n")
            tests = {"jvm": {"LABELS": ["integration"]}, "lint": {"LABELS": ["lint"]}}
            with unittest.mock.patch.object(run, "BUILD", build):
                results = run.run_tests(tests, [*tests, run.SANITIZERS], [], build)
        return {test.name: test.outcome for test in results}

    def test_every_kind_runs(self):
        self.assertEqual(self.outcomes("true"),
                         dict.fromkeys(["jvm", "lint", "unit", run.SANITIZERS], "passed"))

    def test_a_failed_build_fails_the_run(self):
        self.assertEqual(self.outcomes("false"),
                         {"jvm": "passed", "lint": "passed", run.SANITIZERS: "failed"})


if __name__ == "__main__":
    unittest.main()
