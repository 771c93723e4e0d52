"""Records the runs that a figure's panels ask for."""

import re
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any

from figures import steps_in
from pictures.form import Recorder
from pictures.run import Run
from pictures.script import ScriptError
from recorded import NO_PLAYER, RunFailed, record


def recorder(file: str, locate: Callable[[str], Path], program: Path, folder: Path) -> Recorder:
    """`file` is the figure's own scenario, and `folder` caches the traces."""
    @cache
    def recorded(path: str, options: tuple[str, ...]) -> Run:
        def recording() -> dict[str, Any]:
            try:
                return steps_in(record(program, locate(path), ".html", folder, options)) or {}
            except RunFailed as problem:
                if NO_PLAYER in str(problem):
                    return {}
                raise

        return Run(record(program, locate(path), ".jsonl", folder, options), recording)

    def run(path: str, node: str, without: list[str]) -> Run:
        path = path or file
        try:
            if without and not node:
                own = re.search(r"(?m)^node (\S+)", locate(path).read_text(encoding="utf-8"))
                node = own[1] if own else ""
            options = ["--node", node] * bool(node)
            return recorded(path, (*options, *(word for rule in without
                                               for word in ("--without", rule))))
        except (RunFailed, OSError) as problem:
            raise ScriptError(f"{path}: {problem}") from problem

    return run
