"""Parses the lines that describe a figure. docs/figures.md defines the language."""

import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field

FORMS = ("logs", "messages", "timeline", "clients", "links")
FRAMES = "frames:"
TOKEN = re.compile(r'"[^"]*"|\[[^]]*\]\S*|\S+')
SERVER = re.compile(r"S\d+")


class ScriptError(Exception):
    """A mistake in a figure. `line` counts the figure's lines from 0, once it is known."""

    def __init__(self, message: str, line: int | None = None) -> None:
        super().__init__(message)
        self.line = line


class NoMatch(ScriptError):
    """The run has nothing that a line refers to."""


class Arguments:
    """The rest of a line, consumed from the left."""

    def __init__(self, tokens: Sequence[str]) -> None:
        self.tokens = list(tokens)

    def optional(self, pattern: str) -> str:
        """The next token if it matches, and otherwise ""."""
        return self.tokens.pop(0) if self.tokens and re.fullmatch(pattern, self.tokens[0]) else ""

    def required(self, pattern: str, expected: str) -> str:
        if token := self.optional(pattern):
            return token
        raise ScriptError(f"expected {expected}, but found "
                          + (self.tokens[0] if self.tokens else "the end of the line"))

    def several(self, pattern: str, expected: str) -> list[str]:
        found = [self.required(pattern, expected)]
        while token := self.optional(pattern):
            found.append(token)
        return found

    def choice(self, words: Collection[str]) -> str:
        return self.required("|".join(words), f"one of: {', '.join(words)}")

    def choices(self, words: Collection[str]) -> list[str]:
        return self.several("|".join(words), f"any of: {', '.join(words)}")

    def text(self, required: bool = False) -> str:
        token = self.required('".*"', "a text in quotes") if required else self.optional('".*"')
        return token[1:-1].replace("\\n", "\n")

    def color(self, default: str = "ink") -> str:
        return self.optional("bad|good") or default

    def servers(self, known: Collection[str]) -> list[str]:
        names = self.several(SERVER.pattern, "a server, such as S1")
        if unknown := [name for name in names if name not in known]:
            raise NoMatch(f"there is no {unknown[0]} here; the servers are {' '.join(known)}")
        return names

    def indexes(self) -> range:
        first, _, last = self.required(r"[1-9]\d*(\.\.[1-9]\d*)?",
                                       "an index such as 3, or 3..5").partition("..")
        if int(last or first) < int(first):
            raise ScriptError(f"put the lower index first in {first}..{last}")
        return range(int(first), int(last or first) + 1)

    def has_selector(self) -> bool:
        return bool(self.tokens) and self.tokens[0].startswith("[")

    def selector(self) -> str:
        return self.required(r"\[.*", "words of an event in [brackets]")

    def selectors(self) -> list[str]:
        return self.several(r"\[.*", "words of an event in [brackets]")

    def moment(self) -> str:
        before = self.optional("before")
        return f"{before} ".lstrip() + self.required(
            r"start|end|\d+(\.\d+)?m?s|#\d+|\[.*", "a moment, such as 47ms, [S1 leads] or end")


@dataclass
class Statement:
    line: int
    keyword: str
    tokens: list[str]
    is_shared: bool = False  # it comes before the first panel, and so applies to all
    is_used: bool = False
    problem: ScriptError | None = None

    def run(self, handler: Callable[[Arguments], object]) -> None:
        """A shared statement needs to match in only one panel, so it keeps its problem."""
        arguments = Arguments(self.tokens)
        try:
            handler(arguments)
            if arguments.tokens:
                raise ScriptError(f"{self.keyword} does not take {arguments.tokens[0]} here")
            self.is_used = True
        except ScriptError as problem:
            problem.line = self.line if problem.line is None else problem.line
            if not (self.is_shared and isinstance(problem, NoMatch)):
                raise
            self.problem = problem


@dataclass
class Panel:
    heading: Statement
    statements: list[Statement] = field(default_factory=list)

    def each(self, keyword: str, handler: Callable[[Arguments], object]) -> None:
        for statement in self.statements:
            if statement.keyword == keyword:
                statement.run(handler)

    def has(self, keyword: str) -> bool:
        """For a statement without arguments."""
        found: list[Arguments] = []
        self.each(keyword, found.append)
        return bool(found)


def split_frames(lines: Sequence[str]) -> tuple[list[str], list[str]]:
    """The lines of the still picture, and those of the frames, each at its own line number."""
    if FRAMES not in lines:
        return list(lines), []
    position = lines.index(FRAMES)
    return list(lines[:position]), [*[""] * (position + 1), *lines[position + 1:]]


def parse(lines: Sequence[str]) -> list[Panel]:
    shared: list[Statement] = []
    panels: list[Panel] = []
    for number, line in enumerate(lines):
        if not line.strip():
            continue
        keyword, *tokens = TOKEN.findall(line)
        statement = Statement(number, keyword, tokens, is_shared=not panels)
        if keyword in FORMS:
            statement.is_shared = False
            panels.append(Panel(statement, list(shared)))
        else:
            (panels[-1].statements if panels else shared).append(statement)
    if not panels:
        raise ScriptError(f"start a panel with one of: {', '.join(FORMS)}", 0)
    return panels


def require_all_used(panels: Sequence[Panel]) -> None:
    for panel in panels:
        for statement in panel.statements:
            if not statement.is_used:
                raise statement.problem or ScriptError(
                    f"'{statement.keyword}' is not a statement of the form "
                    f"'{panel.heading.keyword}'; see docs/figures.md", statement.line)
