"""Draws a figure of one or more panels from recorded runs. docs/figures.md is the manual."""

import re
from collections.abc import Sequence
from itertools import pairwise

from pictures import script
from pictures.canvas import LEFT, RIGHT, Canvas
from pictures.client_intervals import ClientIntervals
from pictures.form import Form, Recorder
from pictures.links import Links
from pictures.log_panel import Grid, LogPanel
from pictures.space_time import SpaceTime
from pictures.symbols import Legend
from pictures.time_axis import TimedForm, lanes_left
from pictures.timeline import Timeline

FORMS: dict[str, type[Form]] = {"logs": LogPanel, "messages": SpaceTime, "timeline": Timeline,
                                "clients": ClientIntervals, "links": Links}
LETTER_WIDTH, COLUMN_GAP = 40, 16
OWN_LETTER = re.compile(r"(\([A-Za-z]\)) (.*)", re.DOTALL)


def drawn(lines: Sequence[str], recorder: Recorder) -> str:
    """The picture that these lines describe, or "" for only frames. Raises ScriptError."""
    still, frames = script.split_frames(lines)
    if frames and not any(still):
        return ""
    canvas = Canvas()
    legend = Legend(canvas)
    panels = script.parse(still)
    forms = [FORMS[panel.heading.keyword](panel, recorder, canvas, legend) for panel in panels]
    rows = arranged(forms)
    script.require_all_used(panels)
    align(forms)
    lettered = [form for form in forms if form.title and not isinstance(form, Links)]
    y = 4.0
    for row in rows:
        if row is not rows[0]:
            canvas.line([(LEFT, y + 8), (RIGHT, y + 8)], "faint", 1)
            y += 16
        top = max(draw_title(form, letter(form, lettered), y) for form in row)
        y = max(draw_notes(form, form.draw(top)) for form in row)
    colors = set(re.findall(r"\b[fs]-(t\d+)", " ".join(canvas.shapes)))
    if len(colors) > 1 and any("term" in text for text in [*canvas.texts, *legend.items]):
        legend.add_text("color = term")
    return canvas.svg(legend.draw(y) + 6, description(forms, lettered))


def arranged(forms: list[Form]) -> list[list[Form]]:
    """The panels in rows. With `columns N`, up to N log panels share a row."""
    rows: list[list[Form]] = []
    room = 0
    for form in forms:
        counts = [1]
        if isinstance(form, LogPanel):
            form.panel.each("columns", lambda line: counts.append(int(line.choice("123"))))
        if counts[-1] == 1 or not room:
            rows.append([])
            room = counts[-1]
        if isinstance(form, LogPanel):
            step = (RIGHT - LEFT + COLUMN_GAP) / counts[-1]
            form.left = LEFT + len(rows[-1]) * step
            form.right = form.left + step - COLUMN_GAP
        rows[-1].append(form)
        room -= 1
    return rows


def align(forms: list[Form]) -> None:
    """Gives panels of the same kind the same scale, so that the reader can compare them."""
    logs = [form for form in forms if isinstance(form, LogPanel)]
    grid = Grid.of(logs)
    for panel in logs:
        panel.grid = grid
    timed = [form for form in forms if isinstance(form, TimedForm)]
    for form in timed:
        form.left = lanes_left([name for other in timed for name in other.lane_names()])
        form.right = RIGHT - max(other.right_margin() for other in timed)
    from_zero = [form for form in timed if form.length]
    for form in from_zero:
        form.length = max(other.length for other in from_zero)
    for upper, lower in pairwise(forms):
        if isinstance(upper, TimedForm) and isinstance(lower, TimedForm):
            upper.has_axis = not (upper.shares_axis and upper.has_same_axis(lower))


def extent(form: Form) -> tuple[float, float]:
    return (form.left, form.right) if isinstance(form, LogPanel) else (LEFT, RIGHT)


def letter(form: Form, lettered: list[Form]) -> str:
    if len(lettered) < 2 or form not in lettered or OWN_LETTER.match(form.title):
        return ""
    return f"({chr(ord('a') + lettered.index(form))})"


def draw_title(form: Form, prefix: str, top: float) -> float:
    left, right = extent(form)
    own = OWN_LETTER.match(form.title)
    prefix, title = own.groups() if own else (prefix, form.title)
    if prefix:
        form.canvas.paragraph(left, top, prefix, right, bold=True)
        left += LETTER_WIDTH
    return form.canvas.paragraph(left, top, title, right - left) + 4


def draw_notes(form: Form, top: float) -> float:
    left, right = extent(form)
    for note in form.notes:
        top = form.canvas.paragraph(left, top + 4, note.text, right - left, note.color)
    return top


def description(forms: list[Form], lettered: list[Form]) -> str:
    sentences = [" ".join(text.split()) for form in forms
                 for text in (f"{letter(form, lettered)} {form.title}", *form.describe(),
                              *(note.text for note in form.notes))]
    return " ".join(text if text[-1] in ".?!:" else f"{text}." for text in sentences if text)
