"""While a member starts, stops or has no leader, calls end with a status that clients retry.

    outage_test.py RAFTD [TEST]
"""

import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cluster import b64, environment, insist, wait_until
from grpc_client import Client, Error, RequestFailed
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
TIMED_OUT = Error("UNAVAILABLE", "etcdserver: request timed out")
STOPPED = Error("UNAVAILABLE", "etcdserver: server stopped")
WATCH = {"create_request": {"key": b"key", "start_revision": 1}}


def first_response(client, name, **request):
    """The first response on a new stream, or its Error."""
    with client.stream(name) as stream:
        stream.send(**request)
        try:
            return stream.receive()
        except RequestFailed as failure:
            return failure.error


def post(member, path, **request):
    """The HTTP status."""
    with contextlib.closing(member.connection()) as connection:
        connection.request("POST", path, json.dumps(request))
        return connection.getresponse().status


def pending_proposals(member):
    with contextlib.closing(member.connection()) as connection:
        connection.request("GET", "/metrics")
        metrics = connection.getresponse().read().decode()
    return int(re.search(r"^etcd_server_proposals_pending (\d+)", metrics, re.MULTILINE)[1])


class OneMemberReturnsFirst(unittest.TestCase):
    def test_calls_can_be_retried_and_a_watch_resumes(self):
        cluster = GrpcCluster(self.addCleanup, RAFTD).start()
        first, *others = cluster.members
        client = cluster.client(first)
        client.call("Put", key=b"key", value=b"before")
        lease = client.call("LeaseGrant", TTL=600).ID
        cluster.processes.stop(signal.SIGKILL)
        first.start()
        insist(lambda: cluster.status(first))

        # Each call waits for the request timeout, so make them all at once.
        with ThreadPoolExecutor(32) as pool:
            calls = {name: pool.submit(client.attempt, name, **request) for name, request in {
                "Range": {"key": b"key", "serializable": True}, "Put": {"key": b"other"},
                "Txn": {}, "DeleteRange": {"key": b"other"}, "Compact": {"revision": 1},
                "LeaseGrant": {"TTL": 600}, "LeaseTimeToLive": {"ID": lease}, "LeaseLeases": {},
                "LeaseRevoke": {"ID": 1}, "Lock": {"name": b"lock", "lease": lease},
                "MemberList": {"linearizable": True}, "MemberPromote": {"ID": 1},
                "MoveLeader": {"targetID": 1}, "Alarm": {}, "AuthStatus": {}}.items()}
            calls |= {name: pool.submit(first_response, client, name, **request)
                      for name, request in {"Watch": WATCH,
                                            "LeaseKeepAlive": {"ID": lease}}.items()}
            posts = {path: pool.submit(post, first, "/v3/" + path, **request) for path, request in {
                "watch": {"create_request": {"key": b64("key")}}, "lease/keepalive": {"ID": lease},
                "kv/range": {"key": b64("key")}, "election/observe": {"name": b64("election")},
                "auth/authenticate": {"name": "root", "password": "secret"}}.items()}
            login = client.attempt("Authenticate", name="root", password="secret",
                                   metadata=[("hasleader", "true")])
        for name, call in calls.items():
            with self.subTest(name):
                self.assertEqual(call.result(), TIMED_OUT)
        for path, call in posts.items():
            with self.subTest(path):
                self.assertEqual(call.result(), 503)
        # After a login that fails with one of etcd's texts, the Go client closes its watches.
        self.assertEqual(login, Error("UNAVAILABLE", TIMED_OUT.message + "; retry the login"))

        for member in others:
            member.start()
        cluster.wait_until_ready()
        with client.stream("Watch") as watch:
            watch.send(**WATCH)
            self.assertFalse(watch.receive().canceled)
            self.assertEqual([event.kv.value for event in watch.receive().events], [b"before"])

    def test_a_watch_of_the_go_client_resumes_although_its_login_times_out(self):
        # Unlike `etcdctl watch`, this command does not ask to fail when there is no leader.
        self.check_resumes("elect", "--listen", "election", login=True)

    def test_a_watch_that_requires_a_leader_resumes(self):
        self.check_resumes("watch", "--rev=1", "election/leader", login=False)

    def test_a_watch_that_requires_a_leader_and_a_login_resumes(self):
        self.check_resumes("watch", "--rev=1", "election/leader", login=True)

    def check_resumes(self, *arguments: str, login: bool) -> None:
        cluster = GrpcCluster(self.addCleanup, RAFTD, "--bcrypt-cost", "4", "--log-level", "debug")
        first, *others = cluster.start().members
        client = cluster.client(first)
        client.call("Put", key=b"election/leader", value=b"before")
        token = []
        if login:
            client.call("UserAdd", name="root", password="secret")
            client.call("RoleAdd", name="root")
            client.call("UserGrantRole", user="root", role="root")
            client.call("AuthEnable")
            token = [("token", client.call("Authenticate", name="root", password="secret").token)]
            arguments = ("--user=root:secret", *arguments)

        command = cluster.processes.command(*arguments, at=first)
        output = Path(first.folder, "observed")
        with open(output, "wb") as file:
            observer = subprocess.Popen(command, stdout=file, stderr=file, env=environment())
        self.addCleanup(observer.wait)
        self.addCleanup(observer.kill)

        def observe(value):
            insist(lambda: client.call("Put", token, key=b"election/leader", value=value))
            wait_until(lambda: value in output.read_bytes() or observer.poll() is not None)
            self.assertIn(value, output.read_bytes())

        wait_until(lambda: b"before" in output.read_bytes())
        observe(b"first value")
        cluster.processes.stop(signal.SIGKILL)
        first.start()
        wait_until(lambda: TIMED_OUT.message in first.log() or observer.poll() is not None)
        for member in others:
            member.start()
        observe(b"second value")


class AMemberStops(unittest.TestCase):
    def test_a_watcher_is_not_told_that_the_leader_is_lost_while_a_write_delays_the_stop(self):
        # The write delays the stop by 2 s, which is five of these election timeouts.
        cluster = GrpcCluster(self.addCleanup, RAFTD, "--heartbeat-interval", "40",
                              "--election-timeout", "400").start()
        last = cluster.leader()
        client = cluster.client(last)
        with client.stream("Watch", [("hasleader", "true")]) as watch, ThreadPoolExecutor() as pool:
            watch.send(**WATCH)
            watch.receive()
            for member in cluster.members:
                if member is not last:
                    member.stop(signal.SIGKILL)
            write = pool.submit(client.attempt, "Put", key=b"other")
            wait_until(lambda: pending_proposals(last) == 1)
            self.assertEqual(last.stop(), 0)
            self.assertEqual(write.result(), STOPPED)
            with self.assertRaises(RequestFailed) as ended:
                watch.receive()
            self.assertEqual(ended.exception.error, STOPPED)

    def test_open_and_new_watch_streams_end_as_unavailable(self):
        cluster = GrpcCluster(self.addCleanup, RAFTD, size=1)
        (member,) = cluster.members
        created = []

        def watch_until_it_fails():
            with Client(member.client_url) as client:
                while True:
                    with client.stream("Watch", wait_for_ready=False) as watch:
                        watch.send(**WATCH)
                        try:
                            response = watch.receive()
                        except RequestFailed as failure:
                            return failure.error.code
                    if response.canceled:
                        return response.cancel_reason
                    created.append(response)

        # A new stream has to arrive during the few milliseconds of the shutdown.
        for _ in range(10):
            cluster.start()
            created.clear()
            with cluster.client(member).stream("Watch") as idle, ThreadPoolExecutor(8) as pool:
                idle.send(**WATCH)
                idle.receive()
                watchers = [pool.submit(watch_until_it_fails) for _ in range(8)]
                try:
                    wait_until(lambda: len(created) > 50)
                finally:
                    self.assertEqual(member.stop(), 0)
                self.assertEqual({watcher.result() for watcher in watchers}, {"UNAVAILABLE"})
                self.assertRaisesRegex(RequestFailed, "UNAVAILABLE", idle.receive)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
