"""Runs clang-tidy on new sources and headers, with flags derived from the g++ unity build.

Most of clang-tidy's time goes into the library headers that every file includes, so files with
the same include path share a translation unit. This has two costs: misc-unused-using-decls reports
nothing, and the static analyzer enters a function in a header only from a new source that calls it.
"""

import json
import os
import re
import shlex
import tempfile
from collections import Counter
from collections.abc import Callable, Hashable, Mapping, Sequence
from functools import partial
from pathlib import Path

from commands import LintError, failure, run

CONFIG = Path(__file__).resolve().parents[2] / ".clang-tidy"
DIAGNOSTIC = re.compile(r"^(?=\S.*:\d+:\d+: (?:warning|error): )", re.MULTILINE)
ENTRY_POINT = re.compile(rb"int (main|LLVMFuzzerTestOneInput)\(")
COMPILE_ERROR = "[clang-diagnostic-error]"
# With its default limit of 225,000 nodes per function, the analyzer takes minutes on one test file.
ANALYZER_LIMIT = ("-Xclang", "-analyzer-config", "-Xclang", "max-nodes=10000")
# The static analyzer takes as long as all the other checks, so it is a separate pass.
ANALYZER_CHECKS = "--checks=-*,clang-analyzer-*"
OTHER_CHECKS = "--checks=-clang-analyzer-*"
# A forwarding header declares nothing, so only these checks can apply to it.
INCLUDE_CHECKS = "--checks=-*,bugprone-suspicious-include,readability-duplicate-include"
# A folder with this many new sources gets a unit of its own. Names clash between such folders, and
# splitting one huge unit after each clash is slow.
MIN_SOURCES_PER_FOLDER = 3

Flags = tuple[str, ...]


def portable_flags(command: str) -> Flags:
    """Keeps what decides how a file parses. Drops g++'s warnings and precompiled headers."""
    words = shlex.split(command.replace(" -isystem ", " -isystem"))
    return tuple(word for word in words if word.startswith(("-D", "-U", "-I", "-isystem", "-std=")))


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
    return file.suffix == ".h" and all(re.match(rb"\s*(#include|#pragma|//|$)", line)
                                       for line in file.read_bytes().splitlines())


def tidy(root: Path, files: Sequence[Path], checked: Mapping[Path, Flags], checks: str) -> str:
    """Checks `files` as one translation unit. Returns the findings in any `checked` file."""
    flags = dict.fromkeys(flag for file in files for flag in checked[file])
    names = "|".join(re.escape(file.name) for file in checked)
    with tempfile.TemporaryDirectory() as scratch:
        # The analyzer looks into included sources only if the unit's name has "UnifiedSource".
        unit = Path(scratch, "UnifiedSource.c" if files[0].suffix == ".c" else "UnifiedSource.cpp")
        unit.write_text("".join(f'#include "{file}"  // NOLINT\n' for file in files),
                        encoding="utf-8")
        # Programs that use the installed library include "raft/node/node.h".
        Path(scratch, "raft").symlink_to(root / "code")
        result = run(["clang-tidy-22", "--quiet", f"--config-file={CONFIG}", checks,
                      f"--header-filter=/({names})$", unit, "--",
                      "-w", *ANALYZER_LIMIT, *flags, f"-I{scratch}"], root)
        diagnostics = DIAGNOSTIC.split(result.stdout)[1:]
        if not diagnostics or result.returncode < 0:
            return failure(result)
        if COMPILE_ERROR in result.stdout and len(files) > 1:  # names in two files may clash
            halves = files[:len(files) // 2], files[len(files) // 2:]
            return "\n".join(tidy(root, half, checked, checks) for half in halves).strip()
        # A compile error counts wherever it is, because it leaves the new file unchecked.
        return "".join(text for text in diagnostics if COMPILE_ERROR in text
                       or (root / re.split(r":\d+:\d+: ", text)[0]).resolve() in checked).strip()


def jobs(root: Path, names: Sequence[str], _: Path,
         analyzer: bool = False) -> list[Callable[[], str]]:
    database = read_database(root)
    checked = {root / name: flags_for(root / name, database) for name in names}
    units: dict[Hashable, list[Path]] = {}
    sources = Counter(file.parent for file in checked if file.suffix == ".cpp")
    for file, flags in checked.items():
        folder = file.parent if sources[file.parent] >= MIN_SOURCES_PER_FOLDER else None
        alone = file.suffix == ".c" or ENTRY_POINT.search(file.read_bytes())
        include_path = tuple(flag for flag in flags if flag.startswith("-I"))
        key = file if alone else (include_path, folder, is_forwarding_header(file))
        units.setdefault(key, []).append(file)
    if analyzer:
        return [partial(tidy, root, files, checked, ANALYZER_CHECKS) for files in units.values()
                if any(file.suffix in (".c", ".cpp") for file in files)]
    return [partial(tidy, root, files, checked,
                    INCLUDE_CHECKS if is_forwarding_header(files[0]) else OTHER_CHECKS)
            for files in units.values()]
