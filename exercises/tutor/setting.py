"""What surrounds a reader's file: where the types that it uses live, and what an editor must know
to read it."""

import re
from pathlib import Path

from locations import INSTALLED, MY, ROOT

CODE = ROOT / "code"
# Saved solutions include headers without their wing, as in "core/random.h".
INCLUDE_PATH = (CODE, CODE / "raft", CODE / "raftd", CODE / "sim", ROOT / "exercises/tutor")
# For clangd and its like, which look for this file above the one that is open.
FLAGS = ("-xc++-header", "-std=c++23", "-Wall", "-Wextra", "-D_GLIBCXX_ASSERTIONS", "-I../code",
         "-I../code/raft", "-I../code/raftd", "-I../code/sim", "-I../exercises/tutor",
         "-I../exercises/own-raft/battery", "-I../examples/box-office")


def give_compile_flags():
    """Tells the reader's editor how a file in my/ is compiled."""
    if INSTALLED:
        return
    file = MY / "compile_flags.txt"
    text = "\n".join(FLAGS) + "\n"
    if not file.exists() or file.read_text(encoding="utf-8") != text:
        MY.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")


def included_headers(file: Path) -> set[Path]:
    """The headers in code/ that a file includes, directly or not. Others may reuse a name."""
    found: set[Path] = set()
    pending = [file]
    while pending:
        text = pending.pop().read_text(encoding="utf-8")
        for name in re.findall(r'^#include "(.+)"', text, re.MULTILINE):
            for header in (folder / name for folder in INCLUDE_PATH):
                if header.exists() and header not in found:
                    found.add(header)
                    pending.append(header)
    return {header for header in found if header.is_relative_to(CODE)}


def homes_of_types(file):
    """Of the names of the house that a file uses, those in each header: {header: names}."""
    text = file.read_text(encoding="utf-8")
    names = set(re.findall(r"\braft::(?:(?:storage|store)::)?(\w+)\b(?!;)", text))
    homes = {}
    for header in sorted(included_headers(file)):
        if not names:
            break
        text = header.read_text(encoding="utf-8")
        here = sorted(name for name in names if name in text and defines(text, name))
        if here:
            homes[str(header.relative_to(ROOT))] = here
            names -= set(here)
    return homes


def defines(text, name):
    """Whether a header defines this type or function, and not a member of one."""
    kinds = rf"(?:class|struct|enum class|concept|using) {name}\b(?!;)"
    function = rf"(?:inline |constexpr |std::|const )*[\w:<>]+[ &*]+{name}\("
    return bool(re.search(rf"^(?:{kinds}|{function})", text, re.MULTILINE))
