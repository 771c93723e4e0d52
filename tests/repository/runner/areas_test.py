#!/usr/bin/python3
"""What the arguments of `./learn test` select, and the consistency of the real tables."""

import re
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from areas import SHARE, Table, UsageError

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TABLE = Table(HERE)


def selected(*words: str) -> list[str]:
    return [" ".join([each.name, *each.folders]) for each in TABLE.select(words)]


def needs(*words: str) -> set[str]:
    return {need for each in TABLE.select(words) for need in TABLE.needs(each)}


class Arguments(unittest.TestCase):
    def test_each_area_runs_once_and_the_check_of_warnings_last(self) -> None:
        self.assertEqual(selected(), ["default"])
        self.assertEqual(selected("repository", "lint", "raft", "lint"),
                         ["raft raft", "lint", "repository repository"])

    def test_folders_limit_only_the_long_tests_and_the_sanitizers(self) -> None:
        self.assertEqual(selected("long"), ["long"])
        self.assertEqual(selected("long", "raft", "browser"), ["raft raft", "long raft", "browser"])
        self.assertEqual(selected("sanitizers", "raft"), ["raft raft", "asan raft", "tsan raft"])
        self.assertEqual(selected("sanitizers", "web"), ["web web", "asan web"])
        self.assertEqual(selected("--all", "raft"), selected("--all"))

    def test_only_what_the_selection_needs_is_installed(self) -> None:
        self.assertEqual(needs("raft", "analysis", "sim"), {"boost", "openssl"})
        self.assertEqual(needs("raftd"), {"service", "etcd"})
        self.assertNotIn("kubernetes", needs("raftd", "long", "sanitizers"))
        self.assertNotIn("java", needs("exercises", SHARE + "quick"))
        self.assertIn("java", needs("exercises", "long"))

    def test_ci_can_leave_out_the_quick_tests_of_some_folders(self) -> None:
        with mock.patch.dict("os.environ", RAFT_CI_OMIT="plain exercises"):
            options = TABLE.share("quick").ctest_options()
        self.assertEqual(options[-2:], ["-LE", "^(default|plain|exercises)$"])

    def test_each_mistake_has_a_remedy(self) -> None:
        for words, message in ((["raft", "sin"], r"(?s)'sin'\. Did you mean 'sim'.*lint +linters"),
                               (["raft", "changed"], "without other areas"),
                               (["plain", "sanitizers"], "no tests in plain. Name another"),
                               ([SHARE + "3"], "no share '3'. Use one of these: .*simulations")):
            self.assertRaisesRegex(UsageError, message, selected, *words)

    def test_a_misspelled_key_is_named_with_its_file(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "areas.toml").write_text('[kinds.long]\nneed = ["a"]', encoding="utf-8")
            self.assertRaisesRegex(UsageError, r"areas.toml: .*'need'", Table, Path(folder))


class RealTables(unittest.TestCase):
    def test_learn_can_install_every_need(self) -> None:
        learn = (ROOT / "code/tools/learn/test_packages.sh").read_text(encoding="utf-8")
        function = learn.partition("packages_for_need() {")[2].partition("esac")[0]
        known = " ".join(re.findall(r"^ +([a-z |-]+)\)", function, re.MULTILINE))
        self.assertCountEqual(needs("--all"), known.replace("|", "").split())

    def test_each_folder_of_the_tests_has_an_area(self) -> None:
        folders = {file.parent.name.replace("_", "-")
                   for file in ROOT.glob("tests/*/CMakeLists.txt")}
        self.assertEqual(folders, {*TABLE.folders, "bench", "fuzz"})

    def test_the_linters_can_run_in_the_background_after_the_default_area(self) -> None:
        # The linters install themselves.
        self.assertLessEqual(needs("lint"), needs("default") | {"linters"})

    def test_a_share_leaves_the_exclusions_of_its_preset_alone(self) -> None:
        """ctest's -E replaces them."""
        self.assertEqual([name for name, share in TABLE.shares.items()
                          if share.not_tests and share.preset != "release"], [])

    def test_the_shares_cover_every_folder_under_the_sanitizers(self) -> None:
        def cells(*words: str) -> set[tuple[str, str]]:
            return {(kind, folder) for each in TABLE.select(words) if each.preset == "asan"
                    for kind in each.kinds for folder in each.folders}

        self.assertEqual(cells("sanitizers"), cells(*(SHARE + name for name in TABLE.shares)))


if __name__ == "__main__":
    unittest.main()
