"""An exercise on disk, and where the reader's copy of it lives.

    exercises/02-election/03-split-vote/
      exercise.toml     what it is: title, kind, grade, minutes, section, clauses, what to edit
      exercise.md       its page in the book: what the reader is to do
      hints.md          three hints, each plainer than the one before, with lines '---' between
      run.raft          for the kinds "read" and "break", unless the run is one of diagrams/
      run.svg           the picture of run.raft, which ./learn refresh writes
      run.txt           for a "break" of what no scenario can play: the run, as its test proves it
      starter/          what the reader begins with
      solution/         the book's solution
      discussion.md     what to say once it is solved
      test.cpp          where the reader writes C++: for "build", "debug", and a hunt in a header
      incident          for a "read" about real processes: the script that starts them
      evidence.txt      a recording of their logs and status, for a reader who cannot run them

An exercise with `extends` has no starter/. Its starter is `file` in that version of code/plain/,
and its solution is a diff of that file, such as solution/raft.h.diff. For the kind "debug", the
reader gets that file with the diff undone, and run.raft replays the symptom. For the kind
"reproduce", the reader writes a scenario, and also gets the program of buggy_program.py. With
`extends = "library"`, the starter is the library's Raft, which library_copy.py makes into one file.

The reader works on a copy in my/, so that nothing that is updated here ever touches it.
Beside it, .failed holds the title of the test that failed last.
"""

import re
import tomllib
from dataclasses import dataclass, field
from pathlib import Path

from extension import bug_notice, patched, program_files, unpatched
from figure_text import figure_as_text
from library_copy import HEADER, library_copy
from locations import MY, ROOT
from shared_files import locked

EXERCISES = ROOT / "exercises"

KINDS = {
    "build": "write C++ code that passes the exercise's tests",
    "debug": "find and fix a bug in the chapter's program",
    "reproduce": "find a rare failure, and write a regression test for it",
    "hunt": "write a test case that fails on buggy code and passes on correct code",
    "read": "answer questions about logs, a run or a history",
    "break": "predict what goes wrong when a rule is disabled",
    "scenario": "write a scenario that drives the cluster into a given state",
    "score": "inject faults to keep the cluster without a leader",
}
CONDITIONS = ("expect", "happened", "never", "statements", "stale_read")    # docs/authoring.md
# In exercise.md, each is a stored block or a MyST directive.
HELP = re.compile(r"\n(?:<!-- exercise-help -->|```\{exercise-help\})")
SCENARIO = re.compile(r"(?s)<!-- scenario (\S+).*?<!-- end -->|```\{scenario\} (\S+)\n.*?```")
SCENARIO_HELP = ("Scenarios have [a five-minute guide](/docs/scenario-patterns.md) and "
                 "[a full reference](/docs/scenario-language.md).")
MEDALS = ("bronze", "silver", "gold")


class BadExercise(Exception):
    """The message says which file is wrong, and how."""


@dataclass(frozen=True)
class Exercise:
    folder: Path
    title: str
    kind: str
    grade: int               # 1: minutes; 2: a walk round the block; 3: an evening
    minutes: int
    file: str                # what the reader edits
    section: str = ""        # of the chapter, in its words; empty if that would reveal a bug
    step: str = ""           # its letter on the chapter's main path, such as "b" for 4b
    extends: str = ""        # of build: the version of the plain database, such as "storage"
    clauses: tuple = ()
    fails: str = ""          # what the verdict on the starter says, for the tests
    helps: dict = field(default_factory=dict)     # of build: a test's title, what helps there
    bug: str = ""            # of a hunt: the known bug
    node: str = "raft"       # of a hunt: the right node; of a scenario: the node it runs on
    scenario: str = ""       # of read, break and debug: the run, in the folder or below the top
    without: str = ""        # of break, perhaps of a scenario: the rule that is left out
    breaks: str = ""         # of break: the invariant that breaks then
    truth: tuple = ()        # of read and break: experiments that prove the solution
    test: str = ""           # of read and break, without a scenario: the test that proves them
    replies: dict = field(default_factory=dict)   # of read and break: question, answer, sentence
    condition: tuple = ()    # of a scenario or hunt: tables of one of CONDITIONS, with says
    forbidden: tuple = ()    # of a scenario: verbs that would be too easy
    liar: str = ""           # of a scenario: the server in whose name 'forge' may speak, e.g. S3
    servers: int = 0         # of a scenario: the required cluster size
    disks_may_lie: bool = False                   # of a scenario: allows 'disk ... lies'
    game: dict = field(default_factory=dict)      # of a score: opening, seconds, faults, medals

    @property
    def chapter(self):
        return self.folder.parent.name

    @property
    def name(self):
        """E.g. 02-election/03-split-vote."""
        return f"{self.chapter}/{self.folder.name}"

    @property
    def number(self):
        """E.g. 2.3: the chapter's number, and the exercise's in it."""
        return f"{int(self.chapter[:2])}.{int(self.folder.name[:2])}"

    @property
    def label(self) -> str:
        """The name that readers see: 4b on the main path, and otherwise the number."""
        return f"{int(self.chapter[:2])}{self.step}" if self.step else self.number

    @property
    def in_cpp(self):
        return self.file.endswith(".h")

    @property
    def asks_for_scenario(self) -> bool:
        return self.file.endswith(".raft")

    @property
    def extends_library(self) -> bool:
        return self.extends == "library"

    @property
    def debugs_plain_program(self) -> bool:
        """Only these debugging exercises have a replay, and must pass the chapter's tests."""
        return self.kind == "debug" and bool(self.extends)

    @property
    def needs_compiler(self) -> bool:
        return self.in_cpp or self.kind == "reproduce"

    @property
    def checker(self) -> str:
        """The program and CMake target that checks only this exercise, or "" if it has none."""
        return "raft-check-" + self.number.replace(".", "-") if self.kind == "reproduce" else ""

    @property
    def is_judged_anywhere(self):
        """Whether the page can judge it as well: what is written in C++ needs a compiler."""
        return self.kind in ("read", "break", "scenario", "hunt") and not self.in_cpp

    @property
    def difficulty(self):
        return "★" * self.grade + "☆" * (3 - self.grade)

    @property
    def target(self):
        """The CMake target that builds the reader's copy with its tests."""
        return "exercise-" + self.number.replace(".", "-")

    @property
    def starter_files(self):
        """The files that the reader gets a copy of, by name."""
        if self.extends_library:
            return {self.file: HEADER}
        if self.extends:
            return program_files(ROOT / "code/plain" / self.extends)
        return {file.name: file for file in sorted((self.folder / "starter").iterdir())}

    @property
    def starter(self):
        if self.extends:
            return self.starter_files[self.file]
        return self.folder / "starter" / self.file

    @property
    def solution(self):
        return self.folder / "solution" / (self.file + (".diff" if self.extends else ""))

    def starter_text(self) -> str:
        """The reader's file at the start."""
        if self.extends_library:
            return library_copy()
        text = self.starter.read_text(encoding="utf-8")
        if not self.debugs_plain_program:
            return text
        try:
            fix = self.solution.read_text(encoding="utf-8")
            return bug_notice(self.name) + unpatched(text, fix)
        except ValueError as problem:
            raise BadExercise(f"{self.solution}: {problem}")

    def solved_text(self):
        """The reader's file as the book's solution has it."""
        text = self.solution.read_text(encoding="utf-8")
        try:
            return patched(self.starter_text(), text) if self.extends else text
        except ValueError as problem:
            raise BadExercise(f"{self.solution}: {problem}")

    @property
    def mine(self):
        return MY / self.name / self.file

    @property
    def failed(self):
        """Where the title of the test stands that failed last."""
        return self.mine.parent / ".failed"

    @property
    def run(self):
        """The scenario of the kinds read and break."""
        near = self.folder / self.scenario
        return near if near.exists() else ROOT / self.scenario

    def medal(self, score):
        """The best medal that this score earns, or ""."""
        earned = [medal for medal in MEDALS if score >= self.game.get(medal, score + 1)]
        return earned[-1] if earned else ""

    def text(self, name):
        return (self.folder / name).read_text(encoding="utf-8").strip()

    def goal(self):
        """The page without its heading and the directive that adds hints and solution. A run that
        the book shows as a picture becomes text, and the command that replays it."""
        lines = HELP.split(self.text("exercise.md"))[0].splitlines()
        return SCENARIO.sub(self.command, "\n".join(lines[1:]).strip())

    def figures(self) -> str:
        """What an answer sheet asks about: the page's figures as text, or else the whole task."""
        blocks = SCENARIO.finditer(self.text("exercise.md"))
        return "".join(figure_as_text(block[0]) for block in blocks) or self.goal()

    def command(self, found):
        named = found[1] or found[2]
        path = named[1:] if named.startswith("/") else f"exercises/{self.name}/{named}"
        return (figure_as_text(found[0]) + "To see every event of the run:\n\n"
                + f"```text\n./learn run {path} --transcript\n```")

    def for_the_judge(self, file):
        """Its facts, and the texts that it is judged by, as code/sim/tutor/judge.h reads them.
        `file` is what the reader calls what he has written."""
        facts = {"kind": self.kind, "file": file, "without": self.without}
        if self.kind == "reproduce":
            return {**facts, "node": self.node}
        if self.kind == "hunt":
            return {**facts, "node": self.node, "bug": self.bug, "condition": self.condition}
        if self.kind == "scenario":
            return {**facts, "node": self.node, "forbidden": self.forbidden,
                    "liar": self.liar, "condition": self.condition, "servers": self.servers,
                    "disks_may_lie": self.disks_may_lie}
        facts |= {"replies": self.replies, "sheet": self.starter.read_text(encoding="utf-8"),
                  "solution": self.solution.read_text(encoding="utf-8")}
        if (self.folder / "old-questions.txt").exists():
            facts["old_sheet"] = self.text("old-questions.txt")
        if self.kind == "read":  # the page may show a listing or a table, and no run
            facts["shown"] = "the expected answer"
        if self.kind == "break" and self.test:
            facts["run"] = self.text("run.txt")
        elif self.kind == "break":
            facts |= {"breaks": self.breaks, "scenario": self.run.read_text(encoding="utf-8")}
        return facts

    def hints(self):
        return [hint.strip() for hint in self.text("hints.md").split("\n---\n")]


def load(folder):
    """The exercise in `folder`."""
    file = folder / "exercise.toml"
    try:
        with file.open("rb") as opened:
            facts = tomllib.load(opened)
    except (OSError, tomllib.TOMLDecodeError) as problem:
        raise BadExercise(f"{file}: {problem}")
    known = set(Exercise.__dataclass_fields__) - {"folder"}
    missing = {"title", "kind", "grade", "minutes", "file"} - set(facts)
    if missing:
        raise BadExercise(f"{file}: missing keys: {', '.join(sorted(missing))}")
    if set(facts) - known:
        raise BadExercise(f"{file}: unknown keys: {', '.join(sorted(set(facts) - known))}; "
                          f"the valid keys are {', '.join(sorted(known))}")
    if facts["kind"] not in KINDS:
        raise BadExercise(f"{file}: unknown kind '{facts['kind']}'; the kinds are "
                          + ", ".join(KINDS))
    for condition in facts.get("condition", ()):
        if "says" not in condition or len(set(CONDITIONS) & set(condition)) != 1:
            raise BadExercise(f"{file}: a condition needs 'says' and one of "
                              + ", ".join(CONDITIONS))
    tuples = {name: tuple(value) for name, value in facts.items() if isinstance(value, list)}
    return Exercise(folder=folder, **{**facts, **tuples})


def all_exercises(where=EXERCISES):
    """All exercises, in the order of their numbers."""
    files = sorted(where.glob("[0-9][0-9]-*/[0-9][0-9]-*/exercise.toml"))
    return [load(file.parent) for file in files]


def chapter_name(chapter):
    """The chapter's title without its number, such as "Leader election" for 02-election."""
    file = ROOT / "chapters" / chapter / "chapter.md"
    text = file.read_text(encoding="utf-8") if file.exists() else ""
    heading = re.search(r"^# \d+\. (.+)", text, re.MULTILINE)
    return heading[1] if heading else chapter[3:].capitalize()


def set_aside(file, suffix="before-reset"):
    """Gives the reader's file another name, beside those that were set aside before."""
    number, kept = 1, file.with_name(f"{file.name}.{suffix}")
    with locked(file.parent):    # or two commands could choose the same name
        while kept.exists():
            number += 1
            kept = file.with_name(f"{file.name}.{suffix}-{number}")
        file.replace(kept)
    return kept
