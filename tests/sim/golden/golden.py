#!/usr/bin/python3
"""Checks that each scenario in diagrams/ gives the same transcript and trace as before.

fingerprints.txt has a line for each scenario: its name, the hash of its transcript, and the hash of
its JSON Lines trace. One transcript of each chapter and a few pictures are also stored whole, as
FOLDER/NAME.txt and FOLDER/NAME.svg. To store another, create it empty and run --update.
every_kind.txt is the transcript of a trace that has an event of every kind.

A hash cannot show what changed, so each run saves its output in a cache. When a hash changes, the
difference is printed if the cache has the earlier output.
"""
import argparse
import hashlib
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
GOLDEN = ROOT / "tests/sim/golden"
FINGERPRINTS = GOLDEN / "fingerprints.txt"
EVERY_KIND = ROOT / "tests/analysis/trace/every_kind.jsonl"
OUTPUTS = {"transcript": ".txt", "trace": ".jsonl"}  # in the order of their fingerprints
MAX_DIFF_LINES = 60

Fingerprints = dict[str, list[str]]


def name_of(scenario: pathlib.Path) -> str:
    return f"{scenario.parent.name}/{scenario.stem}"


def read_fingerprints() -> Fingerprints:
    rows = map(str.split, FINGERPRINTS.read_text(encoding="utf-8").splitlines())
    return {row[0]: row[1:] for row in rows if row}


def write_fingerprints(fingerprints: Fingerprints) -> None:
    lines = (f"{name} {' '.join(hashes)}\n" for name, hashes in sorted(fingerprints.items()))
    FINGERPRINTS.write_text("".join(lines), encoding="utf-8")


def print_difference(before: pathlib.Path, after: str) -> None:
    # difflib would take minutes for a long trace.
    lines = subprocess.run(["diff", "-u", before, "-"], input=after, stdout=subprocess.PIPE,
                           encoding="utf-8", check=False).stdout.splitlines()
    print(*lines[:MAX_DIFF_LINES], sep="\n")
    if len(lines) > MAX_DIFF_LINES:
        print(f"({len(lines) - MAX_DIFF_LINES} more lines)")


def unseen_notes(scenario: pathlib.Path, transcript: str) -> list[str]:
    """A broken invariant ends a run, so a note after it would silently be lost to the figure."""
    said = " ".join(transcript.split())
    notes = re.findall(r'^note "([^"\\]*)"', scenario.read_text(encoding="utf-8"), re.MULTILINE)
    return [note for note in notes if " ".join(note.split()) not in said]


class Checker:
    """Its checks print each difference, and return whether there was none."""

    def __init__(self, raft: pathlib.Path, cache: pathlib.Path, update: bool) -> None:
        self.raft = raft
        self.cache = cache
        self.update = update
        self.fingerprints = read_fingerprints()

    def run(self, command: str, source: pathlib.Path, *options: str) -> str:
        # The path in messages must not depend on where the project lies.
        done = subprocess.run([self.raft, command, source.relative_to(ROOT), *options], cwd=ROOT,
                              capture_output=True, encoding="utf-8", check=False)
        if done.returncode != 0:
            sys.exit(f"{source}: exit code {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout

    def output(self, scenario: pathlib.Path, suffix: str) -> str:
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder) / f"trace{suffix}"
            self.run("run", scenario, "--quiet", "--trace", str(file))
            return file.read_bytes().decode()

    def check(self, source: pathlib.Path) -> bool:
        if source == EVERY_KIND:
            transcript = self.run("trace", source, "--to", "transcript")
            return self.check_file(GOLDEN / "every_kind.txt", transcript)
        outputs = {kind: self.output(source, suffix) for kind, suffix in OUTPUTS.items()}
        if unseen := unseen_notes(source, outputs["transcript"]):
            sys.exit(f'{source}: the run ends before the note "{unseen[0]}". Move the note up.')
        same = self.check_fingerprints(source, outputs)
        if (file := GOLDEN / f"{name_of(source)}.txt").exists():
            same &= self.check_file(file, outputs["transcript"])
        if (file := GOLDEN / f"{name_of(source)}.svg").exists():
            same &= self.check_file(file, self.output(source, ".svg").replace("><", ">\n<"))
        return same

    def check_file(self, file: pathlib.Path, text: str) -> bool:
        if text == file.read_text(encoding="utf-8"):
            return True
        print_difference(file, text)
        if self.update:
            file.write_text(text, encoding="utf-8")
        return False

    def cached(self, scenario: pathlib.Path, kind: str, fingerprint: str) -> pathlib.Path:
        return self.cache / f"{scenario.stem}.{fingerprint}{OUTPUTS[kind]}"

    def check_fingerprints(self, scenario: pathlib.Path, outputs: dict[str, str]) -> bool:
        name = name_of(scenario)
        expected = self.fingerprints.get(name, [])
        actual = [hashlib.sha256(text.encode()).hexdigest()[:16] for text in outputs.values()]
        self.fingerprints[name] = actual
        self.cache.mkdir(parents=True, exist_ok=True)
        for (kind, text), fingerprint in zip(outputs.items(), actual, strict=True):
            self.cached(scenario, kind, fingerprint).write_bytes(text.encode())
        if len(expected) != len(actual):
            print(f"{name}: no fingerprints are stored. Read its transcript, "
                  f"{self.cached(scenario, 'transcript', actual[0])}")
            return False
        for kind, old, new in zip(OUTPUTS, expected, actual, strict=True):
            if old != new:
                before, after = self.cached(scenario, kind, old), self.cached(scenario, kind, new)
                print(f"{name}: the {kind} has changed, and is now {after}")
                if before.exists():
                    print_difference(before, outputs[kind])
                else:
                    print("To see the difference, build and run this test once without your change "
                          "(git stash), and then with it.")
                return False
        return True


def naming_problems(scenarios: list[pathlib.Path]) -> list[str]:
    names = set(map(name_of, scenarios))
    problems = [f"{name} is not in diagrams/. Delete its line in {FINGERPRINTS.relative_to(ROOT)}."
                for name in read_fingerprints() if name not in names]
    problems += [f"{file.relative_to(ROOT)} has no scenario in diagrams/. Delete or rename it."
                 for file in sorted(GOLDEN.glob("*/*"))
                 if file.suffix in (".txt", ".svg") and name_of(file) not in names]
    chapters = {scenario.parent.name for scenario in scenarios if scenario.parent.name[0].isdigit()}
    problems += [f"tests/sim/golden/{chapter}/ must have exactly one transcript. "
                 "See golden.py --help."
                 for chapter in sorted(chapters) if len(list(GOLDEN.glob(f"{chapter}/*.txt"))) != 1]
    return problems


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--raft", type=pathlib.Path, default=ROOT / "build/bin/raft",
                        help="the program to run (default: build/bin/raft)")
    parser.add_argument("--cache", type=pathlib.Path, default=ROOT / "build/golden",
                        help="the directory for each run's output (default: build/golden)")
    parser.add_argument("--update", action="store_true", help="store this run's results")
    parser.add_argument("--names", action="store_true",
                        help="only check that the stored results match the list of scenarios")
    parser.add_argument("scenarios", nargs="*", type=pathlib.Path, help="default: all of them")
    args = parser.parse_args()
    scenarios = sorted(ROOT.glob("diagrams/*/*.raft"))
    if args.names:
        problems = naming_problems(scenarios)
        print(*problems, sep="\n")
        return 1 if problems else 0
    if not args.raft.is_file():
        parser.error(f"{args.raft} does not exist. Build it with ./learn nodes.")
    sources = [EVERY_KIND, *scenarios]
    chosen = [path.resolve() for path in args.scenarios] or sources
    if unknown := set(chosen) - set(sources):
        parser.error(f"{min(unknown)} is not a scenario in diagrams/")

    checker = Checker(args.raft.resolve(), args.cache, args.update)
    changed = [str(source.relative_to(ROOT)) for source in chosen if not checker.check(source)]
    if args.update:
        write_fingerprints(checker.fingerprints)
    elif changed:
        command = ["tests/sim/golden/golden.py", "--raft", str(args.raft), "--update", *changed]
        print(f"\nIf the change is intended, run: {shlex.join(command)}")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
