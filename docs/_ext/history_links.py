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
from plain_history import Key, Kind, Step, actions, history
from reader_files import ReaderFiles

PAGES = "docs/reference/plain-"


def record(box: nodes.container, kind: Kind, before: dict[str, SourceFile], reader: ReaderFiles,
           shown: Iterable[Key] = ()) -> None:
    """Notes what the block in `box` has done to the reader's files."""
    if reader.version in plain_source.VERSIONS:
        box["step"] = (kind, dict.fromkeys(shown, "shown") | actions(before, reader.files))


def placeholder(key: Key, struct: Key | None) -> nodes.paragraph:
    """Give `struct` for a field, which needs no links if it came with its struct."""
    return nodes.paragraph(classes=["shown-in"], history=(key, struct))


def collect(app: Sphinx, doctree: nodes.document) -> None:
    page = app.env.docname
    if not (chapter := CHAPTER.match(page)):
        return
    # Sphinx purges and merges a page's metadata by itself.
    steps = app.env.metadata[page]["plain_steps"] = []
    for box in doctree.findall(nodes.container):
        if "step" not in box:
            continue
        kind, done = box.attributes.pop("step")
        section = box.parent
        while not isinstance(section, nodes.section):
            section = section.parent
        label = box[0][0].astext() if box["ids"] else f"a {kind} in chapter {chapter[2]}"
        box["ids"] = box["ids"] or [f"step-{chapter[2]}-{len(steps) + 1}"]
        steps.append(Step(kind, page, box["ids"][0], label, section[0].astext(), done))


def outdated_pages(_: Sphinx, env: Any) -> list[str]:
    before = getattr(env, "plain_steps", None)
    env.plain_steps = [step for page in sorted(env.metadata)
                       for step in env.metadata[page].get("plain_steps", [])]
    return [page for page in env.found_docs if page.startswith(PAGES) and env.plain_steps != before]


def sentence(app: Sphinx, page: str, verb: str, steps: list[Step]) -> list[nodes.Node]:
    words = [nodes.Text(f"{verb} in ")]
    for step in steps:
        words += [make_refnode(app.builder, page, step.page, step.anchor, nodes.Text(step.label)),
                  nodes.Text(f" ({step.section}){'.' if step is steps[-1] else ','} ")]
    return words


def add_links(app: Any, doctree: nodes.document, page: str) -> None:
    if not page.startswith(PAGES):
        return
    for line in [each for each in doctree.findall(nodes.paragraph) if "history" in each]:
        key, struct = line["history"]
        found = history(key, app.env.plain_steps)
        if not found:
            logging.getLogger(__name__).warning(
                f"no chapter introduces {key[1]} of {key[0]}; add a listing", location=page)
        if struct and list(found.values()) == [*history(struct, app.env.plain_steps).values()][:1]:
            line.parent.remove(line)
            continue
        for verb, steps in found.items():
            line += sentence(app, page, verb, steps)


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-read", collect)
    app.connect("env-updated", outdated_pages)
    app.connect("doctree-resolved", add_links)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
