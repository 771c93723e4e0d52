"""The book's four parts. Progress is counted by part, so that an end is always in sight."""

from collections.abc import Sequence
from dataclasses import dataclass

from exercise import Exercise
from main_path import main_path, more_exercises


@dataclass(frozen=True)
class Part:
    title: str
    chapters: range

    def contains(self, exercise: Exercise) -> bool:
        return int(exercise.chapter[:2]) in self.chapters

    def main_path(self, exercises: Sequence[Exercise]) -> list[Exercise]:
        return main_path([one for one in exercises if self.contains(one)])

    def optional(self, exercises: Sequence[Exercise]) -> list[Exercise]:
        return more_exercises([one for one in exercises if self.contains(one)])


PARTS = (Part("Part I", range(1, 7)), Part("Part II", range(7, 11)),
         Part("Part III", range(11, 15)), Part("Part IV", range(15, 18)))


def part_of(exercise: Exercise) -> Part:
    return next(part for part in PARTS if part.contains(exercise))
