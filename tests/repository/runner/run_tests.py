#!/usr/bin/python3
"""The part of `./learn test` that reads tiers.toml. Run it from the root of the repository.

    run_tests.py areas                   list the areas with their descriptions
    run_tests.py changed [COMMIT]        print the changed files, then their areas as the last line
    run_tests.py changed-pages [COMMIT]  print the changed Markdown files that still exist
    run_tests.py ci-group [GROUP]        print the rotation's group: this one, or the change's
    run_tests.py ci-groups               print all of the change's groups, as a JSON list
    run_tests.py ci-areas GROUP          print the areas that CI then runs after the default one
    run_tests.py ci-background GROUP     print the areas that CI runs at the same time as those
    run_tests.py needs AREA...           print what must be installed for these areas
    run_tests.py plan AREA...            forget their old results, and print their steps
    run_tests.py run STEP                run one step and store its results
    run_tests.py skip STEP REASON        store that a step was skipped
    run_tests.py report AREA...          print failures, skips and totals from the stored results
    run_tests.py ci-report AREA...       the same, but a skip fails the run

Exit status: 0 passed, 1 failed, 2 wrong usage.
"""

import json
import os
import sys
from collections.abc import Sequence
from pathlib import Path

import changes
import results
import rotation
from results import Outcome, Result
from steps import Step, steps_of
from tiers import Table, UsageError

TABLE = Path("tests/repository/runner/tiers.toml")
CHANGES = TABLE.with_name("changes.toml")
# `learn` passes the path as seen from the user's directory. Tests must not inherit it.
LOGS = Path(os.environ.pop("RAFT_LOGS", "build/logs"))
# The areas that this run has already tested. A test that is also in one of them is not repeated.
TESTED = set(os.environ.pop("RAFT_TESTED_AREAS", "").split())


def results_file(step: Step) -> Path:
    return LOGS / "results" / f"{step.name}.json"


def steps_for(table: Table, words: Sequence[str]) -> list[Step]:
    return [step for area in table.select(words) for step in steps_of(area, TESTED)]


def plan(steps: Sequence[Step]) -> None:
    for step in steps:
        results_file(step).unlink(missing_ok=True)
        print(step.name, step.area.name, step.area.preset, step.kind, step.title)


def find_step(table: Table, name: str) -> Step:
    step = next((step for step in steps_for(table, ["--all"]) if step.name == name), None)
    if step is None:
        raise UsageError(f"There is no step '{name}'. `run_tests.py plan --all` lists the steps.")
    return step


def skip(step: Step, reason: str) -> None:
    """A build is not a test, so it has no result."""
    found = [] if step.kind == "build" else [Result(step.title, Outcome.SKIPPED, reason)]
    results.save(results_file(step), found)


def run(step: Step) -> bool:
    found = step.run()
    results.save(results_file(step), found)
    return all(result.outcome is not Outcome.FAILED for result in found)


def stored_results(step: Step) -> list[Result]:
    if results_file(step).exists():
        return results.load(results_file(step))
    return [Result(step.title, Outcome.FAILED, "This step did not run, or did not finish.")]


def report(steps: Sequence[Step], allow_skips: bool) -> bool:
    by_log = {LOGS / f"{step.name}.log": stored_results(step) for step in steps}
    text, passed = results.report(by_log, allow_skips)
    print(text)
    return passed


def main(arguments: Sequence[str]) -> bool:
    table = Table.load(TABLE)
    base = os.environ.get("RAFT_CI_BASE", "")
    match arguments:
        case ["areas"]:
            print(table.listing())
        case ["changed", *commit]:
            print(changes.report(table, changes.load(CHANGES), commit))
        case ["changed-pages", *commit] if len(commit) < 2:
            print(*changes.changed_pages(*commit), sep="\n")
        case ["ci-group", number]:
            print(rotation.chosen_group(table, number))
        case ["ci-group"]:
            print(rotation.group_of_change(table, changes.load(CHANGES), base))
        case ["ci-groups"]:
            print(json.dumps(rotation.groups_of_change(table, changes.load(CHANGES), base)))
        case ["ci-areas", number]:
            print(*rotation.ci_areas(table, rotation.chosen_group(table, number)))
        case ["ci-background", number]:
            print(*rotation.background_areas(table, rotation.chosen_group(table, number)))
        case ["needs", *words]:
            print(*sorted({need for area in table.select(words) for need in area.needs}))
        case ["plan", *words]:
            plan(steps_for(table, words))
        case ["run", name]:
            return run(find_step(table, name))
        case ["skip", name, reason]:
            skip(find_step(table, name), reason)
        case ["report" | "ci-report" as command, *words]:
            return report(steps_for(table, words), allow_skips=command == "report")
        case _:
            raise UsageError(__doc__)
    return True


if __name__ == "__main__":
    try:
        sys.exit(0 if main(sys.argv[1:]) else 1)
    except UsageError as mistake:
        print(mistake, file=sys.stderr)
        sys.exit(2)
