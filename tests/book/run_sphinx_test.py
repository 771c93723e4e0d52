"""A warning fails every build of the book until it is fixed, not only the first."""

import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[2] / "docs/run-sphinx.sh"
SPHINX = (shutil.which("sphinx-build", path=Path(sys.executable).parent)
          or shutil.which("sphinx-build"))


@unittest.skipUnless(SPHINX, "Sphinx is not installed")
class RunSphinx(unittest.TestCase):
    def test_a_warning_fails_until_it_is_fixed(self):
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "docs").mkdir()
        (root / "docs/conf.py").touch()

        def passes():
            command = ["sh", SCRIPT, SPHINX, "doctrees", "-b", "text", "docs", "out"]
            return subprocess.run(command, cwd=root, capture_output=True).returncode == 0

        (root / "docs/index.rst").write_text("An *unclosed emphasis.\n", encoding="utf-8")
        self.assertFalse(passes())
        self.assertFalse(passes())
        (root / "docs/index.rst").write_text("A *closed* emphasis.\n", encoding="utf-8")
        self.assertTrue(passes())


if __name__ == "__main__":
    unittest.main()
