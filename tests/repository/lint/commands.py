"""Runs external programs for the linter."""

import shlex
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path


class LintError(Exception):
    """The checks could not run. The message gives the cause and the remedy."""


class Skipped(Exception):
    """One check cannot run on this machine, but the others can. The message gives the remedy."""


def run(command: Sequence[str | Path], cwd: Path,
        env: Mapping[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    try:
        return subprocess.run(command, cwd=cwd, env=env, stdin=subprocess.DEVNULL, check=False,
                              capture_output=True, encoding="utf-8", errors="surrogateescape")
    except FileNotFoundError as error:
        raise LintError(f"{command[0]} is not installed. Install it and run again.") from error


def output(command: Sequence[str | Path], cwd: Path, env: Mapping[str, str] | None = None) -> str:
    """Returns the standard output of a command that must succeed."""
    result = run(command, cwd, env)
    if result.returncode != 0:
        raise LintError(f"`{shlex.join(map(str, command))}` failed:\n{failure(result)}")
    return result.stdout


def failure(result: subprocess.CompletedProcess[str]) -> str:
    """Returns what a failed command printed, which is never empty, or "" if it succeeded."""
    if result.returncode == 0:
        return ""
    return (result.stdout + result.stderr).strip() or f"exit status {result.returncode}"
