"""A warning must not fail the compilation, and must fail the check afterwards."""

import json
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
COMPILER = sys.argv.pop(1)


class RecordedWarnings(unittest.TestCase):
    def setUp(self):
        self.build = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def compile(self, source):
        (self.build / "a.cpp").write_text(source, encoding="utf-8")
        command = [COMPILER, "-Wall", "-o", "a b.o", "-c", "a.cpp"]
        entry = {"directory": str(self.build), "command": shlex.join(command)}
        (self.build / "compile_commands.json").write_text(json.dumps([entry]), encoding="utf-8")
        return subprocess.run(["sh", HERE / "record-warnings.sh", *command], cwd=self.build,
                              capture_output=True, encoding="utf-8", check=False)

    def check(self):
        return subprocess.run([sys.executable, HERE / "check_warnings.py", self.build],
                              capture_output=True, encoding="utf-8", check=False)

    def test_a_warning_fails_the_check_until_it_is_fixed(self):
        compiled = self.compile("void f() { int unused; }")
        self.assertEqual(compiled.returncode, 0)
        self.assertIn("-Wunused-variable", compiled.stderr)
        checked = self.check()
        self.assertEqual(checked.returncode, 1)
        self.assertIn("-Wunused-variable", checked.stdout)
        self.compile("void f() {}")
        self.assertEqual(self.check().returncode, 0)

    def test_an_error_fails_the_compilation(self):
        self.assertNotEqual(self.compile("not C++").returncode, 0)

    def test_an_empty_build_does_not_pass(self):
        self.assertEqual(self.check().returncode, 1)


if __name__ == "__main__":
    unittest.main()
