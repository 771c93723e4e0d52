"""Converts the source files in my/ that a compiler could not read.

A converted copy would not do, because readers also compile and run these files by hand.
"""

import shutil
from collections.abc import Iterable
from pathlib import Path

from decoding import compilable
from exercise import set_aside
from locations import MY
from look import show_progress, wrapped
from program import known


def convert_sources(files: Iterable[Path]) -> None:
    """Keeps each original beside its file, and changes nothing outside my/."""
    for file in sorted({file.resolve() for file in files}):
        if not file.is_relative_to(MY.resolve()) or not file.is_file():
            continue
        content = file.read_bytes()
        converted = compilable(content, file.suffix)
        if converted == content:
            continue
        original = set_aside(file, "before-utf8")
        file.write_bytes(converted)
        shutil.copystat(original, file)  # or `watch` would take this for another save
        show_progress("")
        print(wrapped(f"Converted {known(file)} to plain UTF-8, so that it can run. The original "
                      f"is {original.name}. Reload the file in your editor.") + "\n")


def convert_cpp(folder: Path) -> None:
    convert_sources(file for file in folder.rglob("[!.]*") if file.suffix in (".h", ".hpp", ".cpp"))
