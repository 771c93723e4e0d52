"""The `plain` directive shows declarations of the plain Raft, or a whole file of it.

    ```{plain} safety handle_request_vote is_up_to_date
    ```

Lines that the previous version lacks are highlighted, unless every line is new.
"""

from docutils import nodes
from sphinx.application import Sphinx
from sphinx.util.docutils import SphinxDirective

import plain_source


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
        block = nodes.literal_block(code, code, language="cpp")
        if len(shown.new) < sum(1 for line in shown.lines if line):
            block["highlight_args"] = {"hl_lines": [position + 1 for position in shown.new]}
        self.set_source_info(block)
        path = shown.path.relative_to(plain_source.PLAIN.parents[1]).as_posix()
        place = nodes.paragraph("", "", nodes.literal(path, path), classes=["listing-place"])
        return [nodes.container("", place, block, classes=["listing"])]


def setup(app: Sphinx) -> dict[str, bool]:
    app.add_directive("plain", PlainListing)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
