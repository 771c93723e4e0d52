"""The majority that stores an entry overlaps the majority that elects the next leader."""

from pictures import symbols
from pictures.canvas import Canvas, term_color
from pictures.geometry import Box

SERVERS = 76  # the y of their centers


def middle(server: int) -> float:
    return 120 * server


def drawn() -> str:
    canvas = Canvas()
    stores, votes = term_color(1), term_color(2)
    canvas.rect(Box(middle(1) - 54, 38, middle(3) + 54, 146), "", stores, 3, corner=14)
    canvas.text(middle(1) - 54, 20, "A majority stores the entry.", stores)
    canvas.rect(Box(middle(3) - 62, 48, middle(5) + 54, 186), "", votes, 3, corner=14)
    canvas.text(middle(5) + 54, 20, "A majority elects a leader.", votes, "end")
    for server in range(1, 6):
        symbols.server(canvas, middle(server), SERVERS, f"S{server}")
        if server <= 3:
            symbols.entry(canvas, middle(server) - 40, SERVERS + 43, 80, "entry", 1, server == 1)
        if server >= 3:
            canvas.text(middle(server), SERVERS + 90, "votes", votes, "middle")
    canvas.arrow([(middle(3), 220), (middle(3), 191)])
    canvas.text(middle(3), 236, "At least one voter has the entry.", anchor="middle", bold=True)
    return canvas.svg(256, (
        "Of five servers, S1, S2 and S3 store an entry, and S3, S4 and S5 elect a leader. S3 is "
        "in both majorities, so at least one voter has the entry."))
