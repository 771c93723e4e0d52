"""The manual lists the functions that `./learn verify` calls. The compiler finds the true list."""

import re
import subprocess
import tempfile
import unittest
from collections import defaultdict
from pathlib import Path

from mutants import CHAPTERS, ROOT, finished
from plain_declarations import SourceFile

TESTS = ROOT / "code/tools/verify"
PAGE = ROOT / "docs/your-program.md"
WARNING = re.compile(rf"(?m)^{re.escape(str(TESTS))}/\S+ warning: .* is deprecated: (\S+) \[")


def with_deprecated_functions(text: str) -> str:
    """Makes the compiler print a function's qualified name at each of its calls."""
    file = SourceFile(text.splitlines())
    lines = list(file.lines)
    for name, overloads in file.by_name.items():
        owner, _, own_name = name.rpartition("::")
        if own_name.startswith("~") or own_name == owner:
            continue
        for function in (each for each in overloads if each.is_function):
            start = function.start + file.code[function.start].startswith("template")
            lines[start] = f'[[deprecated("{name}")]] {lines[start]}'
    return "\n".join(lines) + "\n"


def called_functions(chapter: int) -> set[str]:
    with tempfile.TemporaryDirectory() as folder:
        for name, text in finished(chapter).items():
            is_code = name.endswith((".h", ".cpp"))
            (Path(folder) / name).write_text(with_deprecated_functions(text) if is_code else text,
                                             encoding="utf-8")
        done = subprocess.run(
            ["g++", "-std=c++23", "-fsyntax-only", "-fdiagnostics-plain-output", "-iquote", folder,
             f"-DCHAPTER={chapter}", TESTS / "all_tests.cpp"],
            capture_output=True, encoding="utf-8", check=True)
    return set(WARNING.findall(done.stderr))


def is_optional(function: str) -> bool:
    guard = re.compile(rf"if constexpr \(requires {{[^}}(]*\b{re.escape(function)}\(")
    return any(guard.search(file.read_text(encoding="utf-8")) for file in TESTS.glob("*.h"))


def row_of(chapter: int, names: set[str]) -> str:
    by_owner = defaultdict(list)
    for name in sorted(names):
        owner, _, own_name = name.rpartition("::")
        by_owner[owner or "Free functions"].append(
            f"`{own_name}`" + (" (optional)" if is_optional(own_name) else ""))
    groups = [f"{owner}: {', '.join(functions)}" for owner, functions in by_owner.items()]
    return f"| {chapter} | {'. '.join(groups)} |"


class Names(unittest.TestCase):
    maxDiff = None

    def test_each_function_is_listed_under_the_first_chapter_whose_tests_call_it(self) -> None:
        earlier: set[str] = set()
        rows = []
        for chapter in CHAPTERS:
            called = called_functions(chapter)
            self.assertIn("Server::receive", called)
            if called - earlier:
                rows.append(row_of(chapter, called - earlier))
            earlier |= called
        section = PAGE.read_text(encoding="utf-8").split("## Names that `verify` calls")[1]
        self.assertEqual(re.findall(r"(?m)^\| \d+ \|.*", section.split("\n## ")[0]), rows)


if __name__ == "__main__":
    unittest.main()
