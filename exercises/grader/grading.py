"""One run of `./learn grade`: unpack, build, check, and write the reports."""

import contextlib
import shutil
import signal
import tempfile
import textwrap
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path, PurePosixPath
from types import FrameType

import probes
import toolchain
from battery import Level
from checks import check_own_raft
from command_builds import GO_STARTER, warm_go_cache
from command_checks import check_command, main_file
from comparison import is_books_code, is_books_raft
from confinement import Sandboxes
from console import Progress, counted, log, summary
from escaping import multiline, one_line
from exercise import BadExercise, all_exercises
from file_names import CANVAS, listing
from languages import FOLDER, OWN_RAFT
from options import HELP, WARNING, Options, UsageError, parse
from own_command import LANGUAGES, Command, Language
from partial_credit import mark_exercise, needs_baseline
from private_scenarios import LAST_LEVEL, SEEDS, redacted, write_level
from processes import adopt_orphans, kill_descendants
from reports import ReportWriter, is_report
from results import Grade, Item, Result, Status, exercise_item, level_item
from roster import find_students
from sandbox import UNCONFINED, SandboxError, create_sandbox
from scenario_validation import validate
from submissions import Submission, Unpacker, create_workspace, file_of, recognizer_for, write_copy
from workers import STOP_SIGNALS, Task, error_of, run_tasks

FULL_MARKS, POINTS_LOST, BAD_USAGE, GRADER_FAILED = 0, 1, 2, 4
SAVE_INTERVAL_SECONDS = 10
NO_SANDBOX = """\
grade: no student was graded, because their code cannot be confined here:
  {reason}
Grade on Linux with a working bubblewrap 0.8 or later, or add --no-sandbox on a
disposable machine. Students' code can then read and change your files.
See "Grading without the sandbox" in docs/teaching.md."""


class Interrupted(BaseException):
    def __init__(self, number: int) -> None:
        self.exit_code = 128 + number


def ignore_stop_signals() -> None:
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)


def interrupt(number: int, _frame: FrameType | None) -> None:
    ignore_stop_signals()  # a second Ctrl-C must not cut the cleanup short
    raise Interrupted(number)


class UnusableScenarios(Exception):
    """The reasons have been printed."""


def pending_levels(grade: Grade) -> list[Item]:
    """They include the private scenarios."""
    return [item for item, result in grade.checks.items()
            if item.runs_own_raft and result.status == Status.NOT_GRADED]


def without_feedback(grade: Grade) -> Grade:
    return replace(grade, checks={item: redacted(result) if item.is_scenario else result
                                  for item, result in grade.checks.items()})


class GradingRun:
    def __init__(self, options: Options) -> None:
        self.options = options
        program = main_file(options.command) if options.command else OWN_RAFT
        self.exercises = {exercise_item(exercise, options.weights[exercise.number]): exercise
                          for exercise in options.exercises}
        self.baselines: dict[Item, int] = {}  # empty without partial credit
        self.files: dict[Item, PurePosixPath] = {
            **{item: file_of(exercise) for item, exercise in self.exercises.items()},
            **{level_item(level): program for level in options.levels},
            **{scenario.item: program for scenario in options.scenarios}}
        self.runs_own_raft = any(item.runs_own_raft for item in self.files)
        # A private scenario must not enforce a rule that the class hasn't reached.
        self.rules = max((level.number for level in options.levels), default=LAST_LEVEL)
        ignored = [path for path in options.folder.iterdir()
                   if is_report(path) and not CANVAS.fullmatch(path.name)]
        if ignored:
            log(one_line(f"Ignoring {listing([path.name for path in ignored])}."))
        self.students = find_students(options.folder, ignored)
        if not self.students:
            raise UsageError(f"{options.folder} has no submissions; put each student's my/ in a "
                             "subfolder with their name")
        self.grades = [Grade(student.name, {item: Result(item, Status.NOT_GRADED)
                                            for item in self.files}) for student in self.students]
        self.has_started = False  # until then, earlier reports are left alone
        self.writers = [ReportWriter(report) for report in options.reports]
        self.sandboxes: Sandboxes  # created by run()

    def validate_scenarios(self, work: Path) -> None:
        """Reports every unusable scenario, and then raises UnusableScenarios."""
        scenarios = self.options.scenarios
        log(f"Checking {counted(len(scenarios), 'scenario')} on the book's Raft.")
        book = Grade("", {one.item: Result(one.item, Status.NOT_GRADED) for one in scenarios})
        list(run_tasks([Task(book, [one.item], partial(validate, one, work / str(number),
                                                       self.rules, self.options.budget))
                        for number, one in enumerate(scenarios)], self.options.jobs))
        for scenario in scenarios:
            result, file = book.checks[scenario.item], one_line(str(scenario.file))
            if result.status == Status.GRADER_ERROR:
                raise toolchain.BuildError(f"{file} could not be checked. {result.message}")
            if result.message:
                reason, _, report = result.message.partition("\n\n")
                log("\n" + textwrap.fill(f"{file} {reason}", 80, break_on_hyphens=False,
                                         break_long_words=False))
                log(textwrap.indent(f"\n{report}\n", "    ") if report else "")
        if not all(result.passed for result in book.checks.values()):
            raise UnusableScenarios

    def levels(self, work: Path) -> list[Level]:
        """The private scenarios run last, so that a program that keeps a log file can't show them
        in a level's output."""
        return [*self.options.levels,
                *(write_level(scenario, work / str(number), self.rules, SEEDS)
                  for number, scenario in enumerate(self.options.scenarios))]

    def unpack(self, work: Path) -> list[Submission]:
        """Also records the results that need no run: missing and malformed files."""
        unpacker = Unpacker(all_exercises())
        recognizer = recognizer_for(unpacker.exercises, set(self.files.values()))
        submissions = []
        for number, (student, grade) in enumerate(zip(self.students, self.grades)):
            submission = unpacker.unpack(student.uploads, recognizer, work / str(number),
                                         self.runs_own_raft and not self.options.command)
            submissions.append(submission)
            grade.notes = student.notes + submission.notes
            for item, file in self.files.items():
                check = (submission.problem_with_own_raft if item.runs_own_raft else
                         submission.problem_with)
                if problem := check(file):
                    grade.checks[item] = Result(item, *problem)
                elif item in self.exercises and is_books_code(self.exercises[item],
                                                              submission.workspace / "my" / file):
                    grade.copies.append(self.exercises[item].label)
            if pending_levels(grade) and is_books_raft(submission.workspace / "my" / FOLDER):
                grade.copies.append(FOLDER.name)
        return submissions

    def command_for(self, submission: Submission) -> Command | None:
        """None for a Raft in C++."""
        language = submission.language
        return language.command if language else self.options.command

    def create_sandboxes(self) -> Sandboxes:
        if not self.options.confined:
            return Sandboxes(UNCONFINED)
        links = [path for student in self.students for path in student.uploads if path.is_symlink()]
        return Sandboxes(create_sandbox([
            self.options.folder, *links, *(scenario.file for scenario in self.options.scenarios),
            *(report.file for report in self.options.reports)]))

    def toolchain_problem(self, language: Language | None, work: Path) -> str:
        """Without a language, it is that of the teacher's --command."""
        if language:
            return language.installation_problem() or probes.language_problem(
                work, self.sandboxes.for_command(language.command), language)
        if command := self.options.command:
            return probes.command_problem(work, self.sandboxes.for_command(command), command)
        return ""

    def prepare_languages(self, submissions: Sequence[Submission], work: Path) -> None:
        """A compiler that is missing or broken must not cost a student any points."""
        waiting = [(grade, submission) for grade, submission in zip(self.grades, submissions)
                   if pending_levels(grade)]
        go_error = ""
        if shutil.which("go") and any(submission.has_go for _, submission in waiting):
            log("Building Go's standard library, once for the whole class.")
            sandbox = self.sandboxes.for_command(LANGUAGES["go"].command)
            go_error = error_of(GO_STARTER, partial(warm_go_cache, work / "shared", sandbox))
        problems = {language: self.toolchain_problem(language, work / "probes")
                    for language in {submission.language for _, submission in waiting}}
        for grade, submission in waiting:
            language = submission.language
            error = problems[language]
            if not error and language and language.tool == "go" and go_error:
                error = f"Go cannot build the starter file. {go_error}"
            for item in pending_levels(grade) if error else ():
                grade.checks[item] = Result(item, Status.GRADER_ERROR, error)

    def build(self, submissions: Sequence[Submission], work: Path) -> dict[str, toolchain.Recipe]:
        needed = {self.files[item] for grade in self.grades for item, result in
                  grade.checks.items() if result.status == Status.NOT_GRADED}
        if checkers := [exercise.checker for exercise in self.options.exercises
                        if exercise.checker and file_of(exercise) in needed]:
            log("Building the exercises' buggy programs (slow only the first time).")
            toolchain.build_checkers(checkers)
        targets = [(exercise.target, exercise.name) for exercise in self.options.exercises
                   if exercise.in_cpp and file_of(exercise) in needed]
        if any(pending_levels(grade) and not self.command_for(submission)
               for grade, submission in zip(self.grades, submissions)):
            targets.append(("own-raft", "own-raft"))
        if not targets:
            return {}
        log("Building the shared test code (slow only the first time).")
        recipes = toolchain.prepare(targets)
        recipe = next(iter(recipes.values()))
        if problem := probes.compiler_problem(work / "probes", self.sandboxes.for_cpp(recipe),
                                              recipe):
            raise toolchain.BuildError(problem)
        return recipes

    def exercise_task(self, grade: Grade, workspace: Path, item: Item,
                      recipes: dict[str, toolchain.Recipe], baseline: int | None) -> Task:
        exercise = self.exercises[item]
        recipe = recipes.get(exercise.name)
        return Task(grade, [item], partial(
            mark_exercise, workspace, self.options.budget,
            self.sandboxes.for_exercise(exercise, recipe), exercise, recipe, item, baseline))

    def tasks(self, grade: Grade, submission: Submission, recipes: dict[str, toolchain.Recipe],
              levels: Sequence[Level], shared: Path) -> Iterator[Task]:
        budget, workspace = self.options.budget, submission.workspace
        pending = [item for item in self.files if grade.checks[item].status == Status.NOT_GRADED]
        if level_items := pending_levels(grade):  # the longest task first
            if command := self.command_for(submission):
                yield Task(grade, level_items, partial(
                    check_command, workspace, budget, self.sandboxes.for_command(command), levels,
                    command, shared if submission.has_go else None))
            else:
                recipe = recipes["own-raft"]
                yield Task(grade, level_items, partial(
                    check_own_raft, workspace, budget, self.sandboxes.for_own_raft(recipe), levels,
                    recipe))
        for item in self.exercises:
            if item in pending:
                yield self.exercise_task(grade, workspace, item, recipes, self.baselines.get(item))

    def check_starters(self, recipes: dict[str, toolchain.Recipe], workspace: Path) -> None:
        """Counts the parts that pass without any work, which earn no credit."""
        log("Checking the starters, once for the whole class.")
        create_workspace(workspace)
        starters, tasks = Grade("", {}), []
        for item, exercise in self.exercises.items():
            self.baselines[item] = 0
            if needs_baseline(exercise) and any(grade.checks[item].status == Status.NOT_GRADED
                                                for grade in self.grades):
                write_copy(workspace / "my", self.files[item], exercise.starter_text().encode())
                starters.checks[item] = Result(item, Status.NOT_GRADED)
                tasks.append(self.exercise_task(starters, workspace, item, recipes, 0))
        list(run_tasks(tasks, self.options.jobs))
        for item, result in starters.results.items():
            if not result.parts:
                raise toolchain.BuildError(f"the starter of {item.name} could not be checked: "
                                           f"{result.message}")
            self.baselines[item] = result.parts.passed

    def check(self, work: Path) -> None:
        if self.options.scenarios:
            self.validate_scenarios(work / "validation")
        submissions = self.unpack(work)
        levels = self.levels(work / "scenarios")
        self.prepare_languages(submissions, work)
        recipes = self.build(submissions, work)
        if self.options.partial_credit:
            self.check_starters(recipes, work / "starters")
        tasks = [task for grade, submission in zip(self.grades, submissions)
                 for task in self.tasks(grade, submission, recipes, levels, work / "shared")]
        self.has_started = True
        progress = Progress(self.grades)
        saved = time.monotonic()
        with contextlib.closing(run_tasks(tasks, self.options.jobs)) as changed_grades:
            for grade in changed_grades:
                progress.update(grade)
                if time.monotonic() - saved > SAVE_INTERVAL_SECONDS:  # in case of a power cut
                    self.save(ReportWriter.save_progress)
                    saved = time.monotonic()

    def save(self, write: Callable[[ReportWriter, Sequence[Grade]], Path]) -> list[Path]:
        """Writes every report that can be written, and returns their files."""
        files = []
        grades = (self.grades if self.options.scenario_feedback else
                  [without_feedback(grade) for grade in self.grades])
        for writer in self.writers:
            try:
                files.append(write(writer, grades))
            except OSError as error:
                log(one_line(f"grade: cannot write {writer.report.file}: {error.strerror}."))
        return files

    def announce(self, files: Sequence[Path], seconds: float) -> None:
        log(one_line(f"Wrote {', '.join(map(str, files))} after {seconds:.0f} s."))
        if kept := [str(writer.report.file) for writer in self.writers
                    if writer.partial_file in files]:
            log(one_line(f"The results are incomplete, so they did not replace {', '.join(kept)}."))
        log("")

    def run(self) -> int:
        self.sandboxes = self.create_sandboxes()
        if not self.options.confined:
            log(f"{WARNING}\n")
        log(f"Grading {counted(len(self.grades), 'submission')} on "
            f"{counted(len(self.options.exercises), 'exercise')} and "
            f"{counted(len(self.options.levels), 'level')}, {self.options.jobs} at a time.")
        started = time.monotonic()
        adopt_orphans()
        with tempfile.TemporaryDirectory(prefix="raft-grade-", ignore_cleanup_errors=True) as work:
            try:
                self.check(Path(work).resolve())
            finally:
                ignore_stop_signals()
                kill_descendants()
                saved = self.save(ReportWriter.finish) if self.has_started else []
                if saved:
                    self.announce(saved, time.monotonic() - started)
        with contextlib.suppress(BrokenPipeError):
            print(summary(self.grades), flush=True)
        if not all(grade.is_complete for grade in self.grades):
            log("grade: the grader failed on some checks, so their points are left empty. Fix the "
                "cause shown above, and run it again.")
            return GRADER_FAILED
        if len(saved) < len(self.writers):
            return GRADER_FAILED
        lost = any(grade.points() != grade.max_points for grade in self.grades)
        return POINTS_LOST if lost else FULL_MARKS


def main(arguments: Sequence[str]) -> int:
    if {"-h", "--help"} & set(arguments):
        print(HELP)
        return 0
    for number in STOP_SIGNALS:
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, interrupt)
    try:
        return GradingRun(parse(arguments)).run()
    except UsageError as error:
        log(f"grade: {one_line(str(error))}.\nRun ./learn grade --help for usage.")
        return BAD_USAGE
    except SandboxError as error:
        log(NO_SANDBOX.format(reason=one_line(str(error))))
        return BAD_USAGE
    except UnusableScenarios:
        log("grade: no student was graded. Fix or remove the scenarios above, and run it again.")
        return BAD_USAGE
    except Interrupted as interruption:
        log("Interrupted. Checks that had not finished have no points, and the status not-graded.")
        return interruption.exit_code
    except (toolchain.BuildError, BadExercise, OSError) as error:
        log(f"grade: the grader failed: {multiline(str(error))}")
        return GRADER_FAILED
