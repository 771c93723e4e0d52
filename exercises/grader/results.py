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
    CRASHED = "crashed"
    EXITED_EARLY = "exited-early"
    LEFT_PROCESSES = "left-processes"
    GRADER_ERROR = "grader-error"
    NOT_GRADED = "not-graded"


ORDINARY = (Status.PASSED, Status.FAILED, Status.MISSING)
WITHOUT_GRADE = (Status.GRADER_ERROR, Status.NOT_GRADED)


@dataclass(frozen=True)
class Item:
    """An exercise or an own-Raft level."""

    name: str  # "exercise 2.3" or "level 7"
    title: str
    max_points: int
    is_level: bool = False
    is_contest: bool = False


def exercise_item(exercise: Exercise) -> Item:
    return Item(f"exercise {exercise.label}", exercise.title, 1, is_contest=bool(exercise.game))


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

    @property
    def points(self) -> int | None:
        """None if the item was not graded, which is not the same as 0."""
        if self.status in WITHOUT_GRADE:
            return None
        return self.item.max_points if self.passed else 0


@dataclass
class Grade:
    """One student's results, in the order of the book."""

    student: str
    results: dict[Item, Result]
    notes: list[str] = field(default_factory=list)

    @property
    def max_points(self) -> int:
        return sum(item.max_points for item in self.results)

    def points(self, *, levels: bool | None = None) -> int | None:
        """The sum over the levels, the exercises or both. None if any of them has no grade."""
        points = [result.points for item, result in self.results.items()
                  if levels in (None, item.is_level)]
        return None if None in points else sum(filter(None, points))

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
        statuses = [result.status for result in self.results.values()]
        if len(set(statuses)) == 1:
            return statuses[0]
        return Status.PARTIAL if Status.PASSED in statuses else Status.FAILED

    def problem_summary(self) -> str:
        """For example "crashed: exercise 2.2; timeout: levels 4, 6"."""
        groups: dict[tuple[Status, str], list[str]] = {}
        for result in self.problems:
            kind, number = result.item.name.split()
            groups.setdefault((result.status, kind), []).append(number)
        if len(self.problems) == len(self.results) > 1 and len({key[0] for key in groups}) == 1:
            return f"{self.status}: everything"
        return "; ".join(f"{status}: {kind}{'s' if numbers[1:] else ''} {', '.join(numbers)}"
                         for (status, kind), numbers in groups.items())
