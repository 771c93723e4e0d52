"""Links each entry of the plain program's reference to the chapters' listings (plain_history.py).

The links are made when a page is written, so editing a chapter does not run Breathe again.
"""

from collections.abc import Iterable
from typing import Any

from docutils import nodes
from sphinx.application import Sphinx
from sphinx.util import logging
from sphinx.util.nodes import make_refnode

import plain_source
from numbered import CHAPTER
from plain_declarations import SourceFile
from plain_history import Key, Kind, Step, actions, explanation, history, later_changes, lines_after
from reader_files import ReaderFiles

PAGES = "docs/reference/plain-"


def record(box: nodes.container, kind: Kind, before: dict[str, SourceFile], reader: ReaderFiles,
           shown: Iterable[Key] = ()) -> None:
    """Notes what the block in `box` has done to the reader's files."""
    if reader.version not in (*plain_source.VERSIONS, "testing"):
        return
    edits = actions(before, reader.files)
    done = dict.fromkeys(shown, "shown") | edits
    if reader.version == "testing":  # its raft.h is an earlier chapter's
        done = {key: action for key, action in done.items() if key[0] != "raft.h"}
    box["step"] = (kind, done, lines_after(reader.files, edits))


def placeholder(key: Key, final_lines: set[str], see: list[str],
                struct: Key | None) -> nodes.paragraph:
    """`see` names the explaining sections (plain_descriptions.py). Give `struct` for a field,
    which needs no links if it came with its struct."""
    return nodes.paragraph(classes=["shown-in"], history=(key, final_lines, see, struct))


def folded(label: str, content: nodes.Node) -> list[nodes.Node]:
    opening = f'<details class="reference-fold"><summary>{label}</summary>'
    return [nodes.raw("", opening, format="html"), content,
            nodes.raw("", "</details>", format="html")]


def collect(app: Sphinx, doctree: nodes.document) -> None:
    page = app.env.docname
    if not (chapter := CHAPTER.match(page)):
        return
    # Sphinx purges and merges a page's metadata by itself.
    steps = app.env.metadata[page]["plain_steps"] = []
    for box in doctree.findall(nodes.container):
        if "step" not in box:
            continue
        kind, done, lines = box.attributes.pop("step")
        section = box.parent
        while not isinstance(section, nodes.section):
            section = section.parent
        label = box[0][0].astext() if box["ids"] else f"a {kind} in chapter {chapter[2]}"
        box["ids"] = box["ids"] or [f"step-{chapter[2]}-{len(steps) + 1}"]
        steps.append(Step(kind, page, box["ids"][0], label, section[0].astext(),
                          section["ids"][0], done, lines))


def outdated_pages(_: Sphinx, env: Any) -> list[str]:
    before = getattr(env, "plain_steps", None)
    env.plain_steps = [step for page in sorted(env.metadata)
                       for step in env.metadata[page].get("plain_steps", [])]
    return [page for page in env.found_docs if page.startswith(PAGES) and env.plain_steps != before]


def links_to(app: Sphinx, page: str, verb: str, step: Step) -> list[nodes.Node]:
    """For example, "Changed in Pre-vote (Listing 10.2).", with a link to each of the two."""
    section, block = (make_refnode(app.builder, page, step.page, anchor, nodes.Text(text))
                      for anchor, text in [(step.section_anchor, step.section),
                                           (step.anchor, step.label)])
    return [nodes.Text(f"{verb} in "), section, nodes.Text(" ("), block, nodes.Text(").")]


def section_link(app: Sphinx, page: str, chapter: str, anchor: str, title: str) -> nodes.inline:
    link = make_refnode(app.builder, page, chapter, anchor, nodes.Text(title))
    number = int(chapter.removeprefix("chapters/")[:2])
    return nodes.inline("", "", link, nodes.Text(f" (chapter {number})"))


def see_link(app: Any, page: str, see: str) -> nodes.inline:
    folder, _, anchor = see.partition("#")
    chapter = f"chapters/{folder}/chapter"
    for heading in app.env.tocs.get(chapter, nodes.bullet_list()).findall(nodes.reference):
        if heading["anchorname"] == f"#{anchor}":
            return section_link(app, page, chapter, anchor, heading.astext())
    logging.getLogger(__name__).warning(
        f"'@see {see}' names no section; correct the .dox file", location=page)
    return nodes.inline(text=see)


def sentence(opening: str, links: list[nodes.inline]) -> list[nodes.Node]:
    """For example, "Explained in A, B and C."."""
    parts: list[nodes.Node] = [nodes.Text(f"{opening} "), links[0]]
    for link in links[1:]:
        parts += [nodes.Text(" and " if link is links[-1] else ", "), link]
    return [*parts, nodes.Text(".")]


def add_links(app: Any, doctree: nodes.document, page: str) -> None:
    if not page.startswith(PAGES):
        return
    for line in [each for each in doctree.findall(nodes.paragraph) if "history" in each]:
        key, final_lines, see, struct = line["history"]
        found = history(key, app.env.plain_steps)
        if not found:
            logging.getLogger(__name__).warning(
                f"no chapter introduces {key[1]} of {key[0]}; add a listing", location=page)
            continue
        of_struct = [*history(struct, app.env.plain_steps).values()] if struct else []
        if not see and list(found.values()) == of_struct[:1]:
            line.parent.remove(line)
            continue
        main = None if see else explanation(key, final_lines, found)
        if main:
            verb = "Copied" if main.kind == "checkpoint" else "Explained"
            line += links_to(app, page, verb, main)
            if later := [section_link(app, page, step.page, step.section_anchor, step.section)
                         for step in later_changes(main, found)]:
                line += sentence(" Changed later in", later)
        else:
            line += sentence("Explained in", [see_link(app, page, each) for each in see])
        others = [nodes.paragraph("", "", *links_to(app, page, verb, step), classes=["shown-in"])
                  for verb, steps in found.items() for step in steps if step is not main]
        if others and not struct:  # a field's one line of code is already on the page
            fold = folded(f"{'Other listings' if main else 'Listings'} ({len(others)})",
                          nodes.container("", *others))
            line.parent.insert(line.parent.index(line) + 1, fold)


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-read", collect)
    app.connect("env-updated", outdated_pages)
    app.connect("doctree-resolved", add_links)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
