#!/usr/bin/env python3
"""Tests the build functions of common/scripts/lib.sh with a real ninja, and their progress display."""
import os
import pathlib
import pty
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "common/scripts"
RULES = """
rule run
  command = $words
  description = Building $out
build good: run
  words = touch good
build bad: run
  words = echo "a.cpp:1:2: error: planted" && false
build endless: run
  words = echo $$$$ >pid.new && mv pid.new pid && exec sleep 600
"""


def status_lines(finished, total, seconds):
    return "".join(f"[{step}/{total} {seconds}.250] Building a.o\n" for step in range(finished + 1)).encode()


def progress(seconds_ago):
    return [SCRIPTS / "build_progress", str(int(time.time()) - seconds_ago)]


class Progress(unittest.TestCase):
    def test_a_log_gets_few_lines_with_the_time_left(self):
        shown = subprocess.check_output(progress(60), input=status_lines(100, 100, 60))
        self.assertEqual(shown, b"  20% (20 of 100 steps), about 4 min left\n")

    def test_old_steps_give_no_estimate(self):
        self.assertEqual(subprocess.check_output(progress(300), input=status_lines(50, 100, 60)), b"")

    def test_a_short_build_logs_nothing(self):
        self.assertEqual(subprocess.check_output(progress(0), input=status_lines(100, 100, 0)), b"")

    def test_a_terminal_gets_one_line_that_is_cleared_in_the_end(self):
        reader, terminal = pty.openpty()
        subprocess.run(progress(30), input=status_lines(10, 20, 30), stdout=terminal, check=True)
        os.write(terminal, b"end")
        shown = b""
        while not shown.endswith(b"end"):
            shown += os.read(reader, 4096)
        os.close(reader)
        os.close(terminal)
        self.assertNotIn(b"\n", shown)
        self.assertIn(b"5% (1 of 20 steps), estimating the time left\r", shown)
        self.assertTrue(shown.endswith(b"50% (10 of 20 steps), less than a minute left\r\033[Kend"), shown)


class Build(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(SCRIPTS, self.root / "common/scripts")
        self.tree = self.root / "build/test"
        self.tree.mkdir(parents=True)
        (self.tree / "build.ninja").write_text(RULES)

    def start(self, commands):
        script = f"set -euo pipefail; source common/scripts/lib.sh; {commands}"
        return subprocess.Popen(["bash", "-c", script], cwd=self.root, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def finish(self, script):
        output, _ = script.communicate(timeout=60)
        return script.returncode, output

    def running_step(self):
        deadline = time.monotonic() + 60
        while not (self.tree / "pid").exists():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.01)
        return pathlib.Path("/proc", (self.tree / "pid").read_text().strip())

    def test_a_build_that_passes_prints_no_steps(self):
        self.assertEqual(self.finish(self.start("start_build test good; finish_build")), (0, ""))
        self.assertTrue((self.tree / "good").exists())

    def test_a_failure_prints_the_error_of_the_compiler(self):
        code, output = self.finish(self.start("start_build test bad; phase build finish_build"))
        self.assertEqual(code, 1)
        self.assertIn("\na.cpp:1:2: error: planted\n", output)
        self.assertTrue(output.endswith("failed: build\n"), output)

    def test_a_failed_download_ends_the_build_beside_it(self):
        script = self.start("start_build test endless; until [ -e go ]; do sleep 0.01; done; "
                            "phase download false")
        step = self.running_step()
        (self.root / "go").touch()
        self.assertEqual(self.finish(script), (1, "download ...\nfailed: download\n"))
        self.assertFalse(step.exists())

    def test_a_signal_ends_the_build(self):
        script = self.start("start_build test endless; phase build finish_build")
        self.assertEqual(script.stdout.readline(), "build ...\n")
        step = self.running_step()
        script.send_signal(signal.SIGTERM)
        code, output = self.finish(script)
        self.assertEqual(code, 143)
        self.assertIn("interrupted during: build", output)
        self.assertFalse(step.exists())


if __name__ == "__main__":
    unittest.main()
