"""Which exercises and levels the lists on the command line select."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from exercise import Exercise
from main_path import main_path, order_after

# The last exercise of each chapter that "3", "all" and the default select. Never raise these: a
# new exercise must not change the total of a command that a teacher already uses.
ORIGINAL_COUNTS = {1: 4, 2: 9, 3: 9, 4: 15, 5: 8, 6: 5, 7: 9, 8: 8, 9: 6, 10: 8, 11: 6, 12: 7,
                   13: 5, 14: 3}
EDITIONS = ("0.4", "0.5", "0.6")  # the first has the original exercises


class UsageError(Exception):
    pass


def parts_of(lists: Sequence[str]) -> Iterator[str]:
    for text in lists:
        yield from re.split(r"[,\s]+", re.sub(r"\s*[-–]\s*", "-", text.lower()).strip(", "))


def select(option: str, lists: Sequence[str], numbers: Sequence[str]) -> set[str]:
    """The numbers or labels that the lists name. "2" also names 2.1, 2.2, 2a and so on."""
    def positions(word: str) -> list[int]:
        found = [index for index, number in enumerate(numbers)
                 if word in (number, re.split(r"\D", number)[0], "all")]
        if not found:
            kind = "labels" if numbers[0][-1].isalpha() else "numbers"
            raise UsageError(f"{option}: there is no '{word}'; expected {kind} or ranges from "
                             f"{numbers[0]} to {numbers[-1]}, or all")
        return found

    chosen: set[str] = set()
    for part in parts_of(lists):
        first, dash, last = part.partition("-")
        span = numbers[positions(first)[0]:positions(last if dash else first)[-1] + 1]
        if not span:
            raise UsageError(f"{option}: the range {part} is backwards; use {last}-{first}")
        chosen.update(span)
    return chosen


def edition_of(exercise: Exercise) -> int:
    """The position in EDITIONS of the first one that has the exercise."""
    if exercise.kind == "reproduce":
        return EDITIONS.index("0.6")
    chapter, position = map(int, exercise.number.split("."))
    return 0 if position <= ORIGINAL_COUNTS.get(chapter, 0) else EDITIONS.index("0.5")


def select_exercises(exercises: Sequence[Exercise], lists: Sequence[str], on_main_path: bool,
                     edition: str = EDITIONS[0], option: str = "--exercises") -> list[Exercise]:
    """An exercise that is selected by number loses its label, so reports show the number."""
    path = main_path(exercises)
    chosen: set[str] = set()
    for part in parts_of(lists):
        has_label = re.search(r"\d[a-z]", part)
        if has_label and "." in part and "-" in part:
            raise UsageError(f"{option}: the range {part} mixes a label and a number; use two "
                             "labels, as in 4a-4c, or two numbers")
        ends = [one for one in exercises if {one.label, one.number} & set(part.split("-"))]
        newest = max([EDITIONS.index(edition), *map(edition_of, ends)])
        if has_label or (on_main_path and "." not in part):
            newest = max(newest, EDITIONS.index("0.5"))  # which introduced the main path
            names = [one.label for one in path if edition_of(one) <= newest]
        else:
            names = [one.number for one in exercises if edition_of(one) <= newest]
        chosen |= select(option, [part], names)
    by_label = [one for one in path if one.label in chosen]
    return by_label + [replace(one, step="") for one in exercises
                       if one.number in chosen and one not in by_label]


def omission_note(exercises: Sequence[Exercise], lists: Sequence[str], on_main_path: bool,
                  selected: Sequence[Exercise]) -> str:
    """Names the exercises that the latest edition would add to the selection, or is empty."""
    latest = select_exercises(exercises, lists, on_main_path, EDITIONS[-1])
    omitted = {one.number for one in latest} - {one.number for one in selected}
    labels = [one.label for one in order_after(exercises, None) if one.number in omitted]
    if not labels:
        return ""
    return ("Newer exercises are left out, so that this command keeps its total: "
            f"{', '.join(labels)}. To include them, add --edition {EDITIONS[-1]}.")
