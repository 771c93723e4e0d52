"""A temporary cluster with a gRPC client for each member."""

import shutil
import signal
import tempfile

from cluster import Cluster, insist
from grpc_client import Client


class GrpcCluster:
    """`cleanup` registers a function to call at the end, as TestCase.addCleanup does."""

    def __init__(self, cleanup, program, *options, size=3, kind=Cluster):
        folder = tempfile.mkdtemp()
        cleanup(shutil.rmtree, folder)
        self.processes = kind(program, folder, *options, size=size)
        cleanup(self.processes.stop, signal.SIGKILL)
        self.members = self.processes.members
        self.cleanup = cleanup
        self.clients = {}

    def start(self):
        """Starts every member and returns when all of them serve requests."""
        self.processes.start()
        self.wait_until_ready()
        return self

    def client(self, member):
        if member not in self.clients:
            self.clients[member] = Client(member.client_url)
            self.cleanup(self.clients[member].close)
        return self.clients[member]

    def running(self):
        return [member for member in self.members if member.process]

    def wait_until_ready(self):
        for member in self.running():
            insist(lambda: self.catch_up(member))

    def catch_up(self, member):
        """Returns when the member has applied every acknowledged write."""
        self.client(member).call("Range", key=b"any key", count_only=True)

    def status(self, member):
        return self.client(member).call("Status")

    def id_of(self, member):
        return self.status(member).header.member_id

    def leader(self):
        """The leader, as soon as all running members agree on it."""
        def find():
            statuses = [self.status(member) for member in self.running()]
            for member, status in zip(self.running(), statuses):
                if all(other.leader == status.header.member_id for other in statuses):
                    return member
            raise RuntimeError("the members do not agree on a leader")
        return insist(find)

    def followers(self):
        leader = self.leader()
        return [member for member in self.running() if member is not leader]

    def move_leader(self, target):
        def move():
            if (leader := self.leader()) is not target:
                self.client(leader).call("MoveLeader", targetID=self.id_of(target))
            if self.leader() is not target:
                raise RuntimeError(f"{target.name} did not become the leader")
        insist(move)
