"""A permission that is checked on arrival is revoked before the command takes effect."""

from pictures import symbols
from pictures.canvas import LEFT, Canvas

START, WIDTH, Y = 16, 230, 178
ENTRIES = ("set the code to 4711", "revoke Alice's access", "Alice: set it to 0000")


def drawn() -> str:
    canvas = Canvas()
    canvas.text(LEFT, 16, "The leader checks Alice's put on arrival, before it applies entry 4.")
    for position, command in enumerate(ENTRIES):
        left = START + position * WIDTH
        symbols.entry(canvas, left, Y, WIDTH, command, 1, committed=position == 0)
        canvas.text(left + WIDTH / 2, Y + 32, f"entry {position + 3}", "soft", "middle")
    for position, moment, state, color in ((1, "checked here", "Alice has access", "ink"),
                                           (2, "takes effect here", "Alice has none", "bad")):
        x = START + position * WIDTH
        canvas.text(x, Y - 112, moment, color, "middle", bold=True)
        canvas.text(x, Y - 86, state, color, "middle")
        canvas.arrow([(x, Y - 70), (x, Y - 18)], color, 3)
    canvas.text(LEFT, Y + 72, "The code changes after Alice has lost her access.", "bad")
    legend = symbols.Legend(canvas)
    legend.add_box("committed when the put arrives", "t1", "t1")
    return canvas.svg(legend.draw(Y + 86) + 6,
                      "Three log entries: 3 sets the code to 4711, 4 revokes Alice's "
                      "access, and 5 is Alice's put of 0000. The put is checked against the state "
                      "after entry 3, where Alice has access, but takes effect after entry 4.")
