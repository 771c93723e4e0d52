"""Arranges the messages and events of a space-time diagram in rows."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from pictures.message_selection import Item


@dataclass
class Row:
    """An event, or the departure of a message, its arrival, or both."""

    item: Item
    seq: int
    departs: bool = True
    arrives: bool = True
    crosses: Item | None = None  # a message in the other direction, which shares the row

    def visits(self) -> Iterator[tuple[str, int]]:
        """The lanes that it touches, each with the number of the event there."""
        if self.departs:
            yield self.item.source, self.item.start
        if self.arrives and self.item.target and self.item.fate != "lost":
            yield self.item.target, self.item.end


def in_order(rows: Sequence[Row]) -> list[Row]:
    return sorted(rows, key=lambda row: (row.seq, row.item.rank))


def keeps_order(row: Row, others: Sequence[Row]) -> bool:
    """Whether each lane of the row has its events in the order of the run. Messages that a server
    sends together have no order, and an event without a lane is on all of them."""
    def are_sent_together(lane: str, other: Item) -> bool:
        return (lane == row.item.source == other.source and "msg" in other.event
                and other.event["t"] == row.item.event["t"])

    return all((seq < other_seq) == ((row.seq, row.item.rank) < (other.seq, other.item.rank))
               for lane, seq in row.visits() for other in others
               for other_lane, other_seq in other.visits()
               if other_lane in (lane, "") and seq != other_seq
               and not are_sent_together(lane, other.item))


def arranged(items: Sequence[Item], crossings: Sequence[tuple[Item, Item]]) -> list[Row]:
    """A message starts with two rows. They become one, at its arrival or else at its departure,
    if that changes the order on no lane. A lost message has no arrival to wait for."""
    rows = {item: [Row(item, item.start)] if item.start == item.end else
            [Row(item, item.start, arrives=False), Row(item, item.end, departs=False)]
            for item in items if not any(item in pair for pair in crossings)}

    def join(item: Item, seq: int) -> None:
        others = [row for other, own in rows.items() if other is not item for row in own]
        if len(rows[item]) == 2 and not item.is_late and keeps_order(Row(item, seq), others):
            rows[item] = [Row(item, seq)]

    by_departure = sorted(rows, key=lambda item: item.start)
    for item in reversed(by_departure):
        join(item, item.start if item.fate == "lost" else item.end)
    for item in by_departure:
        join(item, item.start)
    return in_order([*(row for own in rows.values() for row in own),
                     *(Row(first, min(first.end, second.end), crosses=second)
                       for first, second in crossings)])
