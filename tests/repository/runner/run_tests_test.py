#!/usr/bin/python3
"""The runner with the real CMake, ctest and test frameworks, on the project in sample/."""

import json
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import skips

HERE = Path(__file__).resolve().parent


def copy_sample(root: Path) -> None:
    shutil.copytree(HERE / "sample", root, dirs_exist_ok=True)
    shutil.copytree(HERE, root / "tests/repository/runner")
    shutil.copy(HERE / "sample/tiers.toml", root / "tests/repository/runner")
    shutil.copytree(HERE.parents[2] / ".ci", root / ".ci")
    shutil.copytree(HERE.parents[2] / "code/tools/cmake", root / "code/tools/cmake")


def replace(file: Path, old: str, new: str) -> None:
    file.write_text(file.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")


class SampleProject(unittest.TestCase):
    root: Path
    maxDiff = None

    @classmethod
    def setUpClass(cls) -> None:
        cls.root = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.root)
        copy_sample(cls.root)
        subprocess.run(["cmake", "--preset", "release"], cwd=cls.root, check=True,
                       stdout=subprocess.DEVNULL)

    def setUp(self) -> None:
        self.table = Path(shutil.copy(HERE / "sample/tiers.toml", self.root / "tests/repository/runner"))
        self.lists = Path(shutil.copy(HERE / "sample/CMakeLists.txt", self.root))

    def runner(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([sys.executable, "-B", str(HERE / "run_tests.py"), *arguments],
                              cwd=self.root, capture_output=True, encoding="utf-8", check=False)

    def run_area(self, area: str) -> list[str]:
        """Runs every step, and returns the lines of the report."""
        for step in self.runner("plan", area).stdout.splitlines():
            self.runner("run", step.split()[0])
        return self.runner("report", area).stdout.strip().splitlines()

    def test_the_default_tier_builds_and_runs_only_what_names_no_area(self) -> None:
        (self.root / "build/slow-built").unlink(missing_ok=True)
        self.assertEqual(self.run_area("default"), ["2 passed, 0 failed, 0 skipped"])
        self.assertTrue((self.root / "build/quick-built").exists())
        self.assertFalse((self.root / "build/slow-built").exists())
        self.assertEqual(self.run_area("slow"), ["1 passed, 0 failed, 0 skipped"])
        total = self.runner("ci-report", "default", "slow")
        self.assertEqual((total.returncode, total.stdout), (0, "\n3 passed, 0 failed, 0 skipped\n"))

    def test_ci_builds_a_background_area_before_it_runs_its_command(self) -> None:
        (self.root / "build/slow-built").unlink(missing_ok=True)
        run = subprocess.run([self.root / ".ci/run", "1"], stdout=subprocess.PIPE,
                             encoding="utf-8", check=False)
        self.assertEqual((run.returncode, run.stdout.splitlines()[-1]),
                         (0, "4 passed, 0 failed, 0 skipped"), run.stdout)

    def test_ci_runs_a_test_of_two_areas_once(self) -> None:
        replace(self.table, "[slow]", "[slow]\nci = true")
        replace(self.lists, "COMMAND true)", "COMMAND true)\nlabel_test(passes default slow)")
        output = subprocess.check_output([self.root / ".ci/run", "1"], encoding="utf-8")
        self.assertEqual(re.findall(r"Start +\d+: (.*)", output), ["passes", "slow.passes"])

    def test_every_skip_is_named_with_its_reason(self) -> None:
        report = self.run_area("skips")
        unnamed = "  skips.quiet_unittest: run this suite with -v to see the case and the reason"
        self.assertCountEqual(report[1:-2], [
            "  skips.Sample.Skips: cannot mount",
            "  skips.Sample.Never: Disabled",
            "  skips.whole_program (cases.cpp:5): cannot mount",
            "  skips.exit_code: no disk",
            "  skips.regex: no browser here",
            "  skips.placeholder: raftd is not built",
            "  skips.unittest (Sample.test_decorated): tmux isn't installed",
            "  skips.unittest (Sample.test_late): no /dev/full",
            unnamed, unnamed])
        self.assertEqual(report[-1], "1 passed, 0 failed, 10 skipped")

    @unittest.skipUnless(shutil.which("node"), "node is not installed")
    def test_skips_inside_a_node_suite_are_named(self) -> None:
        self.assertEqual(self.run_area("node")[1:], [
            "  node.suite (draws): no chromium", "  node.suite (plays): no reason given", "",
            "0 passed, 0 failed, 2 skipped"])

    def test_a_skip_fails_only_in_ci(self) -> None:
        report = self.run_area("script")
        self.assertIn("  script: fuzz-http is not built", report)
        self.assertIn("script (raftd): CMake did not create this target", report[1])
        self.assertEqual(self.runner("report", "script").returncode, 0)
        strict = self.runner("ci-report", "script")
        self.assertEqual(strict.returncode, 1)
        self.assertTrue(strict.stdout.endswith("\n0 passed, 0 failed, 2 skipped\n"))

    def test_a_test_that_could_not_start_is_a_failure(self) -> None:
        report = self.run_area("fails")
        self.assertEqual(report[-1], "0 passed, 4 failed, 1 skipped")
        self.assertIn("    error: wrong answer", report)
        self.assertIn("  fails.missing_program (see build/logs/test-fails.log)", report)
        self.assertEqual(self.runner("report", "fails").returncode, 1)

    def test_a_failed_build_and_a_step_that_did_not_run_are_failures(self) -> None:
        self.assertEqual(self.run_area("broken")[-1], "1 passed, 1 failed, 0 skipped")
        self.runner("plan", "broken")
        self.assertEqual(self.runner("run", "build-broken").returncode, 1)
        report = self.runner("report", "broken").stdout
        self.assertIn("error: no", report)
        self.assertIn("0 passed, 2 failed, 0 skipped", report)

    def test_an_area_without_tests_and_a_test_in_an_unknown_area_fail(self) -> None:
        replace(self.lists, "slow-built AREAS slow", "slow-built AREAS fails")
        self.assertIn("This area has no test", "".join(self.run_area("slow")))
        replace(self.lists, "AREAS node", "AREAS nod")
        self.assertIn("node.suite cannot be in the area 'nod'", "".join(self.run_area("default")))

    def ctest(self, *arguments: str) -> str:
        return subprocess.run(["ctest", "--test-dir", "build", *arguments], cwd=self.root,
                              stdout=subprocess.PIPE, encoding="utf-8", check=False).stdout

    def labeled(self, label: str) -> list[str]:
        listing = json.loads(self.ctest("-L", label, "--show-only=json-v1"))
        return [test["name"] for test in listing["tests"]]

    def test_ctest_has_the_areas_as_labels_also_for_discovered_cases(self) -> None:
        replace(self.lists, "cases PROPERTIES AREAS skips", 'cases PROPERTIES AREAS "skips;slow"')
        replace(self.lists, "cases skips.)", "cases skips.)\nlabel_cases(cases Passes node)")
        self.runner("run", "build-skips")
        self.assertEqual(self.labeled("default"), ["passes"])
        self.assertIn("skips.Sample.Skips", self.labeled("skips"))
        self.assertIn("skips.Sample.Skips", self.labeled("slow"))
        self.assertEqual(self.labeled("node"), ["skips.Sample.Passes", "node.suite"])

    def test_the_catch_all_takes_the_areas_of_other_presets_except_what_it_omits(self) -> None:
        replace(self.table, "[slow]", 'omits = ["pass*"]\n[slow]\npreset = "asan"')
        self.runner("run", "build-default")
        self.assertEqual(self.labeled("default"), ["slow.passes"])

    def test_ctest_has_a_default_timeout(self) -> None:
        self.assertIn("Test timeout computed to be: 1800", self.ctest("-L", "default", "-V"))


class PlainCMake(unittest.TestCase):
    """The README's line for CMake, with the default generator."""

    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        copy_sample(self.root)
        self.cmake("-B", "build")
        self.cmake("--build", "build", "-j", "2")

    def cmake(self, *arguments: str) -> None:
        subprocess.run(["cmake", *arguments], cwd=self.root, check=True, stdout=subprocess.DEVNULL)

    def ctest(self, *arguments: str) -> tuple[bool, list[str]]:
        """Whether it passed, and the tests that it started."""
        done = subprocess.run(["ctest", "--test-dir", "build", *arguments], cwd=self.root,
                              capture_output=True, encoding="utf-8", check=False)
        return done.returncode == 0, re.findall(r"Start +\d+: (.*)", done.stdout)

    def test_it_builds_and_runs_the_default_area_unless_asked_for_more(self) -> None:
        self.assertCountEqual([file.name for file in self.root.glob("build/*-built")],
                              ["quick-built", "manual-built"])
        for options in (["-j", "2"], ["-E", "slow"], ["-LE", "slow"]):
            self.assertEqual(self.ctest(*options), (True, ["passes"]), options)
        self.cmake("--build", "build", "--target", "slow-program")
        for option in ("-L", "--label-regex", "-R", "--tests-regex"):
            self.assertEqual(self.ctest(option, "slow"), (True, ["slow.passes"]), option)

    def test_the_failed_test_is_rerun_after_either_kind_of_run(self) -> None:
        self.assertEqual(self.ctest("-L", "slow"), (False, ["slow.passes"]))
        self.assertEqual(self.ctest("--rerun-failed"), (False, ["slow.passes"]))
        replace(self.root / "CMakeLists.txt", "add_custom_target(long-tests)",
                "add_custom_target(long-tests)\nlabel_test(fails.with_a_skip default)")
        self.cmake("-B", "build")
        self.assertEqual(self.ctest(), (False, ["passes", "fails.with_a_skip"]))
        self.assertEqual(self.ctest("--rerun-failed"), (False, ["fails.with_a_skip"]))


class Output(unittest.TestCase):
    def test_a_skip_is_found_after_megabytes_on_one_line_or_of_blank_lines(self) -> None:
        output = "1:x=1, " * 500_000 + "\n" * 1_000_000 + "a/cases.cpp:5: Skipped\nno disk\n"
        results = list(skips.results_of("long", skips.Outcome.PASSED, output))
        self.assertEqual([(result.name, result.detail) for result in results],
                         [("long (cases.cpp:5)", "no disk")])


if __name__ == "__main__":
    unittest.main(verbosity=2)
