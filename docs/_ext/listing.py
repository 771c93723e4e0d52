"""The listing directive: shows a piece of a real source file, and says where it stands.

    ```{listing} /code/raft/node/election.cpp Raft::handle_request_vote
    A follower decides about its vote.
    ```

The path begins at the top of the project. The name is that of a type or function, or of a region,
which stands between `// [name]` and `// [name]-end`. Several names are several pieces of the file,
one below the other in one box. What does not exist is an error. Names in a listing lead to their
entry or header in the reference, the line that stands for a region to its listing, and an entry of
the reference back to the listing that shows it.

Of a long piece the author says what matters, and the rest is folded in a page (folds.py). A note is
a line's text with what there is to say about it; the line is marked, and the note appears below:

    ```{listing} /code/raft/node/raft.cpp Raft::reset_election_timer
    :shown: random.between / ticks = 0

    A new timeout is drawn each time the timer starts again.

    `random.between`
    : Both ends can be drawn.
    ```
"""

import html
import re
from pathlib import Path

from docutils import nodes
from sphinx import addnodes
from sphinx.util.docutils import SphinxDirective

import folds
import headers
from numbered import number
from regions import NoSuchRegion, enclosing_type, line_numbers, piece

# What pygments makes of a name, and of the line that stands for a region.
NAME = re.compile(r'<span class="(n|nc|nf)">(\w+)</span>')
REGION = re.compile(r'<span class="c1">// \u27e8([a-z0-9-]+)\u27e9</span>')
HIGHLIGHTED = re.compile(r'(<div class="highlight"><pre>(?:<span></span>)?)(.*)(</pre></div>\s*)',
                         re.DOTALL)
TEMPLATE_PARAMETER = re.compile(r"\bclass(?:\.\.\.)? (\w+)[,>]")
NAMESPACES = re.compile(r"^(?:[a-z]+::)+")
# These files have names of their own, some of which the library also has.
TYPED_CODE = ("/code/plain/", "/examples/box-office/")
# The simulator records the lines that run in these files, too.
LIBRARY_RAFT = "/code/raft/node/"
# The chapters list these files, so a phone wraps their lines.
WRAPPED = (*TYPED_CODE, LIBRARY_RAFT, "/code/raft/server/", "/chapters/")


class code_listing(nodes.literal_block):
    """The code of a listing, with `path`, `inside`, the type in which it stands, `kinds`, one for
    each line (folds.py), `noted`, the lines that have notes, and optionally `added`, those that
    are highlighted as new, `removed`, those that are struck out, and `dimmed`, those that are
    only context. A listing of either Raft has its `file` and the lines' `numbers` in it, by
    which a figure finds the lines that ran."""


class Listing(SphinxDirective):
    required_arguments = 2
    final_argument_whitespace = True
    has_content = True
    option_spec = {"shown": lambda said: [text.strip() for text in said.split(" / ")]}

    def run(self):
        path, names = self.arguments[0], self.arguments[1].split()
        relative, absolute = self.env.relfn2path(path)
        self.env.note_dependency(relative)
        try:
            text = Path(absolute).read_text(encoding="utf-8")
            pieces = [piece(text, name) for name in names]
        except (OSError, NoSuchRegion) as problem:
            raise self.error(f"listing of {path}: {problem}")
        code = "\n\n".join(code for code, _ in pieces)
        first = pieces[0][1]
        inside = enclosing_type(text, first)
        box = nodes.container(classes=["listing"], ids=[anchor(path, name) for name in names])
        called = number(self.env, "listing", [f"{path.removeprefix('/code/')} {name}"
                                              for name in names], box)
        box += self.place(path.lstrip("/"), inside, first, called)
        says = nodes.container(classes=["listing-says"])
        self.state.nested_parse(self.content, self.content_offset, says)
        notes = [child for child in says.children if isinstance(child, nodes.definition_list)]
        try:
            block = self.code(code, notes)
            block["inside"] = inside or ""
        except folds.NoSuchLine as problem:
            raise self.error(f"listing of {path} {' '.join(names)}: {problem}")
        if path.startswith(LIBRARY_RAFT):
            block["file"], block["numbers"] = path.lstrip("/"), line_numbers(text, pieces)
        box += block
        for one in notes:
            says.remove(one)
            one["classes"] = ["listing-notes"]
        box += ([says] if says.children else []) + notes
        for name, (_, line) in zip(names, pieces):
            key, docname = (path.lstrip("/"), name), self.env.docname
            # The last page that shows a piece wins, in whatever order the pages are read.
            if listings(self.env).get(key, ("",))[0] <= docname:
                listings(self.env)[key] = (docname, anchor(path, name), enclosing_type(text, line))
        return [box]

    def code(self, code, notes):
        lines = code.splitlines()
        noted = [term.astext() for one in notes for term in one.findall(nodes.term)]
        block = code_listing(code, code, language="cpp", path=self.arguments[0],
                             kinds=folds.kinds(code, self.options.get("shown", []), noted),
                             noted=[folds.line_of(text, lines) for text in noted])
        self.set_source_info(block)
        return block

    @staticmethod
    def place(path, kind, line, called):
        says = nodes.paragraph("", "", *called, classes=["listing-place"])
        says += [nodes.Text(" ")] if called else []
        says += nodes.literal(path, path)
        says += nodes.Text(f", line {line}" + (f", in {kind}" if kind else ""))
        return says


def anchor(path, name):
    """A type and a region may differ by a capital only, which an address does not tell apart."""
    kind = "type-" if name[:1].isupper() else ""
    return nodes.make_id("listing-" + path.removeprefix("/code/") + "-" + kind + name)


# ---- which listing shows what

def listings(env):
    """For each path and piece: the document, the anchor, and the type around it."""
    if not hasattr(env, "raft_listings"):
        env.raft_listings = {}
    return env.raft_listings


def purge(app, env, docname):
    env.raft_listings = {key: of for key, of in listings(env).items() if of[0] != docname}


def merge(app, env, docnames, other):
    listings(env).update({k: of for k, of in listings(other).items() if of[0] in docnames})


# ---- from the code to the reference

def entries(env):
    """Where the reference has a name: by its full name if it is public, and by its last part if it
    is at namespace scope and only one header declares it."""
    if not hasattr(env, "raft_entries"):
        by_name = headers.places(env)
        for name, docname, anchor_ in env.raft_objects:
            if docname.startswith("docs/reference/") and not name.startswith("plain::"):
                by_name[name] = (docname, anchor_)
                if (last := NAMESPACES.sub("", name)) in by_name:
                    by_name[last] = (docname, anchor_)
        env.raft_entries = by_name
    return env.raft_entries


def entry_of(name, path, inside, known):
    """What a name in this file means. A plain word, which any variable may be called, is looked
    for in the file's own folder only; the standalone programs use nothing of the library."""
    file = Path(path)
    if path.startswith(TYPED_CODE):
        return None
    found = known.get(f"raft::{inside}::{name}") or known.get(name)
    is_plain = name.isalpha() and name.islower()
    return None if found and is_plain and Path(found[0]).name != file.parent.name else found


def visit_listing(self, node):
    code = self.highlighter.highlight_block(node.rawsource, "cpp", location=node)
    env, docname = self.builder.env, self.builder.current_docname
    inside = node["inside"].split(" ")[-1]
    seen = set(TEMPLATE_PARAMETER.findall(node.rawsource))

    def link(target, what):
        uri = html.escape(self.builder.get_relative_uri(docname, target[0]) + "#" + target[1])
        return f'<a class="code-link" href="{uri}">{what}</a>'

    def name(found):
        target = found[2] not in seen and entry_of(found[2], node["path"], inside, entries(env))
        seen.add(found[2])  # each link is a stop for the keyboard
        return link(target, found[0]) if target else found[0]

    def region(found):
        target = listings(env).get((node["path"].lstrip("/"), found[1]))
        return link(target, found[0]) if target else found[0]

    code = REGION.sub(region, NAME.sub(name, code) if self.builder.name == "html" else code)
    folded = self.builder.name == "html" and folds.FOLDED in node["kinds"]
    file = {"data-file": node["file"]} if "file" in node else {}
    self.body.append(self.starttag(node, "div", suffix="", CLASS="highlight-cpp notranslate"
                                   + " is-folded" * folded, **file))
    self.body.append(in_parts(code, node, folded) + "</div>\n")
    raise nodes.SkipNode


def wrappable(highlighted: str, source: str, line_number: int | None) -> str:
    """One line in an element of its own, which a narrow screen wraps below its indentation."""
    if not source:
        return highlighted
    kind = "line is-comment" if source.lstrip().startswith("//") else "line"
    indent = folds.indentation(source)
    data = f' data-line="{line_number}"' if line_number else ""
    return f'<span class="{kind}" style="--indent:{indent}ch"{data}>{highlighted}</span>'


def in_parts(code, node, folded):
    """The highlighted code: what has a note is marked, what stands around is grey, and the rest is
    folded."""
    before, lines, after = HIGHLIGHTED.fullmatch(code).groups()
    lines = lines.removesuffix("\n").split("\n")
    if node["path"].startswith(WRAPPED):
        numbers = map(node.get("numbers", {}).get, range(len(lines)))
        lines = list(map(wrappable, lines, node.rawsource.split("\n"), numbers))
    for line in node["noted"]:
        lines[line] = f'<span class="noted">{lines[line]}</span>'
    for line in node.get("added", []):
        lines[line] = f'<ins class="added">{lines[line]}</ins>'
    for line in node.get("dimmed", []):
        lines[line] = f'<span class="context">{lines[line]}</span>'
    removed = node.get("removed", [])
    if not folded:
        # A removed line contains its newline, so that a copy without it has no blank line.
        return before + "".join(f'<del class="removed">{line}\n</del>' if i in removed else
                                f"{line}\n" for i, line in enumerate(lines)) + after
    for i, kind in enumerate(node["kinds"]):
        if kind == folds.CONTEXT and lines[i]:
            lines[i] = f'<span class="context">{lines[i]}</span>'
    said = node.rawsource.splitlines()
    parts = []
    for fold, begin, end in folds.stretches(node["kinds"]):
        part = "<pre>" + "".join(f"{line}\n" for line in lines[begin:end]) + "</pre>"
        indent = min(folds.indentation(line) for line in said[begin:end] if line) if fold else 0
        told = html.escape(folds.told(said[begin:end]))
        parts.append(f'<details><summary style="--indent: {indent}ch" aria-label="{told}">'
                     f"</summary>{part}</details>" if fold else part)
    return '<div class="highlight">' + "".join(parts) + "</div>"


# ---- from the reference to the code

def explained(env):
    """For the full name of a type or function: the listing that shows it."""
    found = {}
    in_page_order = sorted(listings(env).items(), key=lambda listing: listing[1][0])
    for (path, name), (docname, anchor_, inside) in in_page_order:
        around = inside.split(" ")[-1] + "::" if inside else ""
        found.setdefault(f"raft::{around}{name}", (docname, anchor_))
    return found


def link_back(app, doctree, docname):
    if not docname.startswith("docs/reference/"):
        return
    known = explained(app.env)
    names = {anchor_: name for name, doc, anchor_ in app.env.raft_objects if doc == docname}
    for signature in doctree.findall(addnodes.desc_signature):
        name = next((names[i] for i in signature["ids"] if i in names), None)
        if name in known:
            signature.parent[-1].insert(0, shown_in(app, docname, *known[name]))


def shown_in(app, docname, target, anchor_):
    line = nodes.paragraph(classes=["shown-in"])
    line += nodes.Text("Shown in ")
    uri = app.builder.get_relative_uri(docname, target) + "#" + anchor_
    line += nodes.reference("", app.env.titles[target].astext(), internal=True, refuri=uri)
    return line


# ---- keeping the links current

def on_updated(app, env):
    """Collects the C++ declarations once for all pages. If a link target has changed, returns the
    pages to write again, since Sphinx itself writes only those that it has read again."""
    env.raft_objects = [(name, docname, anchor_) for name, _, _, docname, anchor_, _
                        in env.get_domain("cpp").get_objects()
                        if anchor_ not in env.metadata[docname].get("omitted_anchors", ())]
    vars(env).pop("raft_entries", None)
    before = getattr(env, "raft_link_targets", None)
    env.raft_link_targets = (set(env.raft_objects), headers.places(env), explained(env),
                             {name: title.astext() for name, title in env.titles.items()},
                             {name: list(pages) for name, pages in env.toctree_includes.items()})
    return [] if env.raft_link_targets == before else sorted(env.found_docs)


def setup(app):
    app.add_node(code_listing, html=(visit_listing, None))
    app.add_directive("listing", Listing)
    app.connect("env-purge-doc", purge)
    app.connect("env-merge-info", merge)
    app.connect("env-updated", on_updated)
    app.connect("doctree-resolved", link_back)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
