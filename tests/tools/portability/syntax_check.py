"""Repeats the compilations of a CMake build with another g++, using -fsyntax-only and -Werror.

Generated sources, the exercises' generated wrong answers, the reader's copies in my/ and repeated
compilations of the same sources are left out. Precompiled headers belong to one compiler, so they
are rebuilt in a temporary directory.

Exit status: 0 no diagnostics, 1 errors or warnings, 2 nothing to check.
"""

import argparse
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

PRECOMPILED_HEADER = "cmake_pch.hxx"


@dataclass(frozen=True)
class Unit:
    """One compilation: a source file, or a unity file that includes several."""

    file: Path
    directory: Path
    flags: tuple[str, ...]
    sources: tuple[Path, ...]
    header: Path | None  # the precompiled header that it uses or builds

    @property
    def builds_header(self) -> bool:
        return self.file.name.startswith(PRECOMPILED_HEADER)

    @property
    def include_directories(self) -> tuple[Path, ...]:
        return tuple(Path(flag[2:]) for flag in self.flags if flag.startswith("-I"))


def parse_unit(entry: dict[str, str]) -> Unit:
    file = Path(entry["file"])
    flags = []
    header = None
    words = iter(shlex.split(entry["command"])[1:])
    for word in words:
        if word in ("-o", "-c"):
            next(words)
        elif word != "-Wno-error":
            flags.append(word)
            if Path(word).name == PRECOMPILED_HEADER:
                header = Path(word)
    sources = [file]
    if file.parent.name == "Unity":
        included = re.findall(r'^#include "(.+)"', file.read_text(encoding="utf-8"), re.MULTILINE)
        sources = [Path(name) for name in included]
    return Unit(file, Path(entry["directory"]), tuple(flags), tuple(sources), header)


def select_units(units: list[Unit], build: Path, patterns: list[str]) -> list[Unit]:
    root = Path(__file__).resolve().parents[3]
    left_out = (root / "my", build / "exercises" / "answers")
    selected: dict[object, Unit] = {}
    generating = [u for u in units if any(source.is_relative_to(build) for source in u.sources)]
    covered = {source for unit in units if unit not in generating for source in unit.sources}
    for unit in units:
        # The generated sources of an optional target may not exist yet.
        if unit in generating and all(source.is_relative_to(build) or source in covered
                                      for source in unit.sources):
            continue
        if any(path.is_relative_to(folder)
               for path in unit.include_directories for folder in left_out):
            continue
        names = [os.path.relpath(path, root) for path in unit.sources]
        if patterns and not any(text in name for text in patterns for name in names):
            continue
        # An exercise's starter and solution share a source and differ in their include path.
        selected.setdefault((unit.sources, unit.include_directories), unit)
    return list(selected.values())


def check(unit: Unit, compiler: list[str], headers: dict[Path, Path]) -> bool:
    """Compiles the unit and prints its diagnostics. `headers` maps each header to its copy."""
    flags = [str(headers.get(Path(flag), flag)) for flag in unit.flags]
    output = ["-fsyntax-only"]
    if unit.builds_header and unit.header:
        output = ["-c", "-o", f"{headers[unit.header]}.gch"]
    result = subprocess.run(
        [*compiler, *flags, "-Werror", *output, str(unit.file)],
        cwd=unit.directory,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    if result.returncode != 0:
        print(f"FAILED: {unit.file}\n{result.stdout}", flush=True)
    return result.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="directory with compile_commands.json")
    parser.add_argument("compiler", type=shlex.split, help="compiler command, with any options")
    parser.add_argument("patterns", nargs="*", help="check only units with this text in a path")
    options = parser.parse_args()
    build = options.build.resolve()

    entries = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    all_units = [parse_unit(entry) for entry in entries]
    units = select_units(all_units, build, options.patterns)
    if not units:
        print(f"No source path in {build} contains any of {options.patterns}.", file=sys.stderr)
        return 2
    used_headers = {unit.header for unit in units if unit.header}
    header_units = [u for u in all_units if u.builds_header and u.header in used_headers]

    jobs = int(os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL") or len(os.sched_getaffinity(0)))
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(jobs) as pool:
        headers = {old: Path(scratch, f"{i}.hxx") for i, old in enumerate(used_headers)}
        for original, copy in headers.items():
            shutil.copy(original, copy)
        passed = []
        for batch in (header_units, units):
            passed += pool.map(lambda unit: check(unit, options.compiler, headers), batch)

    version = subprocess.check_output([*options.compiler, "-dumpfullversion"], encoding="utf-8")
    sources = {source for unit in units for source in unit.sources}
    failed = passed.count(False)
    print(f"g++ {version.strip()}: {len(sources)} sources in {len(units)} units, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
