"""Repairs the links of the single page that becomes the PDF.

Sphinx writes them relative to the wrong folder, and a browser prints such a link as a file: URL.
It also keeps IDs that several documents share, so a link could lead to the wrong chapter.
"""

import re
from collections import Counter
from collections.abc import Iterator
from typing import Any

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx

CROSS_REFERENCE = re.compile(r"[^#:]*#document-([^#]+)(?:#(.+))?")
RELATIVE_LINK = re.compile(r'(<a\b[^>]*?) href="(?![a-z]+:)([^"#]*)([^"]*)"')


def elements(node: Any, document: str = "") -> Iterator[tuple[str, Any]]:
    """Each element with the name of its source document. Inlined nodes have the wrong parent."""
    if isinstance(node, addnodes.start_of_file):
        document = node["docname"]
    if isinstance(node, nodes.Element):
        yield document, node
        for child in node.children:
            yield from elements(child, document)


def page_number(document: str, anchor: str) -> str:
    """A blank that docs/_publish/page_numbers.py fills in. The place can be in either volume."""
    return f'<span class="page-number" data-of="{document}#{anchor}"></span>'


def make_ids_unique(doctree: nodes.document) -> dict[tuple[str, str], str]:
    """Returns the new ID for each (document, old ID). The old ID "" is the document's title."""
    seen: Counter[str] = Counter()
    renamed: dict[tuple[str, str], str] = {}
    for document, node in elements(doctree):
        for position, name in enumerate(node["ids"]):
            seen[name] += 1
            if seen[name] > 1:
                node["ids"][position] = f"{name}--{seen[name]}"
            renamed.setdefault((document, name), node["ids"][position])
        if isinstance(node, nodes.section):  # Sphinx's own anchor comes before the page break
            renamed.setdefault((document, ""), node["ids"][0])
    return renamed


def on_resolved(app: Sphinx, doctree: nodes.document, docname: str) -> None:
    if app.builder.name != "singlehtml":
        return
    renamed = make_ids_unique(doctree)
    for document, link in elements(doctree):
        if match := CROSS_REFERENCE.fullmatch(link.get("refuri", "")):
            link["refuri"] = "#" + renamed.get((match[1], match[2] or ""), match[2])
        elif "refid" in link:
            link["refid"] = renamed.get((document, link["refid"]), link["refid"])
    # Chromium records the page of an ID only if a link leads to it.
    places = "".join(f'<a href="#{name}" data-place="{document}#{anchor}"></a>'
                     for (document, anchor), name in renamed.items())
    doctree += nodes.raw("", f"<div hidden>{places}</div>", format="html")


def within_page(body: str, page: str) -> str:
    """Links to `page` become fragments. Links to pages that the PDF omits become plain text."""
    def repaired(link: re.Match[str]) -> str:
        start, path, fragment = link.groups()
        return f'{start} href="#{fragment.rpartition("#")[2]}"' if path in ("", page) else start

    return RELATIVE_LINK.sub(repaired, body)


def on_page(app: Sphinx, pagename: str, template: str, context: dict[str, Any],
            doctree: nodes.document | None) -> None:
    if app.builder.name == "singlehtml" and "body" in context:
        context["body"] = within_page(context["body"], f"{app.config.root_doc}.html")


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-resolved", on_resolved, priority=900)  # after others have added links
    app.connect("html-page-context", on_page)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
