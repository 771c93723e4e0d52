#!/usr/bin/python3
"""A checkout in a folder whose name has a meaning in a shell or in a glob pattern."""

import json
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
ROOMS = ("code", "chapters", "docs", "examples", "exercises", "tests")


def copy_checkout(root):
    root.mkdir()
    shutil.copy(ROOT / "CMakeLists.txt", root)
    for room in ROOMS:
        shutil.copytree(ROOT / room, root / room, ignore=shutil.ignore_patterns("node_modules"))


class OddFolder(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.top = Path(cls.enterClassContext(tempfile.TemporaryDirectory())).resolve()
        cls.root = cls.top / "it's (my) raft & co? * [fall]"
        copy_checkout(cls.root)

    def done(self, *command):
        run = subprocess.run(command, cwd=self.root, stdout=subprocess.PIPE, encoding="utf-8",
                             stderr=subprocess.STDOUT, timeout=600)
        self.assertEqual(run.returncode, 0, run.stdout)
        return run.stdout

    def test_the_player_is_bundled(self):
        said = self.done("cmake", "-S", ".", "-B", "build", "-G", "Ninja")
        if "esbuild is missing" in said:
            self.skipTest("there is no esbuild here to bundle the player with")
        made = "code/web/player/player_template.cpp"
        self.done("ninja", "-C", "build", made)
        self.assertIn("std::string_view", (self.root / "build" / made).read_text(encoding="utf-8"))

    def test_the_build_has_the_same_files_as_in_a_plain_folder(self):
        def compiled(root):
            self.done("cmake", "-S", root, "-B", root / "build", "-G", "Ninja")
            commands = json.loads((root / "build/compile_commands.json").read_bytes())
            return sorted(Path(command["file"]).relative_to(root) for command in commands)

        def globbed(root):
            script = (root / "build/CMakeFiles/VerifyGlobs.cmake").read_text(encoding="utf-8")
            return sorted(re.findall(f'^  "{re.escape(str(root))}/(.*)"$', script, re.MULTILINE))

        plain = self.top / "plain"
        copy_checkout(plain)
        self.assertEqual(compiled(self.root), compiled(plain))
        self.assertEqual(globbed(self.root), globbed(plain))
        self.assertIn("code/web/drawing/drawing.css", globbed(plain))  # a pattern with ".."

    def test_every_glob_escapes_its_directory(self):
        for pattern in ("CMakeLists.txt", "*.cmake", "*.cmake.in"):
            for file in self.root.rglob(pattern):
                if file.name != "glob.cmake" and file.relative_to(self.root).parts[0] != "build":
                    self.assertNotRegex(file.read_text(encoding="utf-8"),
                                        r"file\(GLOB(?!.*escaped)", f"Use raft_glob() in {file}.")

    def test_the_headers_are_read_into_such_a_folder(self):
        if not shutil.which("doxygen"):
            self.skipTest("there is no doxygen here")
        book = self.root / "build/book"
        book.mkdir(parents=True, exist_ok=True)
        self.done("env", f"RAFT_BOOK={book}", "doxygen", "docs/Doxyfile")
        self.assertTrue((book / "doxygen/xml/index.xml").exists())

    def test_every_command_of_our_own_is_verbatim(self):
        for file in [ROOT / "CMakeLists.txt", *(f for room in ROOMS
                                                for f in (ROOT / room).rglob("CMakeLists.txt"))]:
            text = re.sub(r"#.*", "", file.read_text(encoding="utf-8"))
            for match in re.finditer(r"add_custom_(?:command|target)\(([^()]|\([^()]*\))*\)", text):
                if "COMMAND" in match[0].partition("\n")[2]:
                    self.assertIn("VERBATIM", match[0], f"{file}: {match[0][:80]}")


if __name__ == "__main__":
    unittest.main()
