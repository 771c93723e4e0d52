#!/usr/bin/python3
"""Prints the CTest commands that limit a plain `ctest` to the default area.

    default_tests.py BUILD_DIRECTORY CTEST_PROGRAM

ctest runs this each time it starts. It has no setting for a default selection, and does not show
its options to a script, so this reads them from the parent process.
"""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

# With these, the user chooses among all tests. Editors ask for the list as JSON.
SELECTION = re.compile(r"-L(?!E)|-[RI]|--(label-regex|tests-|preset|print-labels|show-only=json)")


def parent_arguments() -> list[str]:
    file = Path(f"/proc/{os.getppid()}/cmdline")
    if file.exists():
        return os.fsdecode(file.read_bytes()).split("\0")
    command = ["ps", "-ww", "-o", "args=", "-p", str(os.getppid())]
    return os.fsdecode(subprocess.check_output(command)).split()


def failed_in_default_run(build: Path, ctest: str) -> bool:
    """--rerun-failed finds tests by their numbers, which depend on the tests that are left out."""
    log = build / "Testing/Temporary/LastTestsFailed.log"
    failed = log.read_text(encoding="utf-8").splitlines() if log.exists() else []
    listing = subprocess.run([ctest, "-N"], cwd=build, capture_output=True, encoding="utf-8",
                             check=True).stdout
    numbered = {f"{number}:{name}" for number, name in re.findall(r"#(\d+): (.*)", listing)}
    return numbered.issuperset(failed)


def main(build: str, ctest: str) -> None:
    arguments = parent_arguments()
    if "--rerun-failed" in arguments:
        if not failed_in_default_run(Path(build), ctest):
            return
    elif any(SELECTION.match(argument) for argument in arguments):
        return
    listing = subprocess.check_output([ctest, "--show-only=json-v1", "-LE", "^default$"], cwd=build)
    others = [test["name"] for test in json.loads(listing)["tests"]]
    print("set(CTEST_CUSTOM_TESTS_IGNORE", *(f"[==[{test}]==]" for test in others), ")")
    print('message("Selecting the default area. ./learn test --help lists the others.")')


if __name__ == "__main__":
    main(*sys.argv[1:])
