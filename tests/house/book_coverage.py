#!/usr/bin/python3
"""Checks that the book shows all of the code that it teaches.

    /usr/bin/python3 tests/house/book_coverage.py .          lists what is missing or shown twice
    /usr/bin/python3 tests/house/book_coverage.py . --files  reports the coverage of each file

Part I: each version of the plain Raft belongs to one chapter. Its chapter.md must show every
declaration that is new or changed in that version, and its program.md must show both files whole.
The first version's driver need only appear in program.md.

Part II: every line of MODULES must be shown exactly once, except for blank lines, includes, the
opening comment, the braces of the namespace and region markers.
"""

import argparse
import re
import sys
from collections.abc import Iterator
from pathlib import Path

from include_graph import is_forwarding

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "docs/_ext"))

import plain_source  # noqa: E402

MODULES = ["compaction", "storage", "wire", "server", "clients", "availability", "store",
           "security"]
PLAIN = re.compile(r"^```\{plain\} (\S+)(.*)$", re.MULTILINE)
LISTING = re.compile(r"^`{3,}\{listing\} /(\S+) (\S.*)$", re.MULTILINE)
FRAME = re.compile(r"// ---- .*|#pragma once|#include .*|#.*RAFT_MINIMAL_INCLUDES.*|"
                   r"namespace( [\w:]+)? \{|\}  // namespace.*")


def plain_listings(page: Path) -> list[tuple[str, list[str]]]:
    """The source and the names of each `plain` directive on a page."""
    text = page.read_text(encoding="utf-8") if page.is_file() else ""
    return [(source, names.split()) for source, names in PLAIN.findall(text)]


def missing_from_part_one(root: Path) -> Iterator[str]:
    """A message for each file and declaration of the plain Raft that its chapter does not show."""
    for version in plain_source.VERSIONS:
        chapter = next(root.glob(f"chapters/[0-9][0-9]-{version}"))
        text, program = chapter / "chapter.md", chapter / "program.md"
        for source in (version, f"{version}/main"):
            if (source, []) not in plain_listings(program):
                yield (f"{program.relative_to(root)} does not show the whole file; "
                       f"add ```{{plain}} {source}")
            if source == f"{plain_source.VERSIONS[0]}/main":
                continue
            shown = {name for of, names in plain_listings(text) if of == source for name in names}
            for name in plain_source.changed(source):
                if name not in shown:
                    yield (f"{text.relative_to(root)} does not show '{name}', which is new or "
                           f"changed; add ```{{plain}} {source} {name}")


def counting(text, mark):
    """The numbers of the lines that must be shown."""
    numbers = []
    opening = True
    for number, line in enumerate(text.splitlines(), 1):
        frame = not line.strip() or FRAME.fullmatch(line) or mark.fullmatch(line)
        opening = opening and (bool(frame) or line.startswith("//"))
        if not frame and not (opening and line.startswith("//")):
            numbers.append(number)
    return numbers


def shows(root, pages):
    """For each file: how often each of its lines is shown."""
    from regions import NoSuchRegion, shown_numbers, span
    found = {}
    for page in pages:
        for path, names in LISTING.findall(page.read_text(encoding="utf-8")):
            text = (root / path).read_text(encoding="utf-8")
            counts = found.setdefault(path, {})
            for name in names.split():
                try:
                    numbers = shown_numbers(text.splitlines(), *span(text, name))
                except NoSuchRegion as problem:
                    sys.exit(f"{page}: {path}: {problem}")
                for number in numbers:
                    counts[number] = counts.get(number, 0) + 1
    return found


def runs(numbers):
    """3, 4, 5, 9 as "3-5, 9"."""
    pieces = []
    for number in numbers:
        if pieces and pieces[-1][1] == number - 1:
            pieces[-1][1] = number
        else:
            pieces.append([number, number])
    return ", ".join(f"{a}-{b}" if a != b else f"{a}" for a, b in pieces)


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("root", type=Path)
    parser.add_argument("--files", action="store_true", help="how much of each file is shown")
    parser.add_argument("--module", action="append", help="only this module; may be repeated")
    asked = parser.parse_args()
    from regions import MARKER
    pages = [page for folder in ("chapters", "docs")
             for page in sorted((asked.root / folder).rglob("*.md"))
             if page.name not in ("contributing.md", "authoring.md")]  # their listings are examples
    found = shows(asked.root, pages)
    bad = once = all_lines = 0
    for module in asked.module or MODULES:
        for file in sorted((asked.root / "code" / module).glob("*.*")):
            if is_forwarding(file):
                continue
            path = str(file.relative_to(asked.root))
            counts = found.get(path, {})
            lines = counting(file.read_text(encoding="utf-8"), MARKER)
            never = [n for n in lines if n not in counts]
            twice = [n for n in lines if counts.get(n, 0) > 1]
            all_lines += len(lines)
            once += len(lines) - len(never) - len(twice)
            bad += len(never) + len(twice)
            if asked.files:
                print(f"{100 * (len(lines) - len(never)) // max(1, len(lines)):3} %  {path}")
            elif never or twice:
                print(path + (f"\n  never: {runs(never)}" if never else "")
                      + (f"\n  twice: {runs(twice)}" if twice else ""))
    print(f"{once} of {all_lines} library lines are shown exactly once.")
    missing = list(missing_from_part_one(asked.root))
    print("\n".join(missing) or "Every declaration of the plain Raft is shown.")
    return 1 if bad or missing else 0


if __name__ == "__main__":
    sys.exit(main())
