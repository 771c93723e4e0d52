"""Describes the events of a trace: as a label in a figure, and as words that select an event."""

from typing import Any

from replay import command_of

Event = dict[str, Any]

# The fields in braces are the event's own.
LABELS = {
    "joined": "joins", "timed_out": "times out", "voted": "votes for {candidate}",
    "truncated": "deletes entries from index {first}", "committed": "commits index {index}",
    "applied": "applies {command}", "change_abandoned": "aborts the change",
    "snapshot_taken": "takes a snapshot to index {index}", "saved": "saves",
    "snapshot_installed": "installs a snapshot to index {index}", "crashed": "crashes",
    "restarted": "restarts", "paused": "pauses", "resumed": "resumes",
    "clock_rate": "clock runs at {percent}%", "disk_changed": "disk: {how}",
    "link_cut": "link from {from} to {to} is cut", "link_mended": "link from {from} to {to} works",
    "partitioned": "partition: {groups}", "healed": "the network heals",
    "appended": "appends {entries}", "members_changed": "uses {configuration}",
    "invoked": "request {command}", "returned": "response {result}", "read_asked": "read {key}",
    "read_answered": "response {result}", "caption": "note: {text}",
    "expectation": "expected {text}", "violated": "violates {invariant}",
}
# What else a selector can match.
DETAILS = {
    "voted": " in term {term}", "appended": " at index {first}", "stopped": ": {why}",
    "applied": " at index {index}, result {result}", "restarted": " in term {term}",
    "invoked": ", operation {operation}", "returned": ", operation {operation}",
    "read_asked": " ({policy})", "AppendEntries": ", prev index {prev_index} term {prev_term}, "
    "commit {commit}", "heartbeat": ", commit {commit}", "AppendEntriesReply": ", match {match}",
    "InstallSnapshot": ", offset {offset}", "VerifyLeader": ", round {round}",
    "VerifyLeaderReply": ", round {round}",
}
MESSAGE_LABELS = {
    "RequestVote": "RequestVote, term {term}", "RequestVoteReply": "vote {verdict}",
    "RequestPreVote": "pre-vote request", "RequestPreVoteReply": "pre-vote {verdict}",
    "AppendEntries": "AppendEntries {entries}", "AppendEntriesReply": "{verdict}",
    "heartbeat reply": "{verdict}", "InstallSnapshot": "InstallSnapshot to index {index}",
    "InstallSnapshotReply": "chunk received", "ReadIndexReply": "read index {index}",
}


def entry_text(term: int, command: str) -> str:
    """Chapter 1's servers have no terms."""
    return f"{term}:{command}" if term else command


def client_of(event: Event) -> str:
    return str(event.get("client_name", f"client {event['client']}"))


def is_named_response(event: Event) -> bool:
    """Whether a server sent this to a client of the `request` statement, even as "unknown"."""
    return "client_name" in event and "server" in event


def is_retried_rejection(event: Event) -> bool:
    """A client of the `clients` statement retries after a rejection, so its operation goes on."""
    return event.get("outcome") == "refused" and "client_name" not in event


def fields(event: Event) -> dict[str, Any]:
    """The event's fields, and some derived ones, for use in a label."""
    found = {"result": "", **event, "time": f"{round(event['t'] / 1000, 1):g}"}
    if "entries" in event:
        found["entries"] = ", ".join(entry_text(entry["term"], command_of(entry))
                                     for entry in event["entries"])
    for name, prefix in (("prev", "prev"), ("last_log", "last"), ("conflict", "conflict")):
        if name in event:
            found |= {f"{prefix}_{part}": event[name][part] for part in ("index", "term")}
    if isinstance(event.get("snapshot"), dict):
        found["index"] = event["snapshot"]["last"]["index"]
    if "granted" in event:
        found["verdict"] = "granted" if event["granted"] else "denied"
    if "success" in event:
        found["verdict"] = "success" if event["success"] else "rejected"
    if "groups" in event:
        found["groups"] = " | ".join(map(" ".join, event["groups"]))
    match event["kind"]:
        case "members_changed":
            found["configuration"] = command_of(event)
        case "clock_rate":
            found["percent"] = f"{event['permille'] / 10:g}"
        case "read_answered":
            found["result"] = event.get("value", "rejected")
        case "returned" if event["outcome"] == "unknown" and not is_named_response(event):
            found["result"] = "unknown"
    return found


def label(event: Event) -> str:
    """A few words. A message must have the field `name` (see Run)."""
    if event["kind"] == "sent":
        return MESSAGE_LABELS.get(event["name"], event["name"]).format_map(fields(event))
    if is_retried_rejection(event):
        return str(event["result"])
    if event["kind"] == "stopped":
        return "fails to start" if event.get("at_start") else "stops"
    if event["kind"] != "role_changed":
        return LABELS[event["kind"]].format_map(fields(event))
    if not event["term"]:
        return "becomes primary" if event["role"] == "leader" else "is a backup"
    return f"{event['role']}, term {event['term']}"


def message_words(sent: Event) -> str:
    values = fields(sent)
    content = values.get("verdict", values.get("entries", ""))
    return (f"{sent['name']} {content}".strip() + f", term {sent['term']}"
            + DETAILS.get(sent["name"], "").format_map(values)
            + (", duplicate" if "copy_of" in sent else ""))


def words(event: Event, sent: Event | None) -> str:
    """`sent` is the sending of the message that the event is about, if any."""
    if sent is event:
        return f"{event['from']}->{event['to']} {message_words(event)}"
    if sent:
        fate = "" if event["kind"] == "delivered" else f" ({event['kind']})"
        return f"{sent['to']}<-{sent['from']} {message_words(sent)}{fate}"
    actor = [client_of(event)] if "client" in event else []
    actor = [event["server"], *actor] if "server" in event else actor
    retry = f", retry at {event['again']}" if "again" in event else ""
    return (" ".join([*actor, label(event)])
            + DETAILS.get(event["kind"], "").format_map(fields(event)) + retry)
