"""Lints and type-checks new files. Files that exist at commit 8a6770fb are exempt, even if moved.

clang-format, clang-tidy, flake8, shellcheck, eslint and actionlint check every new file. mypy and
tsc check new files that are not tests. Missing tools are installed first. Installing actionlint
takes micromamba; without it, that check is reported as skipped.

clang-tidy skips a translation unit that has already passed with the same inputs. The passes are
stored in $RAFT_LINT_CACHE (default: raft-book/lint in $XDG_CACHE_HOME, or else in ~/.cache).

Exit status: 0 if clean, 1 if there are findings or a check could not run, 2 on a usage error.
"""

import argparse
import os
import sys
import tempfile
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from checks import ANALYZER, CHECKS, Check
from commands import LintError, Skipped, failure, run
from install import HERE, install_debian_packages, install_npm_packages
from new_files import new_files

ROOT = HERE.parents[2]
BASELINE = "8a6770fb"


def check_files(root: Path, names: Sequence[str], checks: Sequence[Check]) -> bool:
    """Prints the findings and one result line per check. Returns whether the files are clean."""
    clean = True
    with tempfile.TemporaryDirectory() as scratch, \
            ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        try:
            started = []
            for check in checks:
                files = [name for name in names if check.applies_to(root, name)]
                try:
                    jobs = check.jobs(root, files, Path(scratch)) if files else []
                except Skipped as reason:
                    print(f"skipped: {reason}", flush=True)
                    continue
                started.append((check.name, len(files), [pool.submit(job) for job in jobs]))
            for tool, count, futures in started:
                findings = [text for future in futures if (text := future.result())]
                verdict = "FAILED" if findings else "passed"
                summary = f"{verdict}, {count} file{'s' * (count > 1)}" if count else "no new files"
                print(*dict.fromkeys(findings), f"{tool}: {summary}", sep="\n", flush=True)
                clean = clean and not findings
        finally:
            pool.shutdown(cancel_futures=True)  # start no more jobs after Ctrl-C or an error
    return clean


def self_test() -> bool:
    result = run([sys.executable, "-B", HERE / "lint_test.py"], HERE)
    print(f"{failure(result)}\nself-test: FAILED" if result.returncode else "self-test: passed")
    return result.returncode == 0


def parse_arguments(arguments: Sequence[str], root: Path) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tests/repository/lint/run", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="*", type=Path, metavar="FILE",
                        help="check only these files (default: all new files, then the self-test)")
    parser.add_argument("--analyzer", action="store_true",
                        help="run clang-tidy's static analyzer instead of the other checks")
    parser.add_argument("--self-test", action="store_true",
                        help="only verify that each check rejects a bad file")
    options = parser.parse_args(arguments)
    if options.self_test and options.files:
        parser.error("--self-test takes no files")
    for file in options.files:
        if not file.is_file() or not file.resolve().is_relative_to(root):
            parser.error(f"{file} is not a file in {root}")
    return options


def main(arguments: Sequence[str], root: Path = ROOT, baseline: str = BASELINE) -> int:
    options = parse_arguments(arguments, root)
    requested = [str(file.resolve().relative_to(root)) for file in options.files]
    try:
        install_debian_packages()
        install_npm_packages()
        if options.self_test:
            return 0 if self_test() else 1
        new = new_files(root, baseline)
        for name in requested:
            if name not in new:
                print(f"{name}: not checked, because it is exempt or ignored by Git")
        clean = check_files(root, [name for name in new if name in requested or not requested],
                            [ANALYZER] if options.analyzer else CHECKS)
        return 0 if (requested or options.analyzer or self_test()) and clean else 1
    except LintError as error:
        print(f"tests/repository/lint/run: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
