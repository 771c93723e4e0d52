#!/usr/bin/python3
"""Rewrites the listings, outputs and pictures that are stored in the book's pages.

Exit status: 0 on success, 1 if a page has a mistake or --check finds something out of date.
"""

import argparse
import difflib
import os
import re
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[1:1] = [str(ROOT / folder) for folder in ("docs/_ext", "exercises/tutor", "docs")]
sys.dont_write_bytecode = True

import command  # noqa: E402
import command_output  # noqa: E402
import github_markdown  # noqa: E402
import guided_steps  # noqa: E402
from block_text import BlockText, labels  # noqa: E402
from exercise import BadExercise  # noqa: E402
from pictures.run import Run  # noqa: E402
from recorded import RunFailed, record  # noqa: E402
from regions import NoSuchRegion  # noqa: E402
from stored_blocks import Block, Code, PageError, Piece, pieces  # noqa: E402
from stored_pictures import is_generated  # noqa: E402

PAGES = ("README.md", "chapters", "docs", "exercises")
PICTURES = ("diagrams/*/*.svg", "exercises/*/*/*.svg")
MISTAKES = (command.Differs, BadExercise, NoSuchRegion, RunFailed, LookupError, OSError, ValueError)


@dataclass
class Result:
    """The contents that some files should have, and the mistakes that were found on the way."""

    files: dict[Path, str] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)


def name_of(file: Path) -> str:
    return os.path.relpath(file, ROOT)


def with_output(piece: Code, program: Path) -> str:
    """A `command` directive in MyST's own syntax, with today's output."""
    found = command.BLOCK.fullmatch(piece.text)
    if not found:
        return str(piece.text)
    output = command_output.refreshed(found["command"], int(found["exit"] or 0),
                                      found["text"].splitlines(), program)
    return str(piece.text[:found.start("text")] + "\n".join([*output, "```"]))


def with_numbers(piece: Piece, page: Path, text: str) -> str:
    """The piece with today's numbers in its links to figures and listings."""
    def renumbered(link: re.Match[str], target: Block) -> str:
        if link["moment"]:
            return link[0]
        other = (page.parent / link["page"]).resolve() if link["page"] else page
        numbers = labels(other, github_markdown.read_page(other) if link["page"] else text)
        return link[0].replace(link["words"], numbers.get(target.line, link["words"]), 1)

    if not github_markdown.has_prose(piece):
        return str(piece.text)
    return str(github_markdown.replace_links(piece, page, text, renumbered))


def refreshed_text(page: Path, text: str, writer: BlockText) -> str:
    github_markdown.to_directives(text, page)  # reports malformed predictions and links
    text = "\n".join(with_numbers(piece, page, text) for piece in pieces(text))
    parts = []
    for piece in pieces(text):
        try:
            if isinstance(piece, Block):
                parts.append(piece.with_body(writer.body(piece)).text)
            elif isinstance(piece, Code):
                parts.append(with_output(piece, writer.program))
            else:
                parts.append(piece.text)
        except KeyError as missing:
            raise PageError(piece.line, f"unknown or missing: {missing}; see docs/authoring.md")
        except MISTAKES as problem:
            raise PageError(piece.line, str(problem))
    return guided_steps.with_frames("\n".join(parts), writer.guided_runs)


def refresh_page(page: Path, program: Path, cache: Path) -> Result:
    try:
        text = github_markdown.read_page(page)
        writer = BlockText(page, text, program, cache)
        new = refreshed_text(page, text, writer)
    except UnicodeDecodeError:
        return Result(errors=[f"{name_of(page)}: save this file as UTF-8"])
    except PageError as problem:
        return Result(errors=[f"{name_of(page)}:{problem.line}: {problem}"])
    result = Result({page: new})
    for picture in writer.pictures:
        if result.files.setdefault(picture.path, picture.svg) != picture.svg:
            result.errors.append(f"{name_of(page)}: two pictures would be stored as "
                                 f"{name_of(picture.path)}; give one of them a :name: option")
        elif picture.path.exists() and not is_generated(picture.path):
            del result.files[picture.path]
            result.errors.append(f"{name_of(picture.path)} was not generated, but a figure of "
                                 f"{name_of(page)} needs that name; move the file away")
    return result


def refresh(pages: list[Path], program: Path) -> Result:
    total = Result()
    with tempfile.TemporaryDirectory() as cache, ThreadPoolExecutor(os.cpu_count()) as pool:
        for result in pool.map(lambda page: refresh_page(page, program, Path(cache)), pages):
            total.files |= result.files
            total.errors += result.errors
    return total


def stored_text(file: Path) -> str:
    return github_markdown.read_page(file) if file.exists() else ""


def report_difference(file: Path, new: str) -> None:
    print(f"{name_of(file)} is out of date.")
    if file.suffix == ".md":
        lines = difflib.unified_diff(stored_text(file).splitlines(), new.splitlines(), n=0)
        for line in list(lines)[2:12]:
            print(f"  {line[:100].rstrip()}")


def parse_arguments(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./learn refresh", description=__doc__)
    parser.add_argument("paths", nargs="*", type=Path, metavar="PATH",
                        help="only these pages or directories (default: the whole book)")
    parser.add_argument("--check", action="store_true",
                        help="write nothing, and fail if anything is out of date")
    parser.add_argument("--events", type=Path, metavar="FILE",
                        help="only list a scenario's events, in the words that a figure selects")
    parser.add_argument("--raft", type=Path, default=ROOT / "build/bin/raft",
                        help="the simulator (default: build/bin/raft)")
    options = parser.parse_args(arguments)
    for path in options.paths:
        if not path.is_dir() and not (path.is_file() and path.suffix == ".md"):
            parser.error(f"{path} is not a Markdown file or a directory")
    if not options.raft.is_file():
        parser.error(f"{options.raft} does not exist; ./learn refresh builds it")
    return options


def list_events(scenario: Path, program: Path) -> int:
    try:
        with tempfile.TemporaryDirectory() as cache:
            print(Run(record(program, scenario, ".jsonl", Path(cache))).listing())
    except (RunFailed, OSError) as problem:
        print(f"{scenario}: {problem}", file=sys.stderr)
        return 1
    return 0


def main(arguments: list[str]) -> int:
    options = parse_arguments(arguments)
    if options.events:
        return list_events(options.events, options.raft.resolve())
    paths = [path.resolve() for path in options.paths] or [ROOT / name for name in PAGES]
    pages = [page for path in paths
             for page in (sorted(path.rglob("*.md")) if path.is_dir() else [path])]
    before = {page: page.read_bytes() for page in pages}
    result = refresh(pages, options.raft.resolve())
    for page in pages:
        if page.read_bytes() != before[page]:  # writing it would undo the author's edit
            result.files.pop(page, None)
            result.errors.append(f"{name_of(page)} was edited during this run; run it again")
    stale = {file: text for file, text in result.files.items() if stored_text(file) != text}
    # Only a complete run knows which pictures are still in use.
    unused = [] if options.paths or result.errors else [
        file for pattern in PICTURES for file in sorted(ROOT.glob(pattern))
        if file not in result.files and is_generated(file)]

    for file, text in stale.items():
        if options.check:
            report_difference(file, text)
        else:
            file.parent.mkdir(exist_ok=True)
            file.write_text(text, encoding="utf-8")
            print(f"Wrote {name_of(file)}")
    for file in unused:
        if options.check:
            print(f"{name_of(file)} is not shown by any page.")
        else:
            file.unlink()
            print(f"Deleted {name_of(file)}")
    for error in result.errors:
        print(error, file=sys.stderr)

    if options.check and (stale or unused):
        print("Run ./learn refresh, and review what it changes.")
        return 1
    if not (stale or unused or result.errors):
        print("The stored listings, outputs and pictures are up to date.")
    return 1 if result.errors else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
