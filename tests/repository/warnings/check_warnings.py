"""Fails if the compiler warned about any object that has been built (see record-warnings.sh).

    python3 tests/repository/warnings/check_warnings.py BUILD_DIRECTORY
"""

import json
import re
import shlex
import sys
from pathlib import Path

# The bracketed option is there in every language; the word "warning" is translated.
WARNING = re.compile(r"\bwarning: |\[-W[\w=+-]+\]")


def records(build: Path) -> list[Path]:
    """The diagnostics of each object that is part of the current build graph and is compiled."""
    found = []
    for database in (build / "compile_commands.json", build / "wasm/compile_commands.json"):
        if not database.exists():
            continue
        for entry in json.loads(database.read_text(encoding="utf-8")):
            words = shlex.split(entry["command"])
            record = Path(entry["directory"], words[words.index("-o") + 1] + ".warnings")
            if record.exists():
                found.append(record)
    return found


def main(build: Path) -> int:
    """Prints the warnings, and returns the exit code."""
    found = records(build)
    if not found:
        print(f"No compiler output is recorded in {build}. Build the project first.")
        return 1
    texts = [record.read_text(encoding="utf-8", errors="replace") for record in found]
    warned = [text for text in texts if WARNING.search(text)]
    print(*warned, f"{len(warned)} of {len(found)} objects had warnings.", sep="\n")
    return 1 if warned else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
