#!/usr/bin/python3
"""Large reads and watch events are delivered or rejected, and the cluster keeps serving.

    large_response_test.py RAFTD [TEST]
"""

import math
import os
import re
import sys
import timeit
import unittest
from pathlib import Path

from grpc_client import Client, prefix
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
MEGABYTE = 1_000_000
DATA = prefix(b"data/")
TIMED_OUT = "etcdserver: request timed out"
SLOW_REQUEST_TIMEOUT = 300  # seconds


def fill(client, count, value_of):
    """Puts `count` keys under data/, in transactions of at most a megabyte."""
    batch = max(1, min(128, MEGABYTE // len(value_of(0))))
    for first in range(0, count, batch):
        client.call("Txn", success=[
            {"request_put": {"key": b"data/%08d" % number, "value": value_of(number)}}
            for number in range(first, min(first + batch, count))])


def peak_memory(member):
    status = Path(f"/proc/{member.process.pid}/status").read_text(encoding="utf-8")
    return int(re.search(r"VmHWM:\s*(\d+) kB", status)[1]) * 1024


class LargeResponses(unittest.TestCase):
    def test_expensive_reads_at_the_leader_block_neither_heartbeats_nor_writes(self):
        keys, readers = 20_000, 8
        cluster = GrpcCluster(self.addCleanup, RAFTD).start()
        leader = cluster.leader()
        writer = cluster.client(leader)
        fill(writer, keys, lambda number: b"%0100d" % (number * 7919 % keys))
        term = cluster.status(leader).raftTerm

        # Sorting keeps the member busy while the responses stay small. Each transaction is
        # sized to take about 0.3 s, whatever the build and the machine.
        smallest = {"request_range": {**DATA, "sort_order": "ASCEND", "sort_target": "VALUE",
                                      "limit": keys // 10}}
        seconds = min(timeit.repeat(lambda: writer.call("Txn", success=[smallest]), number=1))
        ranges = min(math.ceil(0.3 / seconds), 128)
        reads = [self.enterContext(Client(leader.client_url, timeout=SLOW_REQUEST_TIMEOUT))
                 .start("Txn", success=[smallest] * ranges) for _ in range(readers)]
        puts = 0
        while not all(read.done() for read in reads):
            writer.call("Put", key=b"other")
            puts += 1

        # On a busy machine, the last reads in the queue may time out.
        served = [read.result() for read in reads if read.details() != TIMED_OUT]
        self.assertTrue(served)
        for txn in served:
            self.assertEqual([one.response_range.count for one in txn.responses], [keys] * ranges)
        self.assertEqual([cluster.status(member).raftTerm for member in cluster.members],
                         [term] * 3)
        # A member that stops for each read can finish only about one put between two reads.
        self.assertGreater(puts, 2 * readers)

    def test_a_response_above_2_gib_is_rejected_before_it_is_built(self):
        cluster = GrpcCluster(self.addCleanup, RAFTD, size=1).start()
        (member,) = cluster.members
        client = cluster.client(member)
        fill(client, 18, lambda _: b"x" * MEGABYTE)
        before = peak_memory(member)

        error = client.attempt("Txn", success=[{"request_range": DATA}] * 128)
        self.assertEqual(error.code, "RESOURCE_EXHAUSTED")
        self.assertRegex(error.message, "^etcdserver: response is too large")
        self.assertLess(peak_memory(member) - before, 500 * MEGABYTE)
        self.assertEqual(len(client.call("Range", **DATA).kvs), 18)

    def test_a_watch_without_fragments_receives_a_100_mb_revision_whole(self):
        cluster = GrpcCluster(self.addCleanup, RAFTD, size=1).start()
        client = cluster.client(cluster.members[0])
        fill(client, 100, lambda number: bytes([number]) * MEGABYTE)
        with client.stream("Watch") as watch:
            watch.send(create_request={**DATA, "prev_kv": True})
            self.assertTrue(watch.receive().created)
            client.call("DeleteRange", **DATA)
            response = watch.receive(SLOW_REQUEST_TIMEOUT)
        self.assertFalse(response.fragment)
        self.assertEqual(len(response.events), 100)
        for number, event in enumerate(response.events):
            self.assertTrue(event.prev_kv.value == bytes([number]) * MEGABYTE, number)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
