"""Writes the edit that brings some declarations into a reader's file. code_edit.py has the form."""

import difflib
import re
from collections.abc import Collection
from dataclasses import dataclass
from itertools import accumulate, groupby, takewhile

from code_edit import ADDED, AT_THE_END, GAP, REMOVED, SAME, Row, is_block, spoken_name, squeezed
from plain_declarations import POSTAMBLE, PREAMBLE, Declaration, Key, SourceFile, keyed

BLANK = Row(SAME, "")


def indentation(line: str) -> str:
    return "".join(takewhile(str.isspace, line))


def marked(mark: str, lines: list[str]) -> list[Row]:
    """Blank lines have no mark, and disappear when they are removed."""
    return [Row(mark, line) if line else BLANK for line in lines if line or mark != REMOVED]


def compared(old: list[str], new: list[str]) -> list[Row]:
    """A diff of all the lines. Moving a comment sideways is not a change."""
    a, b = ([indentation(line) + squeezed(line) for line in lines] for lines in (old, new))
    rows = []
    for kind, i, i_end, j, j_end in difflib.SequenceMatcher(a=a, b=b, autojunk=False).get_opcodes():
        if kind == "equal":
            rows += marked(SAME, new[j:j_end])
        else:
            rows += marked(REMOVED, old[i:i_end]) + marked(ADDED, new[j:j_end])
    return rows


# ---- Brief listings

def whole_statements(file: SourceFile, lines: range) -> list[range]:
    """The runs of three or more of these lines that are complete statements, so that the braces
    around a gap still match."""
    def is_boundary(i: int) -> bool:
        return next(code for code in reversed(file.code[:i]) if code).endswith((";", "{", "}"))

    def is_balanced(run: range) -> bool:
        depths = list(accumulate((char == "{") - (char == "}")
                                 for i in run for char in file.code[i]))
        return not depths or min(depths) >= 0 == depths[-1]

    for start in filter(is_boundary, lines):
        for stop in range(lines.stop, start + 2, -1):
            if is_boundary(stop) and is_balanced(range(start, stop)):
                return [range(start, stop), *whole_statements(file, range(stop, lines.stop))]
    return []


def shortened(rows: list[Row], file: SourceFile, function: Declaration) -> list[Row]:
    """The rows of a changed function, with gaps for its unchanged parts. The signature stays, and
    so does enough around each change to find its place."""
    span = function.span
    body = next((i + 1 for i in span if file.code[i].endswith("{")), span.stop)
    kept: list[Row] = []
    position = span.start
    for mark, group in groupby(rows, key=lambda row: row.mark):
        run = list(group)
        lines = range(position, position + len(run) * (mark != REMOVED))
        position = lines.stop
        statements = [i for i in lines if i >= body and re.search(r"\w", file.code[i])]
        if mark == SAME and statements:
            first = body if lines.start < body else statements[0] + 1
            last = lines[-1] if lines.stop == span.stop else statements[-1]
            for gap in reversed(whole_statements(file, range(first, last))):
                indent = indentation(next(file.lines[i] for i in gap if file.lines[i]))
                run[gap.start - lines.start:gap.stop - lines.start] = [
                    Row(SAME, indent + GAP, is_context=True)]
        kept += run
    return kept


# ---- Declarations in their places

def outermost(declaration: Declaration, depth: int) -> Declaration:
    """The declaration itself or the struct around it, whichever is nested this deep."""
    return [*declaration.enclosing, declaration][depth]


def key_in(siblings: dict[Key, Declaration], declaration: Declaration) -> Key:
    return next(key for key, each in siblings.items() if each is declaration)


@dataclass
class Edit:
    """Copies declarations of `source` into `current`. A new one goes where `final` has it."""

    current: SourceFile
    source: SourceFile
    final: SourceFile
    is_brief: bool = False
    earlier_gaps: Collection[str] = ()  # of the chapter's earlier edits to this file

    def rows(self, chosen: list[Declaration], deleted: list[Declaration]) -> list[Row]:
        """`chosen` are from `source`, and `deleted` are from `current`."""
        levels = (keyed(file.top_level) for file in (self.current, self.source, self.final))
        return self.scope(*levels, chosen=chosen, deleted=deleted, depth=0)

    def scope(self, current: dict[Key, Declaration], source: dict[Key, Declaration],
              final: dict[Key, Declaration], *, chosen: list[Declaration],
              deleted: list[Declaration], depth: int) -> list[Row]:
        """The rows for the members of one struct, or for the top level of the file."""
        shown: dict[Key, list[Declaration]] = {}
        for each in chosen:
            shown.setdefault(key_in(source, outermost(each, depth)), []).append(each)
        gone: dict[Key, list[Declaration]] = {}
        for each in deleted:
            gone.setdefault(key_in(current, outermost(each, depth)), []).append(each)

        order = list(current)  # of the reader's file, as the listing proceeds
        indent = "  " * depth
        rows: list[Row] = []
        above = -1
        for key in self.in_file_order(list(shown | gone), order, list(final)):
            is_new = key not in order
            if is_new:
                order.insert(self.place(key, order, list(final)) if current else len(order), key)
            gap = self.gap(order.index(key), above, [(source | current)[each] for each in order],
                           is_new) if current else ""
            if gap == GAP and not (rows or depth):
                gap = ""
            new = self.declaration(current.get(key), source.get(key), final.get(key),
                                   shown.get(key, []), gone.get(key, []))
            if gap:
                rows += [BLANK] * (gap != GAP and len(rows) > 0)
                rows.append(Row(SAME, indent + gap, is_context=True))
                rows += [BLANK] * (gap == GAP and new[0].text.lstrip().startswith("//"))
            elif rows and not self.touches(source.get(key), source.get(order[above]), new):
                rows.append(BLANK)
            rows += new
            above = order.index(key)
        if depth and above != len(order) - 1:
            rows.append(Row(SAME, indent + GAP, is_context=True))
        return rows

    def gap(self, position: int, above: int, siblings: list[Declaration], is_new: bool) -> str:
        """The gap, if any, between the siblings at `above` (-1 for none) and at `position`."""
        if siblings[position].name == PREAMBLE:
            return ""
        if siblings[position].name == POSTAMBLE:  # it follows the end of the namespace
            return GAP + AT_THE_END * is_new
        # A namespace opens after the preamble, so the first declaration does not touch it.
        is_first = position == 0 or siblings[position - 1].name == PREAMBLE
        if position == above + 1 and (siblings[position].parent or not is_first):
            return ""
        if not is_new or is_first and position + 1 == len(siblings):
            return GAP
        after = f"{GAP} add after {spoken_name(siblings[position - 1])}:"
        has_next = position + 1 < len(siblings) and siblings[position + 1].name != POSTAMBLE
        # A second "add after X" would leave the reader to guess which addition comes first.
        if is_first or has_next and after in self.earlier_gaps:
            return f"{GAP} add before {spoken_name(siblings[position + 1])}:"
        return after

    @staticmethod
    def in_file_order(keys: list[Key], current: list[Key], final: list[Key]) -> list[Key]:
        """Sorts the edits, so that the reader works through the file from top to bottom."""
        order = list(current)
        for key in keys:
            if key not in order:
                order.insert(Edit.place(key, order, final) if current else len(order), key)
        return sorted(keys, key=order.index)

    @staticmethod
    def place(key: Key, order: list[Key], final: list[Key]) -> int:
        """Where a new declaration goes in `order`."""
        if key not in final:
            raise LookupError(f"the finished file has no {key[0]}")
        earlier = [other for other in final[:final.index(key)] if other in order]
        place = order.index(earlier[-1]) + 1 if earlier else 0
        while place < len(order) and order[place] not in final:  # it is about to be deleted
            place += 1
        return place

    def touches(self, below: Declaration | None, above: Declaration | None,
                rows: list[Row]) -> bool:
        """Whether two neighbors need no blank line between them."""
        if below and above:
            between = self.source.lines[above.span.stop:below.span.start]
            return above.span.stop <= below.span.start and all(between)
        return len(rows) == 1

    def declaration(self, old: Declaration | None, new: Declaration | None,
                    final: Declaration | None, chosen: list[Declaration],
                    deleted: list[Declaration]) -> list[Row]:
        old_lines = [self.current.lines[i] for i in old.span] if old else []
        if not new or any(each is old for each in deleted):
            return marked(REMOVED, old_lines)
        if not is_block(new) or any(each is new for each in chosen):
            rows = compared(old_lines, [self.source.lines[i] for i in new.span])
            is_changed = old and any(row.mark != SAME for row in rows)
            is_short = self.is_brief and new.is_function and is_changed
            return shortened(rows, self.source, new) if is_short else rows

        head = compared(old_lines[:old.start + 1 - old.span.start] if old else [],
                        self.source.lines[new.span.start:new.start + 1])
        # An unchanged comment goes with the struct's first member.
        if all(row.mark == SAME for row in head):
            has_first = any(each is new.members[0] for each in chosen)
            head = [*head[:-1] * has_first, Row(SAME, head[-1].text, is_context=True)]
        members = self.scope(*(keyed(each.members if each else []) for each in (old, new, final)),
                             chosen=chosen, deleted=deleted, depth=len(new.enclosing) + 1)
        end = self.source.lines[new.span.stop - 1]
        return [*head, *members, Row(SAME if old else ADDED, end, is_context=bool(old))]
