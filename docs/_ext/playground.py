"""The playground directive: a scenario that the reader can lead, in the middle of the text.

    ```{playground} /diagrams/04-safety/figure-8.raft
    :caption: Stop S1 before its entry reaches S3.
    ```

The scenario is run while the book is made, so one that is broken or unknown is an error. What that
run shows, a picture and the same in words, stands in the page; where the browser can run the
module, the playground takes its place as soon as it comes into sight. It is the recorded run, too,
in an e-book, and in a book that is made where the playground cannot be.

:caption: stands below it. :panels: describes a still picture to show first (docs/figures.md), and
:name: tells it from another figure of the same scenario.

The role {full-playground}`text` links to the stand-alone playground page. In a book that has no
such page, it is plain text.
"""

from pathlib import Path

from docutils import nodes
from sphinx.application import Sphinx
from sphinx.util.docutils import SphinxDirective, SphinxRole

from made_into import builder
from recorded import Recorded, RunFailed
from scenario import filled, html


def layout_of(argument):
    if argument != "small":
        raise ValueError("the only layout in a book page is 'small'")
    return argument


class Playground(SphinxDirective):
    required_arguments = 1
    option_spec = {"caption": str, "layout": layout_of, "panels": str, "name": str}

    def run(self):
        relative, absolute = self.env.relfn2path(self.arguments[0])
        self.env.note_dependency(relative)
        self.env.note_dependency(self.config.raft_program)
        try:
            return [self.box(relative, Recorded(self.config, absolute))]
        except (RunFailed, OSError) as problem:
            raise self.error(f"playground {relative}: {problem}")

    def box(self, path, recorded):
        box = nodes.container(classes=["scenario", "playground"],
                              ids=[f"playground-{self.env.new_serialno('playground') + 1}"])
        box += apology(self.config)
        return filled(box, self, path, recorded, self.caption(), {"live": "at-once"})

    def caption(self):
        says = nodes.container(classes=["scenario-says"])
        line, problems = self.state.inline_text(self.options.get("caption", ""), self.lineno)
        says += [nodes.paragraph("", "", *line), *problems] if line else []
        return says


class FullPlayground(SphinxRole):
    def run(self):
        if not is_live(builder(), self.config):
            return [nodes.Text(self.text)], []
        return [nodes.reference("", self.text, refuri=full_url(self.env.docname))], []


def full_url(docname):
    """The URL of the stand-alone playground, relative to this document's page."""
    return "../" * docname.count("/") + "_static/playground/playground.html"


def is_live(made_by, config):
    return made_by.name == "html" and bool(config.playground)


def apology(config):
    """What a page says where the text promises a live cluster, and this book has none."""
    if builder().name != "html" or config.playground:
        return []
    return [html('<p class="no-playground">This is a recording: the book was built without clang '
                 "for WebAssembly. For a live cluster, run <code>./learn play</code>, which lists "
                 "the missing packages, and then <code>./learn book</code>.</p>")]


def on_page(app: Sphinx, page: str, _template: str, context: dict[str, object], _: object) -> None:
    """Gives the sidebar (docs/_templates/sidebar/brand.html) its link."""
    if is_live(app.builder, app.config):
        context["full_playground"] = full_url(page)


def setup(app):
    app.connect("html-page-context", on_page)
    # Whether docs/CMakeLists.txt adds the playground's files to the finished pages.
    app.add_config_value("playground", False, "env")
    app.add_directive("playground", Playground)
    app.add_role("full-playground", FullPlayground())
    return {"parallel_read_safe": True, "parallel_write_safe": True}
