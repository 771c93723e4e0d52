#!/usr/bin/python3
"""Prints an HTML page to a PDF file with Chromium. A failed run leaves the old file as it was."""

import argparse
import hashlib
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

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


def digest(folder: Path) -> str:
    """Changes when a file in `folder` or this script changes."""
    files = sorted(path for path in folder.rglob("*") if path.is_file())
    return hashlib.sha256(b"".join(map(Path.read_bytes, [Path(__file__), *files]))).hexdigest()


def print_if_changed(folder: Path, page: str, pdf: Path) -> None:
    """Printing the book takes minutes, and Sphinx rewrites the page even if nothing changed."""
    stamp, inputs = pdf.with_suffix(".inputs"), digest(folder)
    if pdf.exists() and stamp.exists() and stamp.read_text(encoding="utf-8") == inputs:
        return
    stamp.unlink(missing_ok=True)
    print_pdf(folder / page, pdf, is_root=os.geteuid() == 0)
    stamp.write_text(inputs, encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder with the page and its assets")
    parser.add_argument("page", help="the page's path in that folder")
    parser.add_argument("pdf", type=Path)
    options = parser.parse_args()
    try:
        print_if_changed(options.folder, options.page, options.pdf)
    except OSError as error:
        sys.exit(f"error: {error}")


if __name__ == "__main__":
    main()
