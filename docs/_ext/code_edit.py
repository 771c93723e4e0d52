"""An edit to one source file, as a listing shows it, and how a reader applies it.

Each line is added (+), removed (-) or unchanged. A gap, `// ...`, stands for unchanged lines. A new
declaration follows the one above it in the listing, unless a gap between them names its place.
"""

import re
from dataclasses import dataclass

from plain_declarations import POSTAMBLE, PREAMBLE, Declaration, Key, SourceFile, keyed

SAME, ADDED, REMOVED = " ", "+", "-"
GAP = "// ..."
AT_THE_END = " add at the end of the file:"
GAP_LINE = re.compile(rf" *// \.\.\.(?: add (?P<side>after|before) (?P<name>.+):|{AT_THE_END})?")


@dataclass(frozen=True)
class Row:
    mark: str
    text: str
    is_context: bool = False  # a gap, or a line that only opens or closes a struct


def parse(lines: list[str]) -> list[Row]:
    """The rows of a stored listing, which is either a diff or ordinary code."""
    if any(line.startswith((ADDED, REMOVED)) for line in lines):
        return [Row(line[:1] or SAME, line[1:]) for line in lines]
    return [Row(SAME, line) for line in lines]


def result_of(rows: list[Row]) -> list[str]:
    return [row.text for row in rows if row.mark != REMOVED]


def spoken_name(declaration: Declaration) -> str:
    """The name by which a gap refers to a declaration."""
    scope, _, name = declaration.name.rpartition("::")
    return "the constructor" if name == scope.rpartition("::")[2] else name


def is_block(declaration: Declaration) -> bool:
    """Whether this is a struct with its members on lines of their own."""
    return bool(declaration.members)


def squeezed(line: str) -> str:
    return "".join(line.split())


def fill_gaps(old: list[str], new: list[str], current: list[str], name: str) -> list[str]:
    """`new`, with the lines of `current` that the gaps of `old` stand for."""
    text = "".join(f"{line}\n" for line in current)

    def hidden_lines(gap: str) -> tuple[str, ...]:
        lines = (gap if GAP_LINE.fullmatch(line) else
                 r"\n* *" + " *".join(map(re.escape, line.split())) + r"\n"
                 for line in old if line)
        found = re.fullmatch("".join(lines) + r"\n*", text)
        if not found:
            raise LookupError(f"the reader's {name} is not as this listing shows it:\n{text}")
        return found.groups()

    hidden = hidden_lines(r"((?:.*\n)+?)")
    if [part.strip() for part in hidden] != [part.strip() for part in hidden_lines(r"((?:.*\n)+)")]:
        raise LookupError(f"this edit fits more than one place in {name}; show more lines")
    parts = iter(hidden)
    return [filled for line in new
            for filled in (next(parts).splitlines() if GAP_LINE.fullmatch(line) else [line])]


class Side:
    """The code before an edit or after it. In `file`, gaps are blank, and so is an extra first
    line, without which a comment would be taken for the preamble. Row numbers count from 1."""

    def __init__(self, rows: list[Row], without: str) -> None:
        self.rows = {i: row.text for i, row in enumerate(rows, 1) if row.mark != without}
        lines = ["" if GAP_LINE.fullmatch(text) else text for text in self.rows.values()]
        self.file = SourceFile(["", *lines])
        self.row_numbers = [0, *self.rows]

    def lines(self, span: range) -> list[str]:
        return [self.rows[self.row_numbers[i]] for i in span if i]


class Editor:
    """Applies the rows to a file. Raises LookupError where a reader would have to guess.

    A draft's author may leave out the marks and the places, so without `is_strict`, a declaration
    without gaps simply replaces the one of the same name.
    """

    def __init__(self, file: SourceFile, rows: list[Row], is_strict: bool) -> None:
        self.file, self.rows, self.is_strict = file, rows, is_strict
        self.is_marked = any(row.mark != SAME for row in rows)
        self.old, self.new = Side(rows, without=ADDED), Side(rows, without=REMOVED)

    def members(self, scope: list[Key]) -> dict[Key, Declaration]:
        found = self.file.top_level
        for key in scope:
            found = keyed(found)[key].members
        return keyed(found)

    def replace(self, span: range, lines: list[str]) -> None:
        old = self.file.lines
        self.file = SourceFile([*old[:span.start], *lines, *old[span.stop:]])

    def edit_scope(self, scope: list[Key], old: dict[Key, Declaration],
                   new: dict[Key, Declaration], top: int) -> None:
        """Edits the members of a struct that opens at row `top`, or else the whole file."""
        rows = {key: side.row_numbers[each.start] for side, found in
                ((self.old, old), (self.new, new)) for key, each in found.items()}
        above: Key | None = None
        for key in sorted(rows, key=rows.__getitem__):
            exists = key in self.members(scope)
            if self.is_strict and self.is_marked and exists != (key in old):
                raise LookupError(f"the reader {'already has' if exists else 'has no'} {key[0]}")
            if exists:
                self.change(scope, key, old.get(key), new.get(key))
            elif key in new:
                self.insert(scope, new[key], above, rows[above] if above else top)
            above = key
        for key in old:
            if key not in new and key in self.members(scope):
                self.replace(self.members(scope)[key].span, [])

    def change(self, scope: list[Key], key: Key, old: Declaration | None,
               new: Declaration | None) -> None:
        current = self.members(scope)[key]
        span, old_span, new_span = (each.span if each else range(0) for each in (current, old, new))
        if new and is_block(current) and is_block(new):
            self.edit_scope([*scope, key], keyed(old.members if old else []), keyed(new.members),
                            self.new.row_numbers[new.start])
            # That leaves the struct's first line, and its comment if the listing shows it.
            old_span = range(old_span.start, old.start + 1) if old else range(0)
            new_span = range(new_span.start, new.start + 1)
            has_comment = len(old_span) > 1 or len(new_span) > 1
            span = range(span.start if has_comment else current.start, current.start + 1)
        lines = self.new.lines(new_span)
        if self.is_strict or any(map(GAP_LINE.fullmatch, lines)):
            lines = fill_gaps(self.old.lines(old_span), lines,
                              self.file.lines[span.start:span.stop], key[0])
        if new and lines != self.file.lines[span.start:span.stop]:
            self.replace(span, lines)

    def insert(self, scope: list[Key], new: Declaration, above: Key | None, above_row: int) -> None:
        members, lines = self.members(scope), self.new.lines(new.span)
        between = self.rows[above_row:max(self.new.row_numbers[new.span.start] - 1, 0)]
        gap = GAP_LINE.fullmatch(next((row.text for row in reversed(between) if row.text), ""))
        named = [each for each in members.values() if gap and spoken_name(each) == gap["name"]]
        if new.name == PREAMBLE:
            self.replace(range(0), [*lines, ""])
        elif new.name == POSTAMBLE:
            self.file = SourceFile([*self.file.lines, "", *lines])
        elif not self.is_strict:
            self.insert_after(list(members.values())[-1], lines)
        elif gap and named and gap["side"] == "after":
            self.insert_after(named[-1], lines)
        elif named:
            self.insert_before(named[0], lines)
        elif not gap and above and above[0] != PREAMBLE:
            self.insert_after(members[above], lines)
        elif not gap and not above and scope:
            self.insert_before(next(iter(members.values())), lines)
        else:
            raise LookupError(f"the listing does not show where {new.name} goes")

    def insert_after(self, neighbor: Declaration, lines: list[str]) -> None:
        self.replace(range(neighbor.span.stop, neighbor.span.stop), ["", *lines])

    def insert_before(self, neighbor: Declaration, lines: list[str]) -> None:
        self.replace(range(neighbor.span.start, neighbor.span.start), [*lines, ""])


def apply(file: SourceFile, rows: list[Row], is_strict: bool = True) -> SourceFile:
    """The file after the edit."""
    if not file.lines:
        return SourceFile(result_of(rows))
    editor = Editor(file, rows, is_strict)
    editor.edit_scope([], keyed(editor.old.file.top_level), keyed(editor.new.file.top_level), 0)
    return editor.file
