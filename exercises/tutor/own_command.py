"""The command that starts a reader's own Raft in a language other than C++.

`--command` or `--language` chooses it, and my/own-raft/command.txt remembers it: the command is on
the first line, and its directory is on the second, relative to my/own-raft or to ~ where possible.
Any further lines are `--build COMMAND` and `--build-time-limit SECONDS`.
"""

import contextlib
import filecmp
import glob
import itertools
import os
import re
import shlex
import shutil
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import java_build
from locations import HOME, INSTALLED, MY, ROOT, for_shell
from program import CannotTell, text_of
from shared_files import write_atomically
from source_files import in_utf8

FOLDER = MY / "own-raft"
REMEMBERED = FOLDER / "command.txt"
STARTERS = ROOT / "exercises/own-raft/starter"
CPP = ("cpp", "c++")

# `watch` ignores other files, because a program or its compiler may write them during a run.
SOURCE_SUFFIXES = frozenset(
    ".c .cc .cjs .clj .cpp .cr .cs .d .dart .erl .ex .exs .fs .go .h .hpp .hs .java .jl .js .kt "
    ".lisp .lua .mjs .ml .nim .php .pl .py .rb .rkt .rs .scala .scm .sh .swift .ts .zig".split())
BUILD_FILES = frozenset(
    "CMakeLists.txt Cargo.toml Makefile build.gradle dune go.mod pom.xml tsconfig.json".split())
GENERATED = frozenset("__pycache__ _build build dist node_modules obj target venv".split())
MAX_WATCHED = 2000
BUILD_SECONDS = 300


@dataclass(frozen=True)
class Command:
    text: str
    directory: Path = FOLDER
    build: str = ""
    build_seconds: int = BUILD_SECONDS

    def files(self) -> list[Path]:
        """The files that the commands name, such as raft.py, or Raft.java for `java Raft`."""
        try:
            words = shlex.split(self.build) + shlex.split(self.text)
        except ValueError:  # the shell will report the unbalanced quote
            words = self.build.split() + self.text.split()
        found = []
        for word in words:
            if self.build and GENERATED.intersection(Path(word).parts):
                continue
            path = os.path.join(self.directory, os.path.expanduser(word))
            similar = [name for name in sorted(glob.glob(glob.escape(path) + ".*"))
                       if Path(name).suffix in SOURCE_SUFFIXES]
            found += [Path(name) for name in (path, *similar) if os.path.isfile(name)]
        return found

    def watched_files(self) -> list[Path]:
        """The files that the reader may edit."""
        named = self.files()
        sources = [file for file in named if file.suffix in SOURCE_SUFFIXES]
        folders = {file.parent for file in sources}
        if self.build or not folders:
            folders.add(self.directory)
        watched = [file for folder in folders
                   for file in itertools.islice(walk(folder), MAX_WATCHED)
                   if file.suffix in SOURCE_SUFFIXES or file.name in BUILD_FILES]
        # A build, or a command of several steps, may compile the executable that it names.
        return watched + (sources if self.build or set(self.text) & set("&;") else named)

    def check_directory(self) -> None:
        if not self.directory.is_dir():
            raise CannotTell(f"cannot run {self}, because that directory does not exist; pass "
                             "--command again from your program's directory")

    def readable_directory(self) -> contextlib.AbstractContextManager[Path]:
        """Where to build or run it. Python and Go reject another code page, even in a comment."""
        language = language_of(self)
        suffix = Path(language.file).suffix if language else ""
        if language and suffix in (".py", ".go") and self.build in ("", language.command.build):
            return in_utf8(self.directory, suffix)
        return contextlib.nullcontext(self.directory)

    def from_anywhere(self) -> str:
        """The command for a shell in the directory to which the tutor's paths are relative."""
        place = shown(self.directory)
        return self.text if place == "." else f"cd {place} && {self.text}"

    def __str__(self) -> str:
        place = "the repository's root" if self.directory == ROOT else shown(self.directory)
        return f"'{self.text}' in {place}"


@dataclass(frozen=True)
class Language:
    file: str
    command: Command
    name: str
    tool: str
    package: str  # in Debian and Ubuntu

    def installation_problem(self) -> str:
        """What the starter needs that this machine lacks, or ""."""
        if self.command.build == java_build.BUILD:
            return java_build.jdk_problem()
        return "" if shutil.which(self.tool) else self.not_installed()

    def not_installed(self) -> str:
        return (f"{self.file} needs {self.name}, but `{self.tool}` is not in your PATH. On Debian "
                f"or Ubuntu, install it with `sudo apt install {self.package}`.")

    def copy_starter(self) -> None:
        if not (FOLDER / self.file).exists():
            FOLDER.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(STARTERS / self.file, FOLDER / self.file)


LANGUAGES = {
    "python": Language("raft.py", Command("python3 raft.py"), "Python", "python3", "python3"),
    "javascript": Language("raft.js", Command("node raft.js"), "Node.js", "node", "nodejs"),
    # With a list of files, `go build` needs no go.mod.
    "go": Language("raft.go", Command("build/raft", build="go build -o build/raft *.go"),
                   "Go", "go", "golang-go"),
    "java": Language("Raft.java", Command(java_build.RUN, build=java_build.BUILD),
                     "a JDK", "javac", "default-jdk-headless")}


def language_of(command: Command) -> Language | None:
    """The language whose starter file this command runs."""
    return next((one for one in LANGUAGES.values() if command.directory == FOLDER
                 and (FOLDER / one.file in command.files()
                      or (command.build and command.build == one.command.build))), None)


def is_starter(command: Command) -> bool:
    """Whether the command runs a starter file that the reader has not changed yet."""
    language = language_of(command)
    return (language is not None and (FOLDER / language.file).exists()
            and filecmp.cmp(FOLDER / language.file, STARTERS / language.file))


def walk(folder: Path) -> Iterator[Path]:
    for parent, folders, files in os.walk(folder):
        # Most of what is below these two directories is not part of the program.
        folders[:] = [] if folder in (ROOT, HOME) else sorted(
            name for name in folders if name not in GENERATED and not name.startswith("."))
        yield from (Path(parent, name) for name in files if not name.startswith((".", "#")))


def shown(path: Path) -> str:
    if not INSTALLED and path.is_relative_to(ROOT):
        return shlex.quote(str(path.relative_to(ROOT)))
    return for_shell(path)


def current_directory() -> Path:
    """Where the reader typed the command. `learn` starts the tutor in the repository's root."""
    return Path(os.environ.get("RAFT_CALLED_FROM") or os.getcwd()).resolve()


def located(text: str, build: str) -> Command:
    """The command, in the directory that has its files: the current one, or my/own-raft."""
    here, mine = Command(text, current_directory(), build), Command(text, FOLDER, build)
    # A file with an absolute path, such as an interpreter, says nothing about the directory.
    if set(here.files()) - set(mine.files()):
        return here
    if set(mine.files()) - set(here.files()) or (here.directory == ROOT and FOLDER.is_dir()):
        return mine
    return here


def portable(directory: Path) -> str:
    """Names the directory so that it is also found in a clone on another machine."""
    if directory == FOLDER:
        return ""
    if directory.is_relative_to(MY if INSTALLED else ROOT):
        return os.path.join(".", os.path.relpath(directory, FOLDER))
    return str("~" / directory.relative_to(HOME) if directory.is_relative_to(HOME) else directory)


def remember(command: Command) -> Command:
    FOLDER.mkdir(parents=True, exist_ok=True)
    lines = [command.text, portable(command.directory)]
    if command.build:
        lines.append(f"--build {command.build}")
    if command.build_seconds != BUILD_SECONDS:
        lines.append(f"--build-time-limit {command.build_seconds}")
    write_atomically(REMEMBERED, "\n".join(lines).rstrip("\n") + "\n")
    return command


def remembered() -> Command | None:
    """The reader's command, or None if they write C++ or have not started."""
    if REMEMBERED.exists():
        lines = text_of(REMEMBERED, "surrogateescape").splitlines()  # a path keeps its bytes
        if lines and lines[0].strip():
            options = dict(line.strip().partition(" ")[::2] for line in lines[2:])
            limit = options.get("--build-time-limit", str(BUILD_SECONDS))
            directory = os.path.normpath(FOLDER / os.path.expanduser("".join(lines[1:2])))
            return Command(lines[0], Path(directory), options.get("--build", ""),
                           seconds_in(limit, f"{shown(REMEMBERED)}: "))
    if (FOLDER / "own_raft.h").exists() and not INSTALLED:
        return None
    return next((one.command for one in LANGUAGES.values() if (FOLDER / one.file).exists()), None)


def seconds_in(text: str, place: str = "") -> int:
    if not re.fullmatch(r"[0-9]{1,6}", text) or int(text) == 0:
        raise CannotTell(f"{place}--build-time-limit needs a whole number of seconds from 1 to "
                         f"999999, found '{text}'")
    return int(text)


def take_option(name: str, example: str, words: Sequence[str]) -> tuple[str | None, list[str]]:
    """The option's value, and the other words."""
    value, rest, remaining = None, [], iter(words)
    for word in remaining:
        option, equals, attached = word.partition("=")
        if option != name:
            rest.append(word)
            continue
        value = (attached if equals else next(remaining, "")).strip()
        if not value or value.startswith("--") or len(value.splitlines()) > 1:
            raise CannotTell(f"{name} needs a value on one line, for example: {name} {example}")
    return value, rest


def choose_language(name: str) -> Command | None:
    if name.lower() in CPP:
        if not INSTALLED:
            REMEMBERED.unlink(missing_ok=True)
        return None
    language = LANGUAGES.get(name.lower())
    if language is None:
        raise CannotTell(f"there is no starter for '{name}'; choose cpp, python, javascript, go "
                         "or java. For another language, write the program and pass --command, "
                         "with --build if it has to be compiled.")
    language.copy_starter()
    return language.command


def choose_command(text: str, build: str | None) -> Command:
    """Repeating the last command keeps its build, so that we don't grade an outdated program."""
    last = remembered()
    if last and last.text == text:
        if located(text, build or last.build).directory == last.directory:
            return last
    return located(text, build or "")


def choose(words: Sequence[str]) -> tuple[Command | None, list[str]]:
    """The command that these arguments choose, or else the last one; and the other arguments."""
    text, rest = take_option("--command", '"python3 raft.py"', words)
    name, rest = take_option("--language", "python", rest)
    build, rest = take_option("--build", '"cargo build --release"', rest)
    limit, rest = take_option("--build-time-limit", "600", rest)
    seconds = seconds_in(limit) if limit else None
    if text and name:
        raise CannotTell("use either --language or --command, not both")
    if rest and not rest[0].startswith("--") and not rest[0].endswith(".raft"):
        for value, example in ((build, '--build "cargo build --release"'),
                               (text, '--command "python3 raft.py"')):
            if value and " " not in value:
                raise CannotTell(f"unexpected '{rest[0]}'; put the whole command in quotes, as in "
                                 f"{example}")
    if not (text or name or build or seconds):
        return remembered(), rest
    command = (choose_language(name) if name else
               choose_command(text, build) if text else remembered())
    if build and not command:
        raise CannotTell("--build also needs the command that starts your program, as in "
                         '--build "rustc -O raft.rs" --command ./raft')
    if seconds and not (build or (command and command.build)):
        raise CannotTell("--build-time-limit applies only to a program with --build")
    if not command:
        return None, rest
    return remember(replace(command, build=build or command.build,
                            build_seconds=seconds or command.build_seconds)), rest
