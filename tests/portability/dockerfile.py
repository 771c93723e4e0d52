"""Parses the part of the Dockerfile language that container.py can run, and rejects the rest."""

import re
from dataclasses import dataclass
from pathlib import Path

# The arguments that each instruction may have. Variables are expanded only by the shell of RUN.
FORMS = {
    "FROM": r"debian:[a-z]+",
    "ARG": r"\w+=[\w./:-]*",
    "ENV": r"\w+=[\w./:-]*",
    "COPY": r"\w[\w./-]* +/([\w./-]*/)?",
    "RUN": r"(?!--|\[|.*<<).+",
    "USER": r"[a-z]+",
    "WORKDIR": r"/[\w./-]*",
    "CMD": r"\[.*\]",
}


class Unsupported(Exception):
    """A file uses a feature that cannot be reproduced without a container engine."""


@dataclass(frozen=True)
class Instruction:
    keyword: str
    argument: str


def parse(file: Path) -> list[Instruction]:
    """Returns the instructions. The first one is the only FROM. Raises Unsupported."""
    instructions: list[Instruction] = []
    pending = ""
    for number, line in enumerate(file.read_text(encoding="utf-8-sig").splitlines(), 1):
        if re.match(r"\s*(#|$)", line):
            continue
        pending += line.rstrip().removesuffix("\\")
        if line.rstrip().endswith("\\"):
            continue
        keyword, _, argument = pending.strip().partition(" ")
        pending = ""
        if keyword not in FORMS or not re.fullmatch(FORMS[keyword], argument):
            raise Unsupported(f"{file}:{number}: cannot run `{keyword} {argument}`. Add support "
                              "for it to tests/portability/dockerfile.py and container.py.")
        instructions.append(Instruction(keyword, argument))
    if pending:
        raise Unsupported(f"{file}: the last instruction ends with a backslash. Remove it.")
    if [at for at, step in enumerate(instructions) if step.keyword == "FROM"] != [0]:
        raise Unsupported(f"{file}: start with FROM, and use it only once.")
    return instructions


def check_sources(instructions: list[Instruction], context: Path) -> None:
    """Raises Unsupported unless the source of each COPY exists and passes .dockerignore."""
    lines = (context / ".dockerignore").read_text(encoding="utf-8-sig").splitlines()
    patterns = [line for line in lines if line and not line.startswith("#")]
    if patterns[:1] != ["*"] or not all(re.fullmatch(r"![\w./-]+", line) for line in patterns[1:]):
        raise Unsupported(".dockerignore must have the line `*`, and then only `!PATH` lines.")
    for source in (step.argument.split()[0] for step in instructions if step.keyword == "COPY"):
        if not (context / source).exists():
            raise Unsupported(f"The Dockerfile copies {source}, which does not exist.")
        if not any(Path(source).is_relative_to(pattern[1:]) for pattern in patterns[1:]):
            raise Unsupported(f"The Dockerfile copies {source}. Add `!{source}` to .dockerignore.")
