"""Runs clang-tidy on new sources and headers, with flags derived from the g++ unity build.

Most of clang-tidy's time goes into the library headers that every file includes, so files with
equal flags share a translation unit. This has two costs: misc-unused-using-decls reports nothing,
and the static analyzer follows a function in a header only from a new source that calls it.
"""

import json
import os
import re
import shlex
import tempfile
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from commands import LintError, failure, run

CONFIG = Path(__file__).resolve().parents[2] / ".clang-tidy"
DIAGNOSTIC = re.compile(r"^(?=\S.*:\d+:\d+: (?:warning|error): )", re.MULTILINE)
COMPILE_ERROR = "[clang-diagnostic-error]"
# With its default limit of 225,000 nodes per function, the analyzer takes minutes on one test file.
ANALYZER_LIMIT = ("-Xclang", "-analyzer-config", "-Xclang", "max-nodes=10000")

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


def tidy(root: Path, files: Sequence[Path], flags: Flags, checked: set[Path]) -> str:
    """Checks `files` as one translation unit. Returns the findings in any `checked` file."""
    with tempfile.TemporaryDirectory() as scratch:
        # The analyzer looks into included sources only if the unit's name has "UnifiedSource".
        unit = Path(scratch, "UnifiedSource.c" if files[0].suffix == ".c" else "UnifiedSource.cpp")
        unit.write_text("".join(f'#include "{file}"  // NOLINT\n' for file in files),
                        encoding="utf-8")
        # Programs that use the installed library include "raft/node/node.h".
        Path(scratch, "raft").symlink_to(root / "code")
        names = "|".join(re.escape(file.name) for file in checked)
        result = run(["clang-tidy-19", "--quiet", f"--config-file={CONFIG}",
                      f"--header-filter=/({names})$", unit, "--",
                      "-w", *ANALYZER_LIMIT, *flags, f"-I{scratch}"], root)
        diagnostics = DIAGNOSTIC.split(result.stdout)[1:]
        if not diagnostics or result.returncode < 0:
            return failure(result)
        if COMPILE_ERROR in result.stdout and len(files) > 1:  # their names may clash
            return "\n".join(filter(None, (tidy(root, [file], flags, checked) for file in files)))
        # A compile error counts wherever it is, because it leaves the new file unchecked.
        return "".join(text for text in diagnostics if COMPILE_ERROR in text
                       or (root / re.split(r":\d+:\d+: ", text)[0]).resolve() in checked).strip()


def jobs(root: Path, names: Sequence[str], _: Path) -> list[Callable[[], str]]:
    database = read_database(root)
    files = [root / name for name in names]
    units: dict[tuple[Flags, Path | None], list[Path]] = {}
    for file in files:
        alone = file.suffix == ".c" or b"int main(" in file.read_bytes()
        units.setdefault((flags_for(file, database), file if alone else None), []).append(file)
    return [partial(tidy, root, unit, flags, set(files)) for (flags, _alone), unit in units.items()]
