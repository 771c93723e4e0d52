#!/usr/bin/python3
"""`./learn test changed` with the real tables, in a small temporary clone."""

import contextlib
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import changes
import rotation
from tiers import Table, UsageError

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TABLE, ROWS = Table.load(HERE / "tiers.toml"), changes.load(HERE / "changes.toml")


def git(*arguments: str) -> None:
    subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.invalid",
                    *arguments], check=True, capture_output=True)


def write(*names: str, text: str = "new") -> None:
    for name in names:
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(f"{text} {name}\n", encoding="utf-8")


def commit() -> None:
    git("add", "--all")
    git("commit", "--message", "Change files")


def report(*arguments: str) -> str:
    return changes.report(TABLE, ROWS, arguments)


def included_folders(*headers: str) -> set[str]:
    """The folders of code/ that these headers include, directly or not."""
    found, pending = set(), set(headers)
    while pending:
        found.add(header := pending.pop())
        text = (ROOT / "code" / header).read_text(encoding="utf-8")
        pending |= set(re.findall(r'^#include "(.*)"', text, re.MULTILINE)) - found
    return {header.partition("/")[0] for header in found}


@unittest.skipUnless(shutil.which("git"), "git is not installed")
class Clone(unittest.TestCase):
    def setUp(self) -> None:
        # Inside a Git hook, these variables would point the commands below at the real repository.
        environment = {key: value for key, value in os.environ.items() if key[:4] != "GIT_"}
        self.enterContext(mock.patch.dict(os.environ, environment, clear=True,
                                          GIT_CONFIG_GLOBAL=os.devnull))
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        git("init", "--initial-branch=main")
        write("learn", "edited", "deleted", "moved", "same", text="old")
        Path(".gitignore").write_text("/build/\n", encoding="utf-8")
        commit()
        git("checkout", "-b", "work", "--track", "main")

    def test_every_kind_of_change_counts_before_and_after_it_is_committed(self) -> None:
        write("edited", "new folder/né.h", "build/ignored")
        os.remove("deleted")
        git("mv", "moved", "renamed")
        expected = ["deleted", "edited", "moved", "new folder/né.h", "renamed"]
        self.assertEqual(changes.changed_files(None), expected)
        commit()
        self.assertEqual(changes.changed_files(None), expected)
        self.assertEqual(changes.changed_files("HEAD~"), expected)
        self.assertEqual(report("HEAD"), "No file differs from HEAD, so there is nothing to test.")

    def test_a_readers_work_never_counts(self) -> None:
        write("my/database/raft.h", "my/notes.md", "myself", "code/my/file")
        self.assertEqual(changes.changed_files(None), ["code/my/file", "myself"])
        commit()
        self.assertEqual(changes.files_for_ci(""), ["code/my/file", "myself"])
        self.assertEqual(changes.changed_pages(), [])

    def test_new_commits_of_the_upstream_branch_do_not_count(self) -> None:
        git("checkout", "main")
        write("theirs")
        commit()
        git("checkout", "work")
        self.assertEqual(changes.changed_files(None), [])

    def test_a_page_needs_only_the_checks_of_pages(self) -> None:
        write("chapters/06-cluster/chapter.md", "code/plain/README.md")
        self.assertEqual(report().splitlines()[-1], "Areas: pages")
        commit()
        write("edited", "a page.md")
        os.remove("code/plain/README.md")
        self.assertEqual(changes.changed_pages("HEAD"), ["a page.md"])

    def test_the_areas_of_all_files_run_once_each(self) -> None:
        write("README.md", "unlisted", *(f"code/plain/store/{name}.h" for name in "abcde"))
        self.assertIn("store/c.h\n  and 2 more\n    -> default lint plain-long", report())
        self.assertEqual(report().splitlines()[-1],
                         "Areas: default solutions coding exercises plain-short plain "
                         "plain-processes plain-long chapter-proof chapter-proof-1 "
                         "chapter-proof-2 chapter-proof-3 mine stored-data saved-solutions lint")

    def test_the_files_that_follow_a_change_to_the_plain_raft_add_no_area(self) -> None:
        write("code/plain/election/raft.h")
        areas = report().splitlines()[-1]
        write("chapters/02-election/chapter.md", "diagrams/02-election/split-vote.svg",
              "exercises/02-election/10-two-leaders/solution/raft.h.diff",
              "docs/reference/plain/raft.dox", "tests/tools/verify/edits.toml",
              "tests/book/plain_versions.txt")
        self.assertEqual(report().splitlines()[-1], areas)

    def test_github_runs_every_group_that_the_change_needs_and_ci_run_one_of_them(self) -> None:
        shutil.copytree(HERE, "tests/repository/runner")
        shutil.copytree(ROOT / ".ci", ".ci")
        commit()
        write("tests/raftd/service/patroni_test.py", "tests/repository/headers/new.cpp")
        commit()
        output = subprocess.check_output([".ci/groups"], encoding="utf-8", env={
            "PATH": os.environ["PATH"], "RAFT_CI_BASE": "HEAD~"})
        needed = [TABLE.areas[name].rotation for name in ("patroni", "headers")]
        self.assertCountEqual(json.loads(output.removeprefix("groups=")), needed)
        self.assertIn(rotation.group_of_change(TABLE, ROWS, "HEAD~"), needed)

    def test_a_change_that_needs_no_group_gets_any_one(self) -> None:
        write("README.md")
        commit()
        count = rotation.last_group(TABLE)
        with mock.patch("rotation.current_commit", side_effect=[f"{n:x}" for n in range(count)]):
            chosen = [rotation.groups_of_change(TABLE, ROWS, "") for _ in range(count)]
        self.assertCountEqual(chosen, [[group + 1] for group in range(count)])

    def test_ci_takes_the_last_20_commits_if_it_has_nothing_to_compare_with(self) -> None:
        self.assertEqual(changes.files_for_ci(""), [])
        names = [f"{number:02}" for number in range(22)]
        for name in names:
            write(name)
            commit()
        self.assertEqual(changes.files_for_ci(""), names)
        self.assertEqual(changes.files_for_ci("HEAD~2"), names[-2:])
        for command in (["branch", "--force", "main"], ["checkout", "--detach"]):
            git(*command)
            self.assertEqual(changes.files_for_ci("0" * 40), names[-20:])

    def test_each_mistake_has_a_remedy(self) -> None:
        for word in ("absent", "--all", "", "edited", "HEAD:edited"):
            self.assertRaisesRegex(UsageError, f"'{word}' is not a commit. Name a", report, word)
        self.assertRaisesRegex(UsageError, "at most one commit", report, "HEAD", "unit")
        self.assertRaisesRegex(UsageError, "without other", TABLE.select, ["unit", "changed"])
        git("checkout", "--detach")
        self.assertRaisesRegex(UsageError, "no upstream branch.*changed HEAD", report)
        with mock.patch.dict(os.environ, PATH="absent"):
            self.assertRaisesRegex(UsageError, "not installed. Name the areas", report)
        write("unpacked/learn")
        with contextlib.chdir("unpacked"):
            self.assertRaisesRegex(UsageError, "not a usable Git clone.*Name the areas", report)
        shutil.rmtree(".git")
        self.assertRaisesRegex(UsageError, "not a usable Git clone.*Name the areas", report)


class RealTable(unittest.TestCase):
    def test_each_folder_of_the_code_and_the_tests_is_in_one_row(self) -> None:
        folders = {path.name for top in ("code", "tests") for path in (ROOT / top).iterdir()
                   if path.is_dir() and path.name not in ("__pycache__", "node_modules")}
        self.assertCountEqual([folder for row in ROWS for folder in row.folders], folders)

    def test_the_area_for_pages_refreshes_the_changed_ones_or_else_all(self) -> None:
        with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
            Path("learn").write_text('#!/bin/sh\nprintf "%s," "$@"', encoding="utf-8")
            os.chmod("learn", 0o755)
            for pages, arguments in (("a b.md\nc.md", b"a b.md,c.md,"), ("", b"")):
                printed = subprocess.check_output(TABLE.areas["pages"].command,
                                                  env={**os.environ, "RAFT_CHANGED_PAGES": pages})
                self.assertEqual(printed, b"refresh,--check," + arguments)

    def test_a_file_selects_the_area_that_runs_it(self) -> None:
        for file, area in (("chapters/04-safety/demo.cpp", "mine"),
                           ("code/tools/cli/chapter_of.sh", "mine"), ("code/plain/cluster/ask", "zsh"),
                           ("code/sim/plain_host/steps.h", "pipe-long"),
                           ("exercises/own-raft/starter/raft.go", "go"),
                           ("docs/_refresh/refresh.py", "authoring")):
            self.assertIn(area, changes.areas_of(ROWS, file), file)

    def test_the_protocol_and_storage_select_the_long_simulations(self) -> None:
        """They are whatever the complete node, its server and its messages' encoding consist of."""
        folders = included_folders("raft/availability/available_node.h", "raft/server/server.h",
                                   "raft/wire/datagram.h")
        self.assertLessEqual({"election", "safety", "storage"}, folders)
        for file in (file for folder in folders for file in ROOT.glob(f"code/{folder}/**/*")):
            if file.suffix in (".h", ".cpp"):
                areas = TABLE.select(changes.areas_of(ROWS, file.relative_to(ROOT).as_posix()))
                self.assertLessEqual({"member", "killed", "server", "protocol-asan"},
                                     {area.name for area in areas}, file)

    def test_some_file_selects_each_area_that_ci_runs(self) -> None:
        selected = TABLE.select(["lint", *(area for row in ROWS for area in row.areas)])
        self.assertEqual([area.name for area in TABLE.areas.values()
                          if (area.ci or area.rotation) and area not in selected], [])

    def test_every_path_and_area_exists(self) -> None:
        for row in ROWS:
            self.assertLessEqual(set(row.areas), set(TABLE.areas))
            self.assertEqual([path for path in row.paths if not any(ROOT.glob(path))], [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
