"""One frame of a guided run: a log panel with the step's messages, timers and clients."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from pictures import frame_clients, frame_messages, recording, symbols
from pictures.canvas import DASHED, LEFT, LINE, term_color
from pictures.form import Mark
from pictures.frame_messages import Message
from pictures.geometry import Box
from pictures.log_panel import GAP, HEADER, MIN_CELL, Grid, LogPanel
from pictures.run import Moment, Period, boundaries, role_of
from pictures.text_width import widest, width_of, wrap
from replay import Server

MIN_WIDTH, MIN_HEIGHT, MIN_ROW, RADIUS = 600, 246, 62, 22
STATUS = width_of("candidate") + GAP
TIMER = 130  # the width of the longest timeout


@dataclass
class Layout:
    """What all frames of a run share, so that nothing moves between steps."""

    left: float
    heights: dict[str, float]
    longest_timeout: int

    @classmethod
    def of(cls, frames: Sequence["Frame"]) -> "Layout":
        names = dict.fromkeys(name for frame in frames for name in frame.order)
        messages = [message for frame in frames for message in frame.messages]
        row = max(MIN_ROW, MIN_HEIGHT // len(names))
        heights = {name: max(row, *(frame.label_height(name) + 4 for frame in frames))
                   for name in names}
        timeouts = [timer.timeout for frame in frames for timer in frame.timers.values()]
        return cls(max(LEFT, frame_messages.width_needed(messages)), heights,
                   max(timeouts, default=1))

    @property
    def bottom(self) -> float:
        return HEADER + sum(self.heights.values())

    def band(self, name: str) -> tuple[float, float]:
        names = list(self.heights)
        top = HEADER + sum(self.heights[other] for other in names[:names.index(name)])
        return top, top + self.heights[name]

    def middle(self, name: str) -> float:
        return sum(self.band(name)) / 2


class Frame(LogPanel):
    def read(self) -> None:
        self.order = self.servers  # including those that have not joined yet
        super().read()
        self.requests = self.latest_requests()
        self.timers: dict[str, recording.Timer] = {}
        self.shows_timers = self.panel.has("timers")
        self.shows_votes = self.panel.has("votes")
        if self.shows_timers and self.run.recording:
            self.timers = {server.name: recording.timer_at(self.run, server.name, self.period.end)
                           for server in self.rows if server.up and server.role != "leader"}

    def follow(self, previous: "Frame | None") -> None:
        """Reads the statements about what has happened since the previous frame."""
        self.step = self.period
        end = self.period.end
        if previous and previous.run is self.run and previous.period.end.seq <= end.seq:
            self.step = Period(previous.period.end, end)
        self.earlier_requests = previous.requests if previous else []
        self.messages: list[Message] = []
        self.panel.each("send", lambda line: self.messages.extend(
            frame_messages.read_messages(self, self.step, line)))
        self.panel.each("client", lambda line: self.messages.extend(
            frame_messages.read_exchange(self, self.step, line)))
        self.phases = [self.run.state(Moment(min(each.arrival for each in wave) - 1, 0))
                       for wave in frame_messages.waves(self.messages)]

    def phase_of(self, server: Server, part: Callable[[Server], object]) -> int:
        """How many waves of messages arrive before this part of the server looks as it does now."""
        final = part(self.run.state(self.period.end)[server.name])
        return next((phase for phase, state in enumerate(self.phases)
                     if part(state[server.name]) == final), len(self.phases))

    def role(self, server: Server) -> str:
        """A follower is "removed" once the latest committed configuration has dropped it."""
        furthest = max(self.rows, key=lambda each: each.committed)
        voters = self.run.voters(furthest.log[:furthest.committed])
        role = role_of(server, self.run.has_terms)
        was_voter = any(server.name in self.run.voters(furthest.log[:index])
                        for index in range(furthest.committed))
        return "removed" if role == "follower" and was_voter and server.name not in voters else role

    def describe(self) -> list[str]:
        timers = (f"{name} times out in {each.remaining} ms" for name, each in self.timers.items())
        return [*(message.describe() for message in self.messages), *timers, *super().describe()]

    # ---- Layout

    def place(self, layout: Layout, grid: Grid) -> None:
        self.layout, self.grid, self.left = layout, grid, layout.left

    def label_height(self, name: str) -> float:
        return sum(message.height for message in self.messages if message.row == name)

    def edge(self, index: int) -> float:
        return self.left + 2 * RADIUS + 10 + STATUS + sum(
            width for other, width in self.grid.cells.items() if other < index)

    def election_left(self) -> float:
        return self.annotation_left() - GAP / 2

    def row_end(self, server: Server) -> float:
        if server.name in self.timers:
            return self.election_left() + TIMER + width_of(" 000 ms")
        if self.shows_votes and server.voted_for and server.up:
            return self.election_left() + width_of("voted for itself")
        if self.columns:
            return self.annotation_left() - GAP
        return self.edge(min(len(server.log) + 1, self.indexes.stop))

    def width_needed(self) -> float:
        return max(MIN_WIDTH, *(self.row_end(server) + 6 for server in self.rows),
                   frame_clients.width_needed(self.requests))

    # ---- Drawing

    def draw(self, top: float) -> float:
        """Draws the servers and the annotations, and returns their bottom."""
        self.right = self.canvas.width - 2
        self.draw_header(top + HEADER / 2)
        if self.shows_timers:
            self.canvas.text(LEFT, HEADER / 2, f"time: {self.period.end.time // 1000} ms", "soft")
        self.draw_partitions()
        middles = {name: self.layout.middle(name) for name in self.servers}
        for server in self.rows:
            self.draw_row(server, middles[server.name])
        with self.canvas.group(part="marks", phase=len(self.phases)):
            self.draw_rings(middles)
            y = self.draw_pointers(self.layout.bottom)
            for mark in [*self.draw_besides(), *self.notes, Mark("ink", self.title)]:
                y = self.canvas.paragraph(self.right, y, mark.text, self.right - LEFT, mark.color,
                                          "end", bold=True)
        return y

    def draw_clients_and_messages(self, top: float, slots: int) -> None:
        cards = frame_clients.draw(self.canvas, self.requests, self.earlier_requests, top, slots,
                                   len(self.phases))
        middles = {name: self.layout.middle(name) for name in self.servers}
        frame_messages.draw(self.canvas, self.messages, middles, self.left - 1, cards)

    def draw_partitions(self) -> None:
        for position in boundaries(self.servers, self.run.cuts(self.period.end)):
            y = self.layout.band(self.servers[position])[0]
            self.canvas.line([(0, y), (self.right, y)], "bad", 2.5, DASHED)
            self.legend.add_line("network partition", "bad")

    def draw_server(self, server: Server, y: float) -> None:
        role, x = self.role(server), self.left + RADIUS
        is_gone = role in ("down", "removed")
        color = "soft" if is_gone else term_color(server.term)
        lines = [role] if is_gone or "roles" not in self.hidden else ["server"]
        if server.term and not is_gone and "terms" not in self.hidden:
            lines.append(f"term {server.term}")
        phase = self.phase_of(server, lambda each: (each.role, each.term, each.up))
        with self.canvas.group(part=server.name, phase=phase):
            symbols.server(self.canvas, x, y, server.name, "down" if is_gone else role, color,
                           RADIUS)
            if is_gone:
                symbols.cross(self.canvas, x + 18, y - 19)
            for row, line in enumerate(lines):
                self.canvas.text(x + RADIUS + 8, y + 22 * row - 11 * (len(lines) - 1), line,
                                 "bad" if is_gone else color, bold=line == "leader" or is_gone)
        with self.canvas.group(part=f"{server.name} election", phase=len(self.phases)):
            self.draw_election(server, y)

    def draw_election(self, server: Server, y: float) -> None:
        x, timer = self.election_left(), self.timers.get(server.name)
        if self.shows_votes and server.voted_for and server.up:
            candidate = "itself" if server.voted_for == server.name else server.voted_for
            self.canvas.text(x, y + 12 * bool(timer), f"voted for {candidate}")
            y -= 11
        if timer:
            scale = TIMER / self.layout.longest_timeout
            color = "bad" if timer.remaining < timer.timeout / 10 else "soft"
            self.canvas.rect(Box(x, y - 6, x + timer.timeout * scale, y + 6), "bg", color, 1.5)
            self.canvas.rect(Box(x, y - 6, x + timer.remaining * scale, y + 6), color)
            self.canvas.text(x + TIMER + 6, y, f"{timer.remaining} ms", color)
            self.legend.add("time left on timer", lambda x, y: self.canvas.rect(
                Box(x - 14, y - 4, x + 14, y + 4), "soft"))

    def draw_entry(self, server: Server, index: int, y: float) -> None:
        before = self.run.state(self.step.start)[server.name]
        is_new = server.log[index - 1] not in before.log
        phase = self.phase_of(server, lambda each: server.log[index - 1] in each.log if is_new
                              else each.committed)
        is_gone = self.role(server) in ("down", "removed")
        with self.canvas.group(part=f"{server.name} {index}", phase=phase):
            symbols.entry(self.canvas, self.edge(index), y, self.grid.cells[index],
                          self.cell(server, index), 0 if is_gone else server.log[index - 1][0],
                          index <= server.committed, margin=4)
        if index <= server.committed and "commits" not in self.hidden:
            self.legend.add_box("filled: marked as committed", "t1", "t1")

    def draw_pointers(self, top: float) -> float:
        """A frame ends with its logs, so the labels go to the left."""
        bottom = top
        for index, mark in sorted(self.pointers, key=lambda pointer: pointer[0]):
            x, y = self.edge(index) + self.grid.cells.get(index, MIN_CELL) / 2, bottom + LINE / 2
            self.canvas.arrow([(x - 10, y), (x, y), (x, top - 12)], mark.color)
            self.canvas.text(x - 16, y, mark.text, mark.color, "end", bold=True)
            bottom += LINE
        return bottom

    def draw_besides(self) -> list[Mark]:
        """Returns the annotations that do not fit beside their rows."""
        left_over = []
        for names, mark in self.besides:
            x = max(self.row_end(server) for server in self.rows if server.name in names) + 8
            top, bottom = self.layout.band(names[0])[0], self.layout.band(names[-1])[1]
            lines = wrap(mark.text, self.right - x, bold=True)
            if widest(lines, bold=True) > self.right - x or len(lines) > 2:
                left_over.append(Mark(mark.color, f"{', '.join(names)}: {mark.text}"))
            else:
                self.canvas.paragraph(x, (top + bottom - len(lines) * LINE) / 2, mark.text,
                                      self.right - x, mark.color, bold=True)
        return left_over
