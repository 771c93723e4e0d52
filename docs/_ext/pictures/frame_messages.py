"""The messages of a frame, drawn as arrows to the left of the servers."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from pictures import event_words, symbols
from pictures.canvas import LINE, Canvas, path
from pictures.event_words import Event
from pictures.form import Form
from pictures.geometry import Box, Point
from pictures.run import Period
from pictures.script import Arguments, NoMatch
from pictures.text_width import widest

OUTER_TRUNK, INNER_TRUNK = 5, 15  # the x of the vertical lines
MARGIN, PADDING, HEAD = 27, 7, 22  # before a label, inside it, and after it
LOST = "3 4"


@dataclass
class Message:
    sent: Event
    arrival: int  # the number of the event, or that of the frame's last if it is still in flight
    is_lost: bool
    lines: list[str]

    @property
    def is_reply(self) -> bool:
        return bool(self.sent["type"].endswith("Reply"))

    @property
    def row(self) -> str:
        """Several messages share their requester, so a label goes beside the other server."""
        return str(self.sent["from" if self.is_reply else "to"])

    @property
    def height(self) -> float:
        return len(self.lines) * LINE + 4

    @property
    def color(self) -> str:
        verdict = self.sent.get("granted", self.sent.get("success"))
        return "soft" if self.is_lost else {True: "good", False: "bad", None: "ink"}[verdict]

    def describe(self) -> str:
        return f"{self.sent['from']} to {self.sent['to']}: {', '.join(self.lines)}"


def read_messages(form: Form, step: Period, line: Arguments) -> list[Message]:
    """The last matching message on each link that was sent or arrived during the step."""
    events, text = form.select(line), line.text()
    latest: dict[tuple[str, str], Message] = {}
    for sent in (event for event in events if event["kind"] == "sent"):
        arrival = form.run.arrivals.get(sent["msg"])
        arrival = arrival if arrival and arrival in step else None
        if (arrival or sent in step) and {sent["from"], sent["to"]} <= set(form.servers):
            is_lost = arrival is not None and arrival["kind"] != "delivered"
            label = form.filled(text, sent) or form.renamed(event_words.label(sent))
            label = label.replace(":-", ":no-op") + "\n(lost)" * is_lost
            latest[sent["from"], sent["to"]] = Message(
                sent, arrival["seq"] if arrival else step.end.seq, is_lost, label.split("\n"))
    if not latest:
        raise NoMatch("no such message is sent or arrives in this step; write [S1->S2 words]")
    return list(latest.values())


def read_exchange(form: Form, step: Period, line: Arguments) -> list[Message]:
    """A named client's request and its response, as far as they happen during the step."""
    name, found = line.text(required=True), []
    for event in form.run.events[step.start.seq:step.end.seq]:
        if event.get("client_name") != name or event.get("server") not in form.servers:
            continue
        if event["kind"] == "invoked":
            sent = {"type": "Client", "from": name, "to": event["server"]}
            label = event["command"].removesuffix(f" {name}")
        else:
            sent = {"type": "ClientReply", "from": event["server"], "to": name,
                    "success": event["outcome"] == "ok"}
            label = event["result"].partition(":")[0]
        found.append(Message(event | sent, event["seq"], False, [label]))
    if not found:
        raise NoMatch(f"{name} has no request or response in this step")
    return found


def waves(messages: Sequence[Message]) -> list[list[Message]]:
    """The requests travel together, and so do the replies."""
    both = [[each for each in messages if each.is_reply == kind] for kind in (False, True)]
    return sorted(filter(None, both), key=lambda wave: min(int(one.sent["seq"]) for one in wave))


def width_needed(messages: Iterable[Message]) -> float:
    return max((MARGIN + widest(each.lines) + 2 * PADDING + HEAD for each in messages), default=0)


def draw(canvas: Canvas, messages: Sequence[Message], rows: Mapping[str, float],
         right: float, cards: Mapping[str, Point]) -> None:
    """`rows` has the middle of each server, and `right` is their left edge. `cards` has the top
    left corner of each client."""
    tops = {name: y - sum(each.height for each in messages if each.row == name) / 2
            for name, y in rows.items()}
    groups = waves(messages)
    for phase, wave in enumerate(groups):
        offset = 8 * (len(groups) - 1 - 2 * phase)
        for message in sorted(wave, key=lambda each: not each.is_lost):
            y = tops[message.row] + message.height / 2
            tops[message.row] += message.height
            requester = message.sent["to" if message.is_reply else "from"]
            # A request and its reply nest, so that their lines do not cross.
            goes_down = requester in rows and rows[requester] < y
            trunk = INNER_TRUNK if goes_down == (phase == 0) else OUTER_TRUNK
            trunk = trunk if len(groups) > 1 else INNER_TRUNK
            if requester in rows:
                start = [(right, rows[requester] + offset), (trunk, rows[requester] + offset)]
            else:
                left, top = cards[requester]
                above = top - 12 - trunk
                start = [(left + trunk, top), (left + trunk, above), (trunk, above)]
            draw_message(canvas, message, phase, start, (right, rows[message.row]), y)


def draw_message(canvas: Canvas, message: Message, phase: int, start: list[Point], server: Point,
                 y: float) -> None:
    """The line leaves the requester along `start`, and passes a label at `y` to the `server`."""
    (right, row), trunk = server, start[-1][0]
    label = Box(MARGIN, y - message.height / 2 + 1.5, right - HEAD, y + message.height / 2 - 1.5)
    outer = [*start, (trunk, y), (label.left, y)]
    inner = [(label.right, y), (right, min(max(y, row - 15), row + 15))]
    first, second = (inner[::-1], outer[::-1]) if message.is_reply else (outer, inner)
    if message.is_lost:
        second = [second[0], (second[0][0] + (-11 if message.is_reply else 11), y)]
    dash = LOST if message.is_lost else ""
    with canvas.group(route=path([*first, *second]), phase=phase):
        canvas.pointer(first, "soft", dash=dash)
        if message.is_lost:
            symbols.cross(canvas, *second[-1])
        else:
            canvas.arrow(second, "soft")
        canvas.rect(label, "bg", message.color, 1.5, dash, corner=13)
        canvas.paragraph((label.left + label.right) / 2, y - len(message.lines) * LINE / 2,
                         "\n".join(message.lines), right, message.color, "middle")
