"""The areas (areas.toml), CI's shares (shares.toml), and the tests that a command selects."""

import difflib
import os
import re
import tomllib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

DEFAULT, QUICK, LONG, SANITIZERS = "default", "quick", "long", "sanitizers"
SHARE = "--share="

ASAN_FOLDERS = ("raft", "analysis", "raftd", "sim", "web", "tools", "exercises", "book",
                "repository", "fuzz")
TSAN_FOLDERS = ("raft", "raftd", "sim")
# The lines of test-programs.txt that only serve tests which the test preset `asan` excludes.
NOT_UNDER_ASAN = ("^(exercise-|own-raft-(?!protocol)|plain-|variation-|log-analysis-exhaustive"
                  "|counter|member-bugs|raft-(check|demo|run|all-demos|record|member-sim)"
                  "|raftd (web|tools)|raft-program raftd)")


class UsageError(Exception):
    """A mistake on the command line or in a table. The message is for the user."""


@dataclass(frozen=True)
class Area:
    """One entry of areas.toml, which explains the fields."""

    description: str
    needs: Sequence[str] = ()
    long_needs: Sequence[str] = ()
    skip_without: Sequence[str] = ()
    documents: Sequence[str] = ()
    paths: Sequence[str] = ()


@dataclass(frozen=True)
class Selection:
    """The tests of one run of ctest. shares.toml explains the fields."""

    name: str
    kinds: Sequence[str]
    folders: Sequence[str] = ()
    preset: str = "release"
    tests: str = ""
    not_tests: str = ""
    not_programs: str = ""
    paths: Sequence[str] = ()
    after_default: bool = False  # leaves out what the default area has already run

    def ctest_options(self) -> list[str]:
        options = ["--preset", self.preset]
        for labels in filter(None, (self.kinds, self.folders)):  # a test must match each -L
            options += ["-L", f"^({'|'.join(labels)})$"]
        # .ci/run names folders to leave out if it is short of time.
        omitted = "|".join([DEFAULT, *os.environ.get("RAFT_CI_OMIT", "").split()])
        for option, pattern in (("-R", self.tests), ("-E", self.not_tests),
                                ("-LE", f"^({omitted})$" if self.after_default else "")):
            options += [option, pattern] if pattern else []
        return options

    def builds(self, line: str) -> bool:
        """Whether the tests need the target on this line of test-programs.txt."""
        labels, kinds = set(line.split()[1:]), set(self.kinds)
        if LONG in kinds and self.preset == "release":
            kinds.add(QUICK)
        omitted = (self.not_programs, NOT_UNDER_ASAN if self.preset == "asan" else "")
        return (bool(labels & kinds) and (not self.folders or bool(labels & set(self.folders)))
                and not any(re.search(pattern, line) for pattern in omitted if pattern))


class Table:
    def __init__(self, directory: Path) -> None:
        file = directory / "areas.toml"
        try:
            areas = tomllib.loads(file.read_text(encoding="utf-8"))
            self.kinds = {name: Area(**keys) for name, keys in areas["kinds"].items()}
            self.folders = {name: Area(**keys) for name, keys in areas["folders"].items()}
            file = directory / "shares.toml"
            shares = tomllib.loads(file.read_text(encoding="utf-8"))
            self.shares = {name: Selection(f"share-{name}", **keys)
                           for name, keys in shares.items()}
        except (tomllib.TOMLDecodeError, TypeError) as error:
            raise UsageError(f"{file}: {error}. The top of the file lists the keys.") from error
        self.areas = {DEFAULT: self.kinds[DEFAULT], **self.folders, **self.kinds}

    def listing(self) -> str:
        def rows(areas: dict[str, Area]) -> list[str]:
            return [f"    {name:12} {area.description}" for name, area in areas.items()]

        return "\n".join(["The quick tests of each folder of tests/:", *rows(self.folders),
                          "Kinds of test, from all folders:", *rows(self.kinds)])

    def share(self, name: str) -> Selection:
        if name not in self.shares:
            raise UsageError(f"CI has no share '{name}'. Use one of these: {' '.join(self.shares)}")
        return replace(self.shares[name], after_default=self.shares[name].preset == "release")

    def select(self, words: Sequence[str]) -> list[Selection]:
        """What the arguments of `./learn test` ask for, in the order in which it runs."""
        shares = [self.share(word.removeprefix(SHARE)) for word in dict.fromkeys(words)
                  if word.startswith(SHARE)]
        named = {self.known(word) for word in words or [DEFAULT] if not word.startswith(SHARE)}
        folders = [name for name in self.folders if name in named and "--all" not in named]
        wanted = [name for name in self.areas if name in named or "--all" in named]
        wanted.sort(key=lambda name: name == "repository")  # it reads the others' compiler warnings
        return [selection for name in wanted
                for selection in self.selections(name, folders, DEFAULT in wanted)] + shares

    def selections(self, name: str, folders: Sequence[str], default: bool) -> Iterator[Selection]:
        if name in self.folders:
            yield Selection(name, [QUICK], [name], after_default=default)
        elif name == SANITIZERS:
            asan, tsan = ([folder for folder in able if folder in folders or not folders]
                          for able in (ASAN_FOLDERS, TSAN_FOLDERS))
            if not asan:
                raise UsageError(f"The sanitizers have no tests in {' or '.join(folders)}. Name "
                                 "another folder, or none.")
            yield Selection("asan", [QUICK, LONG], asan, "asan")
            if tsan:
                yield Selection("tsan", ["tsan"], tsan, "tsan")
        else:
            yield Selection(name, [name], folders if name == LONG else ())

    def known(self, word: str) -> str:
        if word == "changed":
            raise UsageError("Run `./learn test changed [COMMIT]` without other areas.")
        if word not in (*self.areas, "--all"):
            close = difflib.get_close_matches(word, [*self.areas, "--all", "changed"], 1)
            hint = f" Did you mean '{close[0]}'?" if close else ""
            raise UsageError(f"There is no test area '{word}'.{hint} Use --all, or any of these."
                             f"\n{self.listing()}")
        return word

    def areas_of(self, selection: Selection) -> list[Area]:
        """The entries that say what its tests need."""
        if selection.preset != "release":
            return [self.areas[SANITIZERS if selection.preset == "asan" else "raftd"]]
        if {QUICK, LONG} & set(selection.kinds):
            return [self.folders[name] for name in selection.folders or self.folders]
        return [self.kinds[name] for name in selection.kinds]

    def needs(self, selection: Selection) -> set[str]:
        return {need for area in self.areas_of(selection)
                for need in (*area.needs, *(area.long_needs if LONG in selection.kinds else ()))}
