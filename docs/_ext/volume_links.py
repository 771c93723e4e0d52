"""Makes links usable on paper. A link to the other volume becomes text with a note, such as
(companion, “Tuning”, p. 412). In the PDF, a link within the volume gets a page number."""

import posixpath
import re
from functools import cache
from html import escape
from typing import Any, NamedTuple

from docutils import nodes
from sphinx.application import Sphinx

from pdf_links import CROSS_REFERENCE, elements, page_number
from volumes import CONTENTS, pages_under

NUMBERED = re.compile(r"(chapter|exercise|Figure|Listing) \d[\d.]*[a-z]?")
PAGE = "p.&#8239;"


class Place(NamedTuple):
    page: str
    anchor: str  # empty for the whole page


def target_of(link: nodes.Element, docname: str) -> Place:
    uri = link.get("refuri", "")
    if match := CROSS_REFERENCE.fullmatch(uri):
        return Place(match[1], match[2] or "")
    path, _, anchor = uri.partition("#")
    page = posixpath.normpath(posixpath.join(posixpath.dirname(docname), path))
    return Place(page.removesuffix(".xhtml"), anchor)


def name_of(node: Any) -> str:
    """The number of the figure or listing at `node`, or else the title of its section."""
    while not isinstance(node, nodes.section):
        for label in node.findall(nodes.inline):
            if "item-number" in label["classes"]:
                return str(label.astext())
        node = node.parent
    title = node[0].astext()
    if number := re.match(r"(\d+)\. |(\d+\.\d+|\d+[a-z]) ", title):
        if isinstance(node.parent, nodes.document):
            return f"chapter {number[1]}" if number[1] else f"exercise {number[2]}"
    return f"“{title}”"


@cache
def names_in(env: Any, page: str) -> dict[str, str]:
    """The name of each anchor. The first is "", for the page itself."""
    top = next(env.get_doctree(page).findall(nodes.section))
    return {"": name_of(top)} | {anchor: name_of(node) for node in top.findall(nodes.Element)
                                 for anchor in node["ids"]}


def narrowed(env: Any, place: Place, link: nodes.Element) -> Place:
    """In 'See “Terms” in chapter 2', the reader needs the page of that section."""
    names, text = names_in(env, place.page), link.parent.astext()
    quoted = (anchor for anchor in names if f"{names[anchor]} in {link.astext()}" in text)
    return Place(place.page, place.anchor or next(quoted, ""))


def is_in(name: str, text: str) -> bool:
    words = name.split()[1] if NUMBERED.fullmatch(name) else name.strip("“”").removeprefix("The ")
    return bool(re.search(rf"(?<![\w-]){re.escape(words)}(?![\w-])", text, re.IGNORECASE))


def path_to(env: Any, place: Place, link: nodes.Element, paged: bool) -> list[str]:
    """The names that lead to `place`, except those that the text already has. With a page
    number, the name of a section or that of its page is enough."""
    names = names_in(env, place.page)
    name = names.get(place.anchor, names[""])
    if paged and not NUMBERED.fullmatch(name) and is_in(names[""], link.astext()):
        return []
    path = [name] if paged or NUMBERED.fullmatch(name) else dict.fromkeys([names[""], name])
    return [escape(step) for step in path if not is_in(step, link.astext())
            and f"{step} in {link.astext()}" not in link.parent.astext()]


def is_numbered(env: Any, place: Place) -> bool:
    return bool(NUMBERED.fullmatch(names_in(env, place.page).get(place.anchor, "")))


def note_for(app: Sphinx, place: Place, link: nodes.Element, volume: str,
             named: bool) -> list[str]:
    """The parts of the note. `volume` is empty for this one, and `named` if the paragraph has
    already referred to it."""
    paged = app.builder.name == "singlehtml"
    page = [PAGE + page_number(*place)] if paged else []
    if not volume:
        easy_to_find = is_numbered(app.env, place) and is_in(
            names_in(app.env, place.page)[place.anchor], link.astext())
        return [] if easy_to_find and "exercise-link" not in link["classes"] else page
    path = path_to(app.env, place, link, paged)
    if named and is_numbered(app.env, place):
        return path
    if path or page:
        return [volume, *path, *page]
    return [] if named else [f"in the {volume}"]


def add_note(link: nodes.Element, parts: list[str]) -> None:
    after = link.parent.index(link) + 1
    following = "".join(node.astext() for node in link.parent[after:after + 1])
    if following.startswith("’s"):
        link += nodes.Text("’s")
        link.parent[after] = nodes.Text(following.removeprefix("’s"))
    text = ", ".join(parts)
    text = f", {text}" if following.startswith(")") else f" ({text})"
    text = re.sub(f"{PAGE}.*", r'<span class="one-word">\g<0></span>', text)
    link += nodes.raw("", f'<span class="directions">{text}</span>', format="html")


def on_resolved(app: Sphinx, doctree: nodes.document, docname: str) -> None:
    if not app.config.volume:
        return
    (other,) = set(CONTENTS) - {app.config.volume}
    elsewhere = pages_under(app.env, CONTENTS[other])
    noted: dict[nodes.Element, list[Place]] = {}  # for each paragraph
    for source, link in list(elements(doctree, docname)):
        if "refuri" not in link or "anchorname" in link:  # the latter is in the contents
            continue
        place = target_of(link, docname)
        if place.page not in app.env.found_docs or place.page == source:
            continue
        place, earlier = narrowed(app.env, place, link), noted.setdefault(link.parent, [])
        if place not in earlier and "term-link" not in link["classes"]:
            named = any(page in elsewhere for page, _ in earlier)
            if parts := note_for(app, place, link, other * (place.page in elsewhere), named):
                add_note(link, parts)
            earlier.append(place)
        if place.page in elsewhere:
            link.replace_self(nodes.inline("", "", *link.children, classes=link["classes"]))


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-resolved", on_resolved, priority=800)  # after others have added links
    return {"parallel_read_safe": True, "parallel_write_safe": True}
