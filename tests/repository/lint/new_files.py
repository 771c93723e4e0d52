"""Decides which files are new. Only new files are linted and type-checked.

A file that exists at the baseline commit is exempt, however much it is edited. The exemption
follows the file when it moves: Git must recognize the move, so at least half of the content has to
survive the commit that moves it. A file that later takes the old path is new. So is a copy
of an exempt file.

A reader's work in my/ is not part of the project, even if it is committed.
"""

import os
import tempfile
from itertools import pairwise
from pathlib import Path

from commands import LintError, output, run

# Past commits put copies of exempt files here, which Git would take for moves.
PAST_COPIES = "tests/compat/*/*"
READERS_WORK = "my/"


class Repository:
    """A Git repository whose index and object store are never written: new data goes to scratch."""

    def __init__(self, root: Path, scratch: Path) -> None:
        self.root = root
        objects = output(["git", "rev-parse", "--git-path", "objects"], root).rstrip("\n")
        escaped = str(root / objects).replace("\\", "\\\\").replace('"', '\\"')
        self.env = {**os.environ, "GIT_INDEX_FILE": str(scratch / "index"),
                    "GIT_OBJECT_DIRECTORY": str(scratch),
                    "GIT_ALTERNATE_OBJECT_DIRECTORIES": f'"{escaped}"'}

    def git(self, *arguments: str) -> str:
        return output(["git", *arguments], self.root, self.env)

    def snapshot(self) -> str:
        """Returns the working tree as a tree object, with untracked files but not ignored ones."""
        self.git("read-tree", "HEAD")
        self.git("add", "--all", "--", ".", f":!{READERS_WORK}*")
        return self.git("write-tree").strip()

    def files(self, tree: str) -> dict[str, str]:
        """Maps the path of each regular file to the hash of its content."""
        entries = (line.split("\t", 1) for line in self.git("ls-tree", "-rz", tree).split("\0")
                   if line.startswith("100"))
        return {path: fields.split()[2] for fields, path in entries
                if not path.startswith(READERS_WORK)}

    def departures(self, before: str, after: str) -> dict[str, str | None]:
        """Maps each file that left its path to its new path, or to None if it was deleted."""
        fields = iter(self.git("diff-tree", "-r", "-z", "--name-status", "--find-copies", "-l0",
                               "--diff-filter=CDR", before, after, "--", f":!{PAST_COPIES}",
                               f":!{READERS_WORK}").split("\0")[:-1])
        departed: dict[str, str | None] = {}
        for status in fields:
            source = next(fields)
            target = None if status == "D" else next(fields)
            # Git reports a move as a copy if the same commit puts another file at the old path.
            if not status.startswith("C") or self.was_replaced(source, before, after):
                departed[source] = target
        return departed

    def was_replaced(self, path: str, before: str, after: str) -> bool:
        """Whether the file at `path` kept fewer than half of its lines."""
        old, new = (set(run(["git", "cat-file", "blob", f"{tree}:{path}"], self.root, self.env)
                        .stdout.splitlines()) - {""} for tree in (before, after))
        return 2 * len(old & new) < len(old)


def follow(paths: set[str], departed: dict[str, str | None]) -> set[str]:
    return {target for path in paths if (target := departed.get(path, path))}


def baseline_files(repository: Repository, baseline: str, snapshot: str) -> set[str]:
    """Returns the current paths of the files that exist at the baseline."""
    original = repository.files(baseline)
    commits = repository.git("rev-list", "--first-parent", "--reverse", f"{baseline}..HEAD").split()
    paths = set(original)
    for before, after in pairwise([baseline, *commits, snapshot]):
        paths = follow(paths, repository.departures(before, after))
    # A direct comparison finds moves that took two commits, and deleted files that were restored.
    for source, target in repository.departures(baseline, snapshot).items():
        if target:
            paths = paths - {source} | {target}
    return paths | {path for path, _ in original.items() & repository.files(snapshot).items()}


def require_history(root: Path, baseline: str) -> None:
    if not (root / ".git").exists():
        raise LintError(f"{root} is not a Git clone. The linter needs the history to tell which "
                        "files are new. Run it in a clone of the repository.")
    output(["git", "rev-parse", "HEAD"], root)  # reports problems such as an untrusted owner
    if run(["git", "cat-file", "-e", f"{baseline}^{{commit}}"], root).returncode != 0:
        raise LintError(f"Commit {baseline} is missing from this clone. The linter needs it to "
                        "tell which files are new. Run `git fetch --unshallow`.")


def new_files(root: Path, baseline: str) -> list[str]:
    """Returns the paths of the new files, relative to `root`."""
    require_history(root, baseline)
    with tempfile.TemporaryDirectory() as scratch:
        repository = Repository(root, Path(scratch))
        snapshot = repository.snapshot()
        files = repository.files(snapshot)
        exempt = baseline_files(repository, baseline, snapshot)
    return sorted(files.keys() - exempt)
