"""A write reaches only the page cache, and a sync takes it to the disk."""

from pictures import symbols
from pictures.canvas import LEFT, RIGHT, Canvas
from pictures.geometry import Box

TOP, BOTTOM, MIDDLE = 42, 122, 82


def place(canvas: Canvas, left: float, right: float, name: str) -> None:
    canvas.rect(Box(left, TOP, right, BOTTOM), "panel", "soft", corner=8)
    canvas.text((left + right) / 2, TOP - 18, name, anchor="middle", bold=True)


def call(canvas: Canvas, left: float, right: float, name: str) -> None:
    canvas.arrow([(left + 4, MIDDLE), (right - 4, MIDDLE)])
    canvas.text((left + right) / 2, MIDDLE - 20, name, anchor="middle")


def drawn() -> str:
    canvas = Canvas()
    canvas.text(LEFT, MIDDLE, "program", bold=True)
    call(canvas, 116, 210, "write")
    place(canvas, 210, 410, "page cache")
    call(canvas, 410, 510, "fsync")
    place(canvas, 510, RIGHT, "disk")
    for left in (226, 526):
        symbols.entry(canvas, left, MIDDLE, 84, "x=1", 1, committed=None)
    symbols.entry(canvas, 310, MIDDLE, 84, "y=2", 1, committed=None)
    for x, text, color in ((352, "not synced: a power\nfailure can lose it", "bad"),
                           (568, "synced: survives\na power failure", "good")):
        canvas.arrow([(x, BOTTOM + 22), (x, MIDDLE + 19)], color)
        canvas.paragraph(x, BOTTOM + 26, text, 260, color, "middle")
    return canvas.svg(BOTTOM + 84, (
        "A program's write goes to the page cache, and fsync takes it to the disk. x=1 has been "
        "synced, so it is in both places and survives a power failure. y=2 is only in the page "
        "cache, so a power failure can lose it."))
