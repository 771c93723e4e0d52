"""The `plain` directive shows declarations of the plain Raft, or a whole file of it.

    ```{plain} safety handle_request_vote is_up_to_date
    ```

Lines that the previous version lacks are highlighted, unless every line is new.
"""

from docutils import nodes
from sphinx.application import Sphinx
from sphinx.util.docutils import SphinxDirective
from sphinx.writers.html5 import HTML5Translator

import acting
import plain_source
from listing import HIGHLIGHTED


class plain_code(nodes.literal_block):
    """Code from the file `path`. `new` has the positions of the lines to highlight."""


def visit_plain_code(writer: HTML5Translator, node: plain_code) -> None:
    """Also marks the lines that a figure can light up."""
    code = writer.highlighter.highlight_block(node.rawsource, "cpp", location=node)
    parts = HIGHLIGHTED.fullmatch(code)
    assert parts, code
    lines = parts[2].removesuffix("\n").split("\n")
    acts = acting.names_of_lines(node["path"], node.rawsource)
    marked = [acting.marked([line], [name]) for line, name in zip(lines, acts)]
    for position in node["new"]:
        marked[position] = f'<span class="hll">{marked[position]}</span>'
    writer.body += ['<div class="highlight-cpp notranslate">', parts[1], *marked, parts[3], "</div>"]
    raise nodes.SkipNode


class PlainListing(SphinxDirective):
    required_arguments = 1
    final_argument_whitespace = True

    def run(self) -> list[nodes.Node]:
        source, *names = self.arguments[0].split()
        try:
            shown = plain_source.listing(source, names)
        except LookupError as problem:
            raise self.error(str(problem))
        for version in plain_source.VERSIONS:
            self.env.note_dependency(str(plain_source.PLAIN / version / shown.path.name))

        code = "\n".join(shown.lines)
        path = shown.path.relative_to(plain_source.PLAIN.parents[1]).as_posix()
        all_new = len(shown.new) == sum(1 for line in shown.lines if line)
        block = plain_code(code, code, language="cpp", path=path, new=[] if all_new else shown.new)
        self.set_source_info(block)
        place = nodes.paragraph("", "", nodes.literal(path, path), classes=["listing-place"])
        anchor = f"plain-listing-{self.env.new_serialno('plain listing') + 1}"
        return [nodes.container("", place, block, classes=["listing"], ids=[anchor])]


def setup(app: Sphinx) -> dict[str, bool]:
    app.add_node(plain_code, html=(visit_plain_code, None))
    app.add_directive("plain", PlainListing)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
