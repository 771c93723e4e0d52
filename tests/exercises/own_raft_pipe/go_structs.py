"""The Python solution, with its replies encoded as Go would encode one struct for each object.

Usage: go_structs.py unchanged|zeros|omitempty [FILE]. FILE receives each input and its reply.
"""

import contextlib
import importlib
import json
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "python"))
raft = importlib.import_module("raft")

# A struct is a dict of zero values, and a slice of structs is a list of one.
CONFIGURATION = {"voters": None, "oldVoters": None}
ENTRY = {"term": 0, "command": "", "configuration": CONFIGURATION}
MESSAGE = {
    "type": "", "from": 0, "to": 0, "term": 0, "lastLogIndex": 0, "lastLogTerm": 0,
    "transfer": False, "voteGranted": False, "prevLogIndex": 0, "prevLogTerm": 0,
    "entries": [ENTRY], "leaderCommit": 0, "success": False, "matchIndex": 0, "conflictIndex": 0,
    "conflictTerm": 0, "round": 0,
    "snapshot": {"lastIncludedIndex": 0, "lastIncludedTerm": 0, "configuration": CONFIGURATION},
}
REPLY = {
    "features": None, "messages": [MESSAGE], "wakeAt": 0, "answer": "", "cachedResult": "",
    "state": {"role": "", "currentTerm": 0, "votedFor": 0, "leader": 0, "votes": None,
              "commitIndex": 0, "lastLogIndex": 0, "lastLogTerm": 0, "catchingUp": None},
    "save": {"currentTerm": 0, "votedFor": 0, "log": {"from": 0, "entries": [ENTRY]},
             "snapshot": False},
    "reads": [{"id": 0, "readIndex": 0}],
}


def marshal(value, zero, omitempty):
    if isinstance(zero, list):
        return [marshal(item, zero[0], omitempty) for item in value] if value else None
    if not isinstance(zero, dict):
        return value or zero
    fields = {name: marshal((value or {}).get(name), zero[name], omitempty) for name in zero}
    # Go never omits a struct.
    return {name: field for name, field in fields.items() if field or field == {} or not omitempty}


def serve(encoding, record):
    servers = {}
    for line in sys.stdin:
        event = json.loads(line)
        server = event.get("server")
        if event["type"] == "start":
            servers[server] = raft.Server(event)
        reply = servers[server].step(event) if server else {"features": raft.FEATURES}
        if encoding != "unchanged":
            reply = marshal(reply, REPLY, encoding == "omitempty")
        text = json.dumps(reply)
        if record:
            print(line + text, file=record, flush=True)
        print(text, flush=True)


if __name__ == "__main__":
    with contextlib.ExitStack() as stack:
        files = [stack.enter_context(open(name, "w", encoding="utf-8")) for name in sys.argv[2:]]
        serve(sys.argv[1], files[0] if files else None)
