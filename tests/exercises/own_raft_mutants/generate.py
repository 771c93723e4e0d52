"""Writes the reference solution with all its mutants, and their list, to the given directory."""

import json
import re
import sys
import tomllib
from collections import Counter
from pathlib import Path
from typing import Any

from mutants import CALLS, Finder, Mutant, name_of, span_of, trees, unwrapped
from schemata import with_all

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
REFERENCE = "tests/exercises/one_class.h"

Node = dict[str, Any]
Span = tuple[int, int]


class ReferenceFinder(Finder):
    """Adds the mistakes that are typical of a first Raft: a missing condition, a missing minimum
    or maximum, and an index that is off by one."""

    def __init__(self, source: bytes) -> None:
        super().__init__(REFERENCE, source)
        self.functions: list[tuple[Span, str]] = []

    def change_operator(self, node: Node, inner: list[Node], span: Span) -> None:
        if "ServerSet" not in type_of(node):  # sets have no +, and lose an operand instead
            super().change_operator(node, inner, span)

    def look_at_places(self, kind: str, node: Node, inner: list[Node], returns_bool: bool) -> None:
        super().look_at_places(kind, node, inner, returns_bool)
        if kind in ("CXXMethodDecl", "CXXConstructorDecl"):
            message = re.search(r"Term, const (\w+) &", node["type"]["qualType"])
            suffix = f"({message[1]})" if message and node["name"] == "handle" else ""
            self.functions.append((span_of(node), node["name"] + suffix))
        elif kind == "IfStmt":
            self.replace(inner[0], "true")
            if inner[1]["kind"] == "CompoundStmt":  # a single statement is left out anyway
                self.replace(inner[0], "false")
        elif node.get("opcode") in ("&&", "||"):
            for operand in inner:
                self.replace(operand, "true" if node["opcode"] == "&&" else "false")
        elif kind == "ReturnStmt" and returns_bool and inner[0]["kind"] != "CXXBoolLiteralExpr":
            self.replace(inner[0], "true")
            self.replace(inner[0], "false")
        elif kind in ("InitListExpr", "VarDecl"):
            for value in inner:
                self.shift(value)
        elif kind in CALLS:
            self.look_at_call(node, name_of(unwrapped(inner[0])), inner[1:])

    def look_at_call(self, call: Node, name: str, arguments: list[Node]) -> None:
        if name == "operator=":
            self.shift(arguments[1])
        elif name in ("min", "max", "operator|", "operator&", "operator-"):
            for argument in arguments:
                self.replace(call, self.text(*span_of(argument)))

    def replace(self, node: Node, text: str) -> None:
        if span := span_of(node):
            self.add(*span, text)

    def shift(self, value: Node) -> None:
        span = span_of(value)
        if not span or not re.fullmatch(r"(const )?(raft::)?LogIndex", type_of(value)):
            return
        text = self.text(*span)
        if not re.match(r"\w", text):  # an initializer that the compiler supplied
            return
        self.add(*span, f"{text}.next()")
        if not text.endswith((".next()", "{}")):
            self.add(*span, f"{text}.previous()")

    def function_at(self, offset: int) -> str:
        return next((name for (begin, end), name in self.functions if begin <= offset < end), "")

    def replacement(self, bug: dict[str, Any]) -> Mutant:
        """One replacement from bugs.toml."""
        pattern = re.escape(bug["text"].encode())
        places = [place.span() for place in re.finditer(pattern, self.source)
                  if self.function_at(place.start()) == bug["function"]]
        if len(places) != 1:
            sys.exit(f"bugs.toml: `{bug['text']}` must occur once in {bug['function']}, "
                     f"but occurs {len(places)} times.")
        begin, end = places[0]
        line = 1 + self.source.count(b"\n", 0, begin)
        return Mutant(REFERENCE, begin, end, " ".join(bug["becomes"].split()), "expression", line,
                      bug["text"])


def type_of(node: Node) -> str:
    return str(node.get("type", {}).get("qualType", ""))


def levels_of_lines(source: str) -> list[int]:
    """The level that teaches each line, from the comments. The first line has index 1."""
    levels, section = [0], 0
    for line in source.splitlines():
        if heading := re.match(r"\s*// Level (\d+)", line):
            section = int(heading[1])
        override = re.search(r"//.* level (\d+)$", line)
        levels.append(int(override[1]) if override else section)
    return levels


def main() -> None:
    source = (ROOT / REFERENCE).read_bytes()
    finder = ReferenceFinder(source)
    for tree in trees(ROOT, REFERENCE, "OneClass", ("code", "exercises/own-raft/battery")):
        finder.walk(tree)
    levels = levels_of_lines(source.decode())

    # A name has no line number, so that it survives edits elsewhere.
    named: list[tuple[list[Mutant], str, int]] = []
    seen: Counter[str] = Counter()
    for mutant in sorted(finder.found.values(), key=lambda m: (m.begin, -m.end, m.text)):
        if re.fullmatch(r"rules_\.\w+", mutant.original):  # a switch for the tests
            continue
        name = f"{finder.function_at(mutant.begin)}: {mutant.words()}"
        seen[name] += 1
        named.append(([mutant], name + f" #{seen[name]}" * (seen[name] > 1), levels[mutant.line]))
    for bug in tomllib.loads((HERE / "bugs.toml").read_text(encoding="utf-8"))["bug"]:
        edits = [finder.replacement(edit) for edit in [bug, *bug.get("also", [])]]
        named.append((edits, f"bug: {bug['name']}", bug["level"]))

    rows = []
    for number, (edits, name, level) in enumerate(named, 1):
        for edit in edits:
            edit.number = number
        rows.append({"number": number, "name": name, "level": level, "line": edits[0].line})
    directory = Path(sys.argv[1])
    directory.mkdir(parents=True, exist_ok=True)
    mutated = with_all(source, [edit for edits, _, _ in named for edit in edits]).written
    (directory / "one_class.h").write_bytes(
        f"static_assert(RAFT_MAX_MUTANTS >= {len(named)});\n".encode() + mutated)
    (directory / "mutants.json").write_text(json.dumps(rows, indent=1) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
