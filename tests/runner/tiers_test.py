#!/usr/bin/python3
"""Selection of areas, tests and targets, and the consistency of the real tiers.toml."""

import re
import tempfile
import unittest
from pathlib import Path

import rotation
from tiers import Area, Table, UsageError

HERE = Path(__file__).resolve().parent
TABLE = Table([
    Area("default", "quick", catch_all=True),
    Area("disk", "slow", includes=["wal"], tests=["disk.*"], programs=["disk-*"], targets=["raft"]),
    Area("wal", "slow", tests=["wal.long"]),
    Area("asan", "sanitized", preset="asan", tests=["core.*"], programs=["core-tests"]),
])


def selected(*words: str) -> list[str]:
    return [area.name for area in TABLE.select(words)]


def areas_of(test: str) -> list[str]:
    return [area.name for area in TABLE.in_preset("release") if TABLE.runs(area, test)]


def checks_something(area: Area) -> bool:
    return bool(area.catch_all or area.tests or area.command or area.documents)


class Selection(unittest.TestCase):
    def test_arguments_select_each_area_once(self) -> None:
        self.assertEqual(selected(), ["default"])
        self.assertEqual(selected("wal", "disk", "wal"), ["disk", "wal"])
        self.assertEqual(selected("disk"), ["disk", "wal"])
        self.assertEqual(selected("--all"), ["default", "disk", "wal", "asan"])

    def test_an_unknown_area_is_answered_with_the_list(self) -> None:
        with self.assertRaisesRegex(UsageError, r"(?s)'dsk'\. Did you mean 'disk'.*asan +sanit"):
            selected("wal", "dsk")

    def test_an_unlisted_test_is_in_the_default_tier(self) -> None:
        self.assertEqual(areas_of("wal.long"), ["wal"])
        self.assertEqual(areas_of("wal.long_and_new"), ["default"])

    def test_an_area_takes_nothing_from_another_preset(self) -> None:
        self.assertEqual(areas_of("core.all"), ["default"])
        self.assertFalse(TABLE.is_reserved("release", "core-tests"))

    def test_programs_are_reserved_and_shared_targets_are_not(self) -> None:
        self.assertTrue(TABLE.is_reserved("release", "disk-tests"))
        self.assertFalse(TABLE.is_reserved("release", "raft"))

    def test_an_area_omits_tests_that_its_patterns_match(self) -> None:
        area = Area("wal", "", tests=["wal.*"], omits=["wal.long"])
        self.assertEqual([area.lists("wal.short"), area.lists("wal.long")], [True, False])

    def test_a_catch_all_area_neither_builds_nor_runs_what_it_omits(self) -> None:
        area = Area("all", "", catch_all=True, omits=["wal-tests", "wal.*"])
        table = Table([area])
        tests = ["wal.long", "wal-tests_NOT_BUILT", "disk.full"]
        self.assertEqual([test for test in tests if table.runs(area, test)], ["disk.full"])
        self.assertTrue(table.is_reserved("release", "wal-tests"))
        self.assertFalse(table.is_reserved("release", "disk-tests"))

    def test_a_catch_all_area_shares_the_tests_that_it_lists(self) -> None:
        table = Table([Area("all", "", catch_all=True, tests=["wal.short"]),
                       Area("wal", "", tests=["wal.*"])])
        for test, names in (("wal.short", ["all", "wal"]), ("wal.long", ["wal"]), ("new", ["all"])):
            self.assertEqual([name for name, area in table.areas.items() if table.runs(area, test)],
                             names)

    def test_an_unbuilt_program_belongs_to_the_area_that_builds_it(self) -> None:
        self.assertEqual(areas_of("disk-tests_NOT_BUILT"), ["disk"])
        self.assertEqual(areas_of("core-tests_NOT_BUILT"), ["default"])

    def test_a_pattern_is_stale_only_if_no_unbuilt_program_could_match_it(self) -> None:
        disk = TABLE.areas["disk"]
        self.assertEqual(disk.stale_patterns(["wal.long"]), ["disk.*"])
        self.assertEqual(disk.stale_patterns(["disk.full"]), [])
        self.assertEqual(disk.stale_patterns(["disk-tests_NOT_BUILT"]), [])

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
        learn = (HERE.parents[1] / "code/learn/test_packages.sh").read_text(encoding="utf-8")
        function = learn.partition("packages_for_need() {")[2].partition("esac")[0]
        known = " ".join(re.findall(r"^ +([a-z |-]+)\)", function, re.MULTILINE)).split()
        for area in self.table.select(["--all"]):
            self.assertLessEqual(set(area.needs), set(known), area.name)

    def in_group(self, group: int) -> set[str]:
        names = rotation.ci_areas(self.table, group) + rotation.background_areas(self.table, group)
        return {area.name for area in self.table.select(["default", *names])}

    def test_the_groups_together_run_every_area(self) -> None:
        groups = {rotation.group_of_commit(self.table, f"{commit:x}") for commit in range(100)}
        self.assertEqual(groups, {area.rotation for area in self.table.areas.values()} - {0})
        run = {"pages"}.union(*map(self.in_group, groups))  # `default` contains it
        self.assertEqual([name for name, area in self.table.areas.items()
                          if checks_something(area) and name not in run], [])

    def test_the_default_area_tests_what_the_book_teaches_and_raftd(self) -> None:
        for test in ("plain.programs", "plain.security_quick", "house.quick_start", "election.A.b",
                     "replication.A.b", "safety.A.b", "membership.A.b", "smoke.raftd", "store.A.b",
                     "security.A.b", "compaction.A.b", "clients.A.b", "availability.A.b",
                     "cli.demos", "plain.mine_run", "exercises.1-1-solution",
                     "exercises.2-10-starter"):
            self.assertTrue(self.table.runs(self.table.areas["default"], test), test)

    def test_every_group_builds_every_unit_test_program(self) -> None:
        fixed = [area for area in self.table.in_preset("release") if area.ci]
        built = {program for area in fixed for program in area.programs}
        rotated = {program for area in self.table.in_preset("release") for program in area.programs
                   if program.endswith("-tests")} - built
        self.assertEqual(rotated, {"member-bugs-tests"})  # a search of 500 seeds for each bug

    def test_every_group_runs_the_solutions_and_the_plain_program(self) -> None:
        tests = [f"plain.checkpoints_{chapter}" for chapter in range(2, 6)]
        tests += ["exercises.2-11-solution", "exercises.10-10-solution"]
        for group in range(1, rotation.last_group(self.table) + 1):
            areas = [area for area in self.table.in_preset("release")
                     if area.name in self.in_group(group)]
            for test in (*tests, "plain.simulated", "plain.simulated_service"):
                self.assertTrue(any(self.table.runs(area, test) for area in areas), (group, test))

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

    def test_the_area_for_pages_is_a_part_of_the_default_area(self) -> None:
        pages, default = self.table.areas["pages"], self.table.areas["default"]
        self.assertLessEqual({*pages.tests, *pages.documents}, {*default.tests, *default.documents})

    def test_every_area_checks_something_or_includes_others(self) -> None:
        for area in self.table.areas.values():
            self.assertTrue(checks_something(area) or area.includes, area.name)


if __name__ == "__main__":
    unittest.main()
