"""Finds the listings that introduce and change each declaration of the plain program, by comparing
the reader's files before and after each listing, draft and checkpoint."""

from collections import Counter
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
    section_anchor: str
    actions: dict[Key, Action]
    lines: dict[Key, set[str]]  # of those declarations, after the step


def code_of(file: SourceFile, declaration: Declaration) -> str:
    """The declaration without comments and spaces."""
    return "".join(word for i in declaration.span
                   for word in split_comment(file.lines[i])[0].split())


def lines_of(file: SourceFile, declaration: Declaration) -> set[str]:
    """A function's lines of code. It is empty for anything else."""
    return {file.code[i] for i in declaration.span if declaration.is_function} - {""}


def lines_after(files: dict[str, SourceFile], keys: Iterable[Key]) -> dict[Key, set[str]]:
    return {(path, name, i): lines_of(files[path], files[path].by_name[name][i])
            for path, name, i in keys}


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


def explanation(key: Key, final_lines: set[str], found: dict[str, list[Step]]) -> Step:
    """The step of a history that explains the declaration: the last one in the section where the
    reader types most of its final lines. Copied code is explained where it is first shown."""
    edits = [step for verb in ("Copied", "Introduced", "Changed") for step in found.get(verb, [])]
    typed: Counter[tuple[str, str]] = Counter()
    last_step = {}
    missing = set(final_lines)
    for step in edits:
        if step.kind != "checkpoint":
            typed[step.page, step.section_anchor] += len(missing & step.lines[key])
            last_step[step.page, step.section_anchor] = step
        missing -= step.lines[key]
    if typed:
        return last_step[typed.most_common(1)[0][0]]  # the earliest section wins a tie
    return (found.get("Shown") or edits)[0]


def later_changes(main: Step, found: dict[str, list[Step]]) -> list[Step]:
    """One step for each section that changes the declaration after the step `main`."""
    changes = found.get("Changed", [])
    later = changes[changes.index(main) + 1:] if main in changes else changes
    return list({(step.page, step.section_anchor): step for step in later}.values())
