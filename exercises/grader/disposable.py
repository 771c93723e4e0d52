"""Copies of the folders that a program can write to, for one run."""

import contextlib
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path


def copy_regular_file(source: str, target: str) -> None:
    if os.path.isfile(source):  # not a socket or a named pipe
        shutil.copy2(source, target)


def delete_folders(folders: Iterable[Path]) -> None:
    """Unlike shutil.rmtree(), this copes with any depth and any permissions."""
    subprocess.run(["/bin/sh", "-c", 'rm -rf "$@" || { chmod -R u+rwx "$@"; rm -rf "$@"; }', "sh",
                    *folders], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)


@contextlib.contextmanager
def disposable_copies(folders: Iterable[Path], parent: Path) -> Iterator[dict[Path, Path]]:
    """Maps each folder to its copy. A student's program has written them, so links are not
    followed. Go's cache is left out, because it is large, and only a build needs it."""
    top = Path(tempfile.mkdtemp(dir=parent))
    try:
        copies = {folder: top / str(number) for number, folder in enumerate(folders)}
        for folder, copy in copies.items():
            shutil.copytree(folder, copy, symlinks=True, copy_function=copy_regular_file,
                            ignore=shutil.ignore_patterns("go-build"))
        yield copies
    finally:
        delete_folders([top])
