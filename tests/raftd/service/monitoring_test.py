#!/usr/bin/python3
"""Metrics, health checks, the metrics port, alarms and log levels.

    monitoring_test.py RAFTD [TEST]
"""

import concurrent.futures
import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import unittest
from pathlib import Path

from cluster import Cluster, b64, free_ports, insist, wait_until
from delaying_proxy import DelayedCluster
from faulty_machine import FaultyMachine
from grpc_client import METHODS, Error
from grpc_cluster import GrpcCluster
from scrape import Scrape, get
from single_member import SingleMember

RAFTD = os.path.abspath(sys.argv[1])

# The metrics that the dashboard and the alerts of etcd's monitoring mixin query.
USED_BY_ETCD = """
    etcd_disk_backend_commit_duration_seconds_bucket etcd_disk_wal_fsync_duration_seconds_bucket
    etcd_mvcc_db_total_size_in_bytes etcd_mvcc_db_total_size_in_use_in_bytes
    etcd_network_client_grpc_received_bytes_total etcd_network_client_grpc_sent_bytes_total
    etcd_network_peer_received_bytes_total etcd_network_peer_round_trip_time_seconds_bucket
    etcd_network_peer_sent_bytes_total etcd_network_peer_sent_failures_total etcd_server_has_leader
    etcd_server_leader_changes_seen_total etcd_server_proposals_failed_total
    etcd_server_quota_backend_bytes grpc_server_handled_total grpc_server_handling_seconds_bucket
    grpc_server_started_total process_resident_memory_bytes""".split()
IN_FIRST_RELEASE = """
    etcd_server_has_leader etcd_server_is_leader etcd_server_leader_changes_seen_total
    etcd_server_proposals_committed_total etcd_server_proposals_applied_total
    etcd_mvcc_db_total_size_in_bytes etcd_mvcc_db_total_size_in_use_in_bytes
    etcd_debugging_mvcc_current_revision etcd_debugging_mvcc_compact_revision
    process_cpu_seconds_total process_resident_memory_bytes""".split()
STARTED, HANDLED = "grpc_server_started_total", "grpc_server_handled_total"
RECEIVED = "etcd_network_client_grpc_received_bytes_total"
SENT = "etcd_network_client_grpc_sent_bytes_total"


class ClusterTest(unittest.TestCase):
    def create(self, *options, size=1, kind=Cluster):
        self.cluster = GrpcCluster(self.addCleanup, RAFTD, *options, size=size, kind=kind)
        self.member = self.cluster.members[0]
        self.client = self.cluster.client(self.member)

    def start(self, *options, **how):
        self.create(*options, **how)
        self.cluster.start()

    def settled(self):
        """The metrics once every call is counted, which happens just after its response."""
        def is_settled():
            scrape = Scrape(self.member)
            return scrape.sum(STARTED) == scrape.sum(HANDLED)
        wait_until(is_settled)
        return Scrape(self.member)

    def hex_id(self, member):
        return f"{self.cluster.id_of(member):x}"

    def lose_quorum(self):
        for member in self.cluster.members[1:]:
            member.stop(signal.SIGKILL)
        wait_until(lambda: Scrape(self.member).values("etcd_server_has_leader") == [0])


class CallMetrics(ClusterTest):
    def test_every_unary_method_is_counted_with_the_status_that_the_client_got(self):
        self.start()
        before = self.settled()
        streams = ("Watch", "LeaseKeepAlive", "Snapshot")
        codes = {}
        for name in sorted(METHODS.keys() - streams):
            response = self.client.attempt(name)
            codes[name] = (response.code.title().replace("_", "")
                           if isinstance(response, Error) else "OK")
        self.assertGreater(len(set(codes.values())), 3)
        after = self.settled()
        for name, code in codes.items():
            labels = {"grpc_service": METHODS[name].path.split("/")[1], "grpc_method": name,
                      "grpc_type": "unary"}
            for metric, more in ((STARTED, {}), (HANDLED, {}), (HANDLED, {"grpc_code": code}),
                                 ("grpc_server_handling_seconds_count", {})):
                self.assertEqual(after.sum(metric, **labels, **more)
                                 - before.sum(metric, **labels, **more), 1, (name, metric, code))

    def test_the_slow_request_alert_leaves_out_calls_that_wait_by_design(self):
        rules = Path(__file__).parents[3] / "code/raftd/metrics/raftd-alerts.yml"
        (services,) = re.findall(r'handling_seconds_bucket\{grpc_service=~"([^"]+)"\}',
                                 rules.read_text(encoding="utf-8"))
        self.start()
        self.member.call("/v3/lock/lock", name=b64("lock"))
        self.member.call("/v3/election/campaign", name=b64("election"))
        self.client.attempt("Authenticate")
        self.client.call("Put", key=b"k")
        counted = {labels["grpc_method"]: bool(re.fullmatch(services, labels["grpc_service"]))
                   for name, labels, count in self.settled().samples
                   if name == "grpc_server_handling_seconds_count" and count > 0}
        self.assertEqual(counted, {"Lock": False, "Campaign": False, "Authenticate": False,
                                   "Put": True, "Range": True})

    def test_bytes_are_the_sizes_of_the_messages(self):
        self.start()
        before = self.settled()
        received = sent = 0
        for name, fields in (("Put", {"key": b"k", "value": bytes(5000)}), ("Range", {"key": b"k"}),
                             ("Range", {"key": b"a", "range_end": b"z"}),
                             ("LeaseGrant", {"ID": 7, "TTL": 600}), ("MemberList", {}),
                             ("Lock", {"name": b"lock", "lease": 7})):
            received += METHODS[name].request(**fields).ByteSize()
            sent += self.client.call(name, **fields).ByteSize()
        for name, fields in (("Watch", {"create_request": {"key": b"k"}}),
                             ("LeaseKeepAlive", {"ID": 7})):
            with self.client.stream(name) as stream:
                stream.send(**fields)
                received += METHODS[name].request(**fields).ByteSize()
                sent += stream.receive().ByteSize()
        after = self.settled()
        self.assertEqual(after.sum(RECEIVED) - before.sum(RECEIVED), received)
        self.assertEqual(after.sum(SENT) - before.sum(SENT), sent)

    def test_a_stream_is_active_until_it_ends(self):
        self.start()
        labels = {"grpc_service": "etcdserverpb.Watch", "grpc_type": "bidi_stream"}
        with self.client.stream("Watch") as stream:
            for key in (b"a", b"b"):
                stream.send(create_request={"key": key})
                stream.receive()
            scrape = Scrape(self.member)
            self.assertEqual((scrape.sum(STARTED, **labels), scrape.sum(HANDLED, **labels)), (1, 0))
            self.assertEqual(scrape.sum("etcd_debugging_mvcc_watch_stream_total"), 1)
            self.assertEqual(scrape.sum("etcd_debugging_mvcc_watcher_total"), 2)
        self.assertEqual(self.settled().sum(HANDLED, **labels, grpc_code="Canceled"), 1)
        wait_until(lambda: Scrape(self.member).sum("etcd_debugging_mvcc_watcher_total") == 0)

    def test_json_requests_count_and_unknown_methods_add_no_series(self):
        self.start()
        self.member.call("/v3/kv/put", key=b64("k"))
        with self.assertRaisesRegex(Exception, "does not implement"):
            self.client.channel.unary_unary("/etcdserverpb.KV/Invented")(b"")
        scrape = self.settled()
        self.assertEqual(scrape.sum(HANDLED, grpc_method="Put", grpc_code="OK"), 1)
        self.assertNotIn("Invented", scrape.text)


class MemberMetrics(ClusterTest):
    def test_an_idle_member_has_the_names_that_etcd_and_earlier_releases_use(self):
        self.start(size=3)
        self.assertEqual({*USED_BY_ETCD, *IN_FIRST_RELEASE} - Scrape(self.member).names(), set())

    def test_the_store_is_sampled_at_the_request(self):
        self.start("--quota-backend-bytes", "123456789")
        self.client.call("LeaseGrant", TTL=600)
        for key in (b"a", b"b", b"c", b"a"):
            self.client.call("Put", key=key)
        self.client.call("DeleteRange", key=b"b")
        self.client.call("Compact", revision=3)
        scrape = Scrape(self.member)
        for name, value in {"etcd_debugging_mvcc_keys_total": 2, "raftd_leases": 1,
                            "etcd_debugging_mvcc_current_revision": 6,
                            "etcd_debugging_mvcc_compact_revision": 3,
                            "etcd_server_quota_backend_bytes": 123456789,
                            "etcd_server_is_leader": 1, "etcd_server_proposals_pending": 0,
                            "etcd_server_proposals_failed_total": 0}.items():
            self.assertEqual(scrape.values(name), [value], name)
        self.assertEqual(scrape.sum("etcd_server_id", server_id=self.hex_id(self.member)), 1)

    def test_concurrent_scrapes_all_get_a_response(self):
        self.start()
        with concurrent.futures.ThreadPoolExecutor(16) as pool:
            for scrape in pool.map(Scrape, [self.member] * 64):
                self.assertEqual(scrape.values("etcd_server_has_leader"), [1])

    def test_a_slow_sync_shows_in_the_histograms_and_the_log(self):
        self.create()
        machine = FaultyMachine(self.member)
        self.cluster.start()
        machine.delay_syncs(1100)
        self.client.call("Put", key=b"k")
        scrape = self.settled()
        self.assertGreater(scrape.slower_than("etcd_disk_wal_fsync_duration_seconds", 1.1), 0)
        self.assertEqual(
            scrape.slower_than("grpc_server_handling_seconds", 1, grpc_method="Put"), 1)
        self.assertRegex(self.member.log(), r"warning +slow disk: syncing \w+\.wal took")

    def test_snapshots_count_as_backend_commits(self):
        self.start("--snapshot-count", "5")
        name = "etcd_disk_backend_commit_duration_seconds_count"
        before = Scrape(self.member).sum(name)
        for _ in range(50):
            self.client.call("Put", key=b"k")
        wait_until(lambda: Scrape(self.member).sum(name) >= before + 3)
        self.assertGreaterEqual(
            Scrape(self.member).sum("etcd_disk_wal_fsync_duration_seconds_count"), 50)

    def test_round_trips_include_the_delay_of_the_network(self):
        self.start(size=3, kind=DelayedCluster)
        peer = self.hex_id(self.cluster.members[1])
        name = "etcd_network_peer_round_trip_time_seconds"
        self.cluster.processes.proxy.delay = 0.06
        start = Scrape(self.member).sum(name + "_count", To=peer)
        wait_until(lambda: Scrape(self.member).sum(name + "_count", To=peer) >= start + 2)
        before = Scrape(self.member)
        wait_until(lambda: Scrape(self.member).sum(name + "_count", To=peer) >= start + 4)
        after = Scrape(self.member)
        count, total = (after.sum(name + part, To=peer) - before.sum(name + part, To=peer)
                        for part in ("_count", "_sum"))
        self.assertTrue(0.12 <= total / count < 15, total / count)

    def test_a_peer_has_series_for_traffic_and_failures_until_it_is_removed(self):
        self.start(size=3)
        self.cluster.move_leader(self.member)
        follower = self.cluster.members[1]
        me, peer = self.hex_id(self.member), self.hex_id(follower)
        self.client.call("Put", key=b"k", value=bytes(500_000))
        self.cluster.catch_up(follower)
        scrape = Scrape(self.member)
        self.assertGreater(scrape.sum("etcd_network_peer_sent_bytes_total", To=peer), 500_000)
        self.assertGreater(Scrape(follower).sum("etcd_network_peer_received_bytes_total", From=me),
                           500_000)
        self.assertEqual(scrape.values("etcd_network_active_peers", Local=me), [1, 1])

        failures = "etcd_network_peer_sent_failures_total"
        follower.stop(signal.SIGKILL)
        wait_until(lambda: Scrape(self.member).sum(failures, To=peer)
                   > scrape.sum(failures, To=peer))
        self.assertEqual(Scrape(self.member).values("etcd_network_active_peers", Remote=peer), [0])
        insist(lambda: self.client.call("MemberRemove", ID=int(peer, 16)))
        wait_until(lambda: peer not in Scrape(self.member).text)

    def test_a_write_without_a_quorum_is_pending_and_then_failed(self):
        self.start(size=3)
        self.lose_quorum()
        self.client.timeout = 3
        write = self.client.start("Put", key=b"k")
        wait_until(lambda: Scrape(self.member).sum("etcd_server_proposals_pending") == 1)
        self.assertIsNotNone(write.exception())
        wait_until(lambda: Scrape(self.member).sum("etcd_server_proposals_failed_total") == 1)
        self.assertEqual(Scrape(self.member).sum("etcd_server_proposals_pending"), 0)

    def test_without_instrumentation_only_sampled_metrics_remain(self):
        self.start("--metrics", "minimal", size=3)
        self.client.call("Put", key=b"k")
        names = Scrape(self.member).names()
        self.assertLessEqual(set(IN_FIRST_RELEASE), names)
        self.assertEqual([name for name in names
                          if name.startswith(("grpc_", "etcd_disk_", "etcd_network_"))], [])


class Health(ClusterTest):
    def get(self, path):
        return get(self.member.client_url, path)

    def reason(self, query=""):
        status, text = self.get("/health" + query)
        body = json.loads(text)
        self.assertEqual((status, body["health"]),
                         (503, "false") if body["reason"] else (200, "true"))
        return body["reason"]

    def test_a_healthy_member_passes_each_check(self):
        self.start()
        for path in ("/livez", "/livez/serializable_read", "/readyz", "/readyz?exclude=unknown&&=",
                     "/readyz/data_corruption", "/readyz/serializable_read",
                     "/readyz/linearizable_read", "/readyz/non_learner"):
            self.assertEqual(self.get(path), (200, "ok\n"), path)
        self.assertEqual(self.get("/readyz?verbose"), (
            200, "[+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\nok\n"))
        self.assertEqual(self.get("/livez?verbose=1&exclude=serializable_read"), (200, "ok\n"))
        for path in ("/livez/", "/livez/linearizable_read", "/readyz_data_corruption", "/health/x"):
            self.assertEqual(self.get(path)[0], 404, path)
        self.assertEqual(get(self.member.client_url, "/livez", "POST")[0], 405)

    def test_alarms_fail_the_checks_unless_they_are_excluded(self):
        self.start()
        self.client.call("Alarm", action="ACTIVATE", alarm="NOSPACE")
        for query in ("", "?serializable=true", "?exclude=CORRUPT"):
            self.assertEqual(self.reason(query), "ALARM NOSPACE")
        self.assertEqual(self.reason("?exclude=NOSPACE&serializable=true"), "")
        self.assertEqual(self.get("/readyz")[0], 200)

        self.client.call("Alarm", action="ACTIVATE", alarm="CORRUPT")
        self.assertEqual(self.reason("?exclude=NOSPACE"), "ALARM CORRUPT")
        self.assertEqual(self.reason("?exclude=NOSPACE&exclude=CORRUPT"), "")
        self.assertEqual(self.get("/readyz/data_corruption"),
                         (503, "[-]data_corruption failed: alarm activated: CORRUPT\n"))
        self.assertEqual([self.get(path)[0] for path in (
            "/readyz", "/readyz?exclude=data_corruption", "/livez")], [503, 200, 200])
        self.assertEqual(Scrape(self.member).values("raftd_alarm_active", alarm="CORRUPT"), [1])
        self.assertRegex(self.member.log(), "error +alarm CORRUPT of member 0 is active")

    def test_a_member_without_a_quorum_is_live_but_not_ready_also_after_a_restart(self):
        self.start(size=3)
        self.lose_quorum()
        for _ in range(2):
            self.assertEqual(self.reason(), "RAFT NO LEADER")
            self.assertEqual(self.reason("?serializable=true"), "")
            self.assertEqual(self.get("/readyz"), (
                503, "[+]data_corruption ok\n[+]serializable_read ok\n"
                     "[-]linearizable_read failed: etcdserver: no leader\n"))
            for path in ("/livez", "/readyz?exclude=linearizable_read"):
                self.assertEqual(self.get(path), (200, "ok\n"))
            self.member.stop()
            self.member.start()
            self.member.wait_until_it_says("serving HTTP")

    def test_a_learner_is_ready_and_fails_only_its_own_check(self):
        self.start()
        self.member = self.cluster.processes.add("b", "--learner")
        self.member.start()
        self.cluster.wait_until_ready()
        self.assertEqual(self.get("/readyz")[0], 200)
        self.assertEqual(self.get("/readyz/non_learner")[0], 503)
        self.assertEqual(Scrape(self.member).values("etcd_server_is_learner"), [1])


class Alarms(ClusterTest):
    def test_a_full_quota_shows_in_every_log_and_status_until_it_is_disarmed(self):
        self.start("--quota-backend-bytes", "100000", size=3)
        etcdctl = self.cluster.processes.etcdctl
        alarm = f"alarm NOSPACE of member {self.hex_id(self.member)} (a) is "
        self.assertIn("space exceeded",
                      self.client.attempt("Put", key=b"k", value=bytes(100_000)).message)
        self.assertIn("quota of 100000 bytes", self.member.log())
        for member in self.cluster.members:
            member.wait_until_it_says(alarm + "active")
            self.assertIn("alarm:NOSPACE", etcdctl("endpoint", "status", at=member))
            self.assertEqual(Scrape(member).values("raftd_alarm_active", alarm="NOSPACE"), [1])

        self.member.stop()
        self.member.start()
        self.member.wait_until_it_says(alarm + "active")
        insist(lambda: etcdctl("alarm", "disarm"))
        for member in self.cluster.members:
            member.wait_until_it_says(alarm + "cleared")
            self.assertNotIn("NOSPACE", etcdctl("endpoint", "status", at=member))
        self.assertEqual(self.cluster.members[1].log().count(alarm), 2)


class NoLeader(ClusterTest):
    def test_a_slow_disk_is_not_blamed_on_the_network(self):
        self.create("--heartbeat-interval", "10", "--election-timeout", "100", size=3)
        machines = [FaultyMachine(member) for member in self.cluster.members]
        self.cluster.start()
        leader, (follower, _) = self.cluster.leader(), self.cluster.followers()
        for machine in machines:
            machine.delay_syncs(1000)
        follower.before = len(follower.log())
        leader.stop(signal.SIGKILL)
        follower.wait_until_it_says("no leader: an election needs 2 of the 3 voting members. Check")
        self.assertRegex(follower.log(), "no leader: .* disk warnings")

    def test_a_learner_does_not_speak_of_its_own_election(self):
        self.start("--heartbeat-interval", "20", "--election-timeout", "200")
        learner = self.cluster.processes.add("b", "--learner")
        learner.start()
        self.cluster.wait_until_ready()
        self.member.stop(signal.SIGKILL)
        learner.wait_until_it_says("no leader: this member has no vote")


class LogLevels(ClusterTest):
    def levels_logged_at(self, *options):
        self.start("--log-format", "json", *options)
        self.client.attempt("Put")
        for alarm in ("NOSPACE", "CORRUPT"):
            self.client.call("Alarm", action="ACTIVATE", alarm=alarm)
        self.member.stop()
        return {json.loads(line)["level"] for line in self.member.log().splitlines()}

    def test_a_level_hides_the_lines_below_it(self):
        self.assertEqual(self.levels_logged_at(), {"info", "warn", "error"})
        self.assertEqual(self.levels_logged_at("--log-level", "error"), {"error"})
        self.assertEqual(self.levels_logged_at("--log-level", "warn"), {"warn", "error"})
        self.assertEqual(self.levels_logged_at("--log-level", "debug"),
                         {"debug", "info", "warn", "error"})
        self.assertRegex(self.member.log(), r"request /etcdserverpb.KV/Put from ipv4:127\S+ failed "
                                            "with InvalidArgument: etcdserver: key is not provided")


class MetricsPort(SingleMember):
    tls = True

    def test_it_serves_only_metrics_and_health_with_or_without_tls(self):
        plain, secure = free_ports(2)
        url = f"http://127.0.0.1:{plain}"
        self.start({"--listen-metrics-urls": f"{url},https://127.0.0.1:{secure}"})
        for path in ("/metrics", "/health", "/livez", "/readyz/linearizable_read"):
            self.assertEqual((get(url, path)[0], self.get(path, port=secure)[0]), (200, 200), path)
        for path in ("/", "/trace", "/members"):
            self.assertEqual((get(url, path)[0], self.get(path, port=secure)[0]), (404, 404), path)
        self.assertEqual(get(url, "/v3/kv/range", "POST")[0], 404)

        # The TLS port requires a client certificate, as the client port does.
        response = b""
        with contextlib.suppress(OSError):
            anonymous = self.connect(self.context(identity=None), port=secure)
            anonymous.sendall(b"GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n")
            response = anonymous.recv(100)
        self.assertEqual(response, b"")

    def test_plaintext_beyond_loopback_needs_insecure_and_tls_needs_a_certificate(self):
        for url, remedy in (("http://0.0.0.0:2381", "--insecure"),
                            ("https://127.0.0.1:2381", "--cert-file")):
            done = subprocess.run([RAFTD, "check-config", "--listen-metrics-urls", url],
                                  capture_output=True, encoding="utf-8", check=False)
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stderr, "(?s)--listen-metrics-urls: .*" + remedy)

    def test_an_address_in_use_names_the_option(self):
        self.launch({"--listen-metrics-urls": self.options["--listen-peer-urls"]})
        self.assertNotEqual(self.member.ended(), 0)
        self.assertIn("--listen-metrics-urls", self.member.log())


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
