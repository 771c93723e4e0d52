#!/usr/bin/python3
"""Prints the CTest commands that label each test of a build with its areas in tiers.toml.

    labels.py TABLE BUILD_DIRECTORY

ctest runs this each time it starts (see CMakeLists.txt here), because GoogleTest's cases are known
only once their program is built.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

from tiers import Area, Table, UsageError

# The first argument of a command that CMake generated: in brackets, in quotes, or bare.
COMMAND = re.compile(
    r'^\s*(add_test|include|subdirs)\(\s*(?:\[(=*)\[(.*?)\]\2\]|"(.*?)"|([^\s)]+))', re.MULTILINE)


def test_names(file: Path) -> Iterator[str]:
    """The tests that a generated file declares, directly or through the files that it loads."""
    if not file.is_file():
        return
    for command, _, *spellings in COMMAND.findall(file.read_text(encoding="utf-8")):
        argument = "".join(spellings)
        if command == "add_test":
            yield argument
        elif command == "include":
            yield from test_names(file.parent / argument)
        else:
            yield from test_names(file.parent / argument / "CTestTestfile.cmake")


def areas_of_build(table: Table, build: Path) -> list[Area]:
    """A preset builds in a directory of its name. Any other build has the areas of `release`."""
    return table.in_preset(build.name) or table.in_preset("release")


def main(table_file: str, build: str) -> None:
    table = Table.load(Path(table_file))
    areas = areas_of_build(table, Path(build))
    for test in test_names(Path(build, "CTestTestfile.cmake")):
        if labels := ";".join(area.name for area in areas if table.runs(area, test)):
            print(f'set_tests_properties([==[{test}]==] PROPERTIES LABELS "{labels}")')


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except UsageError as mistake:
        sys.exit(str(mistake))
