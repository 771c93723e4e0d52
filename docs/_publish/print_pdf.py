#!/usr/bin/python3
"""Prints HTML pages to PDF files with Chromium. A failed run leaves the old files as they were."""

import argparse
import hashlib
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import page_numbers

FLAGS = [
    "--headless", "--disable-gpu", "--no-pdf-header-footer", "--generate-pdf-document-outline",
    "--virtual-time-budget=20000",
    # Without these, Chromium contacts its vendor's servers while it prints.
    "--disable-background-networking", "--disable-component-update", "--disable-sync",
    "--disable-quic", "--no-first-run", "--no-default-browser-check", "--no-pings",
]
# Chromium's messages where user namespaces are forbidden, as in containers and on CI runners.
SANDBOX_FAILURE = re.compile(r"No usable sandbox|SUID sandbox helper|to new namespace"
                             r"|FATAL.*(sandbox/linux|credentials\.cc|zygote_host)")
# The first draft needs only the layout, so it saves the time for painting.
INVISIBLE = "<style>body * { visibility: hidden !important; }</style>"
ATTEMPTS = 3


def run_chromium(page: Path, pdf: Path, sandbox: bool) -> str:
    """Returns an empty string on success, and Chromium's output otherwise."""
    pdf.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:
        result = subprocess.run(
            ["chromium", *FLAGS, *([] if sandbox else ["--no-sandbox"]),
             f"--user-data-dir={profile}", f"--print-to-pdf={pdf}", page.absolute().as_uri()],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace")
    if result.returncode == 0 and pdf.exists() and b"%%EOF" in pdf.read_bytes()[-32:]:
        return ""
    return f"{result.stdout}(exit status {result.returncode})"


def print_pdf(page: Path, pdf: Path, is_root: bool) -> None:
    """Raises OSError if the page or Chromium is missing, or if Chromium writes no complete PDF."""
    if not page.is_file():  # Chromium would print its error page
        raise OSError(f"{page} does not exist")
    incomplete = pdf.with_suffix(".incomplete")
    failure = run_chromium(page, incomplete, sandbox=not is_root)  # root cannot use the sandbox
    if not is_root and SANDBOX_FAILURE.search(failure):
        print("Chromium's sandbox cannot start on this system; printing without it.")
        failure = run_chromium(page, incomplete, sandbox=False)
    if failure:
        raise OSError(f"Chromium could not print {page}:\n{failure}")
    incomplete.replace(pdf)


def print_text(html: str, page: Path, pdf: Path) -> dict[str, int]:
    """Prints `html` with the assets of `page`. Returns the page number of each place in it."""
    copy = page.with_suffix(".printing.html")
    copy.write_text(html, encoding="utf-8")
    try:
        print_pdf(copy, pdf, is_root=os.geteuid() == 0)
    finally:
        copy.unlink()
    return page_numbers.pages_of_places(html, pdf.read_bytes())


def print_volumes(volumes: dict[Path, Path]) -> None:
    """Prints each page to its PDF. The volumes cite each other's page numbers, so drafts come
    first. Raises OSError or ValueError."""
    texts = {page: page.read_text(encoding="utf-8") for page in volumes}

    def print_all(edit: Callable[[str], str]) -> dict[str, int]:
        return {place: number for page, pdf in volumes.items() for place, number
                in print_text(edit(texts[page]), page, pdf.with_suffix(".draft")).items()}

    pages = print_all(lambda html: html.replace("</head>", f"{INVISIBLE}</head>", 1))
    for _ in range(ATTEMPTS):  # print.css reserves room for the numbers, so one should be enough
        cited, pages = pages, print_all(partial(page_numbers.filled, pages=pages))
        if pages == cited:
            for pdf in volumes.values():
                pdf.with_suffix(".draft").replace(pdf)
            return
    raise ValueError("the page numbers keep moving the text; check .page-number in print.css")


def digest(folder: Path) -> str:
    """Changes when a file in `folder` or these scripts change."""
    files = [Path(__file__), Path(page_numbers.__file__),
             *sorted(path for path in folder.rglob("*") if path.is_file())]
    return hashlib.sha256(b"".join(map(Path.read_bytes, files))).hexdigest()


def print_if_changed(folder: Path, volumes: dict[str, Path]) -> None:
    """Printing the book takes minutes, and Sphinx rewrites the pages even if nothing changed."""
    stamp, inputs = next(iter(volumes.values())).with_suffix(".inputs"), digest(folder)
    if (all(map(Path.exists, [stamp, *volumes.values()]))
            and stamp.read_text(encoding="utf-8") == inputs):
        return
    stamp.unlink(missing_ok=True)
    print_volumes({folder / page: pdf for page, pdf in volumes.items()})
    stamp.write_text(inputs, encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder with the pages and their assets")
    parser.add_argument("volumes", nargs="+", metavar="PAGE PDF",
                        help="for each volume, its page's path in that folder and the output file")
    options = parser.parse_args()
    pages, pdfs = options.volumes[::2], options.volumes[1::2]
    if len(pages) != len(pdfs):
        parser.error(f"give a PDF file after {pages[-1]}")
    try:
        print_if_changed(options.folder, dict(zip(pages, map(Path, pdfs))))
    except (OSError, ValueError) as error:
        sys.exit(f"error: {error}")


if __name__ == "__main__":
    main()
