"""A teacher's own scenarios. Each becomes a level of its own, which earns no points."""

import os
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from battery import Level
from escaping import one_line
from program import NOT_TEXT, decode
from results import Item, Result, level_item
from selection import UsageError

SEEDS = 5  # for each student
MAX_SIZE = 1_000_000  # bytes; the simulator's limit
LAST_LEVEL = 24
SEED_LINE = re.compile(r"(?m)^\s*seed\s+([0-9]{1,18})\s*(?:#.*)?$")
NODE_LINE = re.compile(r"(?m)^\s*node\s+(?:plain-)?(\w+)")
# A Raft that lacks the feature of such a chapter gets the status `missing`.
CHAPTERS = {"compaction": 8, "clients": 9, "availability": 10}


@dataclass(frozen=True)
class Scenario:
    name: str
    file: Path
    text: str

    @property
    def first_seed(self) -> int:
        line = SEED_LINE.search(self.text)
        return int(line[1]) if line else 1

    @property
    def chapter(self) -> int:
        line = NODE_LINE.search(self.text)
        return CHAPTERS.get(line[1], 0) if line else 0

    @property
    def item(self) -> Item:
        """Its title would give the scenario away, so the item has none."""
        return Item(f"scenario {self.name}", "", 0, is_scenario=True)


@dataclass(frozen=True, kw_only=True)
class ScenarioLevel(Level):
    source: Scenario

    @property
    def file(self) -> Path:
        """The scenario's copy, in UTF-8."""
        return self.folder / f"{self.source.name}.raft"


def files_in(path: Path) -> Iterator[Path]:
    if not path.is_dir():
        yield path
        return
    files = [file for file in sorted(path.rglob("*")) if file.suffix.lower() == ".raft"
             and not any(part.startswith(".") for part in file.relative_to(path).parts)]
    if not files:
        raise UsageError(f"--scenarios: {path} has no scenario; end each one's name in .raft")
    yield from files


def read_scenario(file: Path) -> Scenario:
    if not file.is_file() or not os.access(file, os.R_OK):
        raise UsageError(f"--scenarios: cannot read {file}; give a .raft file or a folder of them")
    if file.stat().st_size > MAX_SIZE:
        raise UsageError(f"--scenarios: {file} is larger than {MAX_SIZE:,} bytes; shorten it "
                         "with 'repeat'")
    text = decode(file.read_bytes())
    if "\0" in text:
        raise UsageError(f"--scenarios: {file} {NOT_TEXT}")
    return Scenario(one_line(file.stem), file, text)


def find_scenarios(paths: Sequence[Path], submissions: Path) -> list[Scenario]:
    """Reads the files, and the .raft files in the folders. Raises UsageError."""
    found: dict[str, Scenario] = {}
    for file in (file for path in paths for file in files_in(path)):
        if file.resolve().is_relative_to(submissions.resolve()):
            raise UsageError(f"--scenarios: {file} is among the submissions, where it would be "
                             f"graded or handed back; move it out of {submissions}")
        scenario = read_scenario(file)
        first = found.setdefault(scenario.name, scenario)
        if not first.file.samefile(file):
            raise UsageError(f"--scenarios: {first.file} and {file} would share a column; rename "
                             "one of them")
    return list(found.values())


def write_level(scenario: Scenario, folder: Path, rules: int, seeds: int) -> ScenarioLevel:
    """Creates `folder`, with one level in the format of battery/level.h. Its number, `rules`,
    selects the rules that each step must follow."""
    level = ScenarioLevel(folder / f"{rules:02}-private", "", scenario.chapter, 0, "",
                          source=scenario)
    level.folder.mkdir(parents=True)
    level.file.write_text(scenario.text, encoding="utf-8")
    (level.folder / "level.toml").write_text(
        f'title = ""\ndemands = ""\nchapter = {level.chapter}\npoints = 0\n'
        f"seeds = {seeds}\nfirst_seed = {scenario.first_seed}\n", encoding="utf-8")
    return level


def item_of(level: Level) -> Item:
    return level.source.item if isinstance(level, ScenarioLevel) else level_item(level)


def level_variables(level: Level) -> dict[str, str]:
    """The environment in which the simulator finds the level."""
    return {"OWN_RAFT_LEVELS": str(level.folder.parent)} if isinstance(level, ScenarioLevel) else {}


def redacted(result: Result) -> Result:
    """A report quotes the scenario, and a student's program may print every input."""
    return replace(result, message="", output="")
