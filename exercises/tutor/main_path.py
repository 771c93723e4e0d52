"""The order in which readers do the exercises: the main path first, and then the others."""

from collections.abc import Sequence

from exercise import Exercise


def main_path(exercises: Sequence[Exercise]) -> list[Exercise]:
    return sorted((one for one in exercises if one.step), key=lambda one: (one.chapter, one.step))


def more_exercises(exercises: Sequence[Exercise]) -> list[Exercise]:
    return [one for one in exercises if not one.step]


def order_after(exercises: Sequence[Exercise], last: Exercise | None) -> list[Exercise]:
    """Every exercise, in the order in which to offer them after `last`, which comes at the end.
    An exercise outside the main path leads back to the path in its chapter."""
    path, more = main_path(exercises), more_exercises(exercises)
    if last is None:
        return path + more
    position, name = (last.chapter, last.step), last.name
    # The sorts are stable, so they only move the earlier exercises to the back.
    path.sort(key=lambda one: (one.chapter, one.step) < position)
    if not last.step:
        more.sort(key=lambda one: bool(one.name < name))
    return [one for one in path + more if one != last] + [last]
