"""Divides each page into passages for the search and the index. A passage is a section without its
subsections, a chapter's summary, a glossary entry, or an entry or header of the C++ reference.

They are saved beside the doctrees when a page is written, so a later build loads no other page.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx

import paper_names

# Navigation and labels, which say nothing about the passage's subject.
SKIPPED_CLASSES = {"toctree-wrapper", "shown-in", "listing-place"}
CHAPTER_LINK = re.compile(r"(chapters/.*)\.html(#.+)")
WORD = re.compile(r"(?:--)?[A-Za-z][\w-]+")


@dataclass
class Passage:
    anchor: str  # empty for the start of the page
    title: str
    paragraphs: list[str] = field(default_factory=list)
    terms: list[str] = field(default_factory=list)  # those that it introduces or defines
    subtitles: list[str] = field(default_factory=list)  # of its boxes and guided steps
    links: list[str] = field(default_factory=list)  # to sections of chapters, as PAGE#ANCHOR
    code: str = ""  # the distinct words of its code blocks
    kind: str = ""  # of a C++ declaration, such as "class", "function" or "enumerator"


def text_of(node: nodes.Node) -> str:
    return " ".join(node.astext().split())


def bold_terms(paragraph: nodes.paragraph) -> list[str]:
    """Bold text is a new term, unless it is a label or a sentence."""
    texts = map(text_of, paragraph.findall(nodes.strong))
    return [text for text in texts if not re.search(r"[.:?]| is | that ", text)]


def step_headings(paragraph: nodes.paragraph) -> list[str]:
    """A step of a guided run may start with a heading in bold."""
    item = paragraph.parent
    if not isinstance(item, nodes.list_item) or "guide-steps" not in item.parent.parent["classes"]:
        return []
    return [text_of(bold) for bold in paragraph.findall(nodes.strong)][:1]


def chapter_links(paragraph: nodes.paragraph) -> list[str]:
    return [found[1] + found[2] for link in paragraph.findall(nodes.reference)
            if (found := CHAPTER_LINK.search(link.get("refuri", "")))]


def passage_at(node: nodes.Element, cpp_names: dict[str, str]) -> Passage | None:
    """The passage that this node starts, if any."""
    if isinstance(node, nodes.section):
        is_page = isinstance(node.parent, nodes.document)
        return Passage("" if is_page else node["ids"][0], text_of(node[0]))
    if isinstance(node, nodes.definition_list_item) and "glossary" in node.parent["classes"]:
        terms = [text_of(term) for term in node[:-1]]
        return Passage(node[0]["ids"][0], ", ".join(terms), terms=terms)
    if "box-summary" in node["classes"]:
        return Passage(node["ids"][0], "Summary")
    if "header-line" in node["classes"]:
        names = node["declared"]
        return Passage(node["ids"][0], node["header"], [", ".join(names)], terms=list(names))
    if "field-row" in node["classes"]:
        return passage_at(node[0][0], cpp_names)
    if isinstance(node, addnodes.desc):
        return next((Passage(anchor, cpp_names[anchor], kind=node["objtype"])
                     for anchor in node[0]["ids"] if anchor in cpp_names), None)
    return None


def divide(parent: nodes.Element, current: Passage, cpp_names: dict[str, str]) -> Iterator[Passage]:
    """Adds the text in `parent` to `current`, and yields the passages that start inside it."""
    for node in parent.children:
        if not isinstance(node, nodes.Element) or SKIPPED_CLASSES.intersection(node["classes"]):
            continue
        if inner := passage_at(node, cpp_names):
            yield inner
            content = node[-1] if isinstance(node, nodes.row) else node
            yield from divide(content, inner, cpp_names)
        elif isinstance(node, nodes.literal_block):
            current.code = " ".join(dict.fromkeys(WORD.findall(f"{current.code} {node.astext()}")))
        elif isinstance(node, nodes.row):
            current.paragraphs.append(" \u00b7 ".join(filter(None, map(text_of, node.children))))
        elif "box-title" in node["classes"]:
            current.subtitles.append(text_of(node[-1]))
        elif isinstance(node, (nodes.paragraph, nodes.caption)):
            current.paragraphs.append(text_of(node))
            current.terms += bold_terms(node)
            current.subtitles += step_headings(node)
            current.links += chapter_links(node)
        elif not isinstance(node, addnodes.desc_signature):
            yield from divide(node, current, cpp_names)


def cache_of(app: Sphinx, page: str) -> Path:
    return Path(app.doctreedir, f"{page}.passages.json")


def save(app: Any, doctree: nodes.document, page: str) -> None:
    if app.builder.name != "html":
        return
    # A function's parameters follow it, and have the same anchor.
    cpp_names = {anchor: re.sub(r"@\w+::", "", name)
                 for name, home, anchor in reversed(app.env.raft_objects) if home == page}
    found = list(divide(doctree, Passage("", ""), cpp_names))
    for passage in found:
        for name, sentence in paper_names.in_section(page, passage.anchor).items():
            passage.terms.append(name)
            passage.paragraphs.append(sentence)
    cache_of(app, page).write_text(json.dumps(found, default=vars), encoding="utf-8")


def load(app: Sphinx, page: str) -> list[Passage]:
    """The passages of a page, or none if a partial build has not written it."""
    cache = cache_of(app, page)
    saved = json.loads(cache.read_text(encoding="utf-8")) if cache.exists() else []
    return [Passage(**fields) for fields in saved]


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-resolved", save, priority=900)  # after citations have their numbers
    return {"parallel_read_safe": True, "parallel_write_safe": True}
