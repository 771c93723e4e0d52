#!/usr/bin/python3
"""Types in the stored listings of a chapter in order, and runs each checkpoint as a reader would.

docs/authoring.md has the rules that this checks.
"""

import argparse
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from cluster import ROOT, Cluster
from terminal import Terminal
from typed_program import TypedProgram
import plain_source  # typed_program has added docs/_ext to the path
import reader_files
from stored_blocks import Block, PageError, Prose, blocks, pieces

CHAPTERS, WITH_CHECKPOINTS = range(2, 15), range(6, 14)
MAX_LISTINGS, MIN_CHECKPOINTS = 3, 3
# These only look, so they are repeated until the cluster has caught up, as a reader would do.
OBSERVES = re.compile(r"(cat|cut|grep|head|ls|tail|wc) |.*\./ask S\S+ status\b")
CATCH_UP_SECONDS = 20


def steps(session):
    """Each command of a console block, with the output that the book shows."""
    for step in re.split(r"(?m)^\$ ", "\n".join(session))[1:]:
        command, _, shown = step.partition("\n")
        yield command, shown.splitlines()


def matches(shown, printed):
    """Three dots stand for any text within a line. On a line of their own, for any lines."""
    pattern = "".join(r"(?:.*\n)*" if line == "..." else
                      ".*".join(map(re.escape, line.split("..."))) + r"\n" for line in shown)
    return re.fullmatch(pattern, "".join(f"{line}\n" for line in printed))


class Reader:
    """Works in my/database, and starts with the previous chapter's program and with `ask`."""

    def __init__(self, program, directory, terminal, verbose):
        self.program, self.directory, self.terminal = program, directory, terminal
        self.verbose = verbose

    def run_checkpoint(self, block):
        self.program.save(self.directory)
        for command, shown in steps(block.code()):
            printed = self.terminal.run(command)
            end = time.monotonic() + (CATCH_UP_SECONDS if OBSERVES.match(command) else 0)
            while not matches(shown, printed) and time.monotonic() < end:
                time.sleep(0.1)
                printed = self.terminal.run(command)
            if self.verbose:
                print(f"$ {command}", *printed, sep="\n", flush=True)
            if not matches(shown, printed):
                raise PageError(block.line, "\n".join(
                    [f"$ {command}", "The book shows:", *shown, "It printed:", *printed[:30]]))
        for name in self.program.files:
            if (self.directory / name).read_text(encoding="utf-8") != self.program.text(name):
                raise PageError(block.line, f"this checkpoint leaves {name} changed; undo the edit")


def type_in(program: TypedProgram, block: Block) -> bool:
    """Returns whether the reader had to type code for this block."""
    try:
        if block.name == "checkpoint":
            program.copy_files(block)
        return block.name in ("plain", "draft") and program.type_in(block)
    except LookupError as problem:
        raise PageError(block.line, str(problem)) from None


def compare_with_finished(program: TypedProgram) -> None:
    if different := list(program.differences()):
        raise PageError(1, "the listings do not add up to the program: " + "; ".join(different))


def follow(page, program, run_checkpoint):
    """Raises PageError at the first place where a reader would be stuck."""
    listings, checkpoints = [], 0
    for block in blocks(page.read_text(encoding="utf-8")):
        if type_in(program, block):
            listings.append(block)
        elif block.name == "checkpoint":
            if listings and "$ g++ " not in block.body:
                raise PageError(block.line, "this checkpoint must compile the new listings")
            checkpoints += 1
            run_checkpoint(checkpoints, block)
            listings = []
        if len(listings) > MAX_LISTINGS:
            raise PageError(block.line, f"more than {MAX_LISTINGS} listings without a checkpoint")
    if listings:
        raise PageError(listings[0].line, "no checkpoint follows this listing")
    if checkpoints < MIN_CHECKPOINTS:
        raise PageError(1, f"the chapter needs at least {MIN_CHECKPOINTS} checkpoints")
    compare_with_finished(program)


def places_to_compile(page: Path, program: TypedProgram) -> Iterator[int]:
    """Types in a chapter. Stops at the end of each section that has a draft, and at the chapter's
    end, with the line of the last listing."""
    has_draft, line = False, 1
    for piece in pieces(page.read_text(encoding="utf-8")):
        if isinstance(piece, Block) and type_in(program, piece):
            has_draft, line = has_draft or piece.name == "draft", piece.line
        elif has_draft and isinstance(piece, Prose) and re.search(r"(?m)^## ", piece.text):
            has_draft = False
            yield line
    compare_with_finished(program)
    yield line


def check_without_checkpoints(page: Path, program: TypedProgram, compiles: bool) -> None:
    with tempfile.TemporaryDirectory() as directory:
        for line in places_to_compile(page, program):
            if not compiles:
                continue
            program.save(Path(directory))
            done = subprocess.run(["g++", "-std=c++20", "-fsyntax-only", "main.cpp"],
                                  cwd=directory, capture_output=True, encoding="utf-8")
            if done.returncode != 0:
                raise PageError(line, f"the program so far does not compile:\n{done.stderr}")


def check(page, options):
    number = page.parent.name.partition("-")[0]
    program = TypedProgram(reader_files.version_of(page))
    if int(number) not in WITH_CHECKPOINTS:
        return check_without_checkpoints(page, program, compiles=options.only is None)
    with Cluster(program=None) as cluster:
        directory = cluster.directory / "my/database"
        directory.mkdir(parents=True)
        for name in ("code", "learn"):
            (cluster.directory / name).symlink_to(ROOT / name)
        if "cluster/ask" not in page.read_text(encoding="utf-8"):  # the chapter copies it itself
            (directory / "ask").symlink_to(plain_source.PLAIN / "cluster/ask")
        with Terminal(cluster, directory) as terminal:
            reader = Reader(program, directory, terminal, options.verbose)

            def run_checkpoint(number, block):
                if options.only is None or number in options.only:
                    reader.run_checkpoint(block)

            follow(page, program, run_checkpoint)
            if options.only is None and (jobs := terminal.run("jobs -r")):
                raise PageError(1, f"the chapter leaves servers running: {jobs}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("chapter", type=int, choices=CHAPTERS)
    parser.add_argument("-v", "--verbose", action="store_true", help="print every command's output")
    parser.add_argument("--only", type=int, nargs="*", metavar="N",
                        help="run only these checkpoints; without N, only check the listings")
    options = parser.parse_args()
    page = next(ROOT.glob(f"chapters/{options.chapter:02}-*/chapter.md"))
    try:
        check(page, options)
    except PageError as problem:
        sys.exit(f"{page.relative_to(ROOT)}:{problem.line}: {problem}")
    print(f"Chapter {options.chapter} has no fault in the parts that were checked.")


if __name__ == "__main__":
    main()
