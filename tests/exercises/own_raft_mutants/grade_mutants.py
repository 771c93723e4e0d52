#!/usr/bin/python3
"""Checks that the own-Raft grader fails every mutant of the reference solution.

A mutant must fail a scenario by the level that teaches its rule, or be listed in survivors.toml.
Level 16 doesn't count, because its random runs rarely point to the cause.

Exit status: 0 if so, 1 if a mutant survives unlisted or an entry of the list is stale.
"""

import argparse
import json
import os
import random
import signal
import subprocess
import sys
import tomllib
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
LEVELS = ROOT / "exercises/own-raft/levels"


@dataclass(frozen=True)
class Mutant:
    number: int
    name: str
    level: int
    line: int

    def __str__(self) -> str:
        return f"line {self.line}, level {self.level}, number {self.number}: {self.name}"


@dataclass(frozen=True)
class Failure:
    scenario: str
    report: str


@dataclass(frozen=True)
class Coverage:
    """What the reference does in one scenario, with all its seeds."""

    microseconds: int
    reached: frozenset[int]


def scenarios_of(level: int) -> list[str]:
    paths = sorted(LEVELS.glob(f"{level:02}-*/*.raft"))
    return [path.relative_to(LEVELS).as_posix() for path in paths]


def rules_of(level: int) -> int:
    """The reference is the same up to level 22, and gains a rule in each of the last two."""
    return max(level, 22)


class Grader:
    def __init__(self, program: Path) -> None:
        self.program = program
        self.coverage: dict[tuple[int, int], dict[str, Coverage]] = {}
        self.hints_file = program.with_name("last_failures.json")
        self.hints: dict[str, str] = {}  # the scenario that each mutant failed last time
        if self.hints_file.exists():
            self.hints = json.loads(self.hints_file.read_text(encoding="utf-8"))

    def run(self, number: int, rules: int,
            scenarios: list[str]) -> tuple[list[str], Failure | None]:
        """Returns a line for each scenario that passed, and the first failure."""
        if not scenarios:
            return [], None
        done = subprocess.run([self.program, str(rules), *scenarios], check=False,
                              env={**os.environ, "RAFT_MUTANT": str(number)},
                              capture_output=True, encoding="utf-8", errors="replace")
        passed = done.stdout.splitlines()
        if done.returncode == 0:
            return passed, None
        if done.returncode == 2:
            sys.exit(done.stderr)
        report = "out of CPU time" if done.returncode == -signal.SIGPROF else done.stderr
        return passed, Failure(scenarios[len(passed)], report)

    def measure(self, rules: int, level: int) -> dict[str, Coverage]:
        """Runs the reference on a level, once."""
        if (rules, level) not in self.coverage:
            scenarios = scenarios_of(level)
            lines, failure = self.run(0, rules, scenarios)
            if failure:
                sys.exit(f"The reference itself fails {failure.scenario}:\n{failure.report}")
            rows = ([int(word) for word in line.split()] for line in lines)
            self.coverage[rules, level] = {name: Coverage(row[0], frozenset(row[1:]))
                                           for name, row in zip(scenarios, rows, strict=True)}
        return self.coverage[rules, level]

    def first_failure(self, mutant: Mutant) -> Failure | None:
        """Runs only the scenarios that reach the mutant, the likely and cheap ones first."""
        rules, hint = rules_of(mutant.level), self.hints.get(mutant.name, "")
        levels = sorted(range(1, mutant.level + 1),
                        key=lambda n: (not hint.startswith(f"{n:02}-"), n != mutant.level))
        for level in levels:
            order = sorted((name != hint, coverage.microseconds, name)
                           for name, coverage in self.measure(rules, level).items()
                           if mutant.number in coverage.reached)
            if failure := self.run(mutant.number, rules, [name for _, _, name in order])[1]:
                self.hints[mutant.name] = failure.scenario
                return failure
        return None

    def fails_naively(self, mutant: Mutant) -> bool:
        scenarios = [name for level in range(1, mutant.level + 1) for name in scenarios_of(level)]
        return self.run(mutant.number, rules_of(mutant.level), scenarios)[1] is not None

    def save_hints(self) -> None:
        self.hints_file.write_text(json.dumps(self.hints, indent=1) + "\n", encoding="utf-8")


def read_exceptions() -> tuple[dict[str, str], dict[str, int]]:
    """Returns the kind of each listed survivor, and the mutants that belong to a later level."""
    groups = tomllib.loads((HERE / "survivors.toml").read_text(encoding="utf-8"))
    later = {name: group["level"]
             for group in groups.pop("later_level", []) for name in group["mutants"]}
    kinds = {name: kind.replace("_", " ")
             for kind in groups for group in groups[kind] for name in group["mutants"]}
    return kinds, later


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--program", type=Path,
                        default=ROOT / "build/tests/exercises/own_raft_mutants/own-raft-mutants",
                        help="the built target own-raft-mutants (default: the one in build/)")
    parser.add_argument("--only", metavar="TEXT", default="",
                        help="grade only the mutants whose name contains this text")
    parser.add_argument("--survivors", action="store_true",
                        help="check that the listed survivors also pass the later levels up to 22")
    parser.add_argument("--sample", metavar="N", type=int, help="grade only N random mutants")
    parser.add_argument("--verify", metavar="N", type=int, default=0,
                        help="also run N of them on every scenario in order, and compare")
    parser.add_argument("--seed", type=int, default=1, help="seed for both samples (default: 1)")
    parser.add_argument("--reports", action="store_true", help="print each failure's report")
    parser.add_argument("--jobs", metavar="N", type=int, default=os.cpu_count(),
                        help="mutants to grade at once (default: one per core)")
    return parser.parse_args()


def main() -> int:
    options = parse_arguments()
    catalog = options.program.parent / "generated/mutants.json"
    if not catalog.exists():
        sys.exit(f"{catalog} is missing. Install clang 22 and build the target own-raft-mutants.")
    mutants = [Mutant(**row) for row in json.loads(catalog.read_text(encoding="utf-8"))]
    listed, later = read_exceptions()
    mutants = [replace(mutant, level=later.get(mutant.name, mutant.level)) for mutant in mutants]
    problems = [f"survivors.toml lists a mutant that doesn't exist: {name}"
                for name in sorted({*listed, *later} - {mutant.name for mutant in mutants})]

    chance = random.Random(options.seed)
    if options.survivors:
        mutants = [replace(mutant, level=max(mutant.level, 22))
                   for mutant in mutants if mutant.name in listed]
    mutants = [mutant for mutant in mutants if options.only in mutant.name]
    if not mutants:
        sys.exit(f"No mutant's name contains '{options.only}'. The names are in {catalog}.")
    if options.sample is not None:
        mutants = chance.sample(mutants, min(options.sample, len(mutants)))
    grader = Grader(options.program)
    with ThreadPoolExecutor(options.jobs) as pool:
        failures = dict(zip(mutants, pool.map(grader.first_failure, mutants), strict=True))
    grader.save_hints()

    counts: Counter[str] = Counter()
    for mutant, failure in failures.items():
        counts["failed by their level" if failure else listed.get(mutant.name, "unlisted")] += 1
        if failure and options.reports:
            print(f"==== {mutant}\n{failure.scenario}\n{failure.report}")
        if failure and mutant.name in listed:
            problems.append(f"is in survivors.toml, but fails {failure.scenario}: {mutant}")
        elif not failure and mutant.name not in listed:
            problems.append(f"survives: {mutant}")
    for mutant in chance.sample(mutants, min(options.verify, len(mutants))):
        if grader.fails_naively(mutant) != (failures[mutant] is not None):
            problems.append(f"gets another verdict when no scenario is skipped: {mutant}")

    for problem in problems:
        print(problem)
    totals = ", ".join(f"{count} {kind}" for kind, count in counts.most_common())
    print(f"{len(mutants)} mutants: {totals}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
