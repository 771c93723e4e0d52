"""Asks ninja which targets a configured build directory has."""

import re
import subprocess
from pathlib import Path


def ninja(preset: str, *arguments: str) -> str:
    directory = Path("build") if preset == "release" else Path("build", preset)
    return subprocess.check_output(["ninja", "-C", str(directory), *arguments], encoding="utf-8")


def named(preset: str) -> list[str]:
    """The names of the CMake targets."""
    return re.findall(r"^([\w.+-]+): \S+$", ninja(preset, "-t", "targets", "all"), re.MULTILINE)


def in_all(preset: str) -> list[str]:
    """The paths that the target `all` builds. CMake nests one `all` for each directory."""
    found: list[str] = []
    pending = ["all"]
    while pending:
        query = re.sub(r"^  outputs:\n(    .*\n)*", "", ninja(preset, "-t", "query", *pending),
                       flags=re.MULTILINE)
        inputs = re.findall(r"^    (?:\|+ )?(.+)$", query, re.MULTILINE)
        pending = [path for path in inputs if path.endswith("/all")]
        found += [path for path in inputs if path not in pending]
    return found
