"""The command line of `./learn grade`."""

import argparse
import itertools
import os
import re
import shlex
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

import command_checks
from battery import Level, all_levels
from checks import LEVEL_SECONDS, Budget
from exercise import Exercise, all_exercises
from limits import FILES_PER_MB, MB
from locations import MY
from own_command import Command
from private_scenarios import Scenario, find_scenarios
from program import LIMITS, OURS
from reports import FORMATS, Report, is_report
from selection import UsageError as UsageError
from selection import select, select_exercises
from system import usable_cores
from weights import exercise_weights

WARNING = """\
With --no-sandbox, students' code runs with your permissions, so it can read or
change your files and the other submissions, and use the network."""

DEFAULTS = Budget()
HELP = f"""\
Usage: ./learn grade FOLDER [OPTION...]

FOLDER is an unpacked download from Canvas, Gradescope or GitHub Classroom, or
has one entry for each student, named after them: a copy of their my/ or
~/raft-exercises directory, a .zip or .tar.gz of it, their Raft's source file,
or a .json file from "Export progress". Every answer is checked again, as the
tutor checks it; progress.txt is ignored.

Sandbox (default: each submission sees only its own files and the toolchain, and
has no network; this needs Linux and bubblewrap 0.8 or later):
  --no-sandbox            Run students' code with your permissions; only for a
                          disposable machine or container

What to grade (default: --exercises all --levels all):
  --main-path             The main path; with --exercises 2-4, only in those
                          chapters
  --exercises LIST        Exercises, ranges or chapters, as in 4a-4c,2.1-2.4,3
  --levels LIST           Own-Raft levels, as in 1-14,16; either list can be all

Private scenarios, run on each student's own Raft (default: none):
  --scenarios PATH        A .raft file or a folder of them; each is checked on
                          the book's Raft, and adds a column but no points
  --scenario-feedback     Explain their failures in the JSON report, which then
                          reveals the scenarios

Points (default: 1 for a solved exercise, and 4 to 8 for a level):
  --partial-credit        Give a share of an exercise's points for its right
                          answers, passed tests or a scenario's progress
  --weights LIST          Points for each exercise: minutes, difficulty (1 to
                          3), or rules, as in difficulty,4a-4c=2.5,debug=0

Own-Raft in another language (default: each student's own_raft.h, raft.py,
raft.js, raft.go or Raft.java):
  --command COMMAND       Shell command that starts a student's program in their
                          my/own-raft, as in "target/release/raft"
  --build COMMAND         Shell command that compiles it there, once for each
                          student, as in "cargo build --release"

Reports (default: grades.csv, or grades-2.csv and so on if that exists):
  -o, --output FILE       Write a .csv, .json or .xml (JUnit) report, replacing
                          the file; repeat the option for several reports
  --format FORMAT         csv, json or junit (default: from FILE's extension)

Limits for each exercise or level:
  -j, --jobs N            Checks to run at once (default: the number of cores)
  --time-limit SECONDS    CPU time (default: as in the tutor, {LIMITS.seconds} for C++,
                          {OURS.seconds} for other exercises, and {LEVEL_SECONDS} for a level);
                          outside C++, {command_checks.LEVEL_SECONDS} for a level, and a value
                          given here also limits the wait for each reply
  --fuzzer-time-limit SECONDS
                          CPU time of level 16 (default: {DEFAULTS.fuzzer_time})
  --wall-time-limit SECONDS
                          Time spent running or sleeping, without the wait for a
                          core (default: 10 times the CPU time limit, and at
                          least 120)
  --memory-limit MB       Total resident memory, and for C++ on Linux also the
                          address space (default: {DEFAULTS.memory // MB}; minimum: 256)
  --disk-limit MB         Total size of a program's or build's files; each MB
                          allows {FILES_PER_MB} files (default: {DEFAULTS.disk // MB}; minimum: 16)
  --process-limit N       Processes and threads of a program or build (default:
                          {DEFAULTS.processes}; minimum: 16)
  --output-limit MB       Output of a student's program (default: {DEFAULTS.output // MB})
  --compile-time-limit SECONDS
                          CPU time of the C++ compiler (default: {DEFAULTS.compile_time})
  --build-time-limit SECONDS
                          Total CPU time of --build, or of building a raft.go
                          or Raft.java (default: {DEFAULTS.build_time})
  --compile-memory-limit MB
                          C++ compiler's address space, or a build's total
                          resident memory (default: {DEFAULTS.compile_memory // MB})

Exit codes: 0 every student has full marks; 1 all were graded, and some lost
points; 2 wrong arguments, an unusable scenario or no sandbox; 4 the grader
itself failed; 130 interrupted. Incomplete results never replace a file: beside
an existing marks.csv, they go to marks.partial.csv."""


@dataclass(frozen=True)
class Options:
    folder: Path
    exercises: list[Exercise]
    levels: list[Level]
    reports: list[Report]
    jobs: int
    budget: Budget
    command: Command | None
    weights: dict[str, float]  # by exercise number
    partial_credit: bool
    scenarios: list[Scenario]
    scenario_feedback: bool
    confined: bool


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise UsageError(message)


def whole_number(text: str, minimum: int = 1) -> int:
    if not re.fullmatch(r"[0-9]{1,7}", text) or int(text) < minimum:
        raise argparse.ArgumentTypeError(
            f"expected a whole number from {minimum} to 9999999, found '{text}'")
    return int(text)


def memory_size(text: str) -> int:
    return whole_number(text, 256) * MB  # with less, correct programs cannot start


def disk_size(text: str) -> int:
    return whole_number(text, 16) * MB


def process_count(text: str) -> int:
    return whole_number(text, 16)


def unused_reports(formats: Sequence[str]) -> list[Report]:
    stems = itertools.chain(["grades"], (f"grades-{number}" for number in itertools.count(2)))
    stem = next(stem for stem in stems
                if not any(os.path.lexists(stem + FORMATS[name].extension) for name in formats))
    return [Report(Path(stem + FORMATS[name].extension), FORMATS[name]) for name in formats]


def choose_reports(files: Sequence[Path], formats: Sequence[str]) -> list[Report]:
    if not files:
        return unused_reports([*dict.fromkeys(formats)] or ["csv"])
    if formats and len(formats) != len(files):
        raise UsageError("give --format once for each --output, or not at all")
    if formats:
        return [Report(file, FORMATS[name]) for file, name in zip(files, formats)]
    by_extension = {format.extension: format for format in FORMATS.values()}
    for file in files:
        if file.suffix.lower() not in by_extension:
            raise UsageError(f"cannot tell the format of {file}; end its name in .csv, .json or "
                             ".xml, or add --format")
    return [Report(file, by_extension[file.suffix.lower()]) for file in files]


def check_folder(folder: Path, exercises: Sequence[Exercise]) -> None:
    if not folder.is_dir():
        remedy = "unpack it first" if folder.is_file() else "give the folder of submissions"
        raise UsageError(f"{folder} is not a folder; {remedy}")
    if not os.access(folder, os.R_OK | os.X_OK):
        raise UsageError(f"cannot read {folder}; check its permissions")
    signs = ("my/progress.txt", "progress.txt", *(exercise.chapter for exercise in exercises))
    if any(os.path.exists(folder / name) for name in signs):
        raise UsageError(f"{folder} is a single submission; give the folder that contains it")


def check_command(option: str, command: str, example: str) -> None:
    """A mistake here would otherwise give the whole class 0."""
    try:
        words = shlex.split(command)
    except ValueError as error:
        raise UsageError(f"{option}: {str(error).lower()}")
    if not words:
        raise UsageError(f'{option} is empty; give one such as "{example}"')
    is_installed_program = re.fullmatch(r"[\w.+-]+|/[\w./+-]+", words[0])
    if is_installed_program and subprocess.run(["/bin/sh", "-c", 'command -v "$0"', words[0]],
                                               capture_output=True).returncode != 0:
        raise UsageError(f"{option}: {words[0]} was not found; install it, or write ./{words[0]} "
                         "for a student's file")


def choose_command(text: str | None, build: str | None, runs_own_raft: bool) -> Command | None:
    if text is None:
        if build is not None:
            raise UsageError("--build also needs the command that starts the program, as in "
                             '--build "rustc -O raft.rs" --command ./raft')
        return None
    if not runs_own_raft:
        raise UsageError("--command applies only to an own Raft; add --levels or --scenarios")
    check_command("--command", text, "python3 raft.py")
    if build is not None:
        check_command("--build", build, "cargo build --release")
    return Command(text, build=build or "")


def check_reports(reports: Sequence[Report], folder: Path) -> None:
    files = [Path(os.path.realpath(report.file)) for report in reports]
    for report, file in zip(reports, files):
        if str(report.file) == "-" or (os.path.lexists(file) and not file.is_file()):
            raise UsageError(f"{report.file} is not a regular file; give a name such as grades.csv")
        if not file.parent.is_dir() or not os.access(file.parent, os.W_OK | os.X_OK):
            raise UsageError(f"cannot write {report.file}; choose a writable folder with --output")
        if files.count(file) > 1:
            raise UsageError(f"{report.file} is given twice; name each report differently")
        in_submission = folder.resolve() in file.parent.parents or (
            folder.resolve() == file.parent and file.exists() and not is_report(file))
        if in_submission or MY.resolve() in file.parents:
            raise UsageError(f"writing {report.file} would change a submission or your my/; choose "
                             "another place with --output")


def parse(arguments: Sequence[str]) -> Options:
    """Raises UsageError."""
    parser = Parser(add_help=False, allow_abbrev=False)
    parser.add_argument("folder", metavar="FOLDER", type=Path)
    parser.add_argument("--exercises", action="append", default=[])
    parser.add_argument("--main-path", action="store_true")
    parser.add_argument("--levels", action="append", default=[])
    parser.add_argument("--scenarios", action="append", default=[], type=Path)
    parser.add_argument("--scenario-feedback", action="store_true")
    parser.add_argument("--no-sandbox", action="store_true")
    parser.add_argument("--partial-credit", action="store_true")
    parser.add_argument("--weights", action="append", default=[])
    parser.add_argument("--command")
    parser.add_argument("--build")
    parser.add_argument("--build-time-limit", type=whole_number, default=DEFAULTS.build_time)
    parser.add_argument("-o", "--output", action="append", default=[], type=Path)
    parser.add_argument("--format", action="append", default=[], choices=FORMATS)
    parser.add_argument("-j", "--jobs", type=whole_number, default=usable_cores())
    parser.add_argument("--time-limit", type=whole_number)
    parser.add_argument("--fuzzer-time-limit", type=whole_number, default=DEFAULTS.fuzzer_time)
    parser.add_argument("--wall-time-limit", type=whole_number)
    parser.add_argument("--memory-limit", type=memory_size, default=DEFAULTS.memory)
    parser.add_argument("--disk-limit", type=disk_size, default=DEFAULTS.disk)
    parser.add_argument("--process-limit", type=process_count, default=DEFAULTS.processes)
    parser.add_argument("--output-limit", type=whole_number, default=DEFAULTS.output // MB)
    parser.add_argument("--compile-time-limit", type=whole_number, default=DEFAULTS.compile_time)
    parser.add_argument("--compile-memory-limit", type=memory_size, default=DEFAULTS.compile_memory)
    given = parser.parse_args(arguments)

    exercises, levels = all_exercises(), all_levels()
    check_folder(given.folder, exercises)
    default = ["all"] if given.main_path or not given.levels else []
    selected = select_exercises(exercises, given.exercises or default, given.main_path)
    if not selected and (given.weights or given.partial_credit):
        raise UsageError("--weights and --partial-credit apply only to exercises; add --exercises "
                         "or --main-path")
    if given.exercises or given.levels or given.main_path:
        chosen = select("--levels", given.levels, [str(level.number) for level in levels])
        levels = [level for level in levels if str(level.number) in chosen]
    scenarios = find_scenarios(given.scenarios, given.folder)
    command = choose_command(given.command, given.build, bool(levels or scenarios))
    reports = choose_reports(given.output, given.format)
    check_reports(reports, given.folder)
    has_json = any(report.format == FORMATS["json"] for report in reports)
    if given.scenario_feedback and not (scenarios and has_json):
        raise UsageError("--scenario-feedback needs --scenarios and a JSON report, as in "
                         "--scenarios exam -o exam.json")
    budget = Budget(time=given.time_limit, fuzzer_time=given.fuzzer_time_limit,
                    compile_time=given.compile_time_limit, wall_time=given.wall_time_limit,
                    memory=given.memory_limit, compile_memory=given.compile_memory_limit,
                    output=given.output_limit * MB, build_time=given.build_time_limit,
                    disk=given.disk_limit, processes=given.process_limit)
    return Options(given.folder, selected, levels, reports, given.jobs, budget, command,
                   exercise_weights(given.weights, exercises), given.partial_credit, scenarios,
                   given.scenario_feedback, not given.no_sandbox)
