"""The own-raft-editor directive: the editor in which a reader writes a Raft and runs the grader.

exercises/own-raft/browser has its source. Where it cannot run, a sentence takes its place.
"""

import json
from html import escape

from docutils import nodes
from sphinx.application import Sphinx
from sphinx.util.docutils import SphinxDirective

import own_raft_tasks
from made_into import builder

FOLDER = "own-raft"  # in _static
STARTER = own_raft_tasks.HOME / "starter/raft.js"
NOT_HTML = "The web edition of this book has the editor here."
NOT_BUILT = ("This copy of the book was built without the editor. Run ./learn doctor to list the "
             "missing packages, install them, and run ./learn book again.")


def markup(up: str) -> str:
    """`up` leads from the page to the top of the book."""
    tasks, templates = zip(*own_raft_tasks.task_templates())
    data = {"starter": STARTER.read_text(encoding="utf-8"), "tasks": json.dumps(tasks),
            "grader": f"{up}_static/{FOLDER}/raft-grader.js",
            "links": json.dumps(own_raft_tasks.report_links())}
    attributes = " ".join(f'data-{name}="{escape(value)}"' for name, value in data.items())
    text = "".join([*templates, *own_raft_tasks.protocol_templates()])
    return f'<div class="own-editor" {attributes}><p>The editor needs JavaScript.</p>{text}</div>'


class OwnRaftEditor(SphinxDirective):
    def run(self) -> list[nodes.Node]:
        if builder().name != "html":
            return [nodes.paragraph(text=NOT_HTML)]
        if not self.config.own_raft_editor:
            return [nodes.paragraph(text=NOT_BUILT)]
        for file in (STARTER, *own_raft_tasks.source_files()):
            self.env.note_dependency(str(file))
        up = "../" * self.env.docname.count("/")
        return [nodes.raw("", markup(up), format="html", own_raft_editor=True)]


def on_page(app: Sphinx, _name: str, _template: str, _context: object,
            doctree: nodes.document | None) -> None:
    if doctree and any("own_raft_editor" in raw for raw in doctree.findall(nodes.raw)):
        app.add_css_file(f"{FOLDER}/raft-editor.css")
        app.add_js_file(f"{FOLDER}/raft-editor.js", loading_method="defer")


def setup(app: Sphinx) -> dict[str, bool]:
    # Whether docs/CMakeLists.txt adds the editor's files to the finished pages.
    app.add_config_value("own_raft_editor", False, "env")
    app.add_directive("own-raft-editor", OwnRaftEditor)
    app.connect("html-page-context", on_page)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
