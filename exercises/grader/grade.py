#!/usr/bin/python3
"""The entry point of `./learn grade`, which grades a folder of students' submissions."""

import sys
import traceback
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "tutor"))

if __name__ == "__main__":
    try:
        from grading import main

        sys.exit(main(sys.argv[1:]))
    except Exception:
        traceback.print_exc()
        sys.exit(4)  # Python's own exit code, 1, would mean that students lost points
