"""The `public-header` directive shows a header of the library's public API.

    ```{public-header} net/replica.h
    ```

    :no-summary:  leaves out the header's opening comment

The page of the header's folder then has a `moved-header` in its place (headers.py). That keeps the
anchors of the header's declarations, and forwards a visitor who arrives at one.
"""

from docutils import nodes
from docutils.parsers.rst import directives
from sphinx.application import Sphinx
from sphinx.environment import BuildEnvironment
from sphinx.util.docutils import SphinxDirective
from sphinx.util.nodes import make_refnode

from source_order import parsed, render

FORWARD = """<script>{
  const link = document.getElementById(location.hash.slice(1))?.closest(".moved-header")
    ?.querySelector("a");
  if (link) location.replace(new URL(location.hash, link.href));
}</script>"""


class PublicHeader(SphinxDirective):
    required_arguments = 1
    option_spec = {"no-summary": directives.flag}

    def run(self) -> list[nodes.Node]:
        path = self.arguments[0]
        comment, entries = render(self, path)
        if "no-summary" in self.options:
            comment = [node for node in comment if not isinstance(node, nodes.paragraph)]
        box = nodes.container("", *parsed(self, f'`#include "raft/{path}"`'), *comment,
                              *(entry.node for entry in entries), ids=[nodes.make_id(path)])
        anchors = [anchor for node in box.findall(nodes.Element) for anchor in node["ids"]]
        self.env.metadata[self.env.docname].setdefault("public_headers", {})[path] = anchors
        return [box]


class MovedHeader(SphinxDirective):
    required_arguments = 1

    def run(self) -> list[nodes.Node]:
        return [nodes.paragraph(classes=["moved-header"], header=self.arguments[0])]


def place_of(env: BuildEnvironment, path: str) -> tuple[str, list[str]]:
    """The page that shows a public header, and its anchors there, the header's own first."""
    return next((page, data["public_headers"][path]) for page, data in env.metadata.items()
                if path in data.get("public_headers", {}))


def link_moved_headers(app: Sphinx, doctree: nodes.document, page: str) -> None:
    if not page.startswith("docs/reference/"):
        return
    lines = [line for line in doctree.findall(nodes.paragraph) if "header" in line]
    for line in lines:
        target, (top, *line["ids"]) = place_of(app.env, line["header"])
        title = nodes.Text(app.env.titles[target].astext())
        line += [nodes.Text("This header is public. See "),
                 make_refnode(app.builder, page, target, top, title), nodes.Text(".")]
    if lines:
        doctree += nodes.raw("", FORWARD, format="html")


def forget_declarations(_: Sphinx, env: BuildEnvironment, pages: list[str]) -> None:
    """Sphinx clears each page only just before it reads it again. If a header has moved to an
    earlier page since the last build, its declarations would count as duplicates."""
    for page in pages:
        if page.startswith("docs/reference/"):
            env.clear_doc(page)


def setup(app: Sphinx) -> dict[str, bool]:
    app.add_directive("public-header", PublicHeader)
    app.add_directive("moved-header", MovedHeader)
    app.connect("env-before-read-docs", forget_declarations)
    app.connect("doctree-resolved", link_moved_headers)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
