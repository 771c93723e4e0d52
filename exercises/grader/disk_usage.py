"""Measures the files of a program, which may be changing them meanwhile."""

import contextlib
import os
from collections.abc import Iterable, Iterator
from pathlib import Path

MAX_DEPTH = 100


class UnmeasurableError(Exception):
    """A folder is unreadable or nested too deeply, so it could contain anything."""


def file_sizes(folders: Iterable[Path]) -> Iterator[int]:
    """The bytes of everything below the folders. Links are not followed. A sparse file counts in
    full, because its copy would."""
    pending = [(str(folder), 0) for folder in folders]
    while pending:
        folder, depth = pending.pop()
        if depth > MAX_DEPTH:
            raise UnmeasurableError
        try:
            with os.scandir(folder) as entries:
                for entry in entries:
                    with contextlib.suppress(FileNotFoundError):
                        yield entry.stat(follow_symlinks=False).st_size
                        if entry.is_dir(follow_symlinks=False):
                            pending.append((entry.path, depth + 1))
        except (FileNotFoundError, NotADirectoryError):
            continue
        except OSError as error:
            raise UnmeasurableError from error
