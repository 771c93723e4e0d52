"""The program of an exercise of the kind "reproduce": the chapter's, with the fix undone.

The build writes the checker's own copy with `buggy_program.py EXERCISE_FOLDER DESTINATION`.
"""

import sys
from pathlib import Path

from exercise import BadExercise, Exercise, load
from extension import program_files, unpatched
from locations import ROOT


def buggy_files(exercise: Exercise) -> dict[str, str]:
    """The text of each file by its name. Empty for the other kinds. Raises BadExercise."""
    if exercise.kind != "reproduce":
        return {}
    version = ROOT / "code/plain" / exercise.node.removeprefix("plain-")
    files = {name: file.read_text(encoding="utf-8")
             for name, file in program_files(version).items()}
    for fix in exercise.folder.glob("solution/*.diff"):
        try:
            files[fix.stem] = unpatched(files[fix.stem], fix.read_text(encoding="utf-8"))
        except ValueError as problem:
            raise BadExercise(f"{fix}: {problem}") from problem
    # code/tools/verify/run looks for this line. It is in raft.h wherever the bug is.
    notice = f"// The bug of the exercise {exercise.name} is in one of this folder's headers.\n"
    return files | {"raft.h": notice + files["raft.h"]}


def write_buggy_program(exercise: Exercise, folder: Path, overwrite: bool = False) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in buggy_files(exercise).items():
        if overwrite or not (folder / name).exists():
            (folder / name).write_text(text, encoding="utf-8")


if __name__ == "__main__":
    write_buggy_program(load(Path(sys.argv[1])), Path(sys.argv[2]), overwrite=True)
