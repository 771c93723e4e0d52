#!/usr/bin/python3
"""Measures how many typing slips the chapter tests catch, each in the chapter where it is typed.

A chapter is compiled once with all of its slips, and an environment variable switches one on.
"""

import argparse
import hashlib
import json
import re
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from mutants import CHAPTERS, DELETED_RULE, ROOT, Case, Files, finished
from proof import OPTIONS, Judge
from slips import KINDS, Slip, body_start, slips_of

SWITCH = f"""#pragma once
#include <cstdlib>
inline const int active_slip = std::atoi(std::getenv("{DELETED_RULE}"));
"""
INVALID, UNTESTED, SURVIVED = "does not compile", "compiles", "survived"


def switchable(original: str, slips: dict[int, Slip]) -> str:
    """A function or variable with a branch for each slip. An error in one names the slip."""
    is_function = next(iter(slips.values())).is_function
    start = body_start(original, is_function)
    if not is_function:
        values = "".join(f"active_slip == {number} ? {slip.text[start:].partition(';')[0]} : "
                         for number, slip in slips.items())
        return original[:start] + values + original[start:]
    bodies = "".join(f'\n#line 1 "slip-{number}"\nif (active_slip == {number}) {slip.text[start:]}'
                     "\nelse" for number, slip in slips.items())
    return f'{original[:start]}{{{bodies}\n#line 1 "original"\n{original[start:]}\n}}'


def program_with(slips: list[Slip]) -> Files:
    """The slips are from one chapter, and get numbers from 1."""
    files = finished(slips[0].chapter) | {"slip.h": SWITCH}
    for file in {slip.file for slip in slips}:
        lines = files[file].splitlines()
        here = {number: slip for number, slip in enumerate(slips, 1) if slip.file == file}
        for span in sorted({slip.span for slip in here.values()}, key=lambda span: -span.start):
            inside = {number: slip for number, slip in here.items() if slip.span == span}
            lines[span.start:span.stop] = [switchable("\n".join(lines[i] for i in span), inside)]
        files[file] = "\n".join(['#include "slip.h"', *lines, ""])
    return files


def by_chapter(slips: list[Slip]) -> Iterator[list[Slip]]:
    for chapter in sorted({slip.chapter for slip in slips}):
        yield [slip for slip in slips if slip.chapter == chapter]


def digest(text: str) -> bytes:
    return hashlib.sha256(text.encode()).digest()


class Experiment:
    """Saves each slip's outcome in a file, so that an interrupted run can resume."""

    def __init__(self, judge: Judge, file: Path) -> None:
        self.judge, self.file = judge, file
        self.outcomes: dict[str, str] = json.loads(file.read_bytes()) if file.exists() else {}
        self.lock = threading.Lock()

    def record(self, outcomes: dict[str, str]) -> None:
        with self.lock:
            self.outcomes |= outcomes
            self.file.write_text(json.dumps(self.outcomes, indent=1), encoding="utf-8")

    def find_invalid(self, slips: list[Slip]) -> None:
        files = program_with(slips)
        sources = {slip.file for slip in slips if slip.file.endswith(".cpp")}
        sources.add("server.cpp" if "server.cpp" in files else "main.cpp")
        with tempfile.TemporaryDirectory() as folder:
            for name, text in files.items():
                Path(folder, name).write_text(text, encoding="utf-8")
            errors = subprocess.run(
                [self.judge.compiler, *OPTIONS, "-include", self.judge.headers, "-fsyntax-only",
                 "-w", "-ferror-limit=0", "-fno-spell-checking", *sources],
                cwd=folder, capture_output=True, encoding="utf-8").stderr
        invalid = re.findall(r"(?m)^slip-(\d+):.*(?:error: |requested here)", errors)
        self.record({slip.label: INVALID if str(number) in invalid else UNTESTED
                     for number, slip in enumerate(slips, 1)})

    def sample(self, slips: list[Slip], size: int) -> list[Slip]:
        """The first `size` slips of each kind that compile."""
        def first(count: int) -> list[Slip]:
            valid = [slip for slip in slips if self.outcomes.get(slip.label) != INVALID]
            return [slip for kind in KINDS
                    for slip in [each for each in valid if each.kind == kind][:count]]

        while any(slip.label not in self.outcomes for slip in first(size)):
            unknown = [slip for slip in first(5 * size) if slip.label not in self.outcomes]
            for group in by_chapter(unknown):
                self.find_invalid(group)
        return first(size)

    def test(self, slips: list[Slip]) -> None:
        files, chapter = program_with(slips), slips[0].chapter
        if complaint := self.judge.complaint(Case("slip", chapter, "none", files.copy, "0")):
            sys.exit(f"Chapter {chapter} fails without a slip: {complaint}")
        for number, slip in enumerate(slips, 1):
            case = Case("slip", chapter, slip.change, files.copy, str(number))
            outcome = self.judge.complaint(case).partition("\n")[0] or SURVIVED
            self.record({slip.label: outcome})
            print(f"{slip.label}\n    {outcome}", flush=True)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("results", type=Path, help="the JSON file to write, or to resume from")
    parser.add_argument("--sample", type=int, default=38, metavar="N",
                        help="the number of slips of each of the four kinds (default: 38)")
    parser.add_argument("--seed", type=int, default=1, help="seed for the sample (default: 1)")
    parser.add_argument("--held-out", action="store_true",
                        help="draw from the third of the slips that is reserved for measuring")
    parser.add_argument("--only", default="", metavar="REGEX",
                        help="run only the sample's slips whose label matches")
    parser.add_argument("--retry", action="store_true", help="run the survivors again")
    parser.add_argument("--jobs", type=int, default=1, metavar="N",
                        help="the number of chapters to test at once (default: 1)")
    options = parser.parse_args()
    if min(options.sample, options.jobs) < 1:
        parser.error("--sample and --jobs must be at least 1")
    return options


def main() -> None:
    options = read_options()
    slips = [slip for chapter in CHAPTERS for slip in slips_of(chapter)
             if (digest(slip.label)[0] % 3 == 0) == options.held_out]
    slips.sort(key=lambda slip: digest(f"{options.seed} {slip.label}"))
    wanted = (UNTESTED, SURVIVED) if options.retry else (UNTESTED,)
    with tempfile.TemporaryDirectory() as directory:
        judge = Judge(Path(directory), str(ROOT / "code/tools/cmake/clang++"))
        experiment = Experiment(judge, options.results)
        slips = [slip for slip in experiment.sample(slips, options.sample)
                 if re.search(options.only, slip.label)]
        waiting = [slip for slip in slips if experiment.outcomes[slip.label] in wanted]
        with ThreadPoolExecutor(options.jobs) as pool:
            list(pool.map(experiment.test, by_chapter(waiting)))
    survivors = [slip.label for group in by_chapter(slips) for slip in group
                 if experiment.outcomes[slip.label] == SURVIVED]
    print(f"\n{len(survivors)} of {len(slips)} slips survived:", *survivors, sep="\n")


if __name__ == "__main__":
    main()
