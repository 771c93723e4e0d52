"""The table of test areas (tiers.toml), and which of them a command selects."""

import difflib
import tomllib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

DEFAULT = "default"


class UsageError(Exception):
    """A mistake on the command line or in the table. The message is for the user."""


@dataclass(frozen=True)
class Area:
    """One entry of tiers.toml, which explains the fields."""

    name: str
    description: str
    ci: bool = False
    background: bool = False
    rotation: int = 0
    includes: Sequence[str] = ()
    needs: Sequence[str] = ()
    preset: str = "release"
    targets: Sequence[str] = ()
    documents: Sequence[str] = ()
    ctest: bool | None = None
    catch_all: bool = False
    omits: Sequence[str] = ()
    command: Sequence[str] = ()

    @property
    def has_tests(self) -> bool:
        return not self.command if self.ctest is None else self.ctest


class Table:
    def __init__(self, areas: Iterable[Area]) -> None:
        self.areas = {area.name: area for area in areas}

    @classmethod
    def load(cls, file: Path) -> "Table":
        try:
            entries = tomllib.loads(file.read_text(encoding="utf-8"))
        except tomllib.TOMLDecodeError as error:
            raise UsageError(f"{file}: {error}") from error
        areas = []
        for name, fields in entries.items():
            try:
                areas.append(Area(name, **fields))
            except TypeError as error:
                raise UsageError(f"{file}: [{name}]: {error}. The top of the file lists the "
                                 "keys.") from error
        return cls(areas)

    def listing(self) -> str:
        width = max(map(len, self.areas))
        return "\n".join(f"    {area.name:{width}}  {area.description}"
                         for area in self.areas.values())

    def select(self, words: Sequence[str]) -> list[Area]:
        """The areas that the arguments of `./learn test` ask for, in the order of the table."""
        wanted: set[str] = set()
        pending = list(words) or [DEFAULT]
        while pending:
            word = pending.pop(0)
            if word == "--all":
                pending += self.areas
            elif word == "changed":
                raise UsageError("Run `./learn test changed [COMMIT]` without other areas.")
            elif word not in self.areas:
                close = difflib.get_close_matches(word, [*self.areas, "--all", "changed"], 1)
                hint = f" Did you mean '{close[0]}'?" if close else ""
                raise UsageError(f"There is no test area '{word}'.{hint} Use --all, or any of "
                                 f"these:\n{self.listing()}")
            elif word not in wanted:
                wanted.add(word)
                pending += self.areas[word].includes
        return [area for area in self.areas.values() if area.name in wanted]

    def in_preset(self, preset: str) -> list[Area]:
        return [area for area in self.areas.values() if area.preset == preset]
