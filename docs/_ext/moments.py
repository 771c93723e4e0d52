"""Moments of a recorded run as authors name them: a time at which something happens, such as 62ms,
or words with which the run tells it, such as "S2 votes for S1". Something in that moment is named
as a server (S2), an entry of its log (S2 #3), or the last message sent on a link (S1->S2).

Several steps can share a time, and the next scene's note has that time too. So a time stands for
one step: that of the named server, and if possible one that changes its state.
"""

import json
import re
from functools import lru_cache
from typing import Any

from figures import run_in

TIME = re.compile(r"(\d+(?:\.\d)?) ?ms")
COMMENTARY = {"caption", "expectation", "violated"}
TRAFFIC = {"sent", "delivered", "lost"}

Event = dict[str, Any]


class NoSuchMoment(Exception):
    """The message says what there is instead."""


@lru_cache(maxsize=4)  # A chapter names many moments of one run in a row.
def parsed(page):
    """The events of the run, and the lines of its transcript."""
    run = run_in(page)
    events = [json.loads(line) for line in run["trace"].splitlines()[1:] if line]
    return events, run["told"].splitlines()


def event_at(named, page, thing=None):
    """The number of the event that ends the step at that time, or of the first one told with these
    words. `page` is the player's page of the run, and `thing` is what the link selects."""
    events, told = parsed(page)
    time = TIME.fullmatch(named)
    servers = re.findall(r"S\d+", thing or "")
    return at_time(time[1], events, servers) if time else told_as(named, told, events)


def selected(named, page, number):
    """What an address (code/web/drawing/moment.js) calls this thing, which is there after so many
    events."""
    events = parsed(page)[0][:number]
    form = re.fullmatch(r"(S\d+)(?:->(S\d+)| #(\d+))?", named)
    if not form:
        raise NoSuchMoment(f"'{named}' is no server (S2), entry (S2 #3) or message (S1->S2)")
    server, to, index = form.groups()
    own = [event for event in events if server in (event.get("server"), event.get("from"))]
    sent = [event["msg"] for event in own if event.get("kind") == "sent" and event["to"] == to]
    if not own or to and not sent or index and not 0 < int(index) <= last_index(own):
        raise NoSuchMoment(f"there is no {named} at that moment")
    return f"m{sent[-1]}" if to else f"{server}.{index}" if index else server


def last_index(events):
    for event in reversed(events):
        if event.get("kind") in ("appended", "truncated"):
            return event["first"] - 1 + len(event["entries"] if event["kind"] == "appended" else ())
        if event.get("kind") == "restarted":
            return event["last_index"]
    return 0


def steps_of(events: list[Event]) -> list[list[Event]]:
    """Groups the events by step. A violation belongs to the step that caused it."""
    steps: list[list[Event]] = []
    for event in events:
        kind = event.get("kind")
        if not steps or kind != "violated" and (event.get("opens") or kind in COMMENTARY):
            steps.append([])
        steps[-1].append(event)
    return steps


def relevance(step: list[Event], servers: list[str]) -> tuple[bool, ...]:
    kinds = {event.get("kind") for event in step}
    return (bool(kinds - COMMENTARY), step[0].get("server") in servers, kinds != {"lost"},
            not all(event.get("quiet") for event in step), bool(kinds - TRAFFIC))


def at_time(time, events, servers):
    unit = 100 if "." in time else 1000  # microseconds
    wanted = round(float(time) * 1000) // unit
    found = steps_of([event for event in events if event["t"] // unit == wanted])
    if found:
        return max(reversed(found), key=lambda step: relevance(step, servers))[-1]["seq"]
    nearest = min((event["t"] for event in events), key=lambda t: abs(t - wanted * unit))
    raise NoSuchMoment(f"nothing happens at {time} ms; the nearest is {nearest // 100 / 10} ms")


def told_as(words, told, events):
    for event, line in zip(events, told):
        if words in line[11:] or words in event.get("text", ""):
            return event["seq"]
    raise NoSuchMoment(f'nothing in the run is told as "{words}" '
                       "(raft run FILE --trace x.txt shows its words)")
