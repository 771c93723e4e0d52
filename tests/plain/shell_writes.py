"""Finds the files that a line of shell overwrites or deletes, without running it."""

import re
import shlex
from collections.abc import Iterator
from posixpath import basename, join, splitext

SEPARATORS = set(";&|()")
PREFIXES = {"do", "then", "else", "{", "!", "time", "sudo"}
OUTPUT_OPTIONS = {">", ">|", "&>", "-o", "-out"}


def expand_braces(word: str) -> list[str]:
    found = re.fullmatch(r"(.*?)\{([^{}]*,[^{}]*)\}(.*)", word)
    if not found:
        return [word]
    return [each for choice in found[2].split(",")
            for each in expand_braces(found[1] + choice + found[3])]


def simple_commands(line: str) -> list[list[str]]:
    """The words of each command in a list, a pipeline or a loop."""
    lexer = shlex.shlex(line, posix=True, punctuation_chars=True)
    lexer.whitespace_split = True
    try:
        words = list(lexer)
    except ValueError:  # an unmatched quote, as in a program's output
        words = line.split()
    commands: list[list[str]] = [[]]
    for word in words:
        if word and set(word) <= SEPARATORS:
            commands.append([])
        elif commands[-1] or not (word in PREFIXES or re.match(r"\w+=", word)):
            commands[-1] += expand_braces(word)
    return [command for command in commands if command]


def overwritten_paths(command: list[str]) -> Iterator[str]:
    """Each result is a glob pattern, and may name a folder."""
    yield from (path for word, path in zip(command, command[1:]) if word in OUTPUT_OPTIONS)
    program, *arguments = command
    if ">" in arguments:
        arguments = [word for word in arguments[:arguments.index(">")] if word != "2"]
    operands = [word for word in arguments if word and not word.startswith("-")]
    is_in_place = any(re.match(r"-\w*i|--in-place", word) for word in arguments)
    if program in ("rm", "tee", "truncate") or (program in ("sed", "perl") and is_in_place):
        yield from operands
    elif program in ("cp", "mv", "ln") and operands:
        *sources, target = operands
        if splitext(target)[1]:
            yield target
        else:
            yield from (join(target, basename(source)) for source in sources)
    elif program == "git" and "clean" in operands:
        yield "."
