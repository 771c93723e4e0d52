#!/usr/bin/python3
"""Quick checks of the Dockerfile, the dev container, and checkouts on Windows and macOS."""

import filecmp
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/portability"))

import container  # noqa: E402
import dockerfile  # noqa: E402
from dockerfile import Instruction, Unsupported  # noqa: E402

DEVCONTAINER = ROOT / ".devcontainer/devcontainer.json"


class InAFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        (self.folder / name).write_text(text, encoding="utf-8")
        return self.folder / name


class Image(InAFolder):
    def test_the_dev_container_uses_the_dockerfile_and_its_user(self):
        config = container.read_devcontainer(DEVCONTAINER)
        self.assertEqual((config.dockerfile, config.context), (ROOT / "Dockerfile", ROOT))
        instructions = dockerfile.parse(config.dockerfile)
        self.assertIn(Instruction("USER", config.user), instructions)
        dockerfile.check_sources(instructions, config.context)

    def test_lines_are_joined_as_docker_joins_them(self):
        text = "\ufeffFROM debian:trixie\r\nRUN a \\\r\n  # why\r\n && b\r\n"
        self.assertEqual(dockerfile.parse(self.write("Dockerfile", text)),
                         [Instruction("FROM", "debian:trixie"), Instruction("RUN", "a  && b")])

    def test_an_unknown_instruction_or_form_is_rejected_with_its_line(self):
        for line in ("ADD a /", "COPY --chown=me a /", "COPY a b /", "COPY a /b", 'RUN ["a"]',
                     "RUN --mount=type=cache a", "RUN cat <<END", "ENV A=$B", "FROM alpine"):
            with self.assertRaisesRegex(Unsupported, "Dockerfile:2: cannot run"):
                dockerfile.parse(self.write("Dockerfile", f"FROM debian:trixie\n{line}\n"))
        for text in ("RUN a", "FROM debian:a\nFROM debian:b", "FROM debian:a\nRUN a \\"):
            with self.assertRaises(Unsupported):
                dockerfile.parse(self.write("Dockerfile", text))

    def test_a_copied_file_must_exist_and_reach_docker(self):
        self.write("learn", "")
        for ignored, source, error in (("*\n!lea", "learn", "Add `!learn`"),
                                       ("*\n!gone", "gone", "does not exist"),
                                       ("learn", "learn", "must have the line")):
            self.write(".dockerignore", ignored)
            with self.assertRaisesRegex(Unsupported, error):
                dockerfile.check_sources([Instruction("COPY", f"{source} /")], self.folder)

    def test_an_unknown_property_of_the_dev_container_is_rejected(self):
        config = {**json.loads(DEVCONTAINER.read_bytes()), "features": {}}
        with self.assertRaisesRegex(Unsupported, "cannot reproduce features"):
            container.read_devcontainer(self.write("devcontainer.json", json.dumps(config)))


def sources():
    """The relative paths of the files and directories, without generated ones."""
    for folder, folders, files in os.walk(ROOT):
        generated = {"node_modules", "__pycache__"}
        if Path(folder) == ROOT:
            generated |= {".git", "build", "my", "libraries"}
        folders[:] = set(folders) - generated
        yield from (os.path.relpath(Path(folder, name), ROOT) for name in folders + files)


class Checkout(InAFolder):
    def test_names_are_valid_and_distinct_on_windows_and_macos(self):
        paths = list(sources())
        self.assertIn("learn", paths)
        self.assertEqual([path for path, n in Counter(map(str.casefold, paths)).items() if n > 1],
                         [])
        for path in paths:
            self.assertNotRegex(path, r'(?i)[<>:"|?*\\]|[ .]$|(^|/)(aux|con|nul|prn)(\.|$)')
            self.assertFalse((ROOT / path).is_symlink(), f"Windows makes {path} a text file")

    @unittest.skipUnless(shutil.which("git"), "git is not installed")
    def test_git_for_windows_changes_no_script_or_fixture(self):
        names = ["learn", "Dockerfile", "diagrams/02-election/first-leader.raft",
                 "tests/fuzz/corpus/http/get", "tests/compat/8a6770fb/format-1/three.backup"]
        self.assertIn(b"\r\n", (ROOT / "tests/fuzz/corpus/http/get").read_bytes())
        for name in (".gitattributes", *names):
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.folder / name)
        for command in (["init"], ["add", "."], ["checkout-index", "--all", "--prefix=copy/"]):
            subprocess.run(["git", "-c", "core.autocrlf=true", *command], cwd=self.folder,
                           env={"PATH": os.environ["PATH"]}, check=True, capture_output=True)
        self.assertEqual(filecmp.cmpfiles(ROOT, self.folder / "copy", names, shallow=False)[0],
                         names)


if __name__ == "__main__":
    unittest.main()
