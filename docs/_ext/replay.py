"""The servers of a recorded run at one of its moments, as an onlooker sees them.

    servers = after(trace, 152)     # a trace of JSON Lines; the servers after so many events
    number_of("S1 leads term 8", trace)
"""

import json
import re
from dataclasses import dataclass, field


@dataclass
class Server:
    name: str
    role: str = "follower"
    term: int = 0
    up: bool = True
    log: list = field(default_factory=list)  # pairs: term, command
    committed: int = 0  # up to here it knows that all is committed
    table: dict = field(default_factory=dict)  # what its state machine holds
    paused: bool = False
    voted_for: str = ""
    log_start: int = 0  # the entries up to here are discarded, although `log` still lists them
    applied: int = 0
    disk: list = field(default_factory=list)  # the log as it was last saved

    @property
    def says(self):
        return self.role if self.up else "stopped"


def after(trace, events):
    """The servers after so many events, in their order."""
    header, *told = (json.loads(line) for line in trace.splitlines())
    return replayed(header["servers"], told[:events])


def replayed(names, events):
    servers = {name: Server(name) for name in names}
    results = {}  # by index, for rebuilding the state in a snapshot
    for event in events:
        if event["kind"] == "applied":
            results[event["index"]] = event
        if event.get("server") in servers:
            happens(servers[event["server"]], event, results)
    return list(servers.values())


def happens(server, event, results):
    match event["kind"]:
        case "joined":  # it may replace a member that had the same server ID
            vars(server).update(vars(Server(server.name)))
        case "role_changed":
            server.voted_for = server.voted_for if event["term"] == server.term else ""
            server.role, server.term = event["role"], event["term"]
        case "voted":
            server.voted_for, server.term = event["candidate"], event["term"]
        case "crashed" | "stopped":
            server.up = False
        case "paused" | "resumed":
            server.paused = event["kind"] == "paused"
        case "restarted":
            server.up, server.paused, server.role = True, False, "follower"
            server.term, server.voted_for = event["term"], event.get("voted_for", "")
            server.log = (server.disk + server.log[len(server.disk):])[:event["last_index"]]
            server.log_start = event.get("log_start", 0)
            load_snapshot(server, event.get("snapshot", 0), results)
        case "saved" if "log_from" in event:
            kept = min(event["log_from"] - 1, len(server.disk))
            server.disk[kept:] = server.log[kept:event.get("log_to")]
        case "truncated":
            del server.log[event["first"] - 1:]
        case "appended":
            server.log[event["first"] - 1:] = [(entry["term"], command_of(entry))
                                               for entry in event["entries"]]
        case "committed":
            server.committed = event["index"]
        case "applied":
            server.committed = max(server.committed, event["index"])
            apply(server, event)
        case "snapshot_taken":
            server.log_start = event["log_start"]
        case "snapshot_installed":
            last = event["snapshot"]["last"]
            server.log, server.log_start = [(last["term"], "-")] * last["index"], last["index"]
            server.disk = list(server.log)
            load_snapshot(server, last["index"], results)


def command_of(entry):
    """A configuration is written as in a scenario: {NEW | OLD + LEARNERS}."""
    if "voters" not in entry:
        return entry.get("command", "-")
    words = list(entry["voters"])
    for sign, field in (("|", "outgoing"), ("+", "learners")):
        if entry.get(field):
            words += [sign, *entry[field]]
    return "{" + " ".join(words) + "}"


def load_snapshot(server, index, results):
    server.table = {}
    for covered in sorted(results.keys() & range(index + 1)):
        apply(server, results[covered])
    server.committed = server.applied = index


def apply(server, event):
    """The trace has no store, so its values are inferred from commands and their results."""
    server.applied = event["index"]
    match re.sub(r"^\d+#\d+ ", "", event["command"]).split(), event.get("result", ""):
        case [assignment], _ if "=" in assignment:
            key, _, value = assignment.partition("=")
            server.table[key] = value
        case ["put" | "book", key, value] | ["cas", key, _, value], "ok":
            server.table[key] = value
        case ["add", key, _], total if total.lstrip("-").isdigit():
            server.table[key] = total


LEADS = re.compile(r"(\w+) leads term (\d+)")


def number_of(moment, trace):
    """How many events there are up to this moment: a caption, of which a few words are enough, or
    an election as in `S1 leads term 8`."""
    won = LEADS.fullmatch(moment)
    for event in map(json.loads, trace.splitlines()[1:]):
        if won and (event.get("role"), event.get("server"), event.get("term")) == (
                "leader", won[1], int(won[2])):
            return event["seq"]
        if not won and moment in event.get("text", ""):
            return event["seq"]
    raise KeyError(f"the run has no moment '{moment}'")
