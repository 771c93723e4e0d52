#!/usr/bin/python3
"""./learn copy, and the checks that --mine makes before it compiles anything."""

import os
import re
import shutil
import subprocess
import unittest

from reader_folder import ROOT, ReaderTest


class Copy(ReaderTest):
    def contents(self):
        return {path.name: path.read_bytes() for path in self.folder.iterdir()}

    def test_each_copy_is_whole_and_is_recognized(self):
        for chapter in range(2, 15):
            with self.subTest(chapter=chapter):
                self.copy(chapter)
                files = self.contents()
                for name in re.findall(rb'#include "(.*)"', b"".join(files.values())):
                    self.assertIn(name.decode(), files)
                self.assertEqual(os.access(self.folder / "ask", os.X_OK), 6 <= chapter <= 13)
                self.assertEqual(os.access(self.folder / "certify", os.X_OK), chapter in (12, 13))
                found = subprocess.check_output(
                    [ROOT / "code/tools/cli/chapter_of.sh", self.folder])
                self.assertEqual(int(found), 4 if chapter == 14 else chapter)

    def test_one_changed_file_stops_the_whole_copy(self):
        self.copy(6)
        self.edit("struct Store {", "struct Store {  // mine", "store.h")
        (self.folder / "raft.h").unlink()
        before = self.contents()
        self.assertIn("store.h", self.learn("copy", "6", self.folder, status=1))
        self.assertEqual(self.contents(), before)

    def test_a_second_copy_adds_only_what_is_missing(self):
        self.copy(4)
        (self.folder / "notes.txt").write_bytes(b"mine")
        before = self.contents()
        (self.folder / "main.cpp").unlink()
        self.learn("copy", "4", self.folder)
        self.assertEqual(self.contents(), before)

    def test_it_does_not_write_through_a_link(self):
        self.folder.mkdir()
        (self.folder / "raft.h").symlink_to(self.home / "elsewhere")
        self.learn("copy", "2", self.folder, status=1)
        self.assertFalse((self.home / "elsewhere").exists())

    def test_the_default_folders(self):
        for part in ("code/tools/cli", "code/plain"):
            shutil.copytree(ROOT / part, self.home / part)
        shutil.copy(ROOT / "code/chapter_versions.txt", self.home / "code")
        environment = os.environ | {"RAFT_EXERCISES_DIR": str(self.home / "installed")}
        for chapter, made in ((2, "installed/database"), (13, "my/database"), (14, "my/fuzzer")):
            subprocess.check_output([self.home / "code/tools/cli/copy.sh", str(chapter)],
                                    env=environment)
            self.assertTrue((self.home / made / "raft.h").is_file())
            (self.home / "learn").touch()  # from here on, it is a checkout

    def test_bad_arguments(self):
        for arguments in ([], ["1"], ["15"], ["four"], ["4", ""], ["4", "-f"], ["4", "a", "b"]):
            self.assertIn("Usage:", self.learn("copy", *arguments, status=2))
        self.assertEqual(list(self.home.iterdir()), [])


class BeforeCompiling(ReaderTest):
    def test_no_folder(self):
        self.assertIn("there is no nowhere/raft.h", self.learn("shell", "--mine=nowhere", status=2))

    def test_a_folder_after_a_space(self):
        self.copy(4)
        self.assertIn("write --mine=", self.learn("shell", "--mine", self.folder, status=2))

    def test_an_unfinished_chapter(self):
        self.copy(4)
        self.edit("  PersistentState persistent_state()", "  // later: persistent_state()")
        report = self.learn("demo", "4", "--mine", cwd=self.folder, status=2)
        self.assertRegex(report, "Chapter 4 is unfinished.*'persistent_state'")
        self.assertIn("verify 4", report)

    def test_other_demos_and_commands_decline(self):
        self.copy(13)
        for demo in ("1", "11", "14", "all"):
            report = self.learn("demo", demo, "--mine", cwd=self.folder, status=2)
            self.assertIn("demos 2 to 10", report)
        self.assertIn("has no --mine", self.learn("matrix", "--mine", status=2))


if __name__ == "__main__":
    unittest.main()
