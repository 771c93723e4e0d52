"""What was done in the book's pages, and here: one file carries it from there to here and back.
code/web/exercise/progress.js reads and writes it as well."""

import json
from functools import partial
from pathlib import Path
from typing import Any

from commands import Refused
from exercise import set_aside
from locations import localized
from migration import migrated
from own_command import FOLDER, current_directory
from program import decode, known, text_of
from progress import Progress
from retired import RETIRED
from setting import give_compile_flags

HEADING = "raft-exercises"
OWN_RAFT = "ownRaft"    # maps BROWSER_RAFT to its text
BROWSER_RAFT = "raft.js"
FACTS = {"solved": str, "hints": int, "seen": bool, "best": int, "mine": str, "passing": str,
         "backups": list}


def export(exercises, book, word):
    """Writes all progress and, of what the pages can judge, also what was written."""
    file = Path(word or f"{HEADING}.json")
    done = {e.name: facts_of(e, book.of(e)) for e in exercises if book.of(e).started}
    done |= {e.name: facts_in(book.of(e), "") for e in RETIRED if book.of(e).started}
    raft = FOLDER / BROWSER_RAFT
    own = {OWN_RAFT: {BROWSER_RAFT: text_of(raft)}} if raft.exists() else {}
    text = json.dumps({HEADING: 1, "exercises": done, **own}, ensure_ascii=False, indent=1)
    (current_directory() / file).write_text(text + "\n", encoding="utf-8")
    also = f", and your {BROWSER_RAFT}," if own else ""
    print(f"Exported your progress on {counted(len(done))}{also} to {file}.\n"
          "To load it in the browser, use \"Import progress\" on the Exercises page.")
    return 0


def counted(exercises):
    return f"{exercises} exercise" + ("" if exercises == 1 else "s")


def facts_of(exercise, progress):
    mine = exercise.is_judged_anywhere and exercise.mine.exists()
    return facts_in(progress, text_of(exercise.mine) if mine else "")


def facts_in(progress: Progress, mine: str) -> dict[str, Any]:
    facts = {"solved": progress.solved, "hints": progress.hints, "seen": progress.solution_seen,
             "best": progress.best, "mine": mine}
    return {name: value for name, value in facts.items() if value}


def import_(exercises, book, word):
    """Takes in what was done elsewhere. Nothing that was done here is lost."""
    if not word:
        raise Refused("'import' needs a file, as in './learn exercise import raft-exercises.json'")
    done, raft = read(Path(word))
    begun = [e for e in exercises if e.name in done]
    give_compile_flags()
    for exercise in begun:
        take_in(exercise, book, done[exercise.name])
    for retired in (one for one in RETIRED if one.name in done):
        book.update(retired, partial(merged, facts=done[retired.name]))
        begun.append(retired)
    solved = sum(bool(book.of(e).solved) for e in begun)
    print(f"Imported your progress on {counted(len(begun))} ({solved} solved).")
    if raft:
        write(FOLDER / BROWSER_RAFT, raft)
        print(f"Imported your Raft as {known(FOLDER / BROWSER_RAFT)}. To grade it, run:\n"
              + localized("  ./learn exercise run own-raft --language javascript"))
    return 0


def own_raft_in(export):
    """The text of the Raft in a progress file, or "". Raises TypeError if it is not text."""
    files = export.get(OWN_RAFT, {})
    source = files.get(BROWSER_RAFT, "") if isinstance(files, dict) else None
    if not isinstance(source, str):
        raise TypeError(OWN_RAFT)
    return source


def are_facts(facts: Any) -> bool:
    """Checked for the whole file first, so that a damaged one changes nothing."""
    return (isinstance(facts, dict)
            and all(isinstance(facts.get(name, kind()), kind) for name, kind in FACTS.items())
            and all(isinstance(text, str) for text in facts.get("backups", [])))


def read(file):
    try:
        said = json.loads(text_of(current_directory() / file))
        if said[HEADING] == 1 and all(map(are_facts, dict(said["exercises"]).values())):
            return dict(said["exercises"]), own_raft_in(said)
    except OSError as problem:
        raise Refused(f"{file}: {problem.strerror}")
    except (ValueError, KeyError, TypeError):
        pass
    raise Refused(f"{file} isn't a progress file; create one with \"Export progress\" on the "
                  "Exercises page")


def take_in(exercise, book, facts):
    before = book.of(exercise)
    texts = (facts.get("mine", ""), facts.get("passing", ""), *facts.get("backups", []))
    mine, *backups = (migrated(text, exercise.name) for text in texts)
    if exercise.is_judged_anywhere:
        if mine and not (before.solved and exercise.mine.exists()):
            write(exercise.mine, mine)
        for text in filter(None, (mine, *backups)):
            write_beside(exercise.mine, text)
    book.update(exercise, lambda saved: merged(saved, facts))


def merged(saved: Progress, facts: dict[str, Any]) -> Progress:
    days = sorted(filter(None, (saved.solved, facts.get("solved", ""))))
    return Progress(solved=days[0] if days else "",
                    hints=max(saved.hints, facts.get("hints", 0)),
                    solution_seen=saved.solution_seen or facts.get("seen", False),
                    best=max(saved.best, facts.get("best", 0)))


def has_text(file: Path, text: str) -> bool:
    return file.is_file() and decode(file.read_bytes()) == text


def write_beside(file: Path, text: str) -> None:
    """Saves another version of the file, unless it or one of its backups has that text."""
    file.parent.mkdir(parents=True, exist_ok=True)
    if any(has_text(one, text) for one in file.parent.glob(f"{file.name}*")):
        return
    number, copy = 1, file.with_name(f"{file.name}.imported")
    while copy.exists():
        number += 1
        copy = file.with_name(f"{file.name}.imported-{number}")
    copy.write_text(text, encoding="utf-8")
    print(f"Another version of your answer was saved as {known(copy)}")


def write(file, text):
    """What stood there before is kept beside it."""
    if has_text(file, text):
        return
    if file.exists():
        print(f"Your previous file was saved as {set_aside(file).name}")
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text, encoding="utf-8")
