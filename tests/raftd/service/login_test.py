#!/usr/bin/python3
"""Streams whose clients must log in again, and logins whose clients have given up.

    login_test.py RAFTD [TEST]
"""

import os
import socket
import sys
import time
import unittest
from pathlib import Path

from cluster import PATIENCE, wait_until
from grpc_client import Client, RequestFailed, Stream
from grpc_cluster import GrpcCluster
from light_client import field
from scrape import Scrape
from single_member import post, read_all

RAFTD = os.path.abspath(sys.argv[1])
Metadata = list[tuple[str, str]]


class LoginTest(unittest.TestCase):
    """One member that has the user root, and authentication off."""

    bcrypt_cost = 4

    def setUp(self) -> None:
        cluster = GrpcCluster(self.addCleanup, RAFTD, "--bcrypt-cost", str(self.bcrypt_cost),
                              size=1).start()
        (self.member,) = cluster.members
        self.client: Client = cluster.client(self.member)
        self.client.call("UserAdd", name="root", password="secret")
        self.client.call("RoleAdd", name="root")
        self.client.call("UserGrantRole", user="root", role="root")

    def log_in(self, password: str = "secret") -> Metadata:
        """Returns the metadata that carries the new token."""
        return [("token", self.client.call("Authenticate", name="root", password=password).token)]


class OpenStreams(LoginTest):
    """etcd's clients resume after UNAVAILABLE, and treat a canceled watch as final."""

    def watch(self, token: Metadata, start_revision: int = 0) -> Stream:
        """A stream whose first response is yet to be received."""
        stream = self.enterContext(self.client.stream("Watch", token))
        stream.send(create_request={"key": b"key", "start_revision": start_revision})
        return stream

    def assert_resumes(self, stream: Stream, old_token: Metadata, token: Metadata) -> None:
        """The stream ends without the next event, which only the new token can get."""
        revision = self.client.call("Put", token, key=b"key", value=b"new").header.revision
        self.assertRaisesRegex(RequestFailed, "^UNAVAILABLE.*log in and resume", stream.receive)
        self.assertTrue(self.watch(old_token, revision).receive().canceled)
        resumed = self.watch(token, revision)
        self.assertFalse(resumed.receive().canceled)
        self.assertEqual([event.kv.value for event in resumed.receive().events], [b"new"])

    def test_a_watch_resumes_after_authentication_is_enabled(self) -> None:
        stream = self.watch([])
        self.assertTrue(stream.receive().created)
        self.client.call("AuthEnable")
        self.assert_resumes(stream, [], self.log_in())

    def test_a_watch_resumes_after_a_password_change(self) -> None:
        self.client.call("AuthEnable")
        token = self.log_in()
        stream = self.watch(token)
        self.assertTrue(stream.receive().created)
        self.client.call("UserChangePassword", token, name="root", password="other")
        self.assert_resumes(stream, token, self.log_in("other"))

    def test_an_election_observer_is_told_to_log_in(self) -> None:
        self.client.call("Put", key=b"election/a")
        observe = self.client.channel.unary_stream("/v3electionpb.Election/Observe")
        leaders = observe(field(1, b"election"), timeout=PATIENCE)
        next(leaders)
        self.client.call("Put", key=b"election/a", value=b"seen by its watch")
        next(leaders)
        self.client.call("AuthEnable")
        self.assertEqual(leaders.code().name, "UNAVAILABLE")


class AbandonedCalls(LoginTest):
    """The member's CPU time shows how many passwords it has hashed, whatever the machine's load."""

    bcrypt_cost = 10

    def cpu_ticks(self) -> int:
        """The member's user and system time."""
        fields = Path(f"/proc/{self.member.process.pid}/stat").read_text(encoding="ascii").split()
        return int(fields[13]) + int(fields[14])

    def wait_until_queued(self, name: str, total: int) -> None:
        """Returns when the first `total` of these calls have reached the password queue.

        gRPC dispatches on several threads, and dozens of calls can overtake one that is preempted.
        """
        def count(stage: str) -> float:
            return Scrape(self.member).sum(f"grpc_server_{stage}_total", grpc_method=name)

        wait_until(lambda: count("started") == total)
        # During a whole hash, each of those threads gets a turn, whatever the machine's load.
        handled = count("handled")
        wait_until(lambda: count("handled") >= handled + 2)

    def assert_skipped(self, name: str) -> None:
        """Cancels a long queue of these calls. The next one must not have to wait for them."""
        def cost_of_next_call() -> int:
            start = self.cpu_ticks()
            self.client.call(name, name="root", password="secret")
            return self.cpu_ticks() - start

        one_hash = cost_of_next_call()
        calls = [self.client.start(name, name="root", password="secret") for _ in range(90)]
        self.wait_until_queued(name, 1 + len(calls))
        self.assertGreater(sum(call.cancel() for call in calls), 40)
        self.assertLess(cost_of_next_call(), 15 * one_hash)

    def test_abandoned_logins_are_not_hashed(self) -> None:
        self.client.call("AuthEnable")
        self.assert_skipped("Authenticate")

    def test_an_http_login_may_half_close_but_is_dropped_if_it_closes_later(self) -> None:
        self.client.call("AuthEnable")
        request = post("/v3/auth/authenticate", {"name": "root", "password": "secret"})

        def send(flags: int = 0) -> socket.socket:
            connection = socket.create_connection(("127.0.0.1", self.member.http_port), PATIENCE)
            self.enterContext(connection).sendall(request, flags)
            return connection

        def cost_of_half_closed_login() -> int:
            start = self.cpu_ticks()
            connection = send(socket.MSG_MORE)  # the request and its end arrive together
            connection.shutdown(socket.SHUT_WR)
            self.assertIn(b'"token"', read_all(connection))
            return self.cpu_ticks() - start

        one_hash = cost_of_half_closed_login()
        abandoned = [send() for _ in range(90)]
        self.wait_until_queued("Authenticate", 1 + len(abandoned))
        time.sleep(0.2)  # an earlier close counts as a half-close
        for connection in abandoned:
            connection.close()
        self.assertLess(cost_of_half_closed_login(), 15 * one_hash)

    def test_abandoned_password_changes_are_not_hashed(self) -> None:
        self.assert_skipped("UserChangePassword")

    def test_the_newest_login_goes_first_once_a_client_has_given_up(self) -> None:
        self.client.call("AuthEnable")
        calls = []
        for group in (70, 5, 15):  # the queue's order is certain only between groups
            calls += [self.client.start("Authenticate", name="root", password="secret")
                      for _ in range(group)]
            self.wait_until_queued("Authenticate", len(calls))
        self.assertTrue(calls[70].cancel())
        wait_until(lambda: any(call.done() for call in calls[75:]))
        self.assertLess(sum(call.done() for call in calls), 65)
        for call in calls:
            call.cancel()


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
