"""Test results: how they are stored between steps, and the final report."""

import json
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

FAILURES_SHOWN = 5
LINES_SHOWN = 30
FIRST_ERROR = re.compile(r"error:|ERROR|WARNING:|FAIL|Failure|^\s*not ok")
CONTROL_CHARACTERS = re.compile(r"[\x00-\x08\x0b-\x1f\x7f]")


class Outcome(StrEnum):
    PASSED = "passed"
    FAILED = "failed"
    SKIPPED = "skipped"


@dataclass(frozen=True)
class Result:
    name: str
    outcome: Outcome
    detail: str = ""  # the reason for a skip, or the output of a failure


def save(file: Path, results: Sequence[Result]) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    rows = [[result.name, result.outcome, result.detail] for result in results]
    file.write_text(json.dumps(rows), encoding="utf-8")


def load(file: Path) -> list[Result]:
    rows = json.loads(file.read_text(encoding="utf-8"))
    return [Result(name, Outcome(outcome), detail) for name, outcome, detail in rows]


def excerpt(output: str) -> str:
    """The lines from the first error on, or else the last lines, safe to print on a terminal."""
    lines = CONTROL_CHARACTERS.sub("", output).strip().splitlines()
    first = next((i for i, line in enumerate(lines) if FIRST_ERROR.search(line)), len(lines))
    start = max(0, min(first, len(lines) - LINES_SHOWN))
    return "\n".join(f"    {line[:300]}" for line in lines[start:start + LINES_SHOWN])


def report(by_log: dict[Path, list[Result]], allow_skips: bool) -> tuple[str, bool]:
    """The text that ends a run, with the totals as its last line, and whether the run passed."""
    rows = [(log, result) for log, results in by_log.items() for result in results]
    failed = [(log, result) for log, result in rows if result.outcome is Outcome.FAILED]
    skipped = [result for _, result in rows if result.outcome is Outcome.SKIPPED]
    lines = []
    for _, result in failed[:FAILURES_SHOWN]:
        lines += ["", f"{result.name}:", excerpt(result.detail)]
    if skipped:
        lines += ["", "Skipped:", *(f"  {result.name}: {result.detail}" for result in skipped)]
    if failed:
        lines += ["", "Failed:", *(f"  {result.name} (see {log})" for log, result in failed)]
    if skipped and not allow_skips:
        lines += ["", "This run fails, because CI does not allow skipped tests."]
    counts = Counter(result.outcome for _, result in rows)
    lines += ["", ", ".join(f"{counts[outcome]} {outcome}" for outcome in Outcome)]
    return "\n".join(lines), not failed and (allow_skips or not skipped)
