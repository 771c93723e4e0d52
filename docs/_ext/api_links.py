"""Points a link such as [`ReplicaOptions`](reference/replica.md#options-results-and-status) at the
declaration that it names. Markdown can link only to the section, which may have dozens of them.
"""

import posixpath
from typing import Any

from docutils import nodes
from sphinx.application import Sphinx


def declaration_of(name: str, page: str, objects: list[tuple[str, str, str]]) -> str | None:
    """The anchor of the outermost declaration with this name on the page."""
    found = [(qualified.count("::"), anchor) for qualified, home, anchor in objects
             if home == page and f"::{qualified}".endswith(f"::{name}")]
    return min(found, key=lambda each: each[0])[1] if found else None


def refine_links(app: Any, doctree: nodes.document, page: str) -> None:
    if app.builder.name != "html":
        return
    for link in doctree.findall(nodes.reference):
        file, _, section = link.get("refuri", "").partition("#")
        target = posixpath.normpath(posixpath.join(posixpath.dirname(page), file))
        names = [code.astext() for code in link.findall(nodes.literal)]
        if not target.startswith("docs/reference/") or names != [link.astext()]:
            continue
        name = names[0].removesuffix("()")
        if section in ("", nodes.make_id(name)):  # the page or section introduces this very name
            continue
        if anchor := declaration_of(name, target.removesuffix(".html"), app.env.raft_objects):
            link["refuri"] = f"{file}#{anchor}"


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-resolved", refine_links)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
