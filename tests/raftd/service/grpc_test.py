#!/usr/bin/python3
"""What clients expect of gRPC beside the calls themselves: reflection, health, deadlines; and what
a member answers that has no leader, or lags behind it.

    grpc_test.py RAFTD [TEST]
"""

import os
import signal
import sys
import unittest

from cluster import PATIENCE, b64, begun_for, wait_until
from light_client import field

try:
    import grpc
    from google.protobuf import descriptor_pb2, descriptor_pool, empty_pb2, unknown_fields
    from google.protobuf.descriptor_database import DescriptorDatabase
except ImportError:
    print("skipped: python3-etcd3 is not installed")
    sys.exit(77)

RAFTD = os.path.abspath(sys.argv[1])
SERVING = b"\x08\x01"


def fields(message, number):
    """Read by their number, and so without our own description of the message."""
    found = unknown_fields.UnknownFieldSet(empty_pb2.Empty.FromString(message))
    return [one.data for one in found if one.field_number == number]


class OneOfThree(unittest.TestCase):
    """The other two are down, so there is no leader."""

    def setUp(self):
        self.cluster = begun_for(self, RAFTD)
        self.member, *others = self.cluster.members
        self.member.call("/v3/kv/range", key=b64("key"))  # so that it has caught up
        for other in others:
            other.stop(signal.SIGKILL)
        wait_until(lambda: not int(self.member.call("/v3/maintenance/status").get("leader", 0)))
        self.member.before = len(self.member.log())
        self.channel = grpc.insecure_channel(self.member.client_url.removeprefix("http://"),
                                             options=[("grpc.enable_http_proxy", 0)])
        self.addCleanup(self.channel.close)

    def ask(self, method, request=b"", timeout=PATIENCE, **more):
        """The bytes of the first answer, or the code and the words of the error."""
        try:
            return next(self.channel.stream_stream(method)(iter([request]), timeout, **more))
        except grpc.RpcError as error:
            return error.code(), error.details()

    def reflect(self, question, name, answer):
        """What is listed in the answer."""
        (told,) = fields(self.ask("/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
                                  field(question, name)), answer)
        return fields(told, 1)

    def test_reflection_describes_each_service_with_all_that_it_imports(self):
        names = [fields(service, 1)[0] for service in self.reflect(7, b"*", 6)]
        self.assertCountEqual([name.decode().split(".")[-1] for name in names],
                              ["KV", "Watch", "Lease", "Cluster", "Maintenance", "Auth", "Lock",
                               "Election", "Health", "ServerReflection"])
        for name in names:
            files = map(descriptor_pb2.FileDescriptorProto.FromString, self.reflect(4, name, 4))
            database = DescriptorDatabase()
            for file in files:
                database.Add(file)
            pool = descriptor_pool.DescriptorPool(database)
            self.assertTrue(pool.FindServiceByName(name.decode()).methods)
        self.assertEqual(len(self.reflect(3, b"kv.proto", 4)), 1)
        for name in (b"nothing", b"a." * 5000):
            self.assertEqual(self.reflect(4, name, 7), [grpc.StatusCode.NOT_FOUND.value[0]])

    def test_health_is_told_and_its_watchers_do_not_keep_a_member_from_stopping(self):
        self.assertEqual(self.ask("/grpc.health.v1.Health/Check"), SERVING)
        self.assertEqual(self.ask("/grpc.health.v1.Health/Check", field(1, b"nothing"))[0],
                         grpc.StatusCode.NOT_FOUND)
        watch = self.channel.unary_stream("/grpc.health.v1.Health/Watch")
        for _ in range(100):
            watch(b"").cancel()
        stays = watch(b"", timeout=PATIENCE)
        self.assertEqual(next(stays), SERVING)
        self.assertEqual(self.member.stop(), 0)

    def test_who_demands_a_leader_is_told_that_there_is_none(self):
        key = field(1, b"key")
        for method, request in (("etcdserverpb.KV/Put", key), ("etcdserverpb.KV/Range", key),
                                ("etcdserverpb.Lease/LeaseKeepAlive", b""),
                                ("etcdserverpb.Maintenance/Status", b""),
                                ("v3lockpb.Lock/Lock", key)):
            self.assertEqual(self.ask("/" + method, request, metadata=[("hasleader", "true")]),
                             (grpc.StatusCode.UNAVAILABLE, "etcdserver: no leader"), method)

    def test_what_may_be_stale_is_not_told_and_calls_that_were_given_up_do_no_harm(self):
        self.assertEqual(len(fields(self.ask("/etcdserverpb.Cluster/MemberList"), 2)), 3)
        calls = {"/etcdserverpb.Cluster/MemberList": b"\x08\x01",  # linearizable
                 "/etcdserverpb.Lease/LeaseLeases": b"", "/etcdserverpb.Maintenance/Alarm": b"",
                 "/etcdserverpb.KV/Put": field(1, b"key")}
        for method, request in calls.items():
            self.assertEqual(self.ask(method, request, timeout=0.2)[0],
                             grpc.StatusCode.DEADLINE_EXCEEDED, method)
        self.cluster.members[1].start()
        self.member.wait_until_it_says("elected leader")
        for method, request in calls.items():
            self.assertIsInstance(self.ask(method, request), bytes, method)

    def test_every_member_knows_a_lease_as_soon_as_its_client_does(self):
        for other in self.cluster.members[1:]:
            other.start()
            other.wait_until_it_says("serving HTTP")
        self.cluster.leader()
        for member in self.cluster.members * 10:
            lease = member.call("/v3/lease/grant", TTL=60)["ID"]
            self.assertEqual(member.call("/v3/lease/timetolive", ID=lease).get("grantedTTL"), "60")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
