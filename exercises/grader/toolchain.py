"""The commands that compile a student's C++. They are read from the build, so they have exactly
the tutor's flags; only the input and output paths differ."""

import re
import shlex
import subprocess
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from program import BUILD, turn

PATH_ARGUMENT = re.compile(r"(?:-I|-L|-isystem|-Wl,-rpath(?:-link)?,)?(/.*)", re.DOTALL)


class BuildError(Exception):
    """The checkout's own code could not be built. No student is at fault."""


def ninja(*arguments: str) -> str:
    done = subprocess.run(["ninja", "-C", BUILD, *arguments], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8",
                          errors="replace")
    if done.returncode != 0:
        raise BuildError("\n".join(done.stdout.splitlines()[-20:]))
    return done.stdout


def value_of(option: str, command: list[str]) -> str:
    return command[command.index(option) + 1]


@dataclass(frozen=True)
class Recipe:
    """How the tutor builds one program from the files in my/`folder`."""

    folder: str
    compile: list[str]
    link: list[str]

    @property
    def shared_inputs(self) -> list[str]:
        """The libraries and objects in the build directory that all students' programs use."""
        return [word for word in self.link if word.endswith((".a", ".o"))
                and not Path(word).is_absolute() and word != value_of("-o", self.compile)]

    @property
    def link_options(self) -> list[str]:
        """The link command without its objects, archives and output."""
        output = ("-o", value_of("-o", self.link))
        return [word for word in self.link if not word.endswith((".a", ".o"))
                and word not in output and "--dependency-file" not in word]

    @property
    def inputs(self) -> Iterator[Path]:
        """The files and folders that the commands read, apart from the student's."""
        scratch = Path("scratch")
        for word in (*self.compile_command(scratch)[1:], *self.link_command(scratch)[1:]):
            if argument := PATH_ARGUMENT.fullmatch(word):
                paths = argument[1].split(":") if word.startswith("-Wl,") else [argument[1]]
                yield from map(Path, filter(None, paths))
            if word.endswith("cmake_pch.hxx"):
                yield Path(f"{word}.gch")

    def compile_command(self, scratch: Path) -> list[str]:
        """Run it in the parent of the student's my/."""
        paths = {value_of("-o", self.compile): str(scratch / "program.o"),
                 value_of("-MF", self.compile): str(scratch / "program.d"),
                 next(word for word in self.compile if word.startswith("-I")
                      and word.endswith(f"/my/{self.folder}")): f"-Imy/{self.folder}"}
        return [paths.get(word, word) for word in self.compile]

    def link_command(self, scratch: Path) -> list[str]:
        """Creates `scratch`/program."""
        paths = {word: str(BUILD / word) for word in self.shared_inputs}
        paths[value_of("-o", self.compile)] = str(scratch / "program.o")
        paths[value_of("-o", self.link)] = str(scratch / "program")
        # Newer versions of CMake ask the linker for a dependency file in the build directory.
        return [paths.get(word, word) for word in self.link if "--dependency-file" not in word]


def read_recipe(target: str, folder: str) -> Recipe:
    def command_for(output: str) -> list[str]:
        return [word for word in shlex.split(ninja("-t", "commands", "-s", output))
                if word not in (":", "&&")]

    link = command_for(f"exercises/{target}")
    if "-o" not in link:
        raise BuildError("The C++ exercises need GoogleTest. Install libgtest-dev and "
                         "libgmock-dev, or choose other exercises with --exercises.")
    own_object = next(word for word in link if f"/{target}.dir/" in word and word.endswith(".o"))
    return Recipe(folder, command_for(own_object), link)


def build_checkers(names: Iterable[str]) -> None:
    """They contain no student's code, so the class shares them. Raises BuildError."""
    with turn():
        ninja(*names)


def prepare(targets: Iterable[tuple[str, str]]) -> dict[str, Recipe]:
    """Builds what the given (CMake target, folder in my/) pairs share. Returns recipes by folder.
    Raises BuildError."""
    with turn():
        ninja("build.ninja")
        recipes = {folder: read_recipe(target, folder) for target, folder in targets}
        ninja(*sorted({file for recipe in recipes.values() for file in recipe.shared_inputs}))
    return recipes
