"""The points that `--weights` gives to each exercise."""

import re
from collections.abc import Sequence

from exercise import KINDS, Exercise
from selection import UsageError, parts_of, select_exercises


def exercise_weights(lists: Sequence[str], exercises: Sequence[Exercise]) -> dict[str, float]:
    """The points by exercise number. A later rule overrides an earlier one. Raises UsageError."""
    weights: dict[str, float] = {one.number: 1 for one in exercises}
    for rule in parts_of([re.sub(r"\s*=\s*", "=", text) for text in lists]):
        if rule == "minutes":
            weights = {one.number: one.minutes for one in exercises}
        elif rule == "difficulty":
            weights = {one.number: one.grade for one in exercises}
        elif found := re.fullmatch(r"([^=]+)=([0-9]{1,4}(\.[0-9]{1,2})?)", rule):
            weights |= {one.number: float(found[2]) for one in named_by(found[1], exercises)}
        else:
            raise UsageError(f"--weights: cannot read '{rule}'; expected minutes, difficulty, or "
                             "exercises with 0 to 9999 points, as in 4a-4c=2.5 or debug=0")
    return weights


def named_by(name: str, exercises: Sequence[Exercise]) -> list[Exercise]:
    if name in KINDS:
        return [one for one in exercises if one.kind == name]
    if name.isalpha() and name != "all":
        raise UsageError(f"--weights: there is no kind '{name}'; the kinds are {', '.join(KINDS)}")
    return select_exercises(exercises, [name], False, "--weights")
