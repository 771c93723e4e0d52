"""A reader can mix the plain program's files of an earlier release with today's in one folder.

    plain_sources_test.py RELEASE [unittest's options]
"""

import shutil
import subprocess
import sys
import tarfile
import tempfile
import tomllib
import unittest
from collections.abc import Iterator
from pathlib import Path

from raft_program import HERE, ROOT

sys.path.insert(0, str(ROOT / "exercises/tutor"))

from extension import program_files  # noqa: E402

RELEASE = sys.argv.pop(1)
Files = dict[str, bytes]
COMPILER = ["ccache", "g++"] if shutil.which("ccache") else ["g++"]


def contents(folder: Path) -> Files:
    return {name: file.read_bytes() for name, file in program_files(folder).items()}


def main_file(files: Files) -> str:
    return "server.cpp" if "server.cpp" in files else "main.cpp"


class MixedFolder(unittest.TestCase):
    """A file that has not changed since the release is skipped, because other tests compile it."""

    def setUp(self) -> None:
        self.release = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("plain", "my"):
            with tarfile.open(HERE / RELEASE / f"{name}.tar.xz") as archive:
                archive.extractall(self.release)

    def old_and_new(self, version: str) -> tuple[Files, Files]:
        return contents(self.release / "plain" / version), contents(ROOT / "code/plain" / version)

    def compiles(self, files: Files, source: str) -> None:
        with tempfile.TemporaryDirectory() as folder:
            for name, content in files.items():
                Path(folder, name).write_bytes(content)
            done = subprocess.run([*COMPILER, "-std=c++20", "-fsyntax-only", source], cwd=folder,
                                  encoding="utf-8", capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)

    def saved_exercises(self) -> Iterator[tuple[Files, str, str]]:
        """The files, the version and the edited file of one exercise for each editable header."""
        found = {}
        for folder in sorted(file.parent for file in self.release.glob("my/[0-9]*/*/raft.h")):
            path = ROOT / "exercises" / folder.parent.name / folder.name / "exercise.toml"
            exercise = tomllib.loads(path.read_text(encoding="utf-8"))
            found[exercise["extends"], exercise["file"]] = folder
        self.assertEqual(len(found), 14)
        return ((contents(folder), version, file) for (version, file), folder in found.items())

    def test_an_old_program_compiles_with_todays_headers(self) -> None:
        # A client that only forwards to an earlier version's has the same headers too.
        sources = [file for file in sorted(self.release.glob("plain/*/*.cpp"))
                   if program_files(file.parent)[file.name] == file]
        self.assertIn(self.release / "plain/security/client.cpp", sources)
        for source in sources:
            old, new = self.old_and_new(source.parent.name)
            if old[source.name] != new[source.name]:
                with self.subTest(f"{source.parent.name}/{source.name}"):
                    self.compiles(new | {source.name: old[source.name]}, source.name)

    def test_a_saved_header_compiles_with_todays_other_files(self) -> None:
        for saved, version, file in self.saved_exercises():
            old, new = self.old_and_new(version)
            if old[file] != new[file]:
                with self.subTest(f"{version}/{file}"):
                    self.compiles(new | {file: saved[file]}, main_file(new))

    def test_a_saved_folder_compiles_after_a_reset(self) -> None:
        """The tutor replaces the edited file with today's, and adds the files that are missing."""
        for saved, version, file in self.saved_exercises():
            old, new = self.old_and_new(version)
            if old[file] != new[file] and file != "raft.h":  # which needs no other file
                with self.subTest(f"{version}/{file}"):
                    self.compiles(new | saved | {file: new[file]}, main_file(saved))


if __name__ == "__main__":
    unittest.main()
