"""A Raft that only elects leaders. The transcript on the protocol's page is a run of it."""

import json
import sys


class Server:
    def __init__(self, start):
        self.id, self.seed, self.settings = start["server"], start["seed"], start["settings"]
        self.peers = [voter for voter in start["voters"] if voter != self.id]
        self.state = {"role": "follower", "currentTerm": start["saved"]["currentTerm"],
                      "votedFor": start["saved"]["votedFor"]}
        self.reply = {}

    def handle(self, line):
        self.reply = {}
        kind, now, leads = line["type"], line["now"], self.state["role"] == "leader"
        if kind == "start":
            self.update(**self.state)
            self.reply.pop("save")
            self.reset_timer(now)
        elif kind == "message":
            self.receive(line["message"], now)
        elif kind in ("wake", "heartbeatTimeout") and leads:
            self.send_heartbeats(now)
        elif kind in ("wake", "electionTimeout") and not leads:
            self.update(role="candidate", currentTerm=self.state["currentTerm"] + 1,
                        votedFor=self.id, leader=None, votes=[self.id])
            for peer in self.peers:
                self.send("RequestVote", peer, lastLogIndex=0, lastLogTerm=0)
            self.reset_timer(now)
            self.count_votes(now)
        return self.reply

    def update(self, **changes):
        self.state.update(changes)
        self.reply.setdefault("state", {}).update(changes)
        if "votedFor" in changes:
            self.reply["save"] = {key: self.state[key] for key in ("currentTerm", "votedFor")}

    def send(self, kind, to, **fields):
        message = {"type": kind, "to": to, "term": self.state["currentTerm"], **fields}
        self.reply.setdefault("messages", []).append(message)

    def reset_timer(self, now):
        self.seed = (self.seed or 1) * 48271 % 2147483647
        low, high = self.settings["electionTimeoutMin"], self.settings["electionTimeoutMax"]
        self.reply["wakeAt"] = now + low + self.seed % (high - low + 1)

    def send_heartbeats(self, now):
        for peer in self.peers:
            self.send("AppendEntries", peer, prevLogIndex=0, prevLogTerm=0, entries=[],
                      leaderCommit=0)
        self.reply["wakeAt"] = now + self.settings["heartbeatInterval"]

    def count_votes(self, now):
        if 2 * len(self.state["votes"]) > len(self.peers) + 1:
            self.update(role="leader", leader=self.id)
            self.send_heartbeats(now)

    def receive(self, message, now):
        kind, sender = message["type"], message["from"]
        if message["term"] > self.state["currentTerm"]:
            if self.state["role"] == "leader":
                self.reset_timer(now)
            self.update(role="follower", currentTerm=message["term"], votedFor=None, leader=None)
        current = message["term"] == self.state["currentTerm"]
        if kind == "RequestVote":
            grant = current and self.state["votedFor"] in (None, sender)
            if grant:
                self.update(votedFor=sender)
                self.reset_timer(now)
            self.send("RequestVoteReply", sender, voteGranted=grant)
        elif kind == "AppendEntries":
            if current:
                self.update(role="follower", leader=sender)
                self.reset_timer(now)
            self.send("AppendEntriesReply", sender, success=current, matchIndex=0)
        elif (kind == "RequestVoteReply" and current and message["voteGranted"]
              and self.state["role"] == "candidate"):
            self.update(votes=sorted({*self.state["votes"], sender}))
            self.count_votes(now)


def serve(tamper=lambda line, reply: reply):
    """`tamper` returns what to write instead of a reply: an object, or the text of the line."""
    servers = {}
    for text in sys.stdin:
        line = json.loads(text)
        if line["type"] == "start":
            servers[line["server"]] = Server(line)
        reply = tamper(line, servers[line["server"]].handle(line) if "server" in line else {})
        print(reply if isinstance(reply, str) else json.dumps(reply, separators=(",", ":")),
              flush=True)


if __name__ == "__main__":
    serve()
