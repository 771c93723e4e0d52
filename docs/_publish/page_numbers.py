"""Fills in the page numbers of a volume's contents and references. Chromium cannot do this, but a
PDF that it has printed shows where each place is. docs/_ext/pdf_links.py writes the markup."""

import re

PLACE = re.compile(r'<a href="#([^"]+)" data-place="([^"]+)">')
BLANK = re.compile(r'(<span class="page-number" data-of="([^"]+)">)')
# Chromium compresses only streams, so its dictionaries are plain text.
PAGE_TREE = re.compile(rb"^(\d+) 0 obj\n<</Type /Pages\n/Count \d+\n/Kids \[([^]]*)\]", re.M)
TREE_ROOT = re.compile(rb"/Type /Catalog\n/Pages (\d+) 0 R")
DESTINATION = re.compile(rb"/([^\s/]+) \[(\d+) 0 R /XYZ ")


def destinations(pdf: bytes) -> dict[str, int]:
    """The page of each named destination, counting from 1."""
    kids = {node: listed.split()[::3] for node, listed in PAGE_TREE.findall(pdf)}

    def leaves(node: bytes) -> list[bytes]:
        return [leaf for kid in kids[node] for leaf in leaves(kid)] if node in kids else [node]

    pages = [page for root in TREE_ROOT.findall(pdf) for page in leaves(root)]
    numbers = {page: number for number, page in enumerate(pages, 1)}
    return {name.decode("latin-1"): numbers[page] for name, page in DESTINATION.findall(pdf)
            if name != b"Dest" and page in numbers}


def pages_of_places(html: str, pdf: bytes) -> dict[str, int]:
    found = destinations(pdf)
    return {place: found[name] for name, place in PLACE.findall(html) if name in found}


def filled(html: str, pages: dict[str, int]) -> str:
    """Raises ValueError if a place has no page."""
    if missing := sorted({place for _, place in BLANK.findall(html)} - pages.keys()):
        raise ValueError(f"no volume has a page for {', '.join(missing[:10])}")
    return BLANK.sub(lambda blank: f"{blank[1]}{pages[blank[2]]}", html)
