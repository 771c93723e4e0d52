#!/usr/bin/python3
"""The runner with the real CMake, ctest and test frameworks, on the project in sample/."""

import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import skips

HERE = Path(__file__).resolve().parent
CTEST = ["env", "-u", "RAFT_ALL_TESTS", "ctest"]  # a preset may have started this test


def copy_sample(root: Path) -> None:
    shutil.copytree(HERE / "sample", root, dirs_exist_ok=True)
    shutil.copytree(HERE, root / "tests/repository/runner")
    for table in ("areas.toml", "shares.toml"):
        shutil.copy(HERE / "sample" / table, root / "tests/repository/runner")
    shutil.copytree(HERE.parents[2] / ".ci", root / ".ci")


def replace(file: Path, old: str, new: str) -> None:
    file.write_text(file.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")


def built(root: Path) -> list[str]:
    return sorted(file.name.removesuffix("-built") for file in root.glob("build/*-built"))


def started(output: str) -> list[str]:
    return sorted(re.findall(r"Start +\d+: (.*)", output))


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
        for file in self.root.glob("build/*-built"):
            file.unlink()

    def runner(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([sys.executable, "-B", str(HERE / "run_tests.py"), *arguments],
                              cwd=self.root, capture_output=True, encoding="utf-8", check=False)

    def run_area(self, *words: str) -> list[str]:
        """Runs every step, and returns the lines of the report."""
        for step in self.runner("plan", *words).stdout.splitlines():
            self.runner("run", step.split(":")[0], *words)
        return self.runner("report", *words).stdout.strip().splitlines()

    def test_the_default_area_builds_the_products_the_book_and_its_own_programs(self) -> None:
        self.assertEqual(self.run_area(), ["2 passed, 0 failed, 0 skipped"])
        self.assertEqual(built(self.root), ["book", "first", "product"])

    def test_a_folder_builds_and_runs_its_long_tests_only_if_asked(self) -> None:
        self.assertEqual(self.run_area("unit"), ["2 passed, 0 failed, 0 skipped"])
        self.assertEqual(built(self.root), ["first", "second"])
        self.assertEqual(self.run_area("long", "unit"), ["4 passed, 0 failed, 0 skipped"])

    def test_ci_runs_each_test_once_and_builds_only_for_its_share(self) -> None:
        output = subprocess.check_output([self.root / ".ci/run", "slow"], encoding="utf-8")
        self.assertEqual(started(output), ["first", "second", "slow"])
        self.assertEqual(built(self.root), ["book", "first", "linter", "product", "second", "slow"])
        self.assertEqual(output.splitlines()[-1], "5 passed, 0 failed, 0 skipped")

    def test_every_skip_is_named_with_its_reason(self) -> None:
        report = self.run_area("skips")
        unnamed = "  skips.quiet_unittest: run this suite with -v to see the case and the reason"
        self.assertCountEqual(report[1:-2], [
            "  skips.Sample.Skips: cannot mount",
            "  skips.Sample.Never: Disabled",
            "  skips.whole_program (cases.cpp:5): cannot mount",
            "  skips.exit_code: no disk",
            "  skips.tool: no-such-tool is not installed",
            "  absent: CMake did not create this target; ./learn doctor lists missing packages",
            "  skips.placeholder: raftd is not built",
            "  skips.unittest (Sample.test_decorated): tmux isn't installed",
            "  skips.unittest (Sample.test_late): no /dev/full",
            unnamed, unnamed])
        self.assertEqual(report[-1], "1 passed, 0 failed, 11 skipped")
        self.assertEqual(self.runner("report", "skips").returncode, 0)
        self.assertEqual(self.runner("ci-report", "skips").returncode, 1)

    @unittest.skipUnless(shutil.which("node"), "node is not installed")
    def test_skips_inside_a_node_suite_are_named(self) -> None:
        self.assertEqual(self.run_area("node")[1:], [
            "  node.suite (draws): no chromium", "  node.suite (plays): no reason given", "",
            "0 passed, 0 failed, 2 skipped"])

    def test_a_test_that_could_not_start_is_a_failure(self) -> None:
        report = self.run_area("fails")
        self.assertEqual(report[-1], "0 passed, 4 failed, 1 skipped")
        self.assertIn("    error: wrong answer", report)
        self.assertIn("  fails.missing_program (see build/logs/test-fails.log)", report)
        self.assertEqual(self.runner("report", "fails").returncode, 1)

    def test_a_failed_build_and_a_step_that_did_not_run_are_failures(self) -> None:
        self.runner("plan", "package")
        self.assertEqual(self.runner("run", "build-package", "package").returncode, 1)
        report = self.runner("report", "package").stdout
        self.assertIn("error: no", report)
        self.assertIn("0 passed, 2 failed, 0 skipped", report)

    def test_an_area_without_tests_and_a_test_in_an_unknown_area_fail(self) -> None:
        self.assertIn("ctest found no test", "".join(self.run_area("empty")))
        lists = self.root / "unit/CMakeLists.txt"
        replace(lists, "slow long", "slow lung")
        self.addCleanup(self.runner, "run", "build-unit", "unit")  # configures again
        self.addCleanup(replace, lists, "slow lung", "slow long")
        self.assertIn("slow cannot be in the area 'lung'", "".join(self.run_area("default")))

    def ctest(self, *arguments: str) -> str:
        return subprocess.run([*CTEST, *arguments], cwd=self.root, stdout=subprocess.PIPE,
                              encoding="utf-8", check=False).stdout

    def test_discovered_cases_have_labels_and_a_plain_ctest_leaves_them_out(self) -> None:
        self.runner("run", "build-skips", "skips")
        self.assertEqual(started(self.ctest("--preset", "release", "-L", "tsan", "-L", "skips")),
                         ["skips.Sample.Passes"])
        self.assertEqual(started(self.ctest("--test-dir", "build")), ["first"])

    def test_ctest_has_a_default_timeout(self) -> None:
        expected = "Test timeout computed to be: 1800"
        self.assertIn(expected, self.ctest("--test-dir", "build", "-V"))
        presets = self.root / "CMakePresets.json"
        self.addCleanup(presets.write_bytes, presets.read_bytes())
        shutil.copy(HERE.parents[2] / "CMakePresets.json", presets)
        self.assertIn(expected, self.ctest("--preset", "release", "-R", "^first$", "-V"))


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
        done = subprocess.run([*CTEST, *arguments], cwd=self.root,
                              capture_output=True, encoding="utf-8", check=False)
        return done.returncode == 0, started(done.stdout)

    def test_it_builds_and_runs_the_default_area_and_the_preset_has_the_rest(self) -> None:
        self.assertEqual(built(self.root), ["book", "first", "product"])
        self.assertEqual(self.ctest("--test-dir", "build", "-j", "2"), (True, ["first"]))
        self.assertEqual(self.ctest("--preset", "release", "-R", "slow$"), (False, ["slow"]))
        self.cmake("--build", "build", "--target", "slow-program")
        self.assertEqual(self.ctest("--preset", "release", "--rerun-failed"), (True, ["slow"]))


class Output(unittest.TestCase):
    def test_a_skip_is_found_after_megabytes_on_one_line_or_of_blank_lines(self) -> None:
        output = "1:x=1, " * 500_000 + "\n" * 1_000_000 + "a/cases.cpp:5: Skipped\nno disk\n"
        results = list(skips.results_of("long", skips.Outcome.PASSED, output))
        self.assertEqual([(result.name, result.detail) for result in results],
                         [("long (cases.cpp:5)", "no disk")])


if __name__ == "__main__":
    unittest.main(verbosity=2)
