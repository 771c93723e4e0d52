"""`./learn bench library` measures each program and cleans up. No test depends on a speed.

    compare_test.py DIRECTORY_OF_PROGRAMS
"""

import contextlib
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import compare

PROGRAMS = Path(sys.argv.pop(1)).resolve()


class Compare(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def start(self, *options):
        process = self.enterContext(subprocess.Popen(
            [sys.executable, "-B", compare.__file__, "--programs", PROGRAMS,
             "--directory", self.folder, *options],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8"))
        self.addCleanup(process.terminate)
        return process

    def finish(self, process, status):
        output = process.communicate(timeout=600)[0]
        self.assertEqual(process.returncode, status, output)
        self.assertEqual(self.replicas(), [])
        self.assertEqual(list(self.folder.iterdir()), [])
        return output

    def replicas(self):
        found = []
        for file in Path("/proc").glob("[0-9]*/cmdline"):
            with contextlib.suppress(OSError):
                if bytes(self.folder) + b"/" in file.read_bytes():
                    found.append(file.parent.name)
        return found

    def rows(self, *options):
        output = self.finish(self.start("--rounds", "2", "--seconds", "0.05", *options), 0)
        lines = output.removeprefix(compare.HEADING).splitlines()
        rows = [line.replace(",", "").split(maxsplit=5) for line in lines if line]
        for _, rate, ratio, lowest, highest, _ in rows:
            self.assertGreater(float(rate), 0)
            self.assertTrue(float(lowest) <= float(ratio) <= float(highest), output)
        return [(int(row[0]), row[-1]) for row in rows]

    def test_a_short_run_prints_a_row_for_each_load_and_program(self):
        self.assertEqual(self.rows(), [(load, name) for load in (1, 16, 256, 4096)
                                       for name in ("raft::net", "libraft", "floor")])

    def test_another_build_gets_a_row_of_its_own(self):
        other = str(PROGRAMS / "bench-net-replica")
        self.assertEqual(self.rows("--in-flight", "2", "--also", other),
                         [(2, name) for name in (*compare.PROGRAMS, other)])

    def test_the_ratio_is_the_median_of_the_rounds_ratios(self):
        self.assertEqual(compare.format_row(16, "floor", [10, 20, 90], [20, 5, 30]).split(),
                         ["16", "20", "3.00", "0.50", "4.00", "floor"])

    def test_an_interruption_leaves_nothing(self):
        process = self.start("--seconds", "30")
        while len(self.replicas()) < 3 * len(compare.PROGRAMS):
            self.assertIsNone(process.poll())
            time.sleep(0.05)
        time.sleep(0.5)  # until Popen has returned for the last replica
        process.terminate()
        self.finish(process, 143)

    def test_a_replica_that_exits_is_reported_with_its_log(self):
        programs = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in compare.PROGRAMS.values():
            (programs / name).write_text("#!/bin/sh\necho no space left >&2\n", encoding="utf-8")
            (programs / name).chmod(0o755)
        self.assertIn("bench-net-replica exited. Its log ends with:\nno space left",
                      self.finish(self.start("--programs", programs), 1))

    def test_bad_options_are_rejected(self):
        for flag, value in (("--rounds", "0"), ("--seconds", "nan"), ("--in-flight", "-1"),
                            ("--directory", self.folder / "missing"), ("--also", self.folder)):
            self.assertIn(f"error: {flag}", self.finish(self.start(flag, value), 2))


if __name__ == "__main__":
    unittest.main()
