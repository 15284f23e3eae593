#!/usr/bin/env python3
"""Shows that the soak test can fail."""

import os
import pathlib
import tempfile
import unittest

import growth


class Growth(unittest.TestCase):
    def test_caches_and_peaks_are_no_leak(self):
        samples = [dict.fromkeys(growth.ALLOWED_RISE, min(i, 10) * 10_000) for i in range(40)]
        samples[-1]["memory_kib"] *= 2
        self.assertEqual(growth.still_growing(samples), [])

    def test_leaks_are_found(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        samples, kept = [], []
        for i in range(20):
            kept.append(b"x" * (1 << 20))
            self.enterContext((folder / f"file-{i}").open("wb")).write(kept[-1])
            samples.append(growth.measure(os.getpid(), folder))
        self.assertEqual(growth.still_growing(samples), ["memory_kib", "descriptors", "files", "file_kib"])

    def test_a_log_must_rotate(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("events.log", "kafka.log", "kafka.log.4", "kafka.log.9"):
            (folder / name).touch()
        os.truncate(folder / "events.log", 30 << 20)
        found = {path.name for path in growth.unbounded_logs(folder)}
        self.assertEqual(found, {"events.log", "kafka.log.9"})


if __name__ == "__main__":
    unittest.main()
