"""The log-checker directive: the form of docs/logs.md, whose source is code/web/logs.

Where it cannot run, a sentence takes its place.
"""

from docutils import nodes
from sphinx.application import Sphinx
from sphinx.util.docutils import SphinxDirective

from made_into import builder
from playground import full_url

FOLDER = "log-checker"  # in _static
INSTEAD = "The command ./learn logs, described below, gives the same answers."
NOT_HTML = f"The web edition of this book checks a drawing here, as you type. {INSTEAD}"
NOT_BUILT = ("This copy of the book was built without clang for WebAssembly, so it cannot check a "
             f"drawing here. {INSTEAD}")


class LogChecker(SphinxDirective):
    def run(self) -> list[nodes.Node]:
        if builder().name != "html":
            return [nodes.paragraph(text=NOT_HTML)]
        if not self.config.playground:  # which needs the same tools
            return [nodes.paragraph(text=NOT_BUILT)]
        markup = (f'<div class="log-checker" data-playground="{full_url(self.env.docname)}">'
                  f"<p>The checker needs JavaScript. {INSTEAD}</p></div>")
        return [nodes.raw("", markup, format="html", log_checker=True)]


def on_page(app: Sphinx, _name: str, _template: str, _context: object,
            doctree: nodes.document | None) -> None:
    if doctree and any("log_checker" in raw for raw in doctree.findall(nodes.raw)):
        app.add_css_file(f"{FOLDER}/log-checker.css")
        app.add_js_file(f"{FOLDER}/log-checker.js", loading_method="defer")


def setup(app: Sphinx) -> dict[str, bool]:
    app.add_directive("log-checker", LogChecker)
    app.connect("html-page-context", on_page)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
