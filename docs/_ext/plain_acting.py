"""The functions of the plain Raft behind each event of a run, for the playground and the figures.

code/playground/plain_acting.json gives, for each kind of event, a function and some words of the
line that causes it. A version that has no such line shows nothing for that event.
"""

import json
import textwrap
from functools import cache
from typing import Any

import plain_source

TABLE = plain_source.PLAIN.parent / "playground" / "plain_acting.json"


@cache
def table() -> dict[str, list[dict[str, Any]]]:
    loaded: dict[str, list[dict[str, Any]]] = json.loads(TABLE.read_text(encoding="utf-8"))
    return loaded


def targets() -> set[tuple[str, str]]:
    """Each function in the table, with the words of one of its lines."""
    return {target for rules in table().values() for rule in rules
            for target in rule["show"].items()}


@cache
def pieces() -> dict[str, dict[str, Any]]:
    """The source of those functions, under names such as "plain-safety#start_election"."""
    found: dict[str, dict[str, Any]] = {}
    missing = targets()
    for version in plain_source.VERSIONS:
        if version in ("final", "performance"):  # the simulator has no such node
            continue
        file = plain_source.read(plain_source.path_of(version))
        lines = file.lines
        for function, words in sorted(targets()):
            span = file.positions(f"Server::{function}")
            acts = [position for position, line in enumerate(span) if words in lines[line]]
            if len(acts) != 1:
                continue
            missing.discard((function, words))
            piece = found.setdefault(f"plain-{version}#{function}", {
                "part": function, "file": f"code/plain/{version}/raft.h", "line": span[0] + 1,
                "text": textwrap.dedent("\n".join(lines[line] for line in span)), "acts": []})
            piece["acts"] += acts
    if missing:
        raise LookupError(f"{TABLE.name}: no version has exactly one line for {sorted(missing)}")
    return found
