"""The option `panels` of a directive, which describes its still picture (docs/figures.md)."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, TypeVar

from pictures import panels
from pictures.form import Recorder
from pictures.recorder import recorder
from pictures.script import ScriptError

Result = TypeVar("Result")


def drawn(directive: Any, file: str) -> str:
    """The picture, or "" without the option."""
    return read(directive, file, panels.drawn) or ""


def read(directive: Any, file: str,
         draw: Callable[[Sequence[str], Recorder], Result]) -> Result | None:
    """None without the option. A mistake fails the build, at its line."""
    def locate(path: str) -> Path:
        relative, absolute = directive.env.relfn2path(path)
        directive.env.note_dependency(relative)
        return Path(absolute)

    if "panels" not in directive.options:
        return None
    runs = recorder(file, locate, Path(directive.config.raft_program),
                    Path(directive.config.scenario_cache))
    try:
        return draw(directive.options["panels"].splitlines(), runs)
    except ScriptError as problem:
        directive.state.document.reporter.error(
            f"figure: {problem}", line=directive.lineno + 1 + (problem.line or 0))
        return None
