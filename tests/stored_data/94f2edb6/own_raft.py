"""A Raft in Python that passes all 24 levels of own-raft.

It follows the plain Raft of chapter 10 (code/plain/availability/raft.h), with pipelining and
without leadership transfer. exercises/own-raft/protocol.md describes the inputs and replies.
"""

import json
import random
import sys
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]
FEATURES = ["snapshots", "sessions", "reads", "preVote"]


@dataclass(frozen=True)
class Configuration:
    """The servers that vote. During joint consensus there are two sets, and both must agree."""

    voters: frozenset[int]
    old_voters: frozenset[int] = frozenset()

    @staticmethod
    def from_json(value: Json) -> "Configuration":
        return Configuration(frozenset(value["voters"]), frozenset(value["oldVoters"]))

    def to_json(self) -> Json:
        return {"voters": sorted(self.voters), "oldVoters": sorted(self.old_voters)}

    def includes(self, server: int) -> bool:
        return server in self.voters or server in self.old_voters


class Log:
    """The entries after `start`. The snapshot replaces the others, and entries[0] keeps the last
    one's term."""

    def __init__(self, start: int, term: int, configuration: Configuration) -> None:
        self.start = start
        self.entries: list[Json] = [{"term": term}]
        self.configurations = [(start, configuration)]  # with their indexes, oldest first
        self.unsaved_from: int | None = None

    @staticmethod
    def after(snapshot: Json) -> "Log":
        return Log(snapshot["lastIncludedIndex"], snapshot["lastIncludedTerm"],
                   Configuration.from_json(snapshot["configuration"]))

    def last_index(self) -> int:
        return self.start + len(self.entries) - 1

    def last_term(self) -> int:
        return self.term(self.last_index())

    def term(self, index: int) -> int:
        term: int = self.entries[index - self.start]["term"]
        return term

    def contains(self, index: int, term: int) -> bool:
        return self.start <= index <= self.last_index() and self.term(index) == term

    def between(self, first: int, last: int) -> list[Json]:
        return self.entries[first - self.start:last - self.start + 1]

    def append(self, entry: Json) -> None:
        self.entries.append(entry)
        if "configuration" in entry:
            members = Configuration.from_json(entry["configuration"])
            self.configurations.append((self.last_index(), members))
        self.mark_unsaved(self.last_index())

    def truncate(self, first: int) -> None:
        del self.entries[first - self.start:]
        while self.configurations[-1][0] >= first:
            self.configurations.pop()
        self.mark_unsaved(first)

    def mark_unsaved(self, index: int) -> None:
        self.unsaved_from = min(index, self.unsaved_from or index)


@dataclass
class PendingChange:
    """A membership change that waits for its new servers to catch up."""

    voters: frozenset[int]
    target: int  # they have caught up when they have this entry
    deadline: int  # when the leader gives up


class Server:
    def __init__(self, start: Json) -> None:
        self.id: int = start["server"]
        self.settings: dict[str, int] = start["settings"]
        self.random = random.Random(start["seed"])
        self.now = 0
        self.reply: Json = {}
        self.reported: Json = {}  # the state as the grader last saw it

        # Persistent state
        saved = start["saved"]
        self.current_term: int = saved["currentTerm"]
        self.voted_for: int | None = saved["votedFor"]
        self.snapshot: Json | None = saved["snapshot"]
        initial = Configuration(frozenset(start["voters"]))
        self.log = Log.after(self.snapshot) if self.snapshot else Log(0, 0, initial)
        for entry in saved["log"]:
            self.log.append(entry)
        self.log.unsaved_from = None
        self.saved_term_and_vote = (self.current_term, self.voted_for)

        # Volatile state
        self.role = "follower"
        self.leader: int | None = None  # of the current term, if known
        self.leader_seen_at = 0
        self.votes: set[int] = set()
        self.pre_votes: set[int] | None = None  # on a follower that runs a pre-vote
        self.commit_index = self.log.start
        self.sessions: dict[int, tuple[int, str]] = {}  # the latest command's number and result

        # Volatile state on the leader
        self.next_index: dict[int, int] = {}  # a guess: the next entry to send
        self.match_index: dict[int, int] = {}  # a fact: the highest entry known to be replicated
        self.pending_change: PendingChange | None = None
        self.round = 0  # the latest round of VerifyLeader requests
        self.confirmed_round: dict[int, int] = {}
        self.pending_reads: list[tuple[int, int]] = []  # each read's ID and round
        self.responded: set[int] = set()  # the followers that replied since the last check

        self.election_deadline = self.heartbeat_deadline = self.quorum_deadline = 0
        self.reset_election_timer()

    # ---- One step

    def step(self, event: Json) -> Json:
        self.now, self.reply = event["now"], {}
        match event["type"]:
            case "message":
                self.receive(event["message"])
            case "wake":
                self.check_timers()
            case "electionTimeout" if self.role != "leader":
                self.start_election()
            case "heartbeatTimeout" if self.role == "leader":
                self.send_heartbeats()
            case "propose":
                self.reply["answer"] = self.propose(event["commands"])
            case "reconfigure":
                self.reply["answer"] = self.change_voters(frozenset(event["voters"]))
            case "snapshot":
                self.compact(event["snapshot"])
            case "read":
                self.start_read(event["id"])
            case "apply":
                return self.apply(event["session"], event["number"], event["result"])
        self.answer_reads()
        self.persist()
        self.report_state()
        self.reply["wakeAt"] = self.next_deadline()
        return self.reply

    def save(self, **fields: object) -> None:
        self.reply.setdefault("save", {}).update(fields)

    def persist(self) -> None:
        """The grader saves these changes before it sends the step's messages."""
        if self.saved_term_and_vote != (self.current_term, self.voted_for):
            self.saved_term_and_vote = (self.current_term, self.voted_for)
            self.save(currentTerm=self.current_term, votedFor=self.voted_for)
        if first := self.log.unsaved_from:
            self.save(log={"from": first, "entries": self.log.between(first, self.last_index())})
            self.log.unsaved_from = None

    def report_state(self) -> None:
        change = self.pending_change
        state = {
            "role": self.role,
            "currentTerm": self.current_term,
            "votedFor": self.voted_for,
            "leader": self.leader,
            "votes": sorted(self.votes),
            "commitIndex": self.commit_index,
            "lastLogIndex": self.last_index(),
            "lastLogTerm": self.log.last_term(),
            "catchingUp": sorted(change.voters - self.configuration().voters) if change else [],
        }
        if state != self.reported:
            self.reply["state"] = self.reported = state

    # ---- Time

    def check_timers(self) -> None:
        if self.pending_change and self.now >= self.pending_change.deadline:
            self.pending_change = None
        if self.role == "leader":
            if self.now >= self.heartbeat_deadline:
                self.send_heartbeats()
            if self.now >= self.quorum_deadline:
                self.check_quorum()
        elif self.now >= self.election_deadline:
            if self.current_term > 0:
                self.start_pre_vote()
            else:
                self.start_election()

    def next_deadline(self) -> int:
        if self.role != "leader":
            return self.election_deadline
        deadline = min(self.heartbeat_deadline, self.quorum_deadline)
        return min(deadline, self.pending_change.deadline) if self.pending_change else deadline

    def reset_election_timer(self) -> None:
        """The timeout is random, so that two servers rarely start an election together."""
        self.election_deadline = self.now + self.random.randint(
            self.settings["electionTimeoutMin"], self.settings["electionTimeoutMax"])

    # ---- Sending and receiving

    def send(self, to: int, kind: str, **fields: object) -> None:
        message = {"type": kind, "to": to, "term": self.current_term, **fields}
        self.reply.setdefault("messages", []).append(message)

    def receive(self, message: Json) -> None:
        if message["term"] > self.current_term:
            self.current_term = message["term"]
            self.voted_for = None
            self.become_follower()
        if message["term"] < self.current_term:
            return self.reject_stale(message)

        sender = message["from"]
        match message["type"]:
            case "AppendEntries":
                self.handle_append_entries(sender, message)
            case "AppendEntriesReply":
                self.handle_append_entries_reply(sender, message)
            case "RequestVote":
                self.handle_request_vote(sender, message)
            case "RequestVoteReply":
                self.handle_request_vote_reply(sender, message)
            case "InstallSnapshot":
                self.handle_install_snapshot(sender, message["snapshot"])
            case "VerifyLeader":
                self.send(sender, "VerifyLeaderReply", round=message["round"])
            case "VerifyLeaderReply":
                latest = max(self.confirmed_round.get(sender, 0), message["round"])
                self.confirmed_round[sender] = latest
            case "RequestPreVote":
                self.handle_request_pre_vote(sender, message)
            case "RequestPreVoteReply":
                self.handle_request_pre_vote_reply(sender, message)

    def reject_stale(self, message: Json) -> None:
        """The reply carries our higher term, which makes the sender step down."""
        if message["type"] in ("RequestVote", "RequestPreVote"):
            self.send(message["from"], message["type"] + "Reply", voteGranted=False)
        elif message["type"] in ("AppendEntries", "InstallSnapshot"):
            self.reject_entries(message["from"])

    # ---- Leader election

    def become_follower(self) -> None:
        if self.role == "leader":
            self.reset_election_timer()  # it did not run while we were the leader
        self.role = "follower"
        self.leader = None
        self.votes = set()
        self.pre_votes = None
        self.pending_change = None

    def follow(self, leader: int) -> None:
        self.become_follower()
        self.leader = leader
        self.leader_seen_at = self.now
        self.reset_election_timer()

    def start_election(self) -> None:
        self.reset_election_timer()
        if self.is_removed():
            return
        self.become_follower()  # forgets the leader and ends any pre-vote
        self.role = "candidate"
        self.current_term += 1
        self.voted_for = self.id
        self.votes = {self.id}
        self.request_votes("RequestVote")
        if self.is_quorum(self.votes):  # in a cluster of one
            self.become_leader()

    def request_votes(self, kind: str) -> None:
        for peer in self.peers():
            self.send(peer, kind, lastLogIndex=self.last_index(), lastLogTerm=self.log.last_term())

    def handle_request_vote(self, candidate: int, request: Json) -> None:
        grant = self.voted_for in (None, candidate) and self.is_up_to_date(request)
        if grant:
            self.voted_for = candidate
            self.reset_election_timer()
        self.send(candidate, "RequestVoteReply", voteGranted=grant)

    def is_up_to_date(self, request: Json) -> bool:
        """Is the candidate's log at least as up-to-date as ours? The last term decides first."""
        theirs = (request["lastLogTerm"], request["lastLogIndex"])
        return theirs >= (self.log.last_term(), self.last_index())

    def handle_request_vote_reply(self, voter: int, reply: Json) -> None:
        if self.role != "candidate" or not reply["voteGranted"]:
            return
        self.votes.add(voter)
        if self.is_quorum(self.votes):
            self.become_leader()

    def become_leader(self) -> None:
        self.role = "leader"
        self.leader = self.id
        self.next_index = {peer: self.last_index() + 1 for peer in self.peers()}
        self.match_index = {peer: 0 for peer in self.peers()}
        self.confirmed_round = {}  # it may have replies from before a restart
        self.heartbeat_deadline = self.now + self.settings["heartbeatInterval"]
        self.reset_quorum_timer()
        self.append({"term": self.current_term})  # committing this no-op commits earlier entries

    # ---- Log replication: the leader

    def last_index(self) -> int:
        return self.log.last_index()

    def propose(self, commands: list[str]) -> str:
        if self.role != "leader":
            return "notLeader"
        self.append(*({"term": self.current_term, "command": command} for command in commands))
        return "ok"

    def append(self, *entries: Json) -> None:
        for entry in entries:
            self.log.append(entry)
        for peer in self.peers():
            self.send_append_entries(peer)
        self.advance_commit_index()  # in a cluster of one

    def send_heartbeats(self) -> None:
        self.heartbeat_deadline = self.now + self.settings["heartbeatInterval"]
        for peer in self.peers():
            self.send_append_entries(peer)
        if self.pending_reads:
            self.send_verify_leader()  # in case a request or a reply was lost

    def send_append_entries(self, follower: int) -> None:
        if self.next_index[follower] <= self.log.start:
            return self.send_snapshot(follower)
        prev = self.next_index[follower] - 1
        last = min(self.last_index(), prev + self.settings["maxEntriesPerMessage"])
        self.send(follower, "AppendEntries", prevLogIndex=prev, prevLogTerm=self.log.term(prev),
                  entries=self.log.between(prev + 1, last), leaderCommit=self.commit_index)
        # Pipelining: once we know where the logs match, assume that the request will arrive.
        if self.match_index[follower] > 0:
            self.next_index[follower] = last + 1

    def handle_append_entries_reply(self, follower: int, reply: Json) -> None:
        if self.role != "leader" or follower not in self.peers():
            return
        self.responded.add(follower)
        matched = self.match_index[follower]
        if reply["success"]:
            if reply["matchIndex"] <= matched:
                return  # a late or duplicated reply
            self.match_index[follower] = reply["matchIndex"]
            self.next_index[follower] = max(self.next_index[follower], reply["matchIndex"] + 1)
            if self.next_index[follower] <= self.last_index():
                self.send_append_entries(follower)
            self.advance_commit_index()
            self.continue_change()
        elif self.next_index[follower] > matched + 1:
            if matched > 0:
                self.next_index[follower] = matched + 1  # a pipelined request was lost
            else:
                # Going back one entry at a time would be too slow for a short log.
                limit = reply["conflictIndex"] + 1
                self.next_index[follower] = min(self.next_index[follower] - 1, limit)
            self.send_append_entries(follower)

    def advance_commit_index(self) -> None:
        stored = {**self.match_index, self.id: self.last_index()}
        for n in sorted(set(stored.values()), reverse=True):
            if n <= self.commit_index:
                break
            replicas = {server for server, index in stored.items() if index >= n}
            if self.is_quorum(replicas) and self.log.term(n) == self.current_term:
                self.commit_index = n
        self.finish_change()

    # ---- Log replication: the follower

    def handle_append_entries(self, sender: int, request: Json) -> None:
        self.follow(sender)
        index = request["prevLogIndex"]
        # Our snapshot covers only committed entries, so it matches the leader's log.
        if index < self.log.start:
            return self.send(sender, "AppendEntriesReply", success=True, matchIndex=self.log.start)
        if not self.log.contains(index, request["prevLogTerm"]):
            return self.reject_entries(sender)

        for entry in request["entries"]:
            index += 1
            if index <= self.last_index() and self.log.term(index) != entry["term"]:
                self.log.truncate(index)
            if index > self.last_index():
                self.log.append(entry)

        # Entries after `index` may be left over from an old leader, so don't commit past it.
        self.commit_index = max(self.commit_index, min(request["leaderCommit"], index))
        self.send(sender, "AppendEntriesReply", success=True, matchIndex=index)

    def reject_entries(self, sender: int) -> None:
        self.send(sender, "AppendEntriesReply", success=False, conflictIndex=self.last_index(),
                  conflictTerm=self.log.last_term())

    # ---- Snapshots

    def compact(self, snapshot: Json) -> None:
        kept = self.log.between(snapshot["lastIncludedIndex"] + 1, self.last_index())
        self.install(snapshot)
        for entry in kept:
            self.log.append(entry)
        self.log.unsaved_from = None  # these entries are on the disk already

    def install(self, snapshot: Json) -> None:
        self.snapshot = snapshot
        self.log = Log.after(snapshot)
        self.save(snapshot=True)

    def send_snapshot(self, follower: int) -> None:
        """We guess that it arrives. If it doesn't, the follower rejects our next request."""
        self.send(follower, "InstallSnapshot", snapshot=self.snapshot)
        self.next_index[follower] = self.log.start + 1

    def handle_install_snapshot(self, sender: int, snapshot: Json) -> None:
        self.follow(sender)
        index, term = snapshot["lastIncludedIndex"], snapshot["lastIncludedTerm"]
        if index > self.commit_index and not self.log.contains(index, term):
            self.install(snapshot)
        self.commit_index = max(self.commit_index, index)
        self.send(sender, "AppendEntriesReply", success=True, matchIndex=index)

    # ---- Sessions and reads

    def apply(self, session: int, number: int, result: str) -> Json:
        """The table needs no saving, because applying the log after a restart rebuilds it."""
        latest, cached = self.sessions.get(session, (0, ""))
        if number <= latest:
            return {"cachedResult": cached}
        self.sessions[session] = (number, result)
        return {}

    def start_read(self, read_id: int) -> None:
        self.round += 1
        self.pending_reads.append((read_id, self.round))
        if self.role == "leader":
            self.send_verify_leader()

    def send_verify_leader(self) -> None:
        for peer in self.peers():
            if self.confirmed_round.get(peer, 0) < self.round:
                self.send(peer, "VerifyLeader", round=self.round)

    def can_read(self, read_round: int) -> bool:
        """If so, every write that finished before the read arrived is committed here."""
        confirmed = {peer for peer, latest in self.confirmed_round.items() if latest >= read_round}
        return self.is_quorum(confirmed | {self.id}) and self.has_committed_in_term()

    def answer_reads(self) -> None:
        while self.pending_reads:
            read_id, read_round = self.pending_reads[0]
            if self.role == "leader" and not self.can_read(read_round):
                return
            index = self.commit_index if self.role == "leader" else None
            self.reply.setdefault("reads", []).append({"id": read_id, "readIndex": index})
            self.pending_reads.pop(0)

    # ---- Pre-vote and check-quorum

    def start_pre_vote(self) -> None:
        """Asks whether we could win an election, without raising our term."""
        self.become_follower()
        self.reset_election_timer()
        if self.is_removed():
            return
        self.pre_votes = {self.id}
        self.request_votes("RequestPreVote")
        if self.is_quorum(self.pre_votes):  # in a cluster of one
            self.start_election()

    def handle_request_pre_vote(self, sender: int, request: Json) -> None:
        """A pre-vote promises nothing, so we don't record it or reset our timer."""
        grant = not self.has_working_leader() and self.is_up_to_date(request)
        self.send(sender, "RequestPreVoteReply", voteGranted=grant)

    def has_working_leader(self) -> bool:
        recent = self.now - self.leader_seen_at < self.settings["electionTimeoutMin"]
        return self.role == "leader" or (self.leader is not None and recent)

    def handle_request_pre_vote_reply(self, voter: int, reply: Json) -> None:
        if self.pre_votes is None or not reply["voteGranted"]:
            return
        self.pre_votes.add(voter)
        if self.is_quorum(self.pre_votes):
            self.start_election()

    def check_quorum(self) -> None:
        if not self.is_quorum(self.responded | {self.id}):
            self.become_follower()
        self.reset_quorum_timer()

    def reset_quorum_timer(self) -> None:
        self.responded = set()
        self.quorum_deadline = self.now + self.settings["electionTimeoutMax"]

    # ---- Membership changes

    def change_voters(self, voters: frozenset[int]) -> str:
        if self.role != "leader":
            return "notLeader"
        if not voters:
            return "noVoters"
        if self.pending_change or not self.configuration_committed():
            return "changeInProgress"
        if not self.has_committed_in_term():
            return "noCommitInThisTerm"

        # New servers receive the log first. They don't count toward a quorum until they have it.
        for server in sorted(voters - self.configuration().voters - {self.id}):
            self.next_index[server] = self.last_index() + 1
            self.match_index[server] = 0
            self.send_append_entries(server)
        deadline = self.now + 10 * self.settings["electionTimeoutMin"]
        self.pending_change = PendingChange(voters, self.last_index(), deadline)
        self.continue_change()
        return "ok"

    def has_committed_in_term(self) -> bool:
        return self.log.term(self.commit_index) == self.current_term

    def continue_change(self) -> None:
        """Appends the new configuration once every new server has caught up."""
        change = self.pending_change
        if change is None:
            return
        current = self.configuration().voters
        if any(self.match_index[server] < change.target for server in change.voters - current):
            return
        self.pending_change = None
        joint = len(change.voters ^ current) > 1
        self.append_configuration(Configuration(change.voters, current if joint else frozenset()))

    def finish_change(self) -> None:
        """Takes the step that follows the commit of a configuration."""
        if not self.configuration_committed():
            return
        if self.configuration().old_voters:
            self.append_configuration(Configuration(self.configuration().voters))
        elif not self.configuration().includes(self.id):
            self.become_follower()

    def append_configuration(self, members: Configuration) -> None:
        self.append({"term": self.current_term, "configuration": members.to_json()})

    def configuration(self) -> Configuration:
        """A server uses the latest configuration in its log, whether or not it is committed."""
        return self.log.configurations[-1][1]

    def previous_configuration(self) -> Configuration:
        """The same as the latest, if the log has only one."""
        return self.log.configurations[-2:][0][1]

    def configuration_committed(self) -> bool:
        return self.log.configurations[-1][0] <= self.commit_index

    def is_removed(self) -> bool:
        """Also true for a server that has not been added yet. Until its removal is committed, a
        server may be the only one that can win an election."""
        if self.configuration().includes(self.id):
            return False
        return self.configuration_committed() or not self.previous_configuration().includes(self.id)

    def peers(self) -> list[int]:
        """Includes the servers that were removed last, so that they learn of their removal."""
        latest, previous = self.configuration(), self.previous_configuration()
        others = latest.voters | latest.old_voters | previous.voters | previous.old_voters
        if self.pending_change:
            others |= self.pending_change.voters
        return sorted(others - {self.id})

    def is_quorum(self, servers: set[int]) -> bool:
        members = self.configuration()
        return is_majority(servers, members.voters) and (
            not members.old_voters or is_majority(servers, members.old_voters))


def is_majority(servers: set[int], voters: frozenset[int]) -> bool:
    return len(servers & voters) > len(voters) // 2


def main() -> None:
    servers: dict[int, Server] = {}
    for line in sys.stdin:
        event = json.loads(line)
        if event["type"] == "start":
            servers[event["server"]] = Server(event)
        if event["type"] == "hello":
            reply: Json = {"features": FEATURES}
        else:
            reply = servers[event["server"]].step(event)
        sys.stdout.write(json.dumps(reply) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main()
