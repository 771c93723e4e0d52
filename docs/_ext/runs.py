"""Runs that the text speaks of. A scenario that it names leads to the figure that shows its run, if
the book has one. And a few words can show a moment in a figure of the same page:

    S2 says yes ({at}`at 11 ms <first-leader 11ms>`), and S1 {at}`wins <first-leader S1 leads>`.

In angle brackets stands the figure, which is the file's name without its ending, and a moment
(moments.py); behind a slash may stand what to look at: <first-leader 11ms / S2->S1>. A figure that
the page does not show is an error, and so is whatever its run does not have.

Show code guesses which line decided the step. To choose another, end with " @ " and a part of it.
tests/web/browser/figure_links.test.mjs checks that this line ran.
"""

import re
from pathlib import Path
from urllib.parse import quote

from docutils import nodes
from sphinx.util import logging
from sphinx.util.docutils import SphinxRole

import scenario
from clauses import linked, place_of_scenario
from moments import NoSuchMoment, event_at, selected
from recorded import Recorded, RunFailed

FORM = re.compile(r"(.+?)\s*<([\w/-]+) (.+?)(?: / (.+?))?(?: @ (.+))?>", re.DOTALL)


class moment(nodes.inline):
    """Words that show a moment in a figure."""


class At(SphinxRole):
    def run(self):
        form = FORM.fullmatch(self.text)
        if not form:
            return self.wrong("wanted: words <figure moment>, as in S1 wins <first-leader 21ms>")
        words, name, wanted, thing, line = form.groups()
        chapter = Path(self.env.docname).parent.name
        path = f"diagrams/{name if '/' in name else f'{chapter}/{name}'}.raft"
        try:
            page = Recorded(self.config, Path(self.env.srcdir) / path).page()
            number = event_at(wanted, page, thing) if page else 0
            on = f"&amp;on={selected(thing, page, number)}" if page and thing else ""
        except (RunFailed, NoSuchMoment) as problem:
            return self.wrong(f"{path}: {problem}")
        on += f"&amp;line={quote(line)}" if line else ""
        return [moment("", words, path=path, page=self.env.docname, address=f"{number}{on}")], []

    def wrong(self, why):
        problem = self.inliner.reporter.error(f"at: {why}", line=self.lineno)
        return [self.inliner.problematic(self.rawtext, self.rawtext, problem)], [problem]


def visit_moment(self, node):
    place = scenario.anchor(node["path"])
    self.body.append(f'<a class="moment" href="#{place}" data-moment="{node["address"]}">')


def depart_moment(self, node):
    self.body.append("</a>")


def on_doctree_resolved(app, doctree, docname):
    shown = scenario.shown(app.env)
    for word in doctree.findall(moment):
        # Not `docname`: the book that is printed is one document.
        if word["page"] not in shown.get(word["path"], ()):
            logging.getLogger(__name__).warning(f"at: no figure of this page shows {word['path']}",
                                                location=word)
    for literal in list(doctree.findall(nodes.literal)):
        named = literal.astext().removeprefix("diagrams/")
        if f"diagrams/{named}" not in shown or isinstance(literal.parent, nodes.reference):
            continue
        _, document, place = place_of_scenario(app.env, named)
        literal.replace_self(linked(app, docname, literal.astext(), document, place))


def setup(app):
    app.add_node(moment, html=(visit_moment, depart_moment))
    app.add_role("at", At())
    app.connect("doctree-resolved", on_doctree_resolved)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
