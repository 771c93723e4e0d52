#!/usr/bin/python3
"""Combines the HTML book, the PDFs and the EPUBs into one static site. `./learn site` runs it.

The published address is taken from the environment variable RAFT_BOOK_ADDRESS, if that is set.
SITE is replaced only after the new site is complete and has passed the checks.
"""

import argparse
import os
import shutil
import sys
from pathlib import Path

import page_tags
from address import normalized
from build_paths import leaks

CHECKOUT = Path(__file__).absolute().parents[2]
DOWNLOADS = {"raft-book.pdf": "book.pdf", "raft-book.epub": "book.epub",
             "raft-book-companion.pdf": "companion.pdf",
             "raft-book-companion.epub": "companion.epub"}


def fill(site: Path, book: Path, address: str) -> None:
    # Only the contents are copied: the theme's files may be read-only.
    shutil.copytree(book / "site-html", site, copy_function=shutil.copyfile,
                    ignore=shutil.ignore_patterns(".buildinfo"))
    for name, source in DOWNLOADS.items():
        shutil.copyfile(book / source, site / name)
    (site / ".nojekyll").touch()  # otherwise GitHub Pages omits _static/

    front_page = (site / page_tags.FRONT_PAGE).read_text(encoding="utf-8")
    shared = page_tags.shared_tags(front_page)
    for file in site.rglob("*.html"):
        name = file.relative_to(site).as_posix()
        page = page_tags.with_preview(file.read_text(encoding="utf-8"), name, address, shared)
        if name == page_tags.FRONT_PAGE:
            sizes = {download: (site / download).stat().st_size for download in DOWNLOADS}
            page = page_tags.with_downloads(page, sizes)
        file.write_text(page, encoding="utf-8")


def assemble(book: Path, site: Path, address: str, checkout: Path = CHECKOUT) -> None:
    """Raises ValueError or OSError, and then leaves the previous site as it was."""
    new, old = book / "site-incomplete", book / "site-replaced"
    for leftover in (new, old):
        shutil.rmtree(leftover, ignore_errors=True)
    fill(new, book, address)
    if found := list(leaks(new, checkout)):
        raise ValueError("\n".join(["The site must not contain paths of this machine:", *found]))
    if site.exists():
        site.rename(old)
    new.rename(site)
    shutil.rmtree(old, ignore_errors=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("book", type=Path, metavar="BOOK",
                        help="the folder with site-html/ and both volumes as PDF and EPUB")
    parser.add_argument("site", type=Path, metavar="SITE",
                        help="the folder to create, on the same file system")
    options = parser.parse_args()
    try:
        assemble(options.book, options.site, normalized(os.environ.get("RAFT_BOOK_ADDRESS", "")))
    except (ValueError, OSError) as error:
        sys.exit(f"error: {error}")


if __name__ == "__main__":
    main()
