"""Examines an unsolved exercise: why it failed, and how many of its parts are right."""

import contextlib
import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import builds
import verdict
from checks import Budget, Checker, Failure, checker_for
from comparison import is_starter
from exercise import Exercise
from milestones import goal_of, milestone_share
from program import text_of
from renaming import renamings
from results import Item, Parts, Reason, Result, Status
from sandbox import Sandbox
from toolchain import Recipe

SHEETS = ("read", "break")
# The messages of judged_answers.cpp for an answer that it cannot find, or that has the wrong form.
UNREADABLE = re.compile(r"^This question is missing from your file|^Expected [^']*, but got '"
                        r"|' isn't one of the choices\. ")
BAD_INPUT = 2  # the simulator's exit code


def needs_baseline(exercise: Exercise) -> bool:
    """Whether the exercise has parts that its starter may already pass."""
    return exercise.kind in ("scenario", "build") and not goal_of(exercise)


def share_of(parts: Parts, baseline: int) -> float:
    """The share of the points for unsolved work, if the starter passes `baseline` parts. Work that
    passes every part has failed for another reason, which counts as one more part."""
    if parts.passed <= baseline:
        return 0
    return (parts.passed - baseline) / (max(parts.total, parts.passed + 1) - baseline)


def count_tests(checker: Checker, program: Path) -> Parts:
    """Runs each test alone, because the program stops at its first failure or crash."""
    limits = checker.budget.for_tests()
    names, suite = [], ""
    for line in checker.run([program, "--gtest_list_tests"], limits).done.printed.text.splitlines():
        name = line.partition("#")[0].strip()
        if name.endswith("."):
            suite = name
        elif suite and line.startswith("  "):
            names.append(suite + name)
    runs = (checker.run([program, f"--gtest_filter={name}"], limits).done for name in names)
    return Parts(sum(map(verdict.tests_passed, runs)), len(names), "tests")


def examine_text(checker: Checker, exercise: Exercise, file: Path,
                 feedback: str) -> tuple[Reason, Parts | None]:
    is_sheet = exercise.kind in SHEETS
    if is_sheet or exercise.kind == "scenario":
        # The kind "break" marks no answer until all are given.
        asked = replace(exercise, kind="read") if is_sheet else exercise
        answer = verdict.ask_the_judge(asked, text_of(file), exercise.file, checker.simulate)
        if marks := [one for one in answer["remarks"] if one["kind"] in ("right", "wrong")]:
            is_damaged = any(UNREADABLE.search(line) for one in marks for line in one["under"])
            return (Reason.UNREADABLE if is_damaged else Reason.WRONG,
                    Parts(sum(one["kind"] == "right" for one in marks), len(marks),
                          "answers" if is_sheet else "conditions"))
    # A syntax error and a statement that fails look alike in the feedback.
    if f"{exercise.file}:" in feedback:
        done = checker.simulate([builds.full_program(), "run", "--quiet", file], None)
        if done.code == BAD_INPUT:
            return Reason.UNREADABLE, None
    return Reason.WRONG, None


def conditions_met(checker: Checker, exercise: Exercise, text: str) -> list[bool]:
    """If a statement ends the run, the lines before it still earn their credit. Empty if no part
    of the scenario can be judged."""
    remarks = verdict.ask_the_judge(exercise, text, exercise.file, checker.simulate)["remarks"]
    if met := [one["kind"] == "right" for one in remarks if one["kind"] in ("right", "wrong")]:
        return met
    places = re.findall(rf"(?m)^{re.escape(exercise.file)}:(\d+):",
                        "\n".join(one["says"] for one in remarks))
    if not places:
        return []
    before = "\n".join(text.split("\n")[:int(places[-1]) - 1])
    return conditions_met(checker, exercise, before) if before != text else []


def outcomes(checker: Checker, exercise: Exercise, file: Path) -> set[tuple[bool, ...]]:
    """Which conditions the scenario meets, for each way to rename its servers."""
    variants = renamings(exercise)
    met = conditions_met(checker, replace(exercise, condition=variants.conditions), text_of(file))
    return variants.outcomes(met) if met else set()


def examine(checker: Checker, exercise: Exercise, result: Result, baseline: int | None) -> Result:
    file = checker.workspace / "my" / exercise.name / exercise.file
    program = checker.scratch / "program"
    reason, parts = Reason.WRONG, None
    if not exercise.in_cpp and result.status == Status.FAILED:
        reason, parts = examine_text(checker, exercise, file, result.message)
    elif exercise.kind == "build" and baseline is not None and program.exists():
        parts = count_tests(checker, program)
    result = replace(result, parts=parts, cpu_seconds=result.cpu_seconds + checker.cpu_seconds)
    if is_starter(exercise, file):
        return replace(result, cause=Reason.UNCHANGED)
    share = 0.0
    if baseline is not None and goal_of(exercise):
        if result.status == Status.FAILED and reason == Reason.WRONG:
            share = max((milestone_share(exercise, met)
                         for met in outcomes(checker, exercise, file)), default=0)
    elif baseline is not None and parts:
        if exercise.kind == "scenario" and any(map(all, outcomes(checker, exercise, file))):
            parts = replace(parts, passed=parts.total)
        share = share_of(parts, baseline)
    return replace(result, cause=reason, share=share)


def mark_exercise(workspace: Path, budget: Budget, sandbox: Sandbox, exercise: Exercise,
                  recipe: Recipe | None, item: Item, baseline: int | None) -> Iterator[Result]:
    """`baseline` is the number of parts that the starter passes, or None for no partial credit."""
    with checker_for(workspace, budget, sandbox) as checker:
        result = (checker.cpp_exercise(exercise, recipe) if recipe else
                  checker.text_exercise(exercise))
        if not result.passed:
            with contextlib.suppress(Failure):  # a second run can exceed a limit
                result = examine(checker, exercise, result, baseline)
        yield replace(result, item=item)
