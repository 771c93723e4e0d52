#!/usr/bin/python3
"""Selection of areas, and the consistency of the real tiers.toml."""

import re
import tempfile
import unittest
from pathlib import Path

import rotation
from tiers import Area, Table, UsageError

HERE = Path(__file__).resolve().parent
TABLE = Table([
    Area("default", "quick", catch_all=True),
    Area("disk", "slow", includes=["wal"], targets=["raft"]),
    Area("wal", "slow"),
    Area("asan", "sanitized", preset="asan"),
])


def selected(*words: str) -> list[str]:
    return [area.name for area in TABLE.select(words)]


def checks_something(area: Area) -> bool:
    return bool(area.has_tests or area.command or area.documents)


class Selection(unittest.TestCase):
    def test_arguments_select_each_area_once(self) -> None:
        self.assertEqual(selected(), ["default"])
        self.assertEqual(selected("wal", "disk", "wal"), ["disk", "wal"])
        self.assertEqual(selected("disk"), ["disk", "wal"])
        self.assertEqual(selected("--all"), ["default", "disk", "wal", "asan"])

    def test_an_unknown_area_is_answered_with_the_list(self) -> None:
        with self.assertRaisesRegex(UsageError, r"(?s)'dsk'\. Did you mean 'disk'.*asan +sanit"):
            selected("wal", "dsk")

    def test_a_misspelled_key_is_named_with_its_area(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "tiers.toml")
            file.write_text('[disk]\ndescription = "slow"\ntest = ["a"]\n', encoding="utf-8")
            with self.assertRaisesRegex(UsageError, r"tiers.toml: \[disk\].*'test'"):
                Table.load(file)


class Rotation(unittest.TestCase):
    table = Table([Area("default", ""), Area("lint", "", ci=True), Area("disk", "", rotation=1),
                   Area("asan", "", rotation=2), Area("wal", "", rotation=1)])

    def test_a_group_runs_beside_the_areas_of_every_commit(self) -> None:
        self.assertEqual(rotation.ci_areas(self.table, 1), ["lint", "disk", "wal"])
        self.assertEqual(rotation.ci_areas(self.table, 2), ["lint", "asan"])

    def test_a_background_area_runs_once_and_only_with_its_group(self) -> None:
        table = Table([Area("lint", "", ci=True, background=True), Area("disk", "", rotation=1),
                       Area("macos", "", rotation=2, background=True)])
        self.assertEqual(rotation.background_areas(table, 1), ["lint"])
        self.assertEqual(rotation.background_areas(table, 2), ["lint", "macos"])
        self.assertEqual(rotation.ci_areas(table, 2), [])

    def test_an_unknown_group_is_rejected(self) -> None:
        self.assertEqual(rotation.chosen_group(self.table, "2"), 2)
        for word in ("0", "3", "asan", ""):
            with self.assertRaisesRegex(UsageError, "from 1 to 2"):
                rotation.chosen_group(self.table, word)


class RealTable(unittest.TestCase):
    table = Table.load(HERE / "tiers.toml")

    def test_learn_can_install_every_need(self) -> None:
        learn = (HERE.parents[2] / "code/tools/learn/test_packages.sh").read_text(encoding="utf-8")
        function = learn.partition("packages_for_need() {")[2].partition("esac")[0]
        known = " ".join(re.findall(r"^ +([a-z |-]+)\)", function, re.MULTILINE)).split()
        for area in self.table.select(["--all"]):
            self.assertLessEqual(set(area.needs), set(known), area.name)

    def in_group(self, group: int) -> set[str]:
        names = rotation.ci_areas(self.table, group) + rotation.background_areas(self.table, group)
        return {area.name for area in self.table.select(["default", *names])}

    def test_the_groups_together_run_every_area(self) -> None:
        groups = set(range(1, rotation.last_group(self.table) + 1))
        self.assertEqual(groups, {area.rotation for area in self.table.areas.values()} - {0})
        run = {"pages"}.union(*map(self.in_group, groups))  # `default` contains it
        self.assertEqual([name for name, area in self.table.areas.items()
                          if checks_something(area) and name not in run], [])

    def test_asan_selects_both_the_libraries_and_raftd(self) -> None:
        self.assertLessEqual({"sanitizers", "protocol-asan", "other-asan", "service-asan"},
                             {area.name for area in self.table.select(["asan"])})

    def test_a_background_area_is_one_command_that_can_follow_the_default_area(self) -> None:
        # The linters install themselves, and the need `service` includes OpenSSL.
        installed = {*self.table.areas["default"].needs, "linters", "openssl"}
        for name, area in self.table.areas.items():
            if not area.background:
                continue
            self.assertEqual(area, Area(name, area.description, ci=area.ci, rotation=area.rotation,
                                        background=True, needs=area.needs, targets=area.targets,
                                        command=area.command))
            self.assertLessEqual(set(area.needs), installed, name)
            # The default area builds this library for raftd.
            self.assertLessEqual(set(area.targets), {"raft-protocol"}, name)

    def test_every_area_checks_something_or_includes_others(self) -> None:
        for area in self.table.areas.values():
            self.assertTrue(checks_something(area) or area.includes, area.name)


if __name__ == "__main__":
    unittest.main()
