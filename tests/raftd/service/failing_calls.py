"""Runs an operation once for each of its system calls on a folder, with a fault at that call."""

import itertools
import os
import shutil
import subprocess
import tempfile
import unittest
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

ERROR, LASTING_ERROR, KILL = "error", "lasting error", "kill"
# Calls that leave the files as they are, as long as the power stays on.
HARMLESS = ("read", "pread", "lseek", "fsync", "fdatasync", "getdents", "flock", "fstat", "openat",
            "newfstatat", "stat", "lstat", "faccessat", "access")

Environment = dict[str, str]


@dataclass(frozen=True)
class Outcome:
    """How a run of the operation ended."""

    errors: str  # its standard error
    acknowledged: bool = False  # whether it reported success
    elsewhere: str = ""  # its effects outside the folder


@dataclass(frozen=True)
class Injection:
    """A fault at the call with this number, counted from 1."""

    fault: str
    number: int


def file_states(folder: Path) -> dict[Path, tuple[int, int]]:
    """Any change to a file or directory changes its time."""
    return {path: (path.stat().st_mtime_ns, path.stat().st_size) for path in folder.rglob("*")}


class FailingCalls:
    """Only calls on `folder`, which starts out empty, are numbered."""

    def __init__(self, test: unittest.TestCase) -> None:
        self.test = test
        self.home = Path(test.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.folder = self.home / "data"
        self.folder.mkdir()
        self.record = self.home / "calls"
        self.library = self.home / "failing_calls.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-pthread", Path(__file__).with_suffix(".c"),
                        "-o", self.library], check=True)

    def environment(self, fault: str = ERROR, number: int = 0) -> Environment:
        """By default nothing fails, and the process only skips its syncs."""
        # LeakSanitizer stops every thread at exit, and then waits for the supervising thread.
        sanitizer = ":verify_asan_link_order=0:detect_leaks=0"
        return {"LD_PRELOAD": str(self.library), "FAILING_CALLS_FOLDER": str(self.folder),
                "FAILING_CALLS_FAULT": fault, "FAILING_CALLS_AT": str(number),
                "FAILING_CALLS_RECORD": str(self.record),
                "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + sanitizer}

    def at_each_call(self, operation: Callable[[Environment], Outcome],
                     check: Callable[[Injection, Outcome], None],
                     faults: tuple[str, ...] = (ERROR, KILL),
                     numbers: Sequence[int] = ()) -> None:
        """Each run begins with the files that the folder has now.

        `check` examines the files that a run has left. It is skipped if an earlier run made the
        same changes with the same result. `numbers` selects some of the calls.
        """
        original = self.home / "original"
        subprocess.run(["cp", "-a", "--sparse=always", self.folder, original], check=True)
        checked: set[tuple[object, ...]] = set()
        is_original = True
        for fault in faults:
            for number in numbers or itertools.count(1):
                if not is_original:
                    shutil.rmtree(self.folder)
                    subprocess.run(["cp", "-a", original, self.folder], check=True)
                before = file_states(self.folder)
                outcome = operation(self.environment(fault, number))
                is_original = file_states(self.folder) == before
                lines = self.record.read_text(encoding="utf-8").splitlines()
                calls = [line.split(" ", 1) for line in lines]
                failed = [call for result, call in calls if result == "failed"]
                if not failed:
                    self.test.assertTrue(outcome.acknowledged, outcome.errors)
                    break
                changes = [call for result, call in calls
                           if result == "done" and not call.startswith(HARMLESS)]
                with self.test.subTest(f"{fault} at call {number}: {failed[0]}"):
                    self.check_message(fault, outcome, is_original)
                    # A check may expect less of the first call, which must not excuse later ones.
                    key = (number == 1, outcome.acknowledged, outcome.elsewhere, *changes)
                    if key not in checked:
                        checked.add(key)
                        is_original = False
                        check(Injection(fault, number), outcome)
            self.test.assertGreater(number, 20, "the calls were not intercepted")
            print(f"{self.test.id()}: {fault} at {len(numbers) or number - 1} calls", flush=True)

    def check_message(self, fault: str, outcome: Outcome, is_original: bool) -> None:
        """A failure must name the I/O error, and must not blame a file that is intact."""
        if "nothing was changed" in outcome.errors.lower():
            self.test.assertTrue(is_original, outcome.errors)
        self.test.assertNotRegex(outcome.errors, "is missing|are missing|is corrupt|is empty")
        if fault != KILL and not outcome.acknowledged:
            self.test.assertIn("Input/output error", outcome.errors)
