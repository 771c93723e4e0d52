"""Runs clang-tidy on new sources and headers, with flags derived from the g++ unity build.

Most of clang-tidy's time goes into the library headers that every file includes, so files with
the same include path share a translation unit. This has two costs: misc-unused-using-decls reports
nothing, and the static analyzer enters a function in a header only from a new source that calls it.

A unit that has passed is not checked again until one of its inputs changes. See `Tidy.key`.
"""

import json
import os
import re
import shlex
import shutil
import tempfile
from collections import Counter
from collections.abc import Callable, Hashable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import cache
from commands import LintError, failure, output, run

TOOL = "clang-tidy-22"
CONFIG = Path(__file__).resolve().parents[3] / ".clang-tidy"
DIAGNOSTIC = re.compile(r"^(?=\S.*:\d+:\d+: (?:warning|error): )", re.MULTILINE)
ENTRY_POINT = re.compile(rb"int (main|LLVMFuzzerTestOneInput)\(")
COMPILE_ERROR = "[clang-diagnostic-error]"
# With its default limit of 225,000 nodes per function, the analyzer takes minutes on one test file.
ANALYZER_LIMIT = ("-Xclang", "-analyzer-config", "-Xclang", "max-nodes=10000")
# The static analyzer takes as long as all the other checks, so it is a separate pass. Its
# optional padding check is off, because it would order the fields of Raft by size, not by topic.
ANALYZER_CHECKS = "--checks=-*,clang-analyzer-*,-clang-analyzer-optin.performance.Padding"
OTHER_CHECKS = "--checks=-clang-analyzer-*"
# A folder with this many new sources gets a unit of its own. Names clash between such folders, and
# splitting one huge unit after each clash is slow.
MIN_SOURCES_PER_FOLDER = 3
# These compile only at the end of replica.h, so the units that include replica.h check them.
PARTS_OF_REPLICA = ("code/plain/*/checks.h", "code/plain/*/voters.h")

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


def setup_digest(root: Path) -> str:
    """Hashes what all units share. The program itself counts, because a patch keeps its version."""
    version = output([TOOL, "--version"], root).partition("Host CPU")[0]
    code = [Path(__file__).with_name(name) for name in ("cache.py", "clang_tidy.py", "commands.py")]
    files = [Path(shutil.which(TOOL) or TOOL), CONFIG, *code]
    return cache.digest([version.encode(), *(file.read_bytes() for file in files)])


@dataclass(frozen=True)
class Tidy:
    root: Path
    checked: Mapping[Path, Flags]  # findings in other files do not count
    setup: str

    def check(self, files: Sequence[Path], checks: str) -> str:
        """Checks `files` as one translation unit. Returns the findings."""
        with tempfile.TemporaryDirectory() as scratch:
            # The analyzer looks into included sources only if the unit's name has "UnifiedSource".
            unit = Path(scratch, "UnifiedSource" + (".c" if files[0].suffix == ".c" else ".cpp"))
            unit.write_text("".join(f'#include "{file}"  // NOLINT\n' for file in files),
                            encoding="utf-8")
            own = dict.fromkeys(flag for file in files for flag in self.checked[file])
            flags = ("-w", *ANALYZER_LIMIT, *own)
            return cache.unless_passed(partial(self.key, unit, flags, checks),
                                       partial(self.findings, files, unit, flags, checks))

    def key(self, unit: Path, flags: Flags, checks: str) -> str | None:
        """Hashes the options and every file that the unit includes, but not the checkout's path."""
        # clang-tidy defines this macro.
        listing = run(["clang-22", "-M", "-D__clang_analyzer__", *flags, unit], self.root)
        if listing.returncode != 0:
            return None
        parts = [os.fsencode(word) for word in (self.setup, checks, *flags)]
        for name in re.findall(r"(?:\\.|[^\s\\])+", listing.stdout)[1:]:  # a rule for make
            file = (self.root / re.sub(r"\\([ #])|\$(\$)", r"\1\2", name)).resolve()
            try:
                parts += [bytes(file), bytes([file in self.checked]), file.read_bytes()]
            except OSError:
                return None
        return cache.digest(part.replace(bytes(unit.parent), b"\0scratch")
                            .replace(bytes(self.root), b"\0root") for part in parts)

    def findings(self, files: Sequence[Path], unit: Path, flags: Flags, checks: str) -> str:
        names = "|".join(re.escape(file.name) for file in self.checked)
        result = run([TOOL, "--quiet", f"--config-file={CONFIG}", checks,
                      f"--header-filter=/({names})$", unit, "--", *flags], self.root)
        diagnostics = DIAGNOSTIC.split(result.stdout)[1:]
        if not diagnostics or result.returncode < 0:
            return failure(result)
        if COMPILE_ERROR in result.stdout and len(files) > 1:  # names in two files may clash
            halves = files[:len(files) // 2], files[len(files) // 2:]
            return "\n".join(self.check(half, checks) for half in halves).strip()
        # A compile error counts wherever it is, because it leaves the new file unchecked.
        return "".join(text for text in diagnostics if COMPILE_ERROR in text or (
            self.root / re.split(r":\d+:\d+: ", text)[0]).resolve() in self.checked).strip()


def jobs(root: Path, names: Sequence[str], _: Path,
         analyzer: bool = False) -> list[Callable[[], str]]:
    database = read_database(root)
    # Without this option, clang would parse Debian's older C++ library.
    gcc = Path(output(["g++", "-print-libgcc-file-name"], root).strip()).parent
    checked = {root / name: (*flags_for(root / name, database), f"--gcc-install-dir={gcc}")
               for name in names}
    units: dict[Hashable, list[Path]] = {}
    sources = Counter(file.parent for file in checked if file.suffix == ".cpp")
    for file, flags in checked.items():
        if any(map(file.match, PARTS_OF_REPLICA)):
            continue
        folder = file.parent if sources[file.parent] >= MIN_SOURCES_PER_FOLDER else None
        alone = file.suffix == ".c" or ENTRY_POINT.search(file.read_bytes())
        include_path = tuple(flag for flag in flags if flag.startswith("-I"))
        key = file if alone else (include_path, folder)
        units.setdefault(key, []).append(file)
    check = Tidy(root, checked, setup_digest(root)).check
    if analyzer:
        return [partial(check, files, ANALYZER_CHECKS) for files in units.values()
                if any(file.suffix in (".c", ".cpp") for file in files)]
    return [partial(check, files, OTHER_CHECKS) for files in units.values()]
