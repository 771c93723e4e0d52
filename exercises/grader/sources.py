"""Lists and reads the files of a folder, an archive or an exported progress file, within fixed
limits. Nothing here writes a file or follows a symbolic link."""

import gzip
import json
import os
import stat
import struct
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from io import BytesIO
from itertools import islice
from pathlib import Path, PurePosixPath
from typing import IO

from carried import BROWSER_RAFT, HEADING, own_raft_in
from limits import MB
from exercise import Exercise
from program import NOT_TEXT, decode

MAX_ARCHIVE_SIZE = 50 * MB
MAX_UNPACKED_SIZE = 200 * MB  # of the archives that one submission keeps in memory
MAX_FILE_SIZE = MB
MAX_ENTRIES = 20_000
MAX_DEPTH = 32
IGNORED = {"__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini", ".git", "node_modules",
           "__pycache__", ".venv"}
READ_ERRORS = (zipfile.BadZipFile, tarfile.TarError, zlib.error, EOFError, NotImplementedError,
               OSError, ValueError, OverflowError, RecursionError, struct.error)
# zipfile cannot bound the memory that the other methods take.
ZIP_METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)


class Malformed(Exception):
    """A submission, or one file of it, cannot be graded."""


@dataclass(frozen=True)
class Entry:
    path: PurePosixPath
    size: int
    open_bytes: Callable[[], IO[bytes]]
    problem: str = ""  # completes a sentence about the file, such as "is a symbolic link"

    def read(self) -> bytes:
        """Raises Malformed, with the end of a sentence about the file."""
        if self.problem:
            raise Malformed(self.problem)
        if self.size > MAX_FILE_SIZE:
            raise Malformed(f"is larger than {MAX_FILE_SIZE // MB} MB")
        try:
            with self.open_bytes() as stream:
                return stream.read(MAX_FILE_SIZE)  # an archive can lie about the size
        except READ_ERRORS as error:
            raise Malformed(f"cannot be read ({getattr(error, 'strerror', None) or error})")


def is_ignored(name: str) -> bool:
    return name in IGNORED or name.startswith("._")


def problem_with_type(mode: int) -> str:
    if stat.S_ISLNK(mode):
        return "is a symbolic link"
    return "" if stat.S_IFMT(mode) in (0, stat.S_IFREG) else "is not a regular file"


def file_entry(path: PurePosixPath, file: Path) -> Entry:
    status = file.lstat()
    return Entry(path, status.st_size, lambda: file.open("rb"), problem_with_type(status.st_mode))


def checked(entries: Iterable[Entry]) -> list[Entry]:
    found = list(islice(entries, MAX_ENTRIES + 1))
    if len(found) > MAX_ENTRIES:
        raise Malformed(f"The submission has more than {MAX_ENTRIES:,} files. Submit only my/.")
    return sorted(found, key=lambda entry: entry.path)


def check_depth(path: PurePosixPath) -> None:
    if len(path.parts) > MAX_DEPTH:
        raise Malformed(f"The submission's folders are nested more than {MAX_DEPTH} deep.")


def list_folder(top: Path) -> list[Entry]:
    def walk(folder: PurePosixPath) -> Iterator[Entry]:
        check_depth(folder)
        for name in os.listdir(top / folder):
            if is_ignored(name):
                continue
            if stat.S_ISDIR((top / folder / name).lstat().st_mode):
                yield from walk(folder / name)
            else:
                yield file_entry(folder / name, top / folder / name)

    try:
        return checked(walk(PurePosixPath()))
    except OSError as error:
        raise Malformed(f"{error.filename} cannot be read ({error.strerror}).")


def member_path(name: str) -> PurePosixPath | None:
    """None for a folder, or a file that is ignored."""
    name = name.replace("\\", "/")  # as older versions of PowerShell write it
    path = PurePosixPath(name)
    if path.is_absolute() or ".." in path.parts:
        raise Malformed(f"The archive has a path that leads outside it: {name}")
    if name.endswith("/") or not path.parts or any(map(is_ignored, path.parts)):
        return None
    check_depth(path)
    return path


def zip_entries(archive: zipfile.ZipFile) -> Iterator[Entry]:
    for member in archive.infolist():
        if not (path := member_path(member.filename)):
            continue
        if member.flag_bits & 1:
            raise Malformed("The archive is encrypted. Create it again without a password.")
        if member.compress_type not in ZIP_METHODS:
            raise Malformed("The archive's compression method is not Deflate. Unpack it into a "
                            "folder with the student's name.")
        yield Entry(path, member.file_size, partial(archive.open, member),
                    problem_with_type(member.external_attr >> 16))


def tar_entries(archive: tarfile.TarFile) -> Iterator[Entry]:
    def open_member(member: tarfile.TarInfo) -> IO[bytes]:
        return archive.extractfile(member) or BytesIO()

    for member in archive:
        if member.size < 0:  # older versions of tarfile would read this header forever
            raise tarfile.ReadError("negative size")
        if not member.isdir() and (path := member_path(member.name)):
            mode = stat.S_IFLNK if member.issym() else 0 if member.isreg() else stat.S_IFIFO
            yield Entry(path, member.size, partial(open_member, member), problem_with_type(mode))


class ArchiveReader:
    """Reads one submission's archives. Their entries can be read until `cleanup` is closed."""

    def __init__(self, cleanup: ExitStack) -> None:
        self.cleanup = cleanup
        self.bytes_left = MAX_UNPACKED_SIZE
        self.entries_left = MAX_ENTRIES

    def entries(self, entry: Entry) -> list[Entry]:
        if entry.problem:
            raise Malformed(f"{entry.path} {entry.problem}.")
        if entry.size > MAX_ARCHIVE_SIZE:
            raise Malformed(f"{entry.path} is over {MAX_ARCHIVE_SIZE // MB} MB. Submit only my/.")
        try:
            found = checked(self.members(entry))
        except READ_ERRORS as error:
            raise Malformed(f"{entry.path} is not a readable archive ({error}). Submit it again.")
        self.entries_left -= len(found)
        if self.entries_left < 0:
            raise Malformed(f"The archives have more than {MAX_ENTRIES:,} files. Submit only my/.")
        return found

    def members(self, entry: Entry) -> Iterator[Entry]:
        """The content decides the format, because browsers decompress and people rename."""
        with entry.open_bytes() as stream:
            content = self.within_limit(stream.read(self.bytes_left + 1))
        if content.startswith(b"\x1f\x8b"):
            with gzip.GzipFile(fileobj=BytesIO(content)) as unzipped:
                content = self.within_limit(unzipped.read(self.bytes_left + 1))
        if content.startswith(b"PK") or (entry.path.suffix.lower() == ".zip"
                                         and content[257:262] != b"ustar"):
            return zip_entries(self.cleanup.enter_context(zipfile.ZipFile(BytesIO(content))))
        return tar_entries(self.cleanup.enter_context(tarfile.TarFile(fileobj=BytesIO(content))))

    def within_limit(self, content: bytes) -> bytes:
        if len(content) > self.bytes_left:
            self.bytes_left = 0
            raise Malformed(f"The archives unpack to more than {MAX_UNPACKED_SIZE // MB} MB. "
                            "Submit only my/.")
        self.bytes_left -= len(content)
        return content


def list_export(entry: Entry, exercises: Iterable[Exercise]) -> list[Entry]:
    """The answers and the Raft in a file from "Export progress". Its results are ignored."""
    try:
        content = decode(entry.read())
        if "\0" in content:
            raise Malformed(NOT_TEXT)
        export = json.loads(content)
        if export[HEADING] == 1:
            texts = {PurePosixPath(exercise.name, exercise.file):
                     export["exercises"].get(exercise.name, {}).get("mine")
                     for exercise in exercises if exercise.is_judged_anywhere}
            texts[PurePosixPath("own-raft", BROWSER_RAFT)] = own_raft_in(export)
            return [Entry(path, len(text), partial(BytesIO, text.encode()))
                    for path, text in texts.items() if text]
    except Malformed as problem:
        raise Malformed(f"{entry.path} {problem}.")
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError):
        pass
    raise Malformed(f"{entry.path} is not a progress file. Create one with \"Export progress\" on "
                    "the Exercises page.")
