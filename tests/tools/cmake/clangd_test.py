#!/usr/bin/python3
"""clangd reports no errors, with the flags that .clangd and code/tools/cmake/clangd.cmake give it.

    clangd_test.py                 check a sample of the folders whose flags are easy to get wrong
    clangd_test.py FOLDER...       check a source and a header in every folder below these
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
SAMPLE = [
    "code/raftd/store/store.cpp",  # code/plain/ has a folder of the same name
    "code/raft/clients/sessions.h",  # the same, in a folder with no sources
    "code/tools/cli/files/installation.cpp",  # has a definition of its own
    "code/plain/availability/server.cpp",
    "tests/raftd/store/alarms_test.cpp",
]


def two_files_per_folder(folders):
    tracked = subprocess.check_output(["git", "ls-files", *folders], cwd=ROOT, encoding="utf-8")
    chosen = {}
    for name in tracked.splitlines():
        if name.endswith((".cpp", ".h")):
            chosen.setdefault((Path(name).parent, Path(name).suffix), name)
    return list(chosen.values())


def errors_in(clangd, name):
    done = subprocess.run([clangd, f"--check={ROOT / name}", "--check-locations=false",
                           "--log=error"], capture_output=True, encoding="utf-8", check=False)
    return (done.stderr or f"exit status {done.returncode}") if done.returncode else ""


def main(folders):
    clangd = os.environ.get("CLANGD") or shutil.which("clangd-22")
    if not clangd:
        print("skipped: clangd-22 is not installed; CLANGD names another version")
        return 77
    failed = 0
    for name in two_files_per_folder(folders) if folders else SAMPLE:
        errors = errors_in(clangd, name)
        print(f"FAILED: {name}\n{errors}" if errors else f"ok: {name}", flush=True)
        failed += bool(errors)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
