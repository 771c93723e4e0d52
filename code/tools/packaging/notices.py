"""Collects the license notices of the code in an archive, from the packages that supplied it."""

import json
import os
import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[3]
DEBIAN_DOCS = Path("/usr/share/doc")
NODE_MODULES = CHECKOUT / "build/tools/editor/node_modules"

# Each name is conda-forge's or npm's, and its value is the Debian package.
HEADER_LIBRARIES = {"fmt": "libfmt-dev", "nlohmann_json": "nlohmann-json3-dev",
                    "cli11": "libcli11-dev"}
BOOK_PARTS = {"sphinx": "sphinx-common", "furo": "furo",
              "sphinx-copybutton": "python3-sphinx-copybutton", "jquery": "libjs-jquery",
              "underscore": "libjs-underscore", "normalize.css": "node-normalize.css",
              "wasi-libc": "wasi-libc", "libcxx-wasm": "libc++-22-dev-wasm32", "lunr": "libjs-lunr",
              "codemirror": "libjs-codemirror", "acorn": "node-acorn", "acorn-walk": "node-acorn"}


def text_of(files: Iterable[Path]) -> str:
    """The text of those that exist."""
    return "\n".join(file.read_text(encoding="utf-8", errors="replace")
                     for file in sorted(files) if file.is_file())


def conda_notice(prefix: Path, package: str) -> str:
    """conda does not install a package's licenses, but keeps them in its package cache."""
    for file in prefix.glob(f"conda-meta/{package}-[0-9]*.json"):
        if cached := json.loads(file.read_text(encoding="utf-8")).get("extracted_package_dir"):
            return text_of(Path(cached, "info/licenses").rglob("*"))
    return ""


def package_notice(name: str, debian_name: str) -> str:
    """Empty if the package is not installed. Like the build, this prefers a conda environment."""
    prefix = os.environ.get("CONDA_PREFIX")
    return ((conda_notice(Path(prefix), name) if prefix else "")
            or text_of([DEBIAN_DOCS / debian_name / "copyright"])
            or text_of([NODE_MODULES / name / "LICENSE"]))


def zig_notices(zig: Path) -> dict[str, str]:
    settings = subprocess.run([zig, "env"], check=True, stdout=subprocess.PIPE, encoding="utf-8")
    found = re.search(r'\.lib_dir = "(.*)"', settings.stdout)
    if found is None:
        raise ValueError(f"'{zig} env' does not report a lib_dir. Use zig 0.15.")
    library, home = Path(found[1]), zig.resolve().parent
    notices = {name: text_of([library / name / "LICENSE.TXT"])
               for name in ("libcxx", "libcxxabi", "libunwind")}
    # zig's own run-time support is linked too.
    notices["zig"] = text_of([home / "LICENSE"]) or conda_notice(home.parent, "zig")
    # Without Debian's packages, zig also compiles the book's WebAssembly modules.
    notices["wasi-libc"] = text_of((library / "libc/wasi").rglob("LICENSE*"))
    notices["musl"] = text_of([library / "libc/musl/COPYRIGHT"])
    return notices


def of_program(zig: Path) -> dict[str, str]:
    """Maps each part of `raft` to its notice. Raises ValueError if one is missing."""
    notices = {"raft-book": text_of([CHECKOUT / "LICENSE"]),
               "fonts": text_of([CHECKOUT / "docs/_static/fonts/LICENSE.txt"]),
               **{name: package_notice(name, debian) for name, debian in HEADER_LIBRARIES.items()},
               **zig_notices(zig)}
    if missing := [name for name, text in notices.items() if not text]:
        raise ValueError(f"An archive must contain the license of {', '.join(missing)}, which was "
                         "not found. Reinstall it from Debian or conda-forge, with its "
                         "documentation, and keep conda's package cache.")
    return notices


def of_book() -> dict[str, str]:
    """The same for the book, which cannot contain a package that is not installed."""
    return {name: text for name, debian in BOOK_PARTS.items()
            if (text := package_notice(name, debian))}
