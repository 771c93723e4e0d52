"""The proof of the leadership check: one server confirms the round before it votes."""

from pictures import symbols
from pictures.canvas import DASHED, LEFT, RIGHT, Canvas, term_color

CLIENT, LEADER, VOTER, WINNER = 60, 130, 230, 330  # the y of each lane
READ, CONFIRMS, VOTES, WINS = 150, 290, 480, 540  # the x of each event
OLD, NEW = term_color(1), term_color(2)
DESCRIPTION = (
    "A read arrives at S1, the leader of term T, which then starts a round. S2 confirms it in term "
    "T, and only later votes for S3 in the higher term U. So S3 wins after the read arrived.")


def drawn() -> str:
    canvas = Canvas()
    canvas.text(LEFT, 18, "S2 is in both majorities, which puts these events in order.")
    for y, name in ((CLIENT, "Client"), (LEADER, "S1"), (VOTER, "S2"), (WINNER, "S3")):
        canvas.text(LEFT, y, name, bold=True)
        canvas.line([(84, y), (RIGHT, y)], "faint")
    canvas.line([(READ, LEADER), (READ, WINNER + 20)], "soft", 1.5, DASHED)

    canvas.arrow([(READ, CLIENT), (READ, LEADER - 10)])
    canvas.text(READ + 12, CLIENT + 32, "the read arrives", bold=True)
    canvas.arrow([(READ + 60, LEADER), (CONFIRMS - 7, VOTER - 9)], OLD)
    canvas.text(READ + 14, LEADER + 72, "round", OLD)
    canvas.arrow([(CONFIRMS, VOTER), (CONFIRMS + 80, LEADER + 3)], OLD)
    canvas.text(CONFIRMS, VOTER + 28, "confirms in term T", OLD, "middle")
    canvas.arrow([(VOTES, VOTER), (WINS - 6, WINNER - 10)], NEW)
    canvas.text(VOTES, VOTER - 26, "votes in term U", NEW, "middle")
    canvas.text(WINS, WINNER + 28, "wins term U", NEW, "middle", bold=True)
    for x, y, color in ((READ, LEADER, "ink"), (CONFIRMS, VOTER, OLD), (VOTES, VOTER, NEW),
                        (WINS, WINNER, NEW)):
        symbols.marker(canvas, "dot", x, y, color)

    canvas.arrow([(84, WINNER + 62), (RIGHT, WINNER + 62)], "soft", 1.5)
    canvas.text(LEFT, WINNER + 62, "time", "soft")
    return canvas.svg(WINNER + 80, DESCRIPTION)
