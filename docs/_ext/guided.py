"""Puts each frame of a guided run (docs/figures.md) into its step.

That is the whole figure on paper, in the e-book and without scripts. On the web,
code/web/figure/guide.js copies the current step's frame to a viewer, which stays in view.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from html import escape
from typing import TYPE_CHECKING

from docutils import nodes
from sphinx.util import logging

from pictures.frames import Step

if TYPE_CHECKING:  # the tests use this module without Sphinx
    from sphinx.application import Sphinx


def viewer(steps: Sequence[Step]) -> str:
    """It has its final size before the script runs, so that the page does not jump."""
    width, height = re.findall(r'viewBox="0 0 (\d+) (\d+)"', steps[0].svg)[0]
    code = '<div class="guide-code-slot"></div>' * any(step.code for step in steps)
    return (f'<div class="guide-viewer" style="--ratio:{int(width) / int(height):.3f}">'
            f'<div class="guide-picture"></div>{code}<div class="guide-controls"></div></div>')


def frame_markup(step: Step) -> str:
    data = {"event": step.event, "rule": step.rule, "repeats": step.repeats,
            "rewinds": step.rewinds}
    attributes = "".join(f' data-{name}="{escape(str(value))}"'
                         for name, value in data.items() if value)
    code = ""
    if line := step.code:
        text = f"<del>{escape(line.text)}</del>" if line.is_disabled else escape(line.text)
        code = (f'<div class="guide-code" data-path="{line.path}" data-number="{line.number}">'
                f"<code>{text}</code> <span>{escape(step.outcome)}</span></div>")
    return f'<div class="guide-frame"{attributes}>{step.svg}{code}</div>'


def arrange(guided: nodes.container) -> None:
    figure, *rest = guided.children
    steps = figure.attributes.pop("steps", [])
    items: list[nodes.list_item] = []
    for numbered in (each for each in rest if isinstance(each, nodes.enumerated_list)):
        numbered["start"] = len(items) + 1
        items += numbered.children
    if steps and len(steps) != len(items):
        logging.getLogger(__name__).error(
            f"this guided run has {len(steps)} frames but {len(items)} steps; give each step one "
            "'logs' panel", location=guided)
    for item, step in zip(items, steps):
        item += nodes.raw("", frame_markup(step), format="html")
    # The caption is the run's heading, so that it takes no room from the frames.
    captions = [each for each in figure.children if "scenario-says" in each["classes"]]
    for caption in captions:
        figure.remove(caption)
    guided[:] = [*captions, figure, nodes.container("", *rest, classes=["guide-steps"])]
    if "figure" in figure:
        guided["classes"].append("is-interactive")


def arrange_all(app: Sphinx, doctree: nodes.document) -> None:
    for container in list(doctree.findall(nodes.container)):
        if "guided" in container["classes"]:
            arrange(container)


def setup(app: Sphinx) -> dict[str, bool]:
    app.connect("doctree-read", arrange_all)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
