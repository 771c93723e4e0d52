"""Partial credit for a scenario, by how far its run gets toward the exercise's goal.

Counting conditions would reward a run that does nothing, because many of them only forbid an event.
"""

from collections.abc import Sequence

from exercise import Exercise


def goal_of(exercise: Exercise) -> int:
    """The number of the last milestone, or 0 if the exercise has none."""
    return max((int(number) for condition in exercise.condition
                for number in condition.get("milestones", ())), default=0)


def milestone_share(exercise: Exercise, met: Sequence[bool]) -> float:
    """The share for unsolved work, given which conditions it meets. Each milestone is one part.
    The conditions outside the goal share one more, and count only once the goal is reached."""
    goal = goal_of(exercise)
    results = [(condition.get("milestones", ()), is_met)
               for condition, is_met in zip(exercise.condition, met, strict=True)]
    missed = {number for numbers, is_met in results if not is_met for number in numbers}
    furthest = max(set(range(goal + 1)) - missed)
    others = [is_met for numbers, is_met in results if goal not in numbers]
    passed = sum(others) if furthest == goal else 0
    # Work that meets every condition has failed for another reason, so it can't earn everything.
    return (furthest + passed / (len(others) + 1)) / (goal + 1)
