"""One of the two clusters under comparison. Its results contain names instead of IDs and URLs."""

from collections.abc import MutableSequence

from cluster import Member, free_ports, insist, wait_until
from grpc_client import Error
from grpc_cluster import GrpcCluster

LEADER, FOLLOWER, OTHER_FOLLOWER, LEARNER = "abcd"
# Long enough to avoid elections on a busy machine. It gives a minimum lease TTL of 3.75 s.
OPTIONS = ("--election-timeout", "2500")
MEMBER_ID_FIELDS = {"ResponseHeader.member_id", "Member.ID", "StatusResponse.leader",
                    "AlarmMember.memberID"}
TERM_FIELDS = {"ResponseHeader.raft_term", "StatusResponse.raftTerm"}
URL_FIELDS = {"Member.peerURLs", "Member.clientURLs"}
UNORDERED_FIELDS = {"members", "leases", "alarms", "keys", "errors"}


def member_id(name):
    """A request field that each side replaces with its own ID for this member."""
    return lambda side: side.ids[name]


def peer_urls(name):
    """Likewise for peer URLs. A name that is new gets an unused port on loopback."""
    return lambda side: [side.member(name).peer_url]


class Side:
    def __init__(self, cleanup, program, kind, size):
        self.cluster = GrpcCluster(cleanup, program, *OPTIONS, size=size, kind=kind)
        self.members = {member.name: member for member in self.cluster.members}
        self.ids = {}
        self.cluster_id = self.term = None
        self.cluster.processes.start()

    def wait_until_ready(self):
        self.cluster.wait_until_ready()
        self.ids |= {name: self.cluster.id_of(member) for name, member in self.members.items()}
        self.cluster.move_leader(self.members[LEADER])
        self.cluster_id = self.cluster.status(self.members[LEADER]).header.cluster_id

    def add_learner(self, name):
        # etcd rejects membership changes until its peers have been connected for five seconds.
        added = insist(lambda: self.call(LEADER, "MemberAdd", peerURLs=peer_urls(name),
                                         isLearner=True))
        self.ids[name] = added.member.ID
        self.start_added_member(name)

    def start_added_member(self, name):
        member = self.member(name)
        for voter in (LEADER, FOLLOWER, OTHER_FOLLOWER):  # it may ask any for the member list
            self.catch_up(voter)
        self.cluster.members.append(member)
        self.cluster.processes.tell(member, "--initial-cluster-state", "existing")
        member.start()

        def has_published_its_name():
            if member.process.poll() is not None:
                raise RuntimeError(f"{name} has exited:\n{member.log()}")
            return name in [one.name for one in self.call(LEADER, "MemberList").members]
        wait_until(has_published_its_name)

    def member(self, name):
        if name not in self.members:
            self.members[name] = Member(self.cluster.processes.folder, name, *free_ports(3))
        return self.members[name]

    def client(self, name):
        return self.cluster.client(self.members[name])

    def catch_up(self, name):
        # Unlike a range, this also works while the CORRUPT alarm is active.
        self.client(name).call("Alarm")

    def wait_until_applied(self, name):
        """Like `catch_up`, but etcd's learner supports it too."""
        self.catch_up(LEADER)
        index = self.call(LEADER, "Status").raftIndex
        wait_until(lambda: self.call(name, "Status").raftAppliedIndex >= index)

    def name_of(self, member):
        return next((name for name, known in self.ids.items() if known == member), member)

    def resolve(self, fields):
        return {name: value(self) if callable(value) else value for name, value in fields.items()}

    def call(self, at, method, **fields):
        return self.client(at).call(method, **self.resolve(fields))

    def result(self, at, method, **fields):
        """An Error, or the response as a dictionary."""
        response = self.client(at).attempt(method, **self.resolve(fields))
        if isinstance(response, Error):
            return response
        if method == "MemberAdd":
            (name,) = [name for name, member in self.members.items()
                       if member.peer_url in response.member.peerURLs]
            self.ids[name] = response.member.ID
        return self.normalized(response, at)

    def normalized(self, message, at):
        """The fields that are set, in a form that does not depend on the cluster."""
        result = {}
        for field, value in message.ListFields():
            name = f"{message.DESCRIPTOR.name}.{field.name}"
            if isinstance(value, MutableSequence):  # a repeated field
                value = [self.normalized_value(name, one, at) for one in value]
                result[field.name] = (sorted(value, key=repr) if field.name in UNORDERED_FIELDS
                                      else value)
            else:
                result[field.name] = self.normalized_value(name, value, at)
        return result

    def normalized_value(self, field, value, at):
        if hasattr(value, "ListFields"):
            return self.normalized(value, at)
        if field == "ResponseHeader.member_id" and value == self.ids[at]:
            return "addressed member"
        if field in MEMBER_ID_FIELDS:
            return self.name_of(value)
        if field == "ResponseHeader.cluster_id" and value == self.cluster_id:
            return "own cluster"
        if field in TERM_FIELDS:
            if value != self.term:
                self.term = self.cluster.status(self.members[at]).raftTerm
            return "current term" if value == self.term else value
        if field in URL_FIELDS:
            for name, member in self.members.items():
                if value in (member.peer_url, member.client_url):
                    return f"{'peer' if value == member.peer_url else 'client'} URL of {name}"
        return value
