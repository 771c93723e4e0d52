#!/usr/bin/python3
"""Selects declarations from the plain Raft, and finds the lines that a version adds.

    plain_source.py VERSION[/main] NAME...    prints a listing, with + before each new line
    plain_source.py VERSION[/main] --new      names the declarations that are new or changed
"""

import difflib
import re
import sys
import textwrap
from dataclasses import dataclass
from pathlib import Path

PLAIN = Path(__file__).resolve().parents[2] / "code" / "plain"
VERSIONS = ["election", "replication", "safety", "membership"]
CONTAINERS = ("Server", "Cluster")  # structs whose members are listed one by one
TYPE = re.compile(r"(?:struct|enum class|using) (\w+)")
NAME = re.compile(r"(\w+)(?:\(| =|;)")


@dataclass
class Listing:
    """Lines of one file. `new` has the positions of those that the previous version lacks."""

    path: Path
    lines: list[str]
    new: list[int]


def path_of(source: str) -> Path:
    """The file for "safety" or "safety/main"."""
    version, _, driver = source.partition("/")
    if version not in VERSIONS or driver not in ("", "main"):
        raise LookupError(f"no source '{source}'; use one of {VERSIONS}, optionally with /main")
    return PLAIN / version / ("main.cpp" if driver else "raft.h")


def differing(before: list[str], now: list[str]) -> set[int]:
    """The positions of the lines of `now` that are not in `before`, ignoring spaces."""
    a, b = (["".join(line.split()) for line in lines] for lines in (before, now))
    changes = difflib.SequenceMatcher(a=a, b=b, autojunk=False).get_opcodes()
    return {i for kind, _, _, first, end in changes if kind != "equal"
            for i in range(first, end) if b[i]}


def new_lines(path: Path) -> set[int]:
    """The positions of the lines that differ from the previous version."""
    position = VERSIONS.index(path.parent.name)
    now = path.read_text(encoding="utf-8").splitlines()
    previous = PLAIN / VERSIONS[position - 1] / path.name
    before = previous.read_text(encoding="utf-8").splitlines() if position > 0 else []
    new = differing(before, now)
    # A diff of whole files can match the braces of two different functions, so each declaration
    # is compared with its own previous version.
    old = declarations(before)
    for name, span in declarations(now).items():
        changed_lines = differing([before[i] for i in old.get(name, [])], [now[i] for i in span])
        new = new.difference(span) | {span.start + i for i in changed_lines}
    return new


def declarations(lines: list[str]) -> dict[str, range]:
    """Each type, function and member of a container, with the comment above it."""
    found: dict[str, range] = {}
    start = 0
    while start < len(lines):
        code = lines[start].split("//")[0].strip()
        match = TYPE.match(code) or NAME.search(code)
        if not match or code.startswith(("#", "using namespace")) or (
                match[1] in CONTAINERS and code.startswith("struct")):
            start += 1
            continue
        end = start
        while not is_complete(lines[start:end + 1]):
            end += 1
        first = start
        while re.match(r" *// (?!----)", lines[first - 1]):
            first -= 1
        found[match[1]] = range(first, end + 1)
        start = end + 1
    return found


def is_complete(lines: list[str]) -> bool:
    """Whether these lines end a declaration."""
    code = "".join(line.split("//")[0] for line in lines).rstrip()
    return code.count("{") == code.count("}") and code.endswith((";", "}"))


def listing(source: str, names: list[str]) -> Listing:
    """The named declarations, or the whole file if there are no names."""
    path = path_of(source)
    lines = path.read_text(encoding="utf-8").splitlines()
    known = declarations(lines)
    chosen: list[int | None] = [] if names else list(range(len(lines)))
    for name in names:
        if name not in known:
            raise LookupError(f"no '{name}' in {source}; there are: {', '.join(known)}")
        if chosen and chosen[-1] != known[name].start - 1:
            chosen.append(None)
        chosen.extend(known[name])
    text = textwrap.dedent("\n".join("" if i is None else lines[i] for i in chosen))
    new = new_lines(path)
    return Listing(path, text.splitlines(), [at for at, i in enumerate(chosen) if i in new])


def highlighted(shown: Listing) -> list[int]:
    """The new lines of a listing, or none if it has no old lines to tell them from."""
    return shown.new if len(shown.new) < sum(1 for line in shown.lines if line) else []


def legend(shown: Listing) -> str:
    """The words after a listing's file name that tell the reader what is new in it."""
    if shown.path.parent.name == VERSIONS[0] or not shown.new:
        return ""
    return ", new lines highlighted" if highlighted(shown) else ", all new"


def changed(source: str) -> list[str]:
    """The declarations that the previous version lacks, or has with different text."""
    def texts(file: Path) -> dict[str, str]:
        lines = file.read_text(encoding="utf-8").splitlines()
        return {name: "".join(word for i in span for word in lines[i].split())
                for name, span in declarations(lines).items()}

    path = path_of(source)
    position = VERSIONS.index(path.parent.name)
    before = texts(PLAIN / VERSIONS[position - 1] / path.name) if position > 0 else {}
    return [name for name, text in texts(path).items() if before.get(name) != text]


def main(source: str, names: list[str]) -> None:
    if names == ["--new"]:
        print(*changed(source))
        return
    shown = listing(source, names)
    for position, line in enumerate(shown.lines):
        print("+" if position in shown.new else " ", line)


if __name__ == "__main__":
    try:
        main(sys.argv[1], sys.argv[2:])
    except (LookupError, OSError) as problem:
        sys.exit(f"{problem}\n{__doc__}")
