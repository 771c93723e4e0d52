"""Explains a crash of the reader's C++: the reason, and the lines of their code on the stack."""

import itertools
import re
import shutil
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from heard import cut, readable
from locations import ROOT
from look import folded
from program import Done, known, perform

MAX_FRAMES_SHOWN = 3
OUT_OF_RANGE = "an index is out of range"
EMPTY = "the container is empty"
# The conditions that libstdc++ asserts, by a part of their text.
LIBRARY_CHECKS = {
    r"__\w+ <=? (this->)?(size\(\)|_M_len)": OUT_OF_RANGE,
    r"!(this->)?empty\(\)|_M_len > 0": EMPTY,
    r"_M_is_engaged\(\)": "a std::optional has no value",
    r"get\(\) != (pointer\(\)|nullptr)": "a smart pointer is null",
}
# What a dying program prints, and the reason that it gives. The first match wins.
MESSAGES = (
    (r"ERROR: AddressSanitizer: (\w+-buffer-\w+flow)", OUT_OF_RANGE + r" (\1)"),
    (r"ERROR: AddressSanitizer: ((?:heap|stack)-use-after-\w+)",
     r"a pointer, reference or iterator outlived its object (\1)"),
    (r"ERROR: AddressSanitizer: stack-overflow", "a stack overflow; look for infinite recursion"),
    (r": runtime error: (.+)", r"\1"),
    (r"throwing an instance of '(.+)'\n +what\(\): +(.+)", r"uncaught exception \1: \2"),
    (r"throwing an instance of '(.+)'", r"uncaught exception \1"),
    (r"SUMMARY: AddressSanitizer: (?!SEGV)(\S+)", r"AddressSanitizer found \1"),
    (r": this is a bug: (expected .+)\s*\Z", r"the book's code \1"),  # code/raft/core/ensure.h
)
ASSERTION = re.compile(r"Assertion [`'](.+)' failed\.\s*\Z")


@dataclass(frozen=True)
class Frame:
    file: Path
    line: int

    def __str__(self) -> str:
        try:
            source = self.file.read_text(encoding="utf-8-sig", errors="replace").split("\n")
        except OSError:
            source = []
        code = cut(readable("".join(source[self.line - 1:self.line]).strip()))
        return f"{known(self.file)}:{self.line}" + (f"\n    {code}" if code else "")


def reason(printed: str) -> str:
    """Why the program stopped, according to its last output, or ""."""
    if assertion := ASSERTION.search(printed):
        condition = assertion[1]
        return next((f"{meaning} (the check '{condition}' failed)"
                     for pattern, meaning in LIBRARY_CHECKS.items()
                     if re.search(pattern, condition)), f"the assertion '{condition}' failed")
    for pattern, template in MESSAGES:
        if found := re.search(pattern, printed):
            return found.expand(template)
    return ""


def readers_frames(program: Path, addresses: Sequence[str], file: Path) -> list[Frame]:
    """The frames in `file` and the files around it, innermost first. Empty without addr2line."""
    if not addresses or not shutil.which("addr2line"):
        return []
    folders = {file.parent.resolve(), file.resolve().parent}
    # Recursion repeats addresses, which would push other frames out of the kept output.
    printed = perform(["addr2line", "--inlines", "-e", program, *dict.fromkeys(addresses)]).printed
    frames = [Frame((ROOT / path).resolve(), int(line))
              for path, line in re.findall(r"^(.+):([1-9]\d*)\b", printed.text, re.MULTILINE)]
    own = (frame for frame in frames if not folders.isdisjoint(frame.file.parents))
    return [frame for frame, _ in itertools.groupby(own)]


def explain(program: Path, printed: str, addresses: Sequence[str], file: Path) -> str:
    cause = reason(printed)
    frames = readers_frames(program, addresses, file)[:MAX_FRAMES_SHOWN]
    lines = [folded(f"Reason: {cut(cause)}", "  ")] if cause else []
    lines += [f"{'Called from' if n else 'At'} {frame}" for n, frame in enumerate(frames)]
    return "\n".join(lines)


def run(program: Path, arguments: Sequence[object], file: Path, **options: Any) -> Done:
    """Like perform(), but explains a crash. `file` is the reader's main source file."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        stack = Path(folder, "stack")  # written by crash_handler.cpp
        # A test that crashes cannot delete its temporary files, so they go in this folder too.
        done: Done = perform([program, *arguments], EXERCISE_STACK_FILE=str(stack), TMPDIR=folder,
                             **options)
        if done.code >= 0 or done.looped:
            return done
        addresses = stack.read_text(encoding="ascii").split() if stack.exists() else []
    return replace(done, crash=explain(program, done.printed.text, addresses, file))
