"""Reads the descriptions that the reference shows in place of the plain program's comments.

Readers type the sources in, so the descriptions for raft.h are in docs/reference/plain/raft.dox.
They use Doxygen's structural commands, with a blank line between entries:

    /// @fn Server::tick
    /// Advances the timers by one tick.

The others are @var, @struct, @class, @enum, @typedef and @file. An overloaded function needs its
parameters, as the source spells them. An entry `@name TITLE` makes a table of the @var entries that
follow it.

The reference links to the section in which the reader types most of a function, and to those that
change it later. To choose the sections, end the entry with lines like
`/// @see 04-safety#figure-8`. A function with a "rule:" line needs them, because most of it may be
typed before that rule makes it safe.
"""

import re
from dataclasses import dataclass, field
from pathlib import Path

from plain_declarations import TYPE, Declaration, SourceFile

FOLDER = Path(__file__).resolve().parents[1] / "reference" / "plain"
ENTRY = re.compile(r"/// @(\w+) (.+)((?:\n/// [^@\n].*)+)((?:\n/// @see \S+)*)")
COMMANDS = {"using": "typedef", "enum class": "enum"}


@dataclass
class Group:
    """Fields that the reference shows as one table."""

    title: str
    description: str
    lines: list[int] = field(default_factory=list)  # each field's Declaration.start


@dataclass
class Descriptions:
    summary: str = ""  # of the whole file
    by_line: dict[int, str] = field(default_factory=dict)  # the key is Declaration.start
    sections: dict[int, list[str]] = field(default_factory=dict)  # from @see, with the same keys
    groups: list[Group] = field(default_factory=list)


def command_for(file: SourceFile, declaration: Declaration) -> str:
    """Doxygen's command for a function, a type or a variable."""
    if declaration.is_function:
        return "fn"
    found = TYPE.match(file.code[declaration.start])
    return COMMANDS.get(found[1], found[1]) if found else "var"


def matching(file: SourceFile, command: str, target: str) -> list[Declaration]:
    name, parenthesis, parameters = target.partition("(")
    return [each for each in file.by_name.get(name, []) if command_for(file, each) == command
            and parenthesis + parameters in " ".join(file.code[each.start:each.span.stop])]


def path_for(source: Path) -> Path:
    """The file with the descriptions for a source file. It may not exist."""
    return FOLDER / f"{source.stem}.dox"


def read(source: Path, file: SourceFile) -> Descriptions:
    """Raises ValueError for an entry that is malformed, orphaned, ambiguous or repeated."""
    path = path_for(source)
    text = path.read_text(encoding="utf-8") if path.exists() else ""
    found = Descriptions()
    group = None
    for block in re.finditer(r".+(?:\n.+)*", text):
        line = text.count("\n", 0, block.start()) + 1
        if not (entry := ENTRY.fullmatch(block[0])):
            raise ValueError(f"{path}:{line}: expected a line such as '/// @fn NAME', then lines "
                             "of '/// TEXT', then a blank line")
        command, target, description = entry[1], entry[2], entry[3].replace("\n///", "").strip()
        if (command, target) == ("file", source.name):
            found.summary = description
            continue
        if command == "name":
            group = Group(target, description)
            found.groups.append(group)
            continue
        place = f"{path}:{line}: @{command} {target}"
        declarations = matching(file, command, target)
        if not declarations:
            raise ValueError(f"{place} is not in {source.name}; correct or delete the entry")
        if len(declarations) > 1:
            raise ValueError(f"{place} is overloaded; add its parameters")
        if declarations[0].start in found.by_line:
            raise ValueError(f"{place} is described twice; delete one entry")
        found.by_line[declarations[0].start] = description
        found.sections[declarations[0].start] = re.findall(r"@see (\S+)", entry[4])
        group = group if command == "var" else None
        if group:
            group.lines.append(declarations[0].start)
    return found
