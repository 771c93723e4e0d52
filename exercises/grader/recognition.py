"""Recognizes which piece of work a file is, when it is not at its path in my/."""

import copy
import re
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from pathlib import PurePosixPath

from file_names import original_name, uploaded_name
from program import decode
from sources import Entry, Malformed

MIN_LINE_LENGTH = 20  # shorter lines, such as "servers 5", could be in any answer
OWN_RAFT_CLASS = re.compile(r"\b(class|struct|using)\s+OwnRaft\b(?!\s*;)")


@dataclass(frozen=True)
class Work:
    """An exercise, or the student's own Raft."""

    folder: PurePosixPath  # in my/
    name: str  # of the main file in that folder; empty if --command names none
    starter: str = ""
    number: str = ""  # of an exercise
    label: str = ""  # of an exercise, such as 4b
    notice: str = ""  # the line that identifies a debugging exercise's file

    @property
    def file(self) -> PurePosixPath:
        return self.folder / self.name

    @property
    def in_cpp(self) -> bool:
        return self.name.endswith(".h")

    def may_be_at(self, path: PurePosixPath) -> bool:
        """The scenarios and reports in own-raft/ are not answers to exercises."""
        return not self.number or "own-raft" not in path.parent.parts

    def has_name(self, path: PurePosixPath) -> bool:
        """Windows hides extensions, so people add a second one."""
        name = self.file.name.lower()
        return original_name(path.name).lower() in (name, name + self.file.suffix, name + ".txt")


def text_in(entry: Entry) -> str:
    """Only for comparisons. Empty if the file cannot be read."""
    try:
        content = entry.read()
    except Malformed:
        return ""
    # A file in UTF-16 must be recognized too, or it would be reported as missing.
    return re.sub("[\0\ufffd]", "", decode(content))


def long_lines(text: str) -> set[str]:
    """A question ends at its equals sign."""
    lines = (" ".join(line.partition("=")[0].lower().split()) for line in text.splitlines())
    return {line for line in lines if len(line) >= MIN_LINE_LENGTH}


class Recognizer:
    def __init__(self, works: Sequence[Work], assigned: Collection[PurePosixPath]) -> None:
        self.works = works
        self.assigned = [work for work in works if work.file in assigned]
        # A debugging exercise shares almost all of its lines with an extension of the same file.
        lines = {work: long_lines(work.starter) for work in works
                 if work.number and not work.notice}
        uses = Counter(line for found in lines.values() for line in found)
        self.owners = {line: work for work, found in lines.items() for line in found
                       if uses[line] == 1}

    def replacing(self, file: PurePosixPath, new: Work) -> "Recognizer":
        """A recognizer that looks for `new` instead of the own Raft in `file`."""
        other = copy.copy(self)
        other.works = [new if work.file == file else work for work in self.works]
        other.assigned = [new if work.file == file else work for work in self.assigned]
        return other

    def matches(self, entry: Entry) -> list[Work]:
        """What the file's path or text says it is. More than one result means it is ambiguous."""
        path = entry.path
        named = [work for work in self.works if work.has_name(path)]
        possible = [work for work in self.works if work in named or (
            work.name and work.file.suffix == path.suffix.lower() and work.may_be_at(path))]
        if len(named) == 1 or not possible:
            return named
        label = f"{path.parent.name}/{uploaded_name(path.name)}"
        numbers = {".".join(pair) for pair in re.findall(r"(?<![\d.])(\d+)[._](\d+)(?!\d)", label)}
        if labeled := [work for work in possible if work.number
                       and (work.number in numbers or work.folder.name in label)]:
            return labeled
        text = text_in(entry)
        if noticed := [work for work in possible if work.notice and work.notice in text]:
            return noticed
        if path.suffix == ".h" and OWN_RAFT_CLASS.search(text):
            return [work for work in possible if not work.number]
        votes = Counter(self.owners[line] for line in long_lines(text)
                        if self.owners.get(line) in possible)
        if votes:
            return [work for work in votes if votes[work] == max(votes.values())]
        # "4b" may also be a class or a student's ID, so it counts for less than the text.
        labels = re.findall(r"(?<!\d)\d+[a-z](?![a-z\d])", label.lower())
        candidates = [work for work in possible if work in self.assigned]
        return ([work for work in candidates if work.label in labels]
                or [work for work in named if work in self.assigned])
