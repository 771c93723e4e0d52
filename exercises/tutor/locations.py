"""Where the tutor's files are, and how messages name files and commands.

In a checkout, the reader types `./learn` and their work is in my/. An installed tutor is started by
`raft exercise`, cannot write beside itself, and keeps the work in the reader's home directory.
"""

import os
import re
import shlex
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
INSTALLED = "RAFT_INSTALLED" in os.environ    # set by code/tools/cli/processes/tutor_process.cpp
PROGRAM_NAME = os.environ.get("RAFT_PROGRAM_NAME") or "raft"    # as the reader typed it
HOME = Path(os.path.expanduser("~"))
MY = (Path(os.path.abspath(os.path.expanduser(
    os.environ.get("RAFT_EXERCISES_DIR") or "~/raft-exercises"))) if INSTALLED else ROOT / "my")

REFERENCE = re.compile(r"(?<![\w/.~-])(?:\./learn\b|(?:my|code|docs|exercises)/[\w./-]*)")
# It compiles, so a block of commands that begins with it can only be typed in a checkout.
CHECKOUT_COMMAND = "./learn box-office"


def for_shell(path: Path) -> str:
    """An absolute path as the reader would type it."""
    if HOME in path.parents:
        return "~/" + shlex.quote(str(path.relative_to(HOME)))
    return shlex.quote(str(path))


def localized(text: str) -> str:
    """Text that was written for a checkout, with the commands and paths that this reader has."""
    if not INSTALLED or text.lstrip().startswith(CHECKOUT_COMMAND):
        return text
    return REFERENCE.sub(installed_form, text)


def installed_form(found: re.Match[str]) -> str:
    name = found[0].rstrip(".")
    end = found[0][len(name):]
    if name == "./learn":
        return PROGRAM_NAME + end
    if name.startswith("my/"):
        return for_shell(MY / name.removeprefix("my/")) + end
    return for_shell(ROOT / name) + end if (ROOT / name).exists() else found[0]
