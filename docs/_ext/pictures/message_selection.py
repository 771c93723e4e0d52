"""Chooses the messages and events that a panel of the form `messages` shows."""

from dataclasses import dataclass

from pictures import event_words
from pictures.canvas import term_color
from pictures.event_words import Event
from pictures.form import Form, Mark
from pictures.operations import named_clients
from pictures.run import Moment, boundaries
from pictures.script import Arguments, NoMatch

NOTABLE = ("crashed", "stopped", "restarted", "paused", "resumed")
FATES = {"delivered": "", "lost": "lost", "refused": "discarded"}
ROUTINE = ("heartbeat", "heartbeat reply")


@dataclass(eq=False)
class Item:
    """A message from `source` to `target`, or an event if it has no target. An event without a
    source concerns all servers. `start` and `end` are numbers of events."""

    event: Event
    source: str
    target: str
    start: int
    end: int
    text: str
    color: str = "ink"
    rank: float = 0  # orders the items of one event
    fate: str = ""  # "lost" or "discarded" if the receiver does not handle it
    is_late: bool = False
    mark: Mark | None = None


class MessageSelection(Form):
    def read(self) -> None:
        clients = named_clients(self)
        self.lanes = [*clients, *self.servers]
        self.items: list[Item] = []
        self.known: dict[int, Item] = {}  # by the number of each event that selects it
        for event in self.run.events[self.period.start.seq:self.period.end.seq]:
            if item := self.item_of(event):
                self.known[event["seq"]] = item
        self.panel.each("sender", self.read_sender)
        self.panel.each("lanes", self.read_lanes)
        self.hidden: set[str] = set()
        self.crossings: list[tuple[Item, Item]] = []
        requests = []
        for name, operations in clients.items():
            for each in operations:
                requests.append(self.exchange(each.request, name, each.command, is_request=True))
                if each.response and each.has_response:
                    requests.append(self.exchange(each.response, name, each.result, False))
        self.panel.each("only", self.read_shown)
        if not self.items:
            self.items = list(dict.fromkeys(filter(self.is_notable, self.known.values())))
        self.items += [item for item in requests if item and item not in self.items]
        self.panel.each("show", self.read_shown)
        self.panel.each("hide", self.read_hidden)
        self.panel.each("late", self.read_late)
        self.panel.each("copy", self.read_copy)
        self.panel.each("cross", self.read_crossing)
        self.panel.each("lost", self.read_lost)
        self.panel.each("step", self.read_step)
        self.panel.each("label", self.read_label)
        self.panel.each("mark", self.read_marked)
        if not self.items:
            raise NoMatch("the panel has no message or event to show", self.panel.heading.line)

    def read_sender(self, line: Arguments) -> None:
        """A forged message comes from a lane of its own."""
        name = line.text(required=True)
        for item in self.chosen(line, must_be_shown=False):
            if "msg" not in item.event:
                raise NoMatch("only a message can have another sender")
            item.source = name
        self.lanes.insert(0, name)

    def read_lanes(self, line: Arguments) -> None:
        names = [token.strip('"') for token in line.several(".+", "servers and clients")]
        if sorted(names) != sorted(self.lanes):
            raise NoMatch(f"list exactly these, in any order: {', '.join(self.lanes)}")
        self.lanes = names

    def server_lanes(self) -> list[str]:
        return [lane for lane in self.lanes if lane in self.servers]

    def item_of(self, event: Event) -> Item | None:
        """None if it involves a server that the panel leaves out."""
        if "msg" not in event:
            source = event.get("server", "")
            if source and source not in self.servers:
                return None
            source = "" if event["kind"] in ("link_cut", "link_mended") else source
            return Item(event, source, "", event["seq"], event["seq"],
                        self.renamed(event_words.label(event)))
        sent, arrival = self.run.sent[event["msg"]], self.run.arrivals.get(event["msg"])
        if sent["seq"] in self.known:
            return self.known[sent["seq"]]
        if not arrival or not {sent["from"], sent["to"]} <= set(self.servers):
            return None
        text = event_words.label(sent)
        if sent["name"] == "write":
            text = event_words.fields(sent)["entries"]
        return Item(sent, sent["from"], sent["to"], sent["seq"], arrival["seq"], self.renamed(text),
                    term_color(sent["term"]), fate=FATES[arrival["kind"]])

    def exchange(self, event: Event, client: str, text: str, is_request: bool) -> Item | None:
        """Turns the event into an arrow between the client and the server, if it has one."""
        if event not in self.period:
            return None
        server, seq = event.get("server", ""), event["seq"]
        if not server:
            item = Item(event, client, "", seq, seq, self.renamed(event_words.label(event)))
        elif server in self.servers:
            source, target = (client, server) if is_request else (server, client)
            place = seq if is_request else self.first_output(event)
            item = Item(event, source, target, place, place, self.renamed(text),
                        rank=-2 if is_request else -1)
        else:
            return None
        self.known[seq] = item
        return item

    def first_output(self, response: Event) -> int:
        """The outputs of one step have no order, so a response is drawn before the messages."""
        first: int = response["seq"]
        for event in reversed(self.run.events[:first - 1]):
            if (event.get("server"), event["t"]) != (response["server"], response["t"]) or (
                    event["kind"] not in ("sent", "saved", "applied")):
                break
            if event["kind"] == "sent":
                first = event["seq"]
        return first

    def is_notable(self, item: Item) -> bool:
        if item.event["kind"] == "sent":
            return (item.event["name"] not in ROUTINE and self.period.start.seq < item.start
                    and item.end <= self.period.end.seq)
        if item.event["kind"] == "partitioned":  # unless it is drawn as a wall
            after = Moment(item.start, item.event["t"])
            return not boundaries(self.server_lanes(), self.run.cuts(after))
        return item.event["kind"] in NOTABLE or (
            item.event["kind"] == "role_changed" and item.event["role"] != "follower")

    def chosen(self, line: Arguments, must_be_shown: bool = True) -> list[Item]:
        found: list[Item] = []
        for selector in line.selectors():
            items = [self.known[event["seq"]] for event in self.run.select(selector, self.period)
                     if event["seq"] in self.known]
            items = [item for item in items if item in self.items or not must_be_shown]
            if not items:
                raise NoMatch(f"{selector} matches nothing that this panel "
                              + ("shows" if must_be_shown else "has lanes for"))
            found += items
        return list(dict.fromkeys(found))

    def read_shown(self, line: Arguments) -> None:
        self.items = list(dict.fromkeys([*self.items, *self.chosen(line, must_be_shown=False)]))

    def read_hidden(self, line: Arguments) -> None:
        if not line.has_selector():
            self.hidden.update(line.choices(("roles", "terms", "partitions")))
            return
        hidden = self.chosen(line)
        self.items = [item for item in self.items if item not in hidden]

    def read_late(self, line: Arguments) -> None:
        for item in self.chosen(line):
            item.is_late = item.start < item.end

    def read_copy(self, line: Arguments) -> None:
        """The trace records only when a client's request arrives, and not when it was sent."""
        first, *others = self.chosen(line)
        if (len(others) != 1 or first.source in self.servers or first.start >= others[0].start
                or (first.source, first.text) != (others[0].source, others[0].text)):
            raise NoMatch("select a client's request, and then a later copy of it")
        others[0].start, others[0].is_late = first.start, True

    def read_crossing(self, line: Arguments) -> None:
        first, *others = self.chosen(line)
        if len(others) != 1 or (first.source, first.target) != (others[0].target, others[0].source):
            raise NoMatch("select two messages in opposite directions between the same servers")
        if max(first.start, others[0].start) > min(first.end, others[0].end):
            raise NoMatch("these messages are not in flight at the same time")
        self.crossings.append((first, others[0]))

    def read_lost(self, line: Arguments) -> None:
        for item in self.chosen(line):
            if not item.target or "msg" in item.event:
                raise NoMatch("only a client's request or response can be declared lost")
            item.fate = "lost"

    def read_step(self, line: Arguments) -> None:
        """What the server does between a client's request and the response."""
        items = self.chosen(line)
        color, text = line.color(""), line.text(required=True)
        for item in items:
            self.items.append(Item(item.event, item.event.get("server", ""), "", item.start,
                                   item.start, self.filled(text, item.event), rank=-1.5,
                                   mark=Mark(color) if color else None))

    def read_label(self, line: Arguments) -> None:
        items, text = self.chosen(line), line.text(required=True)
        for item in items:
            item.text = self.filled(text, item.event)

    def read_marked(self, line: Arguments) -> None:
        first, *others = self.chosen(line)
        first.mark = Mark(line.color(), self.filled(line.text(), first.event))
        for item in others:
            item.mark = Mark(first.mark.color)
