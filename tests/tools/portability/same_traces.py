#!/usr/bin/python3
"""Checks that other builds of raft write the same trace as the native one, for every scenario.

Exit status: 0 all are equal, 1 some differ, 2 bad usage.
"""

import argparse
import hashlib
import os
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
TIMEOUT = 1800  # seconds; an emulator runs the longest scenarios slowly


def outcome(command: list[str], scenario: Path) -> tuple[int, str | None]:
    """The exit status and the trace's hash. Some starter files are incomplete, and have none."""
    with tempfile.TemporaryDirectory() as folder:
        trace = Path(folder, "trace.jsonl")
        done = subprocess.run([*command, "run", scenario, "--quiet", "--trace", trace], cwd=ROOT,
                              stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL, timeout=TIMEOUT, check=False)
        digest = hashlib.sha256(trace.read_bytes()).hexdigest() if trace.exists() else None
        return done.returncode, digest


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("native", type=Path, help="the native raft")
    parser.add_argument("others", nargs="+", metavar="command",
                        help="shell words that start another raft, with its absolute path")
    options = parser.parse_args()
    scenarios = sorted(file.relative_to(ROOT)
                       for folder in ("diagrams", "exercises", "tests/sim/bugs",
                                      "tests/sim/explorer")
                       for file in (ROOT / folder).rglob("*.raft"))

    def outcomes(command: list[str]) -> list[tuple[int, str | None]]:
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            return list(pool.map(lambda scenario: outcome(command, scenario), scenarios))

    expected = outcomes([str(options.native.resolve())])
    traces = sum(digest is not None for _, digest in expected)
    if traces == 0:
        parser.error(f"{options.native} wrote no trace")
    print(f"{options.native} wrote {traces} traces for {len(scenarios)} scenario files", flush=True)
    status = 0
    for command in options.others:
        different = [scenario for scenario, native, other
                     in zip(scenarios, expected, outcomes(shlex.split(command)), strict=True)
                     if native != other]
        print(f"{command}: {len(different)} differ", *different, sep="\n  ", flush=True)
        if different:
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
