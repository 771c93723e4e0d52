#!/usr/bin/python3
"""Checks that a fix to one version of the plain Raft reaches the others.

    plain_versions.py [--update]

Each version in code/plain/ starts as a copy of the previous one. plain_versions.txt records the
lines that it removes or replaces, and how many it adds. An edit that misses a copy changes that
record. --update rewrites the record.
"""

import difflib
import sys
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "docs/_ext"))

import plain_source  # noqa: E402
from plain_declarations import PREAMBLE, SourceFile  # noqa: E402

RECORD = Path(__file__).with_suffix(".txt")
REMEDY = """
The versions of the plain Raft differ in other ways than recorded. If you fixed one version, make
the same fix in the others. If the difference is intended, run:

    tests/book/plain_versions.py --update"""


def significant_lines(file: SourceFile) -> list[str]:
    """The lines after the preamble that are not blank, with spaces collapsed."""
    lines = file.lines[len(file.positions(PREAMBLE)):]
    return [" ".join(line.split()) for line in lines if line.strip()]


def differences() -> Iterator[str]:
    """The lines of the record, for the code as it is now."""
    for version in plain_source.VERSIONS:
        for path in plain_source.files(version).values():
            before = significant_lines(plain_source.previous(path))
            now = significant_lines(plain_source.read(path))
            if not before or before == now:
                continue
            removed = [before[i] for i in sorted(plain_source.differing(now, before))]
            added = len(now) - len(before) + len(removed)
            yield f"{version}/{path.name}: {added} added, {len(removed)} removed"
            yield from removed
            yield ""


def by_file(record: str) -> dict[str, list[str]]:
    return {part.partition(":")[0]: part.splitlines() for part in record.split("\n\n") if part}


def main(arguments: list[str]) -> int:
    if arguments not in ([], ["--update"]):
        sys.exit(__doc__)
    found = "\n".join(differences())
    if arguments:
        RECORD.write_text(found, encoding="utf-8")
    recorded = RECORD.read_text(encoding="utf-8")
    if found == recorded:
        print("The versions of the plain Raft differ only as recorded.")
        return 0
    before, now = by_file(recorded), by_file(found)
    for file in before | now:
        for line in difflib.unified_diff(before.get(file, []), now.get(file, []),
                                         f"{file}, as recorded", f"{file}, now", lineterm="", n=0):
            print(line)
    print(REMEDY)
    return 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
