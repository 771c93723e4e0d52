"""The four ways in which a follower's log can compare with a snapshot."""

from pictures import symbols
from pictures.canvas import LEFT, RIGHT, Canvas
from pictures.geometry import Box

FIRST, CELL, ROW, LOWEST, INDEX = 140, 44, 44, 7, 10
# Each has a name, the index of its own snapshot, its last index, and the term of its entries.
KEEPING = (("matching", 6, 14, 3), ("compacted", 12, 14, 3))
INSTALLING = (("too short", 6, 7, 2), ("conflicting", 6, 14, 2))


def edge(index: int) -> float:
    return FIRST + (index - LOWEST) * CELL


def snapshot(canvas: Canvas, y: float, last: int, text: str) -> None:
    canvas.rect(Box(FIRST + 2, y - 15, edge(last + 1) - 2, y + 15), "faint", "soft", corner=12)
    canvas.text(FIRST + 14, y, text)


def followers(canvas: Canvas, top: float, logs: tuple[tuple[str, int, int, int], ...],
              verdict: str) -> None:
    canvas.line([(LEFT, top - 8), (RIGHT, top - 8)], "faint", 1)
    for row, (name, start, last, term) in enumerate(logs):
        y = top + (row + 0.5) * ROW
        canvas.text(LEFT, y, name)
        if start >= LOWEST:
            snapshot(canvas, y, start, "snapshot")
        for index in range(start + 1, last + 1):
            symbols.entry(canvas, edge(index), y, CELL, str(term), term, None, margin=4)
    x, bottom = edge(15) + 10, top + len(logs) * ROW
    canvas.pointer([(x, top + 7), (x + 8, top + 7), (x + 8, bottom - 7), (x, bottom - 7)])
    canvas.paragraph(x + 18, (top + bottom) / 2 - 12.5 * len(verdict.splitlines()), verdict,
                     RIGHT - x - 18)


def drawn() -> str:
    canvas = Canvas()
    canvas.text(LEFT, 16, "Four followers receive a snapshot whose last entry is 10, of term 3.")
    canvas.text(FIRST - 6, 52, "index", "soft", "end")
    for index in range(LOWEST, 15):
        canvas.text(edge(index) + CELL / 2, 52, str(index), "ink" if index == INDEX else "soft",
                    "middle", bold=index == INDEX)
    canvas.text(LEFT, 90, "received")
    snapshot(canvas, 90, INDEX, "snapshot")
    symbols.entry(canvas, edge(INDEX), 90, CELL, "3", 3)
    canvas.arrow([(edge(INDEX + 1) + 36, 90), (edge(INDEX + 1) + 6, 90)])
    canvas.text(edge(INDEX + 1) + 44, 90, "Does the follower have this entry?")
    followers(canvas, 130, KEEPING, "Yes: it keeps\nits log.")
    followers(canvas, 234, INSTALLING, "No: it replaces\nits log with\nthe snapshot.")
    canvas.rect(Box(edge(INDEX) - 1, 69, edge(INDEX + 1) + 1, 322), "", "ink", 3, corner=7)
    legend = symbols.Legend(canvas)
    legend.add_box("marked as committed", "soft")
    legend.add_text("number in entry = term")
    return canvas.svg(legend.draw(326) + 6, (
        "The leader's snapshot ends at index 10 with term 3. The matching log has that entry, and "
        "the compacted log has its own snapshot up to 12, so both followers keep their logs. The "
        "log that is too short ends at 7, and the conflicting log has term 2 at index 10, so both "
        "followers discard their logs and install the snapshot."))
