"""Gives a PDF volume its table of contents. Sphinx replaces each toctree with the pages in it."""

from typing import Any

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx

from pdf_links import CROSS_REFERENCE, elements, page_number


def is_toctree(node: Any) -> bool:
    return isinstance(node, nodes.compound) and "toctree-wrapper" in node["classes"]


def contents(app: Any, docname: str) -> nodes.Element:
    table = nodes.container("", nodes.rubric(text="Contents"), classes=["volume-contents"])
    for toctree in app.env.get_doctree(docname).findall(addnodes.toctree):
        table += app.env.resolve_toctree(docname, app.builder, toctree)
    for link in table.findall(nodes.reference):
        if place := CROSS_REFERENCE.fullmatch(link["refuri"]):
            link[:] = [nodes.inline("", "", *link.children),
                       nodes.raw("", page_number(place[1], place[2] or ""), format="html")]
    return table


def on_resolved(app: Sphinx, doctree: nodes.document, docname: str) -> None:
    if app.builder.name != "singlehtml":
        return
    # A page's own text, such as the list of exercises, comes before the pages under it.
    for _, section in list(elements(doctree)):
        if isinstance(section, nodes.section):
            section.children.sort(key=is_toctree)
    title_page = next(doctree.findall(nodes.section))
    first = next(filter(is_toctree, title_page.children))
    title_page.insert(title_page.index(first), contents(app, docname))


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-resolved", on_resolved, priority=700)  # before pdf_links.py
    return {"parallel_read_safe": True, "parallel_write_safe": True}
