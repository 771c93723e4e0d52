"""The second check of a debugging exercise: the fix must pass the tests of `./learn verify`.

They run only after the exercise's own tests pass, because their names would reveal the bug.
"""

import shutil
import tempfile
from collections.abc import Callable, Sequence
from pathlib import Path

from exercise import Exercise
from locations import ROOT
from look import wrapped
from program import CannotTell, Done, Verdict, perform

SCRIPT = ROOT / "code/tools/verify/run"
WALL_SECONDS = 900  # the script limits each test itself
TITLE = "The program passes the chapter's tests"

Runner = Callable[[Sequence[str | Path]], Done]


def run_in_tutor(command: Sequence[str | Path]) -> Done:
    done: Done = perform(command, seconds=WALL_SECONDS)
    return done


def assemble(exercise: Exercise, folder: Path, program: Path) -> None:
    """A submission may have only the edited file, so the book supplies the others."""
    own = {str(file.relative_to(folder)): file for file in folder.rglob("*")
           if file.suffix in (".h", ".hpp", ".cpp") and file.is_file()}
    for name, file in (exercise.starter_files | own).items():
        (program / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(file, program / name)


def check(exercise: Exercise, folder: Path, run: Runner = run_in_tutor) -> Verdict:
    """Tests the files in `folder`."""
    with tempfile.TemporaryDirectory() as scratch:
        program = Path(scratch).resolve() / "program"
        assemble(exercise, folder, program)
        done = run(["env", "RAFT_VERIFY_COMPARE=no", f"TMPDIR={scratch}", SCRIPT,
                    exercise.chapter[:2], program])
    if done.code == 0:
        return Verdict(True, f"✓ {TITLE}")
    output = done.printed.text.replace(str(program), f"my/{exercise.name}").replace(f"{ROOT}/", "")
    _, failed, report = output.partition("FAILED")
    if not failed:
        raise CannotTell(f"the chapter's tests stopped with code {done.code}:\n{output.strip()}")
    reason = wrapped("The symptom is gone, but the chapter also requires the behavior below.",
                     "  ", first="  ")
    return Verdict(False, f"✗ {TITLE}\n{reason}\n\n{failed}{report.rstrip()}")
