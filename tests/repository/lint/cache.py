"""Remembers which inputs have passed a check. Each pass is an empty file, named after a hash."""

import contextlib
import hashlib
import os
from collections.abc import Callable, Iterable
from pathlib import Path


def directory() -> Path:
    caches = Path(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"))
    return Path(os.environ.get("RAFT_LINT_CACHE") or caches / "raft-book/lint")


def digest(parts: Iterable[bytes]) -> str:
    return hashlib.sha256(b"".join(hashlib.sha256(part).digest() for part in parts)).hexdigest()


def unless_passed(key: Callable[[], str | None], check: Callable[[], str]) -> str:
    """Returns the findings of `check`. `key` hashes its inputs, or is None if they are unknown."""
    before = key()
    if before and os.path.isfile(directory() / before):
        return ""
    findings = check()
    if before and not findings and key() == before:  # a file may be edited during the check
        with contextlib.suppress(OSError):  # without a writable cache, the check only runs again
            directory().mkdir(parents=True, exist_ok=True)
            (directory() / before).touch()
    return findings
