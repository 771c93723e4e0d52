"""The figures and listings of a chapter have numbers, and the text cites them by it:

    ({figure}`roll-back`)                       Figure 5.4, which leads there
    {figure}`09-clients/counted-twice`          of another chapter
    {listing}`replication/replication.h send`   Listing 3.5

A figure is named by its scenario, a listing by its file and one of its pieces. What the book does
not show is an error.
"""

import re

from docutils import nodes
from sphinx.util import logging
from sphinx.util.docutils import SphinxRole

CHAPTER = re.compile(r"chapters/(0*(\d+)-[\w-]+)/(?!program$)")  # which would repeat numbers


class cited(nodes.inline):
    """A number that is not known before all pages are read; `kind` and `name` say which."""


def numbers(env):
    """For each kind and name: the document, the place in it, and what it is called."""
    if not hasattr(env, "raft_numbers"):
        env.raft_numbers = {}
    return env.raft_numbers


def number(env, kind, names, box):
    """Gives the next number of this page to `box`, which shows `names`: nodes with what it is
    called, e.g. "Figure 4.2", or none outside the chapters."""
    chapter = CHAPTER.match(env.docname)
    if not chapter:
        return []
    called = f"{kind.capitalize()} {chapter[2]}.{env.new_serialno(kind) + 1}"
    if not box["ids"]:
        box["ids"] = [nodes.make_id(called)]
    for name in names:
        numbers(env).setdefault((kind, name), (env.docname, box["ids"][0], called))
    return [nodes.inline(called, called, classes=["item-number"])]


def cited_as(directive):
    """The name of a figure that has the option `name`, and otherwise ""."""
    chapter, name = CHAPTER.match(directive.env.docname), directive.options.get("name")
    return f"{chapter[1]}/{name}" if chapter and name else ""


def captioned(env, name, box, says):
    """Puts the number of the figure in `box` before what is said of it."""
    called = number(env, "figure", [name], box)
    if called and not isinstance(next(iter(says.children), None), nodes.paragraph):
        says.insert(0, nodes.paragraph())
    if called:
        says[0][:0] = [*called, nodes.Text(" ")]


class Cited(SphinxRole):
    def run(self):
        chapter = CHAPTER.match(self.env.docname)
        near = chapter and self.name == "figure" and "/" not in self.text
        name = f"{chapter[1]}/{self.text}" if near else self.text
        return [cited("", self.text, kind=self.name, name=name)], []


def on_doctree_resolved(app, doctree, docname):
    for word in list(doctree.findall(cited)):
        place = numbers(app.env).get((word["kind"], word["name"]))
        if place:
            document, anchor, called = place
            uri = f"{app.builder.get_relative_uri(docname, document)}#{anchor}"
            word.replace_self(nodes.reference(called, called, internal=True, refuri=uri,
                                              classes=["cited"]))
        else:
            logging.getLogger(__name__).warning(f"no chapter has the {word['kind']} {word['name']}",
                                                location=word)


def purge(app, env, docname):
    env.raft_numbers = {key: of for key, of in numbers(env).items() if of[0] != docname}


def purge_all(app, env, docnames):
    """Before any is read: what has moved to an earlier chapter would find its name still taken."""
    for docname in docnames:
        purge(app, env, docname)


def merge(app, env, docnames, other):
    numbers(env).update({k: of for k, of in numbers(other).items() if of[0] in docnames})


def setup(app):
    app.add_node(cited)
    for kind in ("figure", "listing"):
        app.add_role(kind, Cited())
    app.connect("doctree-resolved", on_doctree_resolved)
    app.connect("env-purge-doc", purge)
    app.connect("env-before-read-docs", purge_all)
    app.connect("env-merge-info", merge)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
