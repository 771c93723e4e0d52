"""Reads the --help output of a program and of its subcommands.

The programs print three similar layouts: that of CLI11, of raftd and of the tutor. Each has a
usage line, lists under headings such as "Options:", and paragraphs with indented examples.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

HEADING = re.compile(r"[A-Z]\w*( \w+){0,3}:")
USAGE = re.compile(r"^Usage:(.*\n(?: .*\n)*)", re.MULTILINE)
FLAGS = re.compile(r"--?\w[\w-]*(?:, ?--?\w[\w-]*)*")
NAMES = re.compile(r"[a-z][a-z-]*(?:, [a-z][a-z-]*)*")
COMMAND_HEADINGS = ("Commands", "Subcommands")
LIST_HEADINGS = (*COMMAND_HEADINGS, "Arguments", "Positionals")


@dataclass
class Entry:
    """An option, an argument or a subcommand, with its description."""

    term: str
    text: str

    @property
    def flags(self) -> list[str]:
        found = FLAGS.match(self.term)
        return re.split(", ?", found[0]) if found else []

    @property
    def value(self) -> str:
        """The placeholder of an option's value, or "" for a switch."""
        words = FLAGS.sub("", self.term, count=1).split() if self.flags else []
        return words[0] if words and not words[0].endswith(":") else ""

    @property
    def names(self) -> list[str]:
        """A subcommand's name and its aliases."""
        found = NAMES.match(self.term)
        return found[0].split(", ") if found else []


@dataclass
class Section:
    heading: str
    entries: list[Entry] = field(default_factory=list)
    blocks: list[list[str]] = field(default_factory=list)  # paragraphs and examples, as lines


@dataclass
class Command:
    words: tuple[str, ...]  # such as ("raft", "wal", "dump")
    summary: str
    usage: list[str]
    sections: list[Section]
    children: dict[str, "Command"] = field(default_factory=dict)  # those with their own help

    @property
    def options(self) -> list[Entry]:
        return [entry for section in self.sections for entry in section.entries if entry.flags]

    @property
    def subcommands(self) -> list[Entry]:
        return [entry for section in self.sections if section.heading in COMMAND_HEADINGS
                for entry in section.entries if entry.names]

    def walk(self) -> Iterator["Command"]:
        yield self
        for child in self.children.values():
            yield from child.walk()


def parse_entries(lines: list[str]) -> list[Entry]:
    lines = [re.sub(r"(?<=\S) +\.\.\.", "...", line, count=1) for line in lines]
    columns = [gap.end() for line in lines if (gap := re.match(r"  \S.*?  +", line))]
    entries: list[Entry] = []
    for line, following in zip(lines, [*lines[1:], ""]):
        if line.startswith("   "):
            entries[-1].text = f"{entries[-1].text} {line.strip()}".strip()
            continue
        term, _, text = line.strip().partition("  ")
        if not text and columns and not following.startswith("   "):
            # A term that just fits its column is followed by a single space.
            term, text = line[:max(columns)].strip(), line[max(columns):]
        entries.append(Entry(term, text.strip()))
    return entries


def parse(words: tuple[str, ...], text: str) -> Command:
    usage = USAGE.search(text)
    if not usage:
        raise ValueError(f"'{' '.join(words)} --help' prints no line that starts with 'Usage:'")
    description, sections = Section("Description"), []
    # A usage line may be a subcommand with its description.
    forms = [line.strip().partition("  ") for line in usage[1].strip().splitlines()]
    described = [Entry(form.removeprefix(" ".join(words)).strip(), about.strip())
                 for form, _, about in forms if about]
    if described:
        sections.append(Section("Commands", described))
    current = description
    for block in re.split(r"\n\s*\n", USAGE.sub("\n", text, count=1).strip("\n")):
        first, *rest = block.splitlines()
        if HEADING.fullmatch(first) and rest:
            current = Section(first[:-1])
            sections.append(current)
            if current.heading in LIST_HEADINGS or rest[0].startswith("  -"):
                current.entries = parse_entries(rest)
            else:
                current.blocks.append(rest)
        elif first.startswith("Exit codes: "):
            current = Section("Exit codes", blocks=[[first.removeprefix("Exit codes: "), *rest]])
            sections.append(current)
        else:
            (current if first.startswith(" ") else description).blocks.append([first, *rest])
    summary = re.split(r"\.\s|: ", " ".join(description.blocks[0]))[0].rstrip(".")
    return Command(words, summary, [form for form, _, _ in forms], [description, *sections])


def read_command(words: tuple[str, ...], help_of: Callable[[tuple[str, ...]], str]) -> Command:
    """The command with all its subcommands. `help_of` returns the help for a list of words."""
    text = help_of(words)
    command = parse(words, text)
    for entry in command.subcommands:
        name = entry.names[0]
        own = help_of((*words, name))
        if own != text and USAGE.search(own):
            command.children[name] = read_command((*words, name), help_of)
    return command
