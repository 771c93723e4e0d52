"""Two logs whose latest configurations are siblings."""

from typing import NamedTuple

from pictures import symbols
from pictures.canvas import LEFT, LINE, RIGHT, Canvas
from pictures.geometry import Box

START, CELL, SERVERS, STEP, ROW = 76, 150, 440, 47, 46


class Log(NamedTuple):
    entries: list[tuple[int, str]]  # each with its term
    committed: int  # the number of entries
    voters: list[int]  # of the latest configuration
    majority: list[int]


def row(canvas: Canvas, y: float, name: str, log: Log) -> None:
    canvas.text(LEFT, y, f"log {name}", "soft")
    for index, (term, text) in enumerate(log.entries):
        symbols.entry(canvas, START + index * CELL, y, CELL, f"{term}:{text}", term,
                      index < log.committed, margin=4)
    for voter in log.voters:
        x, is_chosen = SERVERS + (voter - 1) * STEP, voter in log.majority
        canvas.circle(x, y, symbols.RADIUS, "look" if is_chosen else "bg",
                      "ink" if is_chosen else "faint", 3 if is_chosen else 2)
        canvas.text(x, y, f"S{voter}", "ink" if is_chosen else "soft", "middle", bold=is_chosen)


def drawn() -> str:
    canvas = Canvas()
    y = canvas.paragraph(LEFT, 4, "X and Y each change {S1 S2 S3 S4}. Their majorities needn't "
                         "overlap, but X is missing a committed entry.", RIGHT - LEFT) + 32
    row(canvas, y, "X", Log([(1, "add S5")], 0, [1, 2, 3, 4, 5], [1, 4, 5]))
    y += ROW
    row(canvas, y, "Y", Log([(2, "no-op"), (2, "remove S1")], 1, [2, 3, 4], [2, 3]))

    canvas.rect(Box(START, y - 20, START + CELL, y + 20), "", "good", 2.5, corner=7)
    canvas.arrow([(START + 28, y + 42), (START + 20, y + 42), (START + 20, y + 21)], "good")
    y = canvas.paragraph(START + 34, y + 42 - LINE / 2, "committed before Y's change was appended",
                         480, "good")

    legend = symbols.Legend(canvas)
    legend.add_box("committed", "soft")
    legend.add("a majority of the log's voters",
               lambda x, y: canvas.circle(x, y, 10, "look", "ink", 3))
    return canvas.svg(legend.draw(y) + 6, (
        "Log X adds S5 to four voters in term 1, and log Y removes S1 from them in term 2. S1, S4 "
        "and S5 are a majority for X, and S2 and S3 for Y. X is missing the committed no-op of "
        "term 2, which precedes Y's change."))
