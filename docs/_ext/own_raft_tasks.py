"""The text beside the code in the own-Raft editor: each task with its hints, and the protocol.

A task is a level, or one of the steps of level 1. All the text comes from the files that the book's
pages and the tutor use. It goes into <template> elements, which browser/task_pane.js shows.
"""

import posixpath
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from html import escape
from pathlib import Path
from urllib.parse import urlsplit

from docutils import nodes
from markdown_it import MarkdownIt
from mdit_py_plugins.anchors.index import slugify

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "exercises/tutor"))

import battery  # noqa: E402

HOME = battery.HOME
STEPS = HOME / "browser/steps"
LATER_PAGES = {8: "snapshots.md", 9: "clients.md", 10: "availability.md"}  # by chapter
# Sections that name no level, and the level from which a reader needs them.
GENERAL_SECTIONS = {"Requirements beyond Figure 2": 4, "Rules for every line": 1}

MARKDOWN = MarkdownIt("commonmark").enable("table")
HEADING = re.compile(r"(?m)^(#{1,3}) (.+)\n")
NAMED_LEVELS = re.compile(r"\b[Ll]evels? (\d+(?:(?:,? and |, | to )\d+)*)")


@dataclass(frozen=True)
class Section:
    """The text under a heading, up to the next heading of any depth."""

    page: Path
    title: str
    parent: str  # the title of the section that contains it, or ""
    text: str

    @property
    def levels(self) -> set[int]:
        """The levels that its heading names, or else those that its parent's heading names."""
        return levels_named(self.title) or levels_named(self.parent)


def levels_named(title: str) -> set[int]:
    named = NAMED_LEVELS.search(title)
    ranges = re.findall(r"(\d+)(?: to (\d+))?", named[1]) if named else []
    return {level for first, last in ranges for level in range(int(first), int(last or first) + 1)}


def sections(page: Path) -> Iterator[Section]:
    parts = HEADING.split(page.read_text(encoding="utf-8"))
    parent = ""
    for marks, title, text in zip(parts[1::3], parts[2::3], parts[3::3]):
        if marks != "#" and text.strip():
            yield Section(page, title, parent if marks == "###" else "", text)
        if marks == "##":
            parent = title


def address(link: str, page: Path) -> str:
    """Where a link in `page` leads in the built book, relative to the editor's page."""
    if urlsplit(link).scheme:
        return link
    path, _, slug = link.partition("#")
    target = ROOT / path[1:] if path.startswith("/") else (page.parent / path).resolve()
    if not path or target.suffix != ".md":  # `page` has the link that downloads a file
        target = page
    # Markdown names a section by its slug, and Sphinx gives it a different ID.
    ids = {slugify(one.title): nodes.make_id(one.title) for one in sections(target)} if slug else {}
    relative = posixpath.relpath(target.with_suffix(".html"), HOME)
    return f"{relative}#{ids.get(slug, slug)}" if slug else relative


def rendered(markdown: str, page: Path) -> str:
    html: str = MARKDOWN.render(markdown)
    html = re.sub(r'<!--.*?-->|<a name="[^"]*"></a>', "", html, flags=re.DOTALL)
    # A new tab keeps the editor's undo history and a running grader.
    return re.sub(r'<a href="([^"]*)"',
                  lambda link: f'<a target="_blank" href="{address(link[1], page)}"', html)


def template(html: str, **data: object) -> str:
    attributes = "".join(f' data-{name}="{escape(str(value))}"' for name, value in data.items())
    return f"<template{attributes}>{html}</template>"


def task_template(task: dict[str, object], text: str, hints: list[str]) -> str:
    parts = (f"<div>{rendered(part, HOME / 'own-raft.md')}</div>" for part in (text, *hints))
    return template("".join(parts), task=task["id"])


def task_templates() -> Iterator[tuple[dict[str, object], str]]:
    """Each task as browser/types.js describes it, with its template."""
    for level in battery.all_levels():
        task: dict[str, object] = {"id": str(level.number), "level": level.number,
                                   "title": level.title, "points": level.points,
                                   "later": level.later}
        if level.number == 1:
            yield from step_templates(task, level)
            continue
        chapter = next((ROOT / "chapters").glob(f"{level.chapter:02}-*")).name
        see = f"See [chapter {level.chapter}](/chapters/{chapter}/chapter.md)."
        yield task, task_template(task, f"{level.demands}\n\n{see}", level.hints())


def step_templates(whole: dict[str, object],
                   level: battery.Level) -> Iterator[tuple[dict[str, object], str]]:
    """The last step has no scenario or hints of its own, because it is the level itself."""
    for number, file in enumerate(sorted(STEPS.glob("*.md")), 1):
        heading, _, rest = file.read_text(encoding="utf-8").partition("\n")
        text, *hints = rest.split("\n---\n")
        handler = re.search(r"`(on[A-Z]\w+)`", text)
        step = whole | {"step": number, "stepTitle": heading.removeprefix("# "),
                        "handler": handler and handler[1]}
        if (scenario := file.with_suffix(".raft")).exists():
            step |= {"id": f"{level.number}.{number}", "points": 0,
                     "scenario": {"file": scenario.name,
                                  "text": scenario.read_text(encoding="utf-8")}}
            yield step, task_template(step, text, hints)
        else:
            yield step, task_template(step, text, level.hints())


def protocol_templates() -> Iterator[str]:
    """A section is open in its `levels`, and folded in the other levels from `first` on."""
    def shown(section: Section, levels: set[int], first: int | str) -> str:
        return template(rendered(section.text, section.page), title=section.title.replace("`", ""),
                        levels=" ".join(map(str, sorted(levels))), first=first)

    for section in sections(HOME / "protocol.md"):
        if section.levels:
            yield shown(section, section.levels, min(section.levels))
    for chapter, name in LATER_PAGES.items():
        levels = {level.number for level in battery.all_levels() if level.chapter == chapter}
        for section in sections(HOME / name):
            if section.title != "The levels" and "C++" not in section.title + section.parent:
                yield shown(section, section.levels or levels, "")
    general = {section.title: section for name in ("own-raft.md", "protocol.md")
               for section in sections(HOME / name)}
    for title, first in GENERAL_SECTIONS.items():
        yield shown(general[title], set(), first)


def chapter_pages() -> dict[int, Path]:
    """The chapters up to the last one that a level needs, by number."""
    return {number: next((ROOT / "chapters").glob(f"{number:02}-*/chapter.md"))
            for number in range(1, max(LATER_PAGES) + 1)}


def report_links() -> dict[str, str]:
    """The address for each reference that a report can contain (browser/report_view.js)."""
    grader = "".join(file.read_text(encoding="utf-8") for file in HOME.glob("battery/*.cpp"))
    links = {}
    for number, page in chapter_pages().items():
        links[f"chapter {number}"] = chapter = address(page.name, page)
        for _, heading in HEADING.findall(page.read_text(encoding="utf-8")):
            title = heading.replace("`", "")
            if re.search(rf'"{re.escape(title)}\\?"', grader):
                links[f'chapter {number}, "{title}"'] = f"{chapter}#{nodes.make_id(title)}"
    for name in LATER_PAGES.values():
        title = (HOME / name).read_text(encoding="utf-8").partition("\n")[0].removeprefix("# ")
        links[f'"{title}"'] = address(name, HOME / name)
    return links


def source_files() -> list[Path]:
    return [*HOME.glob("*.md"), *STEPS.iterdir(), *HOME.glob("levels/*/level.toml"),
            *HOME.glob("levels/*/hints.md"), *HOME.glob("battery/*.cpp"),
            *chapter_pages().values()]
