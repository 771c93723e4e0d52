#!/usr/bin/python3
"""Proves the chapter tests: they must notice each omission and slip, and pass correct programs.

exceptions.toml lists the cases for which the opposite is right.
"""

import argparse
import hashlib
import os
import random
import re
import subprocess
import sys
import tempfile
import tomllib
from collections import Counter
from dataclasses import replace
from itertools import islice
from pathlib import Path

from mutants import CHAPTERS, DELETED_RULE, ROOT, Case, Files, cases_of, finished

HERE = Path(__file__).resolve().parent
SCRIPT = ROOT / "code/tools/verify/run"
OPTIONS = ["-std=c++23", "-D_GLIBCXX_ASSERTIONS", "-fno-exceptions"]  # as in the script `run`
STANDARD_HEADERS = ("algorithm array charconv chrono deque iostream map memory optional random set "
                    "string variant vector").split()
# `run` calls this as its compiler. It reuses a program whose sources have not changed.
CACHING_COMPILER = """#!/usr/bin/env bash
[[ " $* " =~ \\ -o\\ ([a-z]+)\\  ]] || exit 2
program=${BASH_REMATCH[1]} variable=CACHED_${BASH_REMATCH[1]}
[[ ! -f ${!variable} ]] || exec cp "${!variable}" "$program"
# clang rejects the precompiled headers when `run` tries again with exceptions.
[[ " $* " != *" -fno-exceptions "* ]] || set -- -include "$STANDARD_HEADERS" "$@"
"$COMPILER" "$@" && cp "$program" "${!variable}.$$" && mv "${!variable}.$$" "${!variable}"
"""


def sources_of(name: str, files: Files) -> Files:
    """A file and all that it includes."""
    found: Files = {}
    waiting = [name]
    while waiting:
        if (each := waiting.pop()) in files and each not in found:
            found[each] = files[each]
            waiting += re.findall(r'(?m)^#include "(.*)"', files[each])
    return found


class Judge:
    def __init__(self, directory: Path, compiler: str, sequences: int = 1) -> None:
        self.directory, self.compiler, self.sequences = directory, compiler, sequences
        self.headers = directory / "standard.h"
        self.headers.write_text("".join(f"#include <{name}>\n" for name in STANDARD_HEADERS),
                                encoding="utf-8")
        faster = ["-fpch-instantiate-templates"] if "clang" in compiler else []
        subprocess.run([compiler, *OPTIONS, *faster, "-c", "-x", "c++-header", self.headers, "-o",
                        f"{self.headers}.gch"], check=True)
        self.wrapper = directory / "compiler"
        self.wrapper.write_text(CACHING_COMPILER, encoding="utf-8")
        self.wrapper.chmod(0o755)

    def syntax_error(self, case: Case, folder: Path) -> str:
        """This is much cheaper than the tests, and finds most omissions."""
        original = finished(case.chapter)
        for name in ("main.cpp", "server.cpp", "client.cpp"):
            if name in case.files and sources_of(name, case.files) != sources_of(name, original):
                done = subprocess.run(
                    [self.compiler, *OPTIONS, "-include", self.headers, "-fsyntax-only",
                     "-Wfatal-errors", name], cwd=folder, capture_output=True, encoding="utf-8")
                if done.returncode != 0:
                    return "the compiler: " + re.findall(r".*error: .*", done.stderr)[0]
        return ""

    def complaint(self, case: Case) -> str:
        """What notices a mistake in this program, or "" if it passes."""
        with tempfile.TemporaryDirectory(dir=self.directory) as name:
            folder = Path(name)
            for file, text in case.files.items():
                (folder / file).write_text(text, encoding="utf-8")
            if case.kind in ("listing", "copy") and (
                    found := self.syntax_error(case, folder)
                    or self.failed_test(case, folder, "-DWITHOUT_EARLIER_TESTS")):
                return found
            return self.failed_test(case, folder)

    def failed_test(self, case: Case, folder: Path, option: str = "") -> str:
        sequences = self.sequences if case.kind == "sequences" else 1
        variables = {"CXX": f"{self.wrapper} {option}", "COMPILER": self.compiler,
                     "STANDARD_HEADERS": str(self.headers), DELETED_RULE: case.rule,
                     "RAFT_VERIFY_COMPARE": "no",
                     "RAFT_VERIFY_SEQUENCES": str(sequences)}
        for program in ("main", "server", "client"):
            tests = None if program == "client" else (case.chapter, option)
            key = repr((tests, sorted(sources_of(f"{program}.cpp", case.files).items())))
            cached = self.directory / hashlib.sha256(key.encode()).hexdigest()
            variables[f"CACHED_{program}"] = str(cached)
        done = subprocess.run([SCRIPT, str(case.chapter), folder], capture_output=True,
                              env=os.environ | variables, encoding="utf-8", errors="replace")
        if done.returncode == 0:
            return ""
        if "FAILED: " not in done.stdout or "Reread: " not in done.stdout:
            sys.exit(f"{case.label}: there is no report:\n{done.stdout}{done.stderr}")
        judge = "the compiler" if re.search("FAILED: .* not compile", done.stdout) else "the tests"
        return f"{judge}: " + done.stdout[done.stdout.index("FAILED: "):].rstrip()


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("chapters", type=int, nargs="*", metavar="CHAPTER",
                        help="2 to 13 (default: all)")
    parser.add_argument("--only", default="", metavar="REGEX",
                        help="run only the cases whose label matches")
    parser.add_argument("--sample", type=int, metavar="N",
                        help="run N random listings, copies, rules and solutions")
    parser.add_argument("--seed", type=int, default=1, help="seed for the sample (default: 1)")
    parser.add_argument("--sequences", type=int, default=5, metavar="N",
                        help="random sequences to try with the book's program (default: 5)")
    parser.add_argument("--compiler", default="g++", help="clang is faster (default: g++)")
    parser.add_argument("--list", action="store_true", help="list the cases without running them")
    parser.add_argument("-v", "--verbose", action="store_true", help="print each whole report")
    options = parser.parse_args()
    if not set(options.chapters) <= set(CHAPTERS):
        parser.error("the chapters with tests are 2 to 13")
    return options


def choose(cases: list[Case], options: argparse.Namespace) -> list[Case]:
    cases = [case for case in cases if re.search(options.only, case.label)]
    if options.sample is None:
        return [case for case in cases if case.files]
    left_out = ("slip", "variation", "choice", "harm", "sequences")  # keeps CI short
    cases = [case for case in cases if case.kind not in left_out]
    random.Random(options.seed).shuffle(cases)
    return [case for kind in sorted({case.kind for case in cases}) for case in
            islice((each for each in cases if each.kind == kind and each.files), options.sample)]


def main() -> None:
    options = read_options()
    chapters = options.chapters or CHAPTERS
    exceptions = tomllib.loads((HERE / "exceptions.toml").read_text(encoding="utf-8"))
    cases = [case for chapter in chapters for case in cases_of(chapter)]
    labels = {case.label for case in cases if case.label in exceptions and case.files}
    problems = [f"{label}: no such case; remove it from exceptions.toml" for label in exceptions
                if int(label.split()[0]) in chapters and label not in labels]
    if not (cases := choose(cases, options)):
        sys.exit("No case matches.")
    if options.list:
        print(*(case.label for case in cases), *problems, sep="\n")
        sys.exit(bool(problems))

    counts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as directory:
        judge = Judge(Path(directory), options.compiler, options.sequences)
        for case in {case.chapter: case for case in cases if case.rule}.values():
            if complaint := judge.complaint(replace(case, rule="")):
                sys.exit(f"Chapter {case.chapter} fails with all of its rules: {complaint}")
        for case in cases:
            complaint = judge.complaint(case)
            is_usual = bool(complaint) != (case.kind in ("solution", "variation", "sequences"))
            if case.kind == "choice" and "Choice: " not in complaint.partition("Reread: ")[0]:
                problems.append(f"{case.label}: the first report does not name the book's choice")
            if case.kind == "harm" and "Hint: " not in complaint:
                problems.append(f"{case.label}: no run shows the harm of this difference")
            if case.kind == "slip" and complaint.startswith("the compiler"):
                problems.append(f"{case.label}: does not compile; correct it in edits.toml")
            shown = complaint if options.verbose or not is_usual else complaint.partition("\n")[0]
            print(f"{case.label}: {shown or 'passes'}", flush=True)
            if is_usual and case.label in exceptions:
                problems.append(f"{case.label}: no longer an exception; edit exceptions.toml")
            elif not is_usual and case.label not in exceptions:
                problems.append(f"{case.label}: {'fails' if complaint else 'is not noticed'}")
            outcome = f"rejected by {complaint.partition(':')[0]}" if complaint else "passed"
            counts[f"{case.kind}, {outcome}"] += 1
    print("", *(f"{count:4} {outcome}" for outcome, count in sorted(counts.items())), sep="\n")
    if problems:
        sys.exit("\n".join(problems))


if __name__ == "__main__":
    main()
