"""The one-page directive: the paper's Figure 2 for the node of this book, made from what the code
declares and from the clause map.

    ```{one-page} SafeNode
    ```

The state is what the parts of that node declare with a word about it (`///<`), and on disk is what
they restore from there. The messages are those that the parts speak. The rules are the clauses of
Figure 2 (docs/clauses.toml), by the heads that they have there, and each leads to the place in a
chapter where it is told.
"""

import re
from pathlib import Path

from docutils import nodes
from sphinx.util.docutils import SphinxDirective

import clauses
from reactions import body, parts

CODE = Path(__file__).resolve().parents[2] / "code/raft"
# A member, which may stand in two lines, and the word about it.
MEMBER = re.compile(r"^  [\w:<>]+\s+(\w+)(?:\s*=\s*[^;]*)?;(?: *///< (.*))?$", re.MULTILINE)
RESTORED = re.compile(r"node\.(\w+) = restored\.saved")
CALLS = ("RequestVote", "AppendEntries")
SERVERS = {"all servers": "All servers", "both calls": "All servers", "followers": "Followers",
           "candidates": "Candidates", "leaders": "Leaders"}


# ---- what the code declares

def state(headers, node):
    """What each part of the node remembers, as name and words; and which of it is on disk."""
    found, kept = [], set()
    for part in parts(headers, node):
        code = next(filter(None, (body(text, part) for text in headers)))
        found += [member for member in MEMBER.findall(code) if member[1]]
        kept |= set(RESTORED.findall(code))
    return found, kept


# ---- what the clauses say

def rules():
    """The clauses of Figure 2 by their head there."""
    found = {}
    for clause in clauses.clauses().values():
        if head := re.match(r"Figure 2, ([\w ]+)", clause["from"]):
            found.setdefault(SERVERS.get(head[1], head[1]), []).append(clause)
    return found


# ---- the page

class one_page(nodes.General, nodes.Element):
    """Stands for it until all chapters have been read."""


class OnePage(SphinxDirective):
    required_arguments = 1

    def run(self):
        self.env.note_dependency(str(clauses.FILE))
        for file in CODE.glob("*/*.h"):
            self.env.note_dependency(str(file))
        place = one_page()
        place["node"] = self.arguments[0]
        return [place]


def fill(app, doctree, docname):
    for place in doctree.findall(one_page):
        headers = [file.read_text(encoding="utf-8") for file in sorted(CODE.glob("*/*.h"))]
        place.replace_self(page(headers, place["node"], lambda clause: told(app, docname, clause)))


def page(headers, node, rule):
    known, (remembers, kept) = rules(), state(headers, node)
    messages = next(text for text in headers if "struct RequestVote {" in text)
    whole = nodes.container(classes=["one-page"])
    whole += box("State", [
        ("On disk, saved before sending", [named(*m) for m in remembers if m[0] in kept]),
        ("In memory", [named(*m) for m in remembers if m[0] not in kept]),
        ("Rules", [rule(c) for head, found in known.items() if "state" in head for c in found])])
    for call in CALLS:
        whole += box(call, [
            ("Request", [named(*m) for m in MEMBER.findall(body(messages, call))]),
            ("Reply", [named(*m) for m in MEMBER.findall(body(messages, call + "Reply"))]),
            ("Rules for the receiver", [rule(c) for c in known[call]])])
    whole += box("Rules for servers", [(head, [rule(c) for c in known[head]])
                                       for head in dict.fromkeys(SERVERS.values())])
    return whole


def box(title, groups):
    part = nodes.container(classes=["one-page-box"])
    part += nodes.paragraph("", title, classes=["one-page-title"])
    for head, items in groups:
        if items:
            part += nodes.paragraph("", head, classes=["one-page-head"])
            part += nodes.bullet_list("", *(nodes.list_item("", item) for item in items))
    return part


def named(name, words):
    line = nodes.paragraph()
    line += [nodes.literal("", name), nodes.Text(f" {words}")]
    return line


def told(app, docname, clause):
    """A rule, with a link to where it is told."""
    line = nodes.paragraph()
    line += nodes.Text(clause["says"] + " ")
    chapter = clauses.stated(app.env).get(clause["id"])
    if chapter:
        uri = app.builder.get_relative_uri(docname, chapter) + f"#clause-{clause['id']}"
        number = app.env.titles[chapter].astext().partition(".")[0]
        line += nodes.reference("", f"chapter {number}", internal=True, refuri=uri)
    return line


def setup(app):
    app.add_node(one_page)
    app.add_directive("one-page", OnePage)
    app.connect("doctree-resolved", fill)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
