"""What is graded, and the results."""

from dataclasses import dataclass, field
from enum import StrEnum

from battery import Level
from exercise import Exercise


class Status(StrEnum):
    PASSED = "passed"
    PARTIAL = "partial"  # only for a whole submission
    FAILED = "failed"
    MISSING = "missing"
    UNDECIDED = "undecided"
    MALFORMED = "malformed"
    COMPILE_ERROR = "compile-error"
    COMPILE_LIMIT = "compile-limit"
    TIMEOUT = "timeout"
    WALL_TIMEOUT = "wall-timeout"
    MEMORY_LIMIT = "memory-limit"
    OUTPUT_LIMIT = "output-limit"
    FILE_LIMIT = "file-limit"
    PROCESS_LIMIT = "process-limit"
    CRASHED = "crashed"
    EXITED_EARLY = "exited-early"
    LEFT_PROCESSES = "left-processes"
    GRADER_ERROR = "grader-error"
    NOT_GRADED = "not-graded"


ORDINARY = (Status.PASSED, Status.FAILED, Status.MISSING)
WITHOUT_GRADE = (Status.GRADER_ERROR, Status.NOT_GRADED)


class Reason(StrEnum):
    """Why work lost points, in coarser terms than its status."""

    WRONG = "wrong"
    UNREADABLE = "unreadable"
    UNCHANGED = "unchanged"
    MISSING = "missing"


@dataclass(frozen=True)
class Parts:
    passed: int
    total: int
    unit: str  # "answers", "conditions" or "tests"


@dataclass(frozen=True)
class Diagnosis:
    """What the first failing run of an own Raft shows. See battery/failure_cause.h."""

    safety_violation: str = ""
    convention: str = ""
    has_entries: bool = False


def rounded(points: float) -> float:
    """To two decimals. Whole points are an int, so that reports show 1 and not 1.0."""
    points = round(points, 2)
    return int(points) if points == int(points) else points


@dataclass(frozen=True)
class Item:
    """An exercise, an own-Raft level or a teacher's private scenario."""

    name: str  # "exercise 2.3", "level 7" or "scenario rejoin"
    title: str
    max_points: float
    is_level: bool = False
    is_contest: bool = False
    is_scenario: bool = False

    @property
    def runs_own_raft(self) -> bool:
        return self.is_level or self.is_scenario


def exercise_item(exercise: Exercise, points: float = 1) -> Item:
    return Item(f"exercise {exercise.label}", exercise.title, rounded(points),
                is_contest=bool(exercise.game))


def level_item(level: Level) -> Item:
    return Item(f"level {level.number}", level.title, level.points, is_level=True)


@dataclass(frozen=True)
class Result:
    item: Item
    status: Status
    message: str = ""
    passed: bool = False
    output: str = ""  # the first and last lines that the student's program printed
    contest_score: int | None = None  # milliseconds without a leader
    cpu_seconds: float = 0.0
    cause: Reason = Reason.WRONG  # of a failure, as far as the status doesn't show it
    parts: Parts | None = None
    share: float = 0  # of the points, as partial credit
    diagnosis: Diagnosis = Diagnosis()

    @property
    def points(self) -> float | None:
        """None if the item was not graded, which is not the same as 0."""
        if self.status in WITHOUT_GRADE:
            return None
        return self.item.max_points if self.passed else rounded(self.share * self.item.max_points)

    @property
    def reason(self) -> Reason | None:
        """None if the work passed, or has no verdict."""
        if self.passed or self.status in (*WITHOUT_GRADE, Status.UNDECIDED):
            return None
        if self.status == Status.MISSING:
            return Reason.MISSING
        if self.cause == Reason.WRONG and self.status in (Status.MALFORMED, Status.COMPILE_ERROR):
            return Reason.UNREADABLE
        return self.cause


@dataclass
class Grade:
    """One student's results, in the order of the book."""

    student: str
    checks: dict[Item, Result]
    notes: list[str] = field(default_factory=list)
    copies: list[str] = field(default_factory=list)  # copied exercises, and "own-raft"

    @property
    def results(self) -> dict[Item, Result]:
        """The exercises and levels, which alone decide the points and the status."""
        return {item: result for item, result in self.checks.items() if not item.is_scenario}

    @property
    def scenarios(self) -> dict[str, Result]:
        """The private scenarios, by name."""
        return {item.name.removeprefix("scenario "): result
                for item, result in self.checks.items() if item.is_scenario}

    @property
    def is_complete(self) -> bool:
        return all(result.status not in WITHOUT_GRADE for result in self.checks.values())

    @property
    def max_points(self) -> float:
        return rounded(sum(item.max_points for item in self.results))

    def points(self, *, levels: bool | None = None) -> float | None:
        """The sum over the levels, the exercises or both. None if any of them has no grade."""
        points = [result.points for item, result in self.results.items()
                  if levels in (None, item.is_level)]
        return None if None in points else rounded(sum(filter(None, points)))

    @property
    def problems(self) -> list[Result]:
        """The results that need more explanation than a wrong or missing answer. Those without a
        grade come first."""
        return sorted((result for result in self.results.values() if result.status not in ORDINARY),
                      key=lambda result: (result.status != Status.GRADER_ERROR,
                                          result.status != Status.NOT_GRADED))

    @property
    def status(self) -> Status:
        if problems := self.problems:
            return problems[0].status
        if any(result.share for result in self.results.values()):
            return Status.PARTIAL
        statuses = [result.status for result in self.results.values()]
        if len(set(statuses)) == 1:
            return statuses[0]
        return Status.PARTIAL if Status.PASSED in statuses else Status.FAILED

    def problem_summary(self) -> str:
        """For example "crashed: exercise 1.1; timeout: levels 4, 6"."""
        groups: dict[tuple[Status, str], list[str]] = {}
        for result in self.problems:
            kind, number = result.item.name.split()
            groups.setdefault((result.status, kind), []).append(number)
        if len(self.problems) == len(self.results) > 1 and len({key[0] for key in groups}) == 1:
            return f"{self.status}: everything"
        return "; ".join(f"{status}: {kind}{'s' if numbers[1:] else ''} {', '.join(numbers)}"
                         for (status, kind), numbers in groups.items())
