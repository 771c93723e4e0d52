"""Turns links to the pages that an edition omits into plain text. The e-book and the PDF add the
page's path in the repository. The maps of code/ also link to folders and pages outside the book."""

import posixpath

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx
from sphinx.util.matching import Matcher


def unlink(app: Sphinx, doctree: nodes.document) -> None:
    folder, is_excluded = posixpath.dirname(app.env.docname), Matcher(app.config.exclude_patterns)
    for link in list(doctree.findall(addnodes.pending_xref)):
        target = posixpath.join(folder, link["reftarget"].partition("#")[0])
        if link.get("refdomain") == "doc":  # later versions of MyST have already found the page
            target = f"{link['reftarget']}.md"
        path = posixpath.normpath(target).lstrip("/")
        is_outside = (app.env.docname.startswith("code/")
                      and path.removesuffix(".md") not in app.env.found_docs)
        is_omitted = is_excluded(path) or is_excluded(posixpath.dirname(path))
        if link["reftype"] == "myst" and (is_outside or is_omitted):
            note = nodes.inline("", f" ({path})", classes=["directions"])
            link.replace_self(link.children + [note] * bool(app.config.volume))


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-read", unlink)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
