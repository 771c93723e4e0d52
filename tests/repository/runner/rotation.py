"""Which areas CI runs for a commit. See `ci` and `rotation` in tiers.toml."""

import subprocess
from collections.abc import Sequence

import changes
from tiers import Table, UsageError


def last_group(table: Table) -> int:
    return max(area.rotation for area in table.areas.values())


def groups_for(table: Table, rows: Sequence[changes.Row], files: Sequence[str]) -> list[int]:
    """The groups that these changed files need."""
    needed = table.select([area for file in files for area in changes.areas_of(rows, file)])
    return sorted({area.rotation for area in needed} - {0})


def groups_of_change(table: Table, rows: Sequence[changes.Row], base: str) -> list[int]:
    """Every group that the change needs. If it needs none, the commit chooses one of all."""
    return (groups_for(table, rows, changes.files_for_ci(base))
            or [choose(range(1, last_group(table) + 1), current_commit())])


def group_of_change(table: Table, rows: Sequence[changes.Row], base: str) -> int:
    commit = current_commit()
    return choose(groups_of_change(table, rows, base), commit)


def choose(groups: Sequence[int], commit: str) -> int:
    """Uses the hash, because a shallow clone cannot count the commits before it."""
    return groups[int(commit, 16) % len(groups)]


def current_commit() -> str:
    try:
        return subprocess.check_output(["git", "rev-parse", "HEAD"], encoding="utf-8",
                                       stderr=subprocess.DEVNULL).strip()
    except (OSError, subprocess.CalledProcessError) as error:
        raise UsageError("Git cannot name the current commit, which chooses the rotation's group. "
                         "Pass a group, as in .ci/run 1") from error


def chosen_group(table: Table, argument: str) -> int:
    if argument not in map(str, range(1, last_group(table) + 1)):
        raise UsageError(f"The rotation has no group '{argument}'. Pass a number from 1 to "
                         f"{last_group(table)}, or nothing for the current commit's group.")
    return int(argument)


def ci_areas(table: Table, group: int) -> list[str]:
    """The areas that CI runs after the default one."""
    return [area.name for area in table.areas.values()
            if not area.background and (area.ci or area.rotation == group)]


def background_areas(table: Table, group: int) -> list[str]:
    """The areas that CI runs at the same time as those of `ci_areas`."""
    return [area.name for area in table.areas.values()
            if area.background and (area.ci or area.rotation == group)]
