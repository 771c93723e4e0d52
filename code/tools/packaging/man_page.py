"""Formats a command's help as a manual page."""

import itertools
import textwrap
from collections.abc import Iterator

from help_text import Command, Section

HEADINGS = {"Exit codes": "Exit status", "Positionals": "Arguments", "Subcommands": "Commands"}
ESCAPES = {"\\": r"\e", "-": r"\-", "'": r"\(aq", '"': r"\(dq", "`": r"\(ga", "~": r"\(ti",
           "^": r"\(ha"}


def page_name(command: Command) -> str:
    return "-".join(command.words)


def escaped(text: str) -> str:
    """One line of text, in which roff finds no request and changes no character."""
    result = "".join(ESCAPES.get(c, c) if c.isascii() else f"\\[u{ord(c):04X}]" for c in text)
    return r"\&" + result if result.startswith(".") else result


def block_lines(block: list[str]) -> Iterator[str]:
    """Indented lines keep their layout, and the others are filled."""
    for indented, group in itertools.groupby(block, lambda line: line.startswith(" ")):
        lines = textwrap.dedent("\n".join(group)).splitlines()
        yield ".PP"
        yield from [".nf", *map(escaped, lines), ".fi"] if indented else map(escaped, lines)


def section_lines(section: Section) -> Iterator[str]:
    if section.heading != "Options" and section.entries and section.entries[0].flags:
        yield f'.SH "OPTIONS: {escaped(section.heading.upper())}"'
    else:
        yield f'.SH "{escaped(HEADINGS.get(section.heading, section.heading).upper())}"'
    for entry in section.entries:
        yield from (".TP", rf"\fB{escaped(entry.term)}\fR", escaped(entry.text))
    for block in section.blocks:
        yield from block_lines(block)


def man_page(command: Command, related: list[str], version: str, data: str) -> str:
    """`related` names the pages to refer to, and `data` is the directory of the installed files."""
    name = page_name(command)
    lines = [f'.TH "{escaped(name.upper())}" 1 "" "raft\\-book {version}" "User Commands"',
             ".nh", ".ad l",
             ".SH NAME", rf"{escaped(name)} \- {escaped(command.summary)}",
             ".SH SYNOPSIS", ".nf", *map(escaped, command.usage), ".fi"]
    for section in command.sections:
        lines += section_lines(section)
    if len(command.words) == 1:
        lines += [".SH FILES", ".TP", escaped(data),
                  escaped("The book's scenarios and exercises. The text of the manual is in the "
                          "subdirectory docs.")]
    if related:
        lines += ['.SH "SEE ALSO"', ",\n".join(rf"\fB{escaped(page)}\fR(1)" for page in related)]
    return "\n".join(lines) + "\n"
