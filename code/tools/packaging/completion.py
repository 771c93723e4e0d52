"""Generates a program's bash completion from its help."""

import re
import shlex
from collections.abc import Iterator
from pathlib import Path

from help_text import Command

TEMPLATE = Path(__file__).with_name("completion.bash.in")


def names(command: Command) -> list[str]:
    return [name for entry in command.subcommands for name in entry.names]


def cases(command: Command, words: tuple[str, ...]) -> Iterator[str]:
    """The branches of a `case` that describe the command, typed as `words`, and its subcommands."""
    flags = [flag for option in command.options for flag in option.flags]
    # An option's value is one of a list, such as "new|existing", or else free text.
    values = " ".join(
        f"[{flag}]=" + shlex.quote(option.value.replace("|", " ") if "|" in option.value else "")
        for option in command.options if option.value for flag in option.flags)

    def branch(typed: tuple[str, ...], subcommands: list[str]) -> str:
        return (f"      {shlex.quote(' '.join(typed))})\n"
                f"        commands={shlex.quote(' '.join(subcommands))}\n"
                f"        options={shlex.quote(' '.join(dict.fromkeys([*flags, '--help'])))}\n"
                f"        values=({values})\n"
                "        ;;")

    yield branch(words, names(command))
    for entry in command.subcommands:
        child = command.children.get(entry.names[0])
        for name in entry.names:
            # Without a help of its own, a subcommand has the options of its parent.
            yield from cases(child, (*words, name)) if child else [branch((*words, name), [])]


def bash_completion(program: Command, data: str) -> str:
    """`data` is the directory of the installed scenarios."""
    name = program.words[0]
    fields = {"PROGRAM": name, "FUNCTION": "_" + name.replace("-", "_"), "DATA": shlex.quote(data),
              "CASES": "\n".join(cases(program, program.words))}
    template = TEMPLATE.read_text(encoding="utf-8")
    return re.sub(r"@([A-Z]+)@", lambda field: fields[field[1]], template)
