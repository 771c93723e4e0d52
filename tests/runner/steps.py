"""The steps of a test area: build its programs, build its documents, run its tests or script."""

import subprocess
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import ctest
import targets
from results import Outcome, Result
from skips import results_of
from tiers import Area, Table, matches

SKIP_EXIT_CODE = 77


@dataclass(frozen=True)
class Step:
    name: str  # also the name of its log and of its results file
    area: Area
    kind: str  # build, document or test; an area stops if its build step fails
    title: str
    run: Callable[[], list[Result]]


def steps_of(table: Table, area: Area) -> Iterator[Step]:
    if area.catch_all or area.targets or area.programs:
        yield Step(f"build-{area.name}", area, "build", f"building ({area.name})",
                   partial(build, table, area))
    for document in area.documents:
        yield Step(f"make-{document}", area, "document", f"making {document}, warnings as errors",
                   partial(make_document, area, document))
    if area.catch_all or area.tests:
        yield Step(f"test-{area.name}", area, "test", f"testing ({area.name})",
                   partial(run_tests, table, area))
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


def no_such_target(area: Area, target: str) -> Result:
    return Result(f"{area.name} ({target})", Outcome.SKIPPED,
                  "CMake did not create this target; ./learn doctor lists missing packages")


def build(table: Table, area: Area) -> list[Result]:
    """Builds what the area runs. A successful build is not a test, so it has no result."""
    def failures(wanted: Sequence[str]) -> list[Result]:
        results = cmake_build(f"building ({area.name})", area.preset, wanted) if wanted else []
        return [result for result in results if result.outcome is Outcome.FAILED]

    if failed := failures(["build.ninja"]):  # an edited CMake file may add or remove targets
        return failed
    existing = targets.named(area.preset)
    patterns = [*area.targets, *area.programs]
    wanted = [target for target in existing
              if matches(target, patterns) and not matches(target, area.omits)]
    absent = [no_such_target(area, pattern) for pattern in patterns
              if not any(matches(target, [pattern]) for target in wanted)]
    if area.catch_all:
        wanted += [path for path in targets.in_all(area.preset)
                   if not table.is_reserved(area.preset, Path(path).name)
                   and Path(path).name != "default-area"]  # its documents have their own steps
    return absent + failures(wanted)


def make_document(area: Area, target: str) -> list[Result]:
    if target not in targets.named(area.preset):
        return [no_such_target(area, target)]
    return cmake_build(target, area.preset, [target])


def run_tests(table: Table, area: Area) -> list[Result]:
    tests = ctest.list_tests(area.preset)
    names = [test.name for test in tests]
    # The catch-all area checks every pattern, because it receives the tests that a stale one lost.
    checked = table.in_preset(area.preset) if area.catch_all else [area]
    results = [Result(f"tiers.toml [{other.name}]", Outcome.FAILED,
                      f"No test matches '{pattern}'. Correct or remove it in "
                      "tests/runner/tiers.toml.")
               for other in checked for pattern in other.stale_patterns(names)]
    if selected := {name for name in names if table.runs(area, name)}:
        results += ctest.run(area.preset, tests, selected)
    return results
