"""Works out which language a submission's own Raft is in, when the teacher gives no --command."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import PurePosixPath

from exercise import Exercise
from file_names import listing, original_name, upload_number
from own_command import LANGUAGES, REMEMBERED, SOURCE_SUFFIXES, STARTERS
from recognition import OWN_RAFT_CLASS, Work, text_in
from sources import Entry

FOLDER = PurePosixPath("own-raft")
OWN_RAFT = FOLDER / "own_raft.h"
BY_FILE = {FOLDER / language.file: language for language in LANGUAGES.values()}
KNOWN_FILES = "own_raft.h, raft.py, raft.js, raft.go or Raft.java"
OTHER_LANGUAGE = "For another language or file name, grade with --command and --build."
USES_PROTOCOL = re.compile(r"\bwakeAt\b")
JAVA_MAIN_CLASS = re.compile(r"\bclass\s+Raft\b")


def own_raft_work(file: PurePosixPath) -> Work:
    name = "/".join(file.parts[1:])
    starter = STARTERS / name
    return Work(FOLDER, name, starter.read_text(encoding="utf-8") if starter.is_file() else "")


@dataclass(frozen=True)
class Detection:
    file: PurePosixPath = OWN_RAFT  # in my/
    found: bool = False
    note: str = ""
    problem: str = ""  # why the levels cannot be graded


class Detector:
    def __init__(self, exercises: Sequence[Exercise]) -> None:
        self.works = [own_raft_work(file) for file in (OWN_RAFT, *BY_FILE)]
        self.exercise_folders = {exercise.folder.name for exercise in exercises}
        self.exercise_files = {name for exercise in exercises for name in exercise.starter_files}

    def detect(self, uploads: Sequence[Entry]) -> Detection:
        entries = [entry for entry in uploads
                   if self.exercise_folders.isdisjoint(entry.path.parts)]
        found = {work: files for work in self.works if (files := candidates(work, entries))}
        edited = {work: files for work in found if (files := [
            entry for entry in found[work] if text_in(entry).split() != work.starter.split()])}
        if not edited:  # `start own-raft` may have left a starter beside a Raft in Rust
            starters = [entry for files in found.values() for entry in files]
            if others := [entry.path for entry in entries if entry not in starters
                          and self.is_program(entry)]:
                what = "edited " if found else ""
                return Detection(problem=f"Found no {what}{KNOWN_FILES}. {OTHER_LANGUAGE} "
                                         f"The submission has {listing(others)}.")
            return Detection(next(iter(found)).file, True) if found else Detection()
        return choose(edited, remembered_commands(entries))

    def is_program(self, entry: Entry) -> bool:
        return (entry.path.suffix.lower() in SOURCE_SUFFIXES - {".h"}
                and original_name(entry.path.name) not in self.exercise_files)


def candidates(work: Work, entries: Sequence[Entry]) -> list[Entry]:
    """The files with the work's name, and renamed files that can only be its main file."""
    named = [entry for entry in entries if work.has_name(entry.path)]
    same_type = [entry for entry in entries if entry.path.suffix.lower() == work.file.suffix]
    if work.in_cpp:
        return named + [entry for entry in same_type
                        if entry not in named and OWN_RAFT_CLASS.search(text_in(entry))]
    if work.file.suffix == ".java":  # the command starts the class Raft, whatever its file is
        same_type = [entry for entry in same_type if JAVA_MAIN_CLASS.search(text_in(entry))]
    if named or len({original_name(entry.path.name) for entry in same_type}) > 1:
        return named
    return [entry for entry in same_type if USES_PROTOCOL.search(text_in(entry))]


def remembered_commands(entries: Sequence[Entry]) -> str:
    """What the student's tutor ran. It only breaks ties here, and is never executed."""
    return " ".join(" ".join(text_in(entry).split()) for entry in entries
                    if entry.path.parts[-2:] == (FOLDER.name, REMEMBERED.name))


def choose(edited: dict[Work, list[Entry]], commands: str) -> Detection:
    def is_remembered(work: Work) -> bool:
        language = BY_FILE.get(work.file)
        return bool(language and (work.name in commands or (
            language.command.build and language.command.build in commands)))

    def rank(work: Work) -> tuple[int, ...]:
        return (is_remembered(work), any(work.has_name(entry.path) for entry in edited[work]),
                work.in_cpp, max(upload_number(entry.path) for entry in edited[work]))

    def paths(works: Sequence[Work]) -> str:
        return listing([edited[work][0].path for work in works])

    best, *others = sorted(edited, key=rank, reverse=True)
    if tied := [work for work in others if rank(work) == rank(best)]:
        return Detection(problem=f"Found Rafts in several languages: {paths([best, *tied])}. Keep "
                                 "only one, or choose one with --command and --build.")
    notes = [f"Graded the {best.name} and ignored {paths(others)}."] if others else []
    if commands and not is_remembered(best):
        notes.append(f"Graded {best.name}, but {REMEMBERED.name} names another program. "
                     + OTHER_LANGUAGE)
    return Detection(best.file, True, " ".join(notes))
