"""Runs clang-tidy on single sources and headers, with flags derived from the g++ unity build."""

import json
import os
import re
import shlex
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from commands import LintError, failure, run

CONFIG = Path(__file__).resolve().parents[2] / ".clang-tidy"
DIAGNOSTIC = re.compile(r"^(?=\S.*:\d+:\d+: (?:warning|error): )", re.MULTILINE)
LANGUAGES = {".c": "c", ".h": "c++-header", ".hpp": "c++-header"}

Flags = tuple[str, ...]


def portable_flags(command: str) -> Flags:
    """Keeps what decides how a file parses. Drops g++'s warnings and precompiled headers."""
    words = shlex.split(command)
    return tuple(word for previous, word in zip(["", *words], words) if previous == "-isystem"
                 or word.startswith(("-D", "-U", "-I", "-isystem", "-std=")))


def read_database(root: Path) -> dict[Path, Flags]:
    """Maps each compiled source to its flags, looking inside CMake's unity files."""
    database = root / "build/compile_commands.json"
    if not database.is_file():
        raise LintError(f"{database} is missing, and clang-tidy needs it. Run `./learn test` "
                        "first, or `cmake --preset release`.")
    flags: dict[Path, Flags] = {}
    for entry in json.loads(database.read_bytes()):
        sources = [Path(entry["directory"], entry["file"])]
        if sources[0].parent.name == "Unity" and sources[0].is_file():
            unity = sources[0].read_text(encoding="utf-8")
            sources = [Path(path) for path in re.findall(r'^#include "(.*)"', unity, re.MULTILINE)]
        for source in sources:
            flags.setdefault(source.resolve(), portable_flags(entry["command"]))
    return flags


def flags_for(file: Path, database: dict[Path, Flags]) -> Flags:
    """Headers, and sources that the build does not list, borrow from the closest source."""
    def closeness(source: Path) -> tuple[int, int, bool, bool]:
        shared = len(Path(os.path.commonpath([file, source])).parts)
        return shared, -len(source.parts), source == file, source.stem == file.stem

    flags = database[max(database, key=closeness)]
    return tuple(flag for flag in flags if file.suffix != ".c" or not flag.startswith("-std="))


def is_forwarding_header(file: Path) -> bool:
    lines = file.read_bytes().splitlines()
    return file.suffix == ".h" and all(re.match(rb"\s*(#include|#pragma|//|$)", x) for x in lines)


def tidy(root: Path, unit: Path, flags: Flags, checked: set[Path]) -> str:
    """Returns the findings of one translation unit that are located in the `checked` files."""
    names = "|".join(re.escape(file.name) for file in checked)
    result = run(["clang-tidy-19", "--quiet", f"--config-file={CONFIG}",
                  f"--header-filter=(^|/)({names})$", unit, "--",
                  "-x", LANGUAGES.get(unit.suffix, "c++"), "-w", *flags], root)
    diagnostics = DIAGNOSTIC.split(result.stdout)[1:]
    if not diagnostics or result.returncode < 0:
        return failure(result)
    # A compile error counts wherever it is, because it leaves the new file unchecked.
    return "".join(text for text in diagnostics if "[clang-diagnostic-error]" in text
                   or (root / re.split(r":\d+:\d+: ", text)[0]).resolve() in checked).strip()


def jobs(root: Path, names: Sequence[str], scratch: Path) -> list[Callable[[], str]]:
    """Returns one job per file, except that forwarding headers with equal flags share a job."""
    database = read_database(root)
    # Programs that use the installed library include "raft/node/node.h".
    (scratch / "raft").symlink_to(root / "code")
    files = [root / name for name in names]
    units: dict[Path, Flags] = {}
    forwarding: dict[Flags, list[Path]] = {}
    for file in files:
        flags = (*flags_for(file, database), f"-I{scratch}")
        if is_forwarding_header(file):
            forwarding.setdefault(flags, []).append(file)
        else:
            units[file] = flags
    for number, (flags, headers) in enumerate(forwarding.items()):
        unit = scratch / f"forwarding_{number}.cpp"
        unit.write_text("".join(f'#include "{header}"\n' for header in headers), encoding="utf-8")
        units[unit] = flags
    return [partial(tidy, root, unit, flags, set(files)) for unit, flags in units.items()]
