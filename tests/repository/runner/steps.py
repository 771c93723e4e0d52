"""The steps of a test area: build its programs, build its documents, run its tests or script."""

import re
import subprocess
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import ctest
from results import Outcome, Result
from skips import results_of
from tiers import Area

SKIP_EXIT_CODE = 77


@dataclass(frozen=True)
class Step:
    name: str  # also the name of its log and of its results file
    area: Area
    kind: str  # build, document or test; an area stops if its build step fails
    title: str
    run: Callable[[], list[Result]]


def steps_of(area: Area, tested: set[str]) -> Iterator[Step]:
    if area.has_tests or area.targets:
        yield Step(f"build-{area.name}", area, "build", f"building ({area.name})",
                   partial(build, area))
    for document in area.documents:
        yield Step(f"make-{document}", area, "document", f"making {document}, warnings as errors",
                   partial(make_document, area, document))
    if area.has_tests:
        yield Step(f"test-{area.name}", area, "test", f"testing ({area.name})",
                   partial(run_tests, area, tested))
    if area.command:
        yield Step(f"run-{area.name}", area, "test", f"checking ({area.name})",
                   partial(run_command, area.name, area.command))


def run_command(name: str, command: Sequence[str]) -> list[Result]:
    """Runs a command as one test, passing its output on as it arrives."""
    lines = []
    try:
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              encoding="utf-8", errors="replace") as process:
            for line in process.stdout or ():
                print(line, end="", flush=True)
                lines.append(line)
    except OSError as error:
        return [Result(name, Outcome.FAILED, f"Cannot run {command[0]}: {error.strerror}.")]
    outcomes = {0: Outcome.PASSED, SKIP_EXIT_CODE: Outcome.SKIPPED}
    return list(results_of(name, outcomes.get(process.returncode, Outcome.FAILED), "".join(lines)))


def cmake_build(name: str, preset: str, wanted: Sequence[str]) -> list[Result]:
    return run_command(name, ["cmake", "--build", "--preset", preset, "--target", *wanted])


def existing_targets(preset: str) -> list[str]:
    directory = Path("build") if preset == "release" else Path("build", preset)
    listing = subprocess.check_output(["ninja", "-C", directory, "-t", "targets", "all"],
                                      encoding="utf-8")
    return re.findall(r"^([\w.+-]+): \S+$", listing, re.MULTILINE)


def no_such_target(area: Area, target: str) -> Result:
    return Result(f"{area.name} ({target})", Outcome.SKIPPED,
                  "CMake did not create this target; ./learn doctor lists missing packages")


def build(area: Area) -> list[Result]:
    """Builds what the area runs. A successful build is not a test, so it has no result."""
    def failures(wanted: Sequence[str]) -> list[Result]:
        results = cmake_build(f"building ({area.name})", area.preset, wanted) if wanted else []
        return [result for result in results if result.outcome is Outcome.FAILED]

    if failed := failures(["build.ninja"]):  # an edited CMake file may add or remove targets
        return failed
    existing = existing_targets(area.preset)
    wanted = [*area.targets, f"programs-{area.name}"] if area.has_tests else area.targets
    absent = [no_such_target(area, target) for target in wanted if target not in existing]
    return absent + failures([target for target in wanted if target in existing])


def make_document(area: Area, target: str) -> list[Result]:
    if target not in existing_targets(area.preset):
        return [no_such_target(area, target)]
    return cmake_build(target, area.preset, [target])


def run_tests(area: Area, tested: set[str]) -> list[Result]:
    tests = ctest.list_tests(area.preset)
    selected = {test.name for test in tests if area.name in test.labels}
    if not selected:
        return [Result(area.name, Outcome.FAILED, "This area has no test. Register one with "
                       f"AREAS {area.name}, or remove the area from tests/repository/runner/tiers.toml.")]
    selected -= {test.name for test in tests if tested.intersection(test.labels)}
    return ctest.run(area.preset, tests, selected) if selected else []
