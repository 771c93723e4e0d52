#!/usr/bin/python3
"""Each header of the libraries compiles alone: who includes one needs to know of no other.

    alone.py CODE COMPILER

A compiler that reads a file for each header would read the same headers again and again. But if
all that B includes A includes as well, then A after B sees nothing that it does not bring itself,
and the two can be tested in one file. So the headers are strung into as few such chains as there
can be: the smallest number is found by a matching (Dilworth 1950, Fulkerson 1956).

The standard library is read once and stands before each of them, since
tests/repository/standard_headers.py looks whether a header includes what it uses of that.
"""

import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
STANDARD = re.compile(r"^#include <([a-z_]+)>", re.MULTILINE)
# Not part of a library: the programs' and the page's own.
PRIVATE = ("plain/", "raftd/", "web/", "tools/")
PUBLIC = ("raftd/store/", "raftd/security/", "raftd/member/")


def library_headers(code):
    paths = (p.relative_to(code).as_posix() for p in sorted(code.glob("*/*/*.h")))
    return [path for path in paths if path.startswith(PUBLIC) or not path.startswith(PRIVATE)]


def closures(code):
    """All headers that each header brings, itself too."""
    paths = library_headers(code)
    direct = {path: [i for i in INCLUDE.findall((code / path).read_text(encoding="utf-8"))
                     if i in paths]
              for path in paths}

    def closure(path):  # two headers may include each other
        found, new = set(), {path}
        while new:
            found |= new
            new = {included for header in new for included in direct[header]} - found
        return found

    return {path: closure(path) for path in direct}


def chains(brings):
    """The headers in as few lists as there can be, in each of which one brings all before it."""
    after = {a: [b for b in brings if a != b and brings[a] < brings[b]] for a in brings}
    before = {}  # the header that stands before each in its chain

    def place(header, tried):
        for other in after[header]:
            if other in tried:
                continue
            tried.add(other)
            if other not in before or place(before[other], tried):
                before[other] = header
                return True
        return False

    for header in brings:
        place(header, set())
    following = {a: b for b, a in before.items()}
    found = []
    for first in (h for h in brings if h not in before):
        chain = [first]
        while chain[-1] in following:
            chain.append(following[chain[-1]])
        found.append(chain)
    return found


def compiled(compiler, arguments, text=""):
    """What the compiler says; "" if nothing is wrong."""
    done = subprocess.run([*compiler.split(), "-std=c++23", *arguments], input=text,
                          capture_output=True, text=True, encoding="utf-8", check=False)
    return "" if done.returncode == 0 else done.stderr


def precompile(code, compiler, folder):
    """A header in `folder` with all that the headers of `code` include of the standard library."""
    names = {name for path in library_headers(code)
             for name in STANDARD.findall((code / path).read_text(encoding="utf-8"))}
    header = Path(folder) / "standard.h"
    header.write_text("".join(f"#include <{name}>\n" for name in sorted(names)), encoding="utf-8")
    error = compiled(compiler, ["-c", "-x", "c++-header", str(header), "-o", f"{header}.gch"])
    if error:
        sys.exit(error)
    return header


def compile_error(code, compiler, chain, before=None):
    """What the compiler says of the headers of `chain`, one after the other; "" if nothing."""
    text = "".join(f'#include "{header}"\n' for header in chain)
    include = ["-include", str(before)] if before else []
    return compiled(compiler, ["-fsyntax-only", "-I", str(code), *include, "-x", "c++", "-"], text)


def main(code, compiler):
    brings = closures(Path(code))
    strung = chains(brings)
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(os.cpu_count()) as pool:
        before = precompile(Path(code), compiler, folder)
        errors = [e for e in pool.map(lambda c: compile_error(code, compiler, c, before), strung)
                  if e]
    print("\n".join(errors)
          or f"{len(brings)} headers compile alone, tested in {len(strung)} files.")
    return 1 if errors or not brings else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
