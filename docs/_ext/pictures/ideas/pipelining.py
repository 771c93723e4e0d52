"""The requests that four commands cause with pipelining, alone and together with batching."""

from pictures import symbols
from pictures.canvas import LEFT, RIGHT, Canvas
from pictures.geometry import Box

COMMANDS = "abcd"
COMMAND_X, REQUESTS_X = 120, 196
TOP, ROW, CELL = 78, 46, 34

# A title, and the entries of the request that follows each command, which may be none.
Version = tuple[str, tuple[str, str, str, str]]


def draw_requests(canvas: Canvas, left: float, requests: tuple[str, ...]) -> None:
    sent: set[str] = set()
    for row, request in enumerate(requests):
        y = TOP + (row + 0.5) * ROW
        for position, command in enumerate(request):
            x, is_copy = left + position * CELL, command in sent
            canvas.rect(Box(x, y - 15, x + CELL - 4, y + 15), "faint" if is_copy else "bg",
                        "soft" if is_copy else "t1")
            canvas.text(x + CELL / 2 - 2, y, command, "ink" if is_copy else "t1", "middle")
        if request:
            end = left + len(request) * CELL
            canvas.arrow([(end, y), (end + 24, y)], "t1")
        sent.update(request)


def compared(title: str, versions: tuple[Version, ...], description: str) -> str:
    """Versions of the leader, side by side. Two commands arrive in each turn."""
    canvas, bottom = Canvas(), TOP + len(COMMANDS) * ROW
    canvas.text(LEFT, 16, title)
    canvas.text(COMMAND_X, TOP - 20, "command", "soft", "middle")
    for turn in range(3):
        y = TOP + 2 * turn * ROW
        canvas.line([(LEFT, y), (RIGHT, y)], "faint", 1)
        if turn:
            canvas.text(LEFT, y - ROW, f"turn {turn}", "soft")
    for row, command in enumerate(COMMANDS):
        canvas.text(COMMAND_X, TOP + (row + 0.5) * ROW, command, anchor="middle")
    for column, (name, requests) in enumerate(versions):
        left = REQUESTS_X + column * (RIGHT + 30 - REQUESTS_X) / len(versions)
        canvas.text(left, TOP - 20, name, bold=True)
        draw_requests(canvas, left, requests)
        canvas.text(left, bottom + 20, f"{sum(map(bool, requests))} requests")
        canvas.text(left, bottom + 46, f"{sum(map(len, requests))} entries")
    legend = symbols.Legend(canvas)
    legend.add_arrow("request to a follower", "t1")
    legend.add_box("new entry", "bg", "t1")
    legend.add_box("repeated entry", "faint")
    return canvas.svg(legend.draw(bottom + 60) + 6, description)


def drawn() -> str:
    return compared("Pipelining sends each entry only once.",
                    (("Chapter 10", ("a", "ab", "abc", "abcd")),
                     ("Pipelining", ("a", "b", "c", "d")),
                     ("+ batching", ("", "ab", "", "cd"))),
                    "Commands a and b arrive in turn 1, and c and d in turn 2. Chapter 10's leader "
                    "sends ten entries in four requests. A pipelining leader sends each entry "
                    "once, in four requests. With batching too, it sends two: a b, and c d.")
