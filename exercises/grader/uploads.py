"""Lists everything that one student handed in, with archives and progress files opened."""

import re
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path, PurePosixPath

from exercise import Exercise
from file_names import archive_stem
from sources import (ArchiveReader, Entry, Malformed, checked, file_entry, list_export,
                     list_folder)

MAX_NESTING = 3
BOOK_ENTRIES = (".ci", ".devcontainer", ".github", "CHANGELOG.md", "CMakePresets.json",
                "CONTRIBUTING.md", "Dockerfile", "build", "chapters", "code", "diagrams", "docs",
                "environment.yml", "examples", "exercises", "learn", "tests")
# A clone of release 0.8 has the fixtures in tests/compat/.
BOOK_FILE = re.compile(r"/tests/(compat|stored_data)/"
                       r"|/(\d\d-[\w-]+|own-raft)/(starter|solution)s?/")


def inside(folder: PurePosixPath, entries: Sequence[Entry]) -> list[Entry]:
    return [replace(entry, path=folder / entry.path) for entry in entries]


def without_caches(entries: Sequence[Entry]) -> list[Entry]:
    """Cargo marks its target/, which can have thousands of files, with a CACHEDIR.TAG."""
    caches = {entry.path.parent for entry in entries if entry.path.name == "CACHEDIR.TAG"}
    return [entry for entry in entries if caches.isdisjoint(entry.path.parents)]


class Uploads:
    """An archive or a progress file appears as a folder of the same name. The entries can be read
    until `cleanup` is closed. Raises Malformed."""

    def __init__(self, paths: Sequence[Path], exercises: Sequence[Exercise],
                 cleanup: ExitStack) -> None:
        self.exercises = exercises
        self.archives = ArchiveReader(cleanup)
        self.entries: list[Entry] = []
        self.opened: set[PurePosixPath] = set()
        self.unreadable: list[str] = []  # a sentence for each archive
        self.not_exports: list[str] = []  # a sentence for each other .json file
        self.has_checkout = self.has_book_files = False
        for path in paths:
            name = PurePosixPath(path.name)
            if path.is_dir():
                self.add(inside(name if paths[1:] else PurePosixPath(), list_folder(path)), 0)
            elif path.exists():
                self.add([file_entry(name, path.resolve())], 0)
            else:
                raise Malformed("The submission is a broken symbolic link.")
        self.entries = checked(self.entries)

    def add(self, entries: Sequence[Entry], nesting: int) -> None:
        for entry in without_caches(self.without_book(entries)):
            if (contents := self.unpack(entry, nesting)) is None:
                self.entries.append(entry)
            else:
                self.opened.add(entry.path)
                self.add(inside(entry.path, contents), nesting + 1)

    def unpack(self, entry: Entry, nesting: int) -> list[Entry] | None:
        is_archive = archive_stem(entry.path.name) is not None
        try:
            if is_archive and nesting >= MAX_NESTING:
                raise Malformed(f"{entry.path} is nested in {nesting} other archives. Unpack it.")
            if is_archive:
                return self.archives.entries(entry)
            if entry.path.suffix.lower() == ".json":
                return list_export(entry, self.exercises)
        except Malformed as problem:
            (self.unreadable if is_archive else self.not_exports).append(str(problem))
        return None

    def without_book(self, entries: Sequence[Entry]) -> list[Entry]:
        """A copy of the repository has the book's solutions, which must not earn points."""
        checkouts = {entry.path.parents[2] for entry in entries
                     if entry.path.parts[-3:] == ("exercises", "tutor", "main.py")}
        self.has_checkout |= bool(checkouts)
        book = {checkout / name for checkout in checkouts for name in BOOK_ENTRIES}
        own = [entry for entry in entries if book.isdisjoint((entry.path, *entry.path.parents))
               and not BOOK_FILE.search(f"/{entry.path}")]
        self.has_book_files |= len(own) < len(entries)
        return own

    def below(self, folder: PurePosixPath) -> list[Entry]:
        """Relative to the folder, and without the contents of the archives in it."""
        inner = {path for path in self.opened if folder in path.parents}
        return [replace(entry, path=entry.path.relative_to(folder)) for entry in self.entries
                if folder in entry.path.parents and inner.isdisjoint(entry.path.parents)]

    def nesting(self, path: PurePosixPath) -> int:
        return len(self.opened.intersection(path.parents))
