"""`./learn test changed`: which files differ from a commit, and their areas in changes.toml."""

import contextlib
import subprocess
import tomllib
from collections.abc import Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

from tiers import DEFAULT, Table, UsageError

FILES_SHOWN = 3
RECENT_COMMITS = 20
NAME_AREAS = "Name the areas instead, as in ./learn test default lint"


@dataclass(frozen=True)
class Row:
    """One entry of changes.toml, which explains the fields."""

    areas: Sequence[str]
    folders: Sequence[str] = ()
    paths: Sequence[str] = ()
    alone: bool = False

    def matches(self, file: str) -> bool:
        folders = [f"{top}/{folder}/*" for top in ("code", "tests") for folder in self.folders]
        return any(fnmatchcase(file, pattern) for pattern in [*self.paths, *folders])


def load(file: Path) -> list[Row]:
    try:
        return [Row(**fields) for fields in tomllib.loads(file.read_text(encoding="utf-8"))["row"]]
    except (tomllib.TOMLDecodeError, TypeError) as error:
        raise UsageError(f"{file}: {error}. The top of the file lists the keys.") from error


def areas_of(rows: Sequence[Row], file: str) -> tuple[str, ...]:
    row = next((row for row in rows if row.matches(file)), Row([]))
    return (*row.areas,) if row.alone else (DEFAULT, "lint", *row.areas)


def git(*arguments: str, problem: str = f"Git cannot list the changed files. {NAME_AREAS}") -> str:
    try:
        done = subprocess.run(["git", *arguments], capture_output=True, encoding="utf-8",
                              errors="replace", check=False)
    except OSError as error:
        raise UsageError(f"Git is not installed. {NAME_AREAS}") from error
    if done.returncode != 0:
        raise UsageError(done.stderr + problem)
    return done.stdout


def changed_files(commit: str | None) -> list[str]:
    """Includes uncommitted, untracked and deleted files, and both names of a renamed file. Omits
    a reader's work."""
    git("ls-files", "--error-unmatch", "learn",
        problem=f"This is not a usable Git clone, so its changes are unknown. {NAME_AREAS}")
    if commit is None:  # commits that only the upstream branch has are not our changes
        base = git("merge-base", "HEAD", "@{upstream}",
                   problem="There is no upstream branch to compare with. Name a commit, as in "
                           "./learn test changed HEAD")
    else:
        base = git("rev-parse", "--quiet", "--verify", "--end-of-options", f"{commit}^{{commit}}",
                   problem=f"'{commit}' is not a commit. Name a branch, a tag or a hash, or HEAD "
                           "for the uncommitted changes.")
    names = git("diff", "--name-only", "--no-renames", "--relative", "-z", base.strip(), "--")
    names += git("ls-files", "--others", "--exclude-standard", "-z")
    return sorted({name for name in names.split("\0") if name and not name.startswith("my/")})


def files_for_ci(base: str) -> list[str]:
    """The changes since `base`, or else since the upstream branch, or else in the last commits."""
    recent = git("rev-list", "--first-parent", f"--max-count={RECENT_COMMITS + 1}", "HEAD").split()
    for candidate in (base, "@{upstream}"):
        with contextlib.suppress(UsageError):  # this clone does not have it
            fork = git("merge-base", "--end-of-options", "HEAD", candidate).strip()
            if fork != recent[0]:
                return changed_files(fork)
    return changed_files(recent[-1])


def changed_pages(commit: str | None = None) -> list[str]:
    return [file for file in changed_files(commit) if file.endswith(".md") and Path(file).is_file()]


def report(table: Table, rows: Sequence[Row], arguments: Sequence[str]) -> str:
    """If there is anything to test, the last line is "Areas:" and their names."""
    if len(arguments) > 1:
        raise UsageError("./learn test changed takes at most one commit, and no areas.")
    commit = arguments[0] if arguments else None
    base = commit or "the upstream branch"
    by_areas: dict[tuple[str, ...], list[str]] = {}
    for file in changed_files(commit):
        by_areas.setdefault(areas_of(rows, file), []).append(file)
    if not by_areas:
        return f"No file differs from {base}, so there is nothing to test."
    lines = [f"Files that differ from {base}:"]
    for areas, files in by_areas.items():
        lines += [f"  {file if file.isprintable() else ascii(file)}"
                  for file in files[:FILES_SHOWN]]
        if len(files) > FILES_SHOWN:
            lines.append(f"  and {len(files) - FILES_SHOWN} more")
        lines.append(f"    -> {' '.join(areas)}")
    names = [area.name for area in table.select([name for areas in by_areas for name in areas])]
    if DEFAULT in names and "pages" in names:
        names.remove("pages")  # the default area contains it
    return "\n".join([*lines, f"Areas: {' '.join(names)}"])
