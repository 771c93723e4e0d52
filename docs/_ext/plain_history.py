"""Finds the listings that introduce and change each declaration of the plain program, by comparing
the reader's files before and after each listing, draft and checkpoint."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal

from plain_declarations import Declaration, SourceFile
from plain_doxygen import split_comment

Key = tuple[str, str, int]  # a file, a qualified name, and a position among its overloads
Action = Literal["added", "changed", "shown"]
Kind = Literal["listing", "draft", "checkpoint"]


@dataclass
class Step:
    """A block of a chapter, and what it does to the reader's declarations."""

    kind: Kind
    page: str
    anchor: str
    label: str
    section: str
    actions: dict[Key, Action]


def code_of(file: SourceFile, declaration: Declaration) -> str:
    """The declaration without comments and spaces."""
    return "".join(word for i in declaration.span
                   for word in split_comment(file.lines[i])[0].split())


def actions(before: dict[str, SourceFile], after: dict[str, SourceFile]) -> dict[Key, Action]:
    found: dict[Key, Action] = {}
    for path, new in after.items():
        old = before.get(path) or SourceFile([])
        if old is new:
            continue
        for name, overloads in new.by_name.items():
            earlier = old.by_name.get(name, [])
            for i, declaration in enumerate(overloads):
                if i >= len(earlier):
                    found[path, name, i] = "added"
                elif (not declaration.has_functions  # its members have their own histories
                      and old.text(name) != new.text(name)  # a shortcut: most are untouched
                      and code_of(old, earlier[i]) != code_of(new, declaration)):
                    found[path, name, i] = "changed"
    return found


def keys_of(path: str, file: SourceFile, declarations: Iterable[Declaration]) -> list[Key]:
    return [(path, each.name, file.by_name[each.name].index(each)) for each in declarations]


def history(key: Key, steps: list[Step]) -> dict[str, list[Step]]:
    """The steps for one declaration, under the verbs that the reference uses for them."""
    edits: list[Step] = []
    shown: list[Step] = []
    for step in steps:
        action = step.actions.get(key)
        if action == "added":  # an earlier declaration of this name was deleted
            edits, shown = [step], []
        elif action:
            (edits if action == "changed" else shown).append(step)
    first = "Copied" if edits and edits[0].kind == "checkpoint" else "Introduced"
    found = {first: edits[:1], "Changed": edits[1:], "Shown": shown}
    return {verb: places for verb, places in found.items() if places}
