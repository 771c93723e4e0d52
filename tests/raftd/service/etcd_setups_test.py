#!/usr/bin/python3
"""Starts raftd in the ways that etcd is commonly started, with the addresses moved to loopback.

    etcd_setups_test.py RAFTD
"""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from cluster import PATIENCE, Member, b64, environment, free_ports, insist
from secure_cluster import certificates

RAFTD = os.path.abspath(sys.argv[1])

# The keys and values of the sample file that comes with etcd 3.5 and 3.6.
SAMPLE = """
name: 'default'
data-dir:
wal-dir:
listen-client-urls: {client}
advertise-client-urls: {client}
listen-peer-urls: {peer}
initial-advertise-peer-urls: {peer}
initial-cluster:
initial-cluster-state: 'new'
initial-cluster-token: 'etcd-cluster'
force-new-cluster: false
strict-reconfig-check: false
heartbeat-interval: 100
election-timeout: 1000

# Storage
quota-backend-bytes: 0
snapshot-count: 10000
max-snapshots: 5
max-wals: 5
auto-compaction-mode: periodic
auto-compaction-retention: "1"

# Features that raftd lacks
cors:
discovery:
discovery-fallback: 'proxy'
discovery-proxy:
discovery-srv:
enable-pprof: true
enable-v2: true
proxy: 'off'
proxy-dial-timeout: 1000
proxy-failure-wait: 5000
proxy-read-timeout: 0
proxy-refresh-interval: 30000
proxy-write-timeout: 5000

client-transport-security:
  auto-tls: false
  cert-file:
  client-cert-auth: false
  key-file:
  trusted-ca-file:
peer-transport-security:
  allowed-cn:
  allowed-hostname:
  auto-tls: false
  cert-file:
  client-cert-auth: false
  key-file:
  trusted-ca-file:
self-signed-cert-validity: 1
tls-min-version: 'TLS1.2'
tls-max-version: 'TLS1.3'
cipher-suites: [
  TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
  TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
]

logger: zap
log-level: debug
log-outputs: [stderr]
"""


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
class Setups(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)
        self.client_flags = []

    def members(self, count, scheme="http"):
        return [Member(self.folder, f"infra{i}", *free_ports(3), scheme=scheme)
                for i in range(count)]

    def start(self, member, *flags, **variables):
        member.command = [RAFTD, *flags]
        # Another test may be using the port below the client port.
        member.variables = {"RAFTD_LISTEN_CLIENT_HTTP_URLS": "none", **variables}
        member.start()
        self.addCleanup(member.stop, signal.SIGKILL)

    def etcdctl(self, member, *words):
        def attempt():
            self.assertIsNone(member.process.poll(), member.log())
            done = subprocess.run(
                ["etcdctl", "--endpoints", member.client_url, *self.client_flags, *words],
                capture_output=True, encoding="utf-8", env=environment(), timeout=PATIENCE,
                check=False)
            if done.returncode != 0:
                raise RuntimeError(done.stderr + member.log())
            return done.stdout
        return insist(attempt)

    def assert_one_cluster(self, *members):
        self.etcdctl(members[0], "put", "key", "value")
        for member in members:
            self.assertEqual(self.etcdctl(member, "get", "key"), "key\nvalue\n")

    def tls_flags(self):
        made = certificates(RAFTD, os.path.join(self.folder, "certs"))
        self.client_flags = ["--cacert", made("ca.crt"), "--cert", made("root.crt"),
                             "--key", made("root.key")]
        return [f"--{side}{flag}" for side in ("", "peer-") for flag in (
            f"cert-file={made('member.crt')}", f"key-file={made('member.key')}",
            f"trusted-ca-file={made('ca.crt')}", "client-cert-auth=true")]

    @staticmethod
    def static_flags(member, members):
        return ["--name", member.name, "--initial-advertise-peer-urls", member.peer_url,
                "--listen-peer-urls", member.peer_url, "--listen-client-urls", member.client_url,
                "--advertise-client-urls", member.client_url,
                "--initial-cluster-token", "etcd-cluster-1", "--initial-cluster-state", "new",
                "--initial-cluster", ",".join(f"{m.name}={m.peer_url}" for m in members)]

    def test_kubeadm(self):
        tls = self.tls_flags()
        for_etcd_3_5 = ("--experimental-initial-corrupt-check=true",
                        "--experimental-watch-progress-notify-interval=5s")
        for_etcd_3_6 = ("--feature-gates=InitialCorruptCheck=true",
                        "--watch-progress-notify-interval=5s")
        for member, flags in zip(self.members(2, "https"), (for_etcd_3_5, for_etcd_3_6)):
            metrics_url = f"http://127.0.0.1:{free_ports(1)[0]}"
            self.start(member, f"--name={member.name}", f"--data-dir={member.name}",
                       f"--advertise-client-urls={member.client_url}",
                       f"--listen-client-urls={member.http_url},{member.client_url}",
                       f"--initial-advertise-peer-urls={member.peer_url}",
                       f"--listen-peer-urls={member.peer_url}",
                       f"--initial-cluster={member.name}={member.peer_url}",
                       f"--listen-metrics-urls={metrics_url}", "--snapshot-count=10000",
                       *tls, *flags)
            self.assert_one_cluster(member)
            self.assertIn(flags[0].split("=")[0] + " has no effect", member.log())

    def test_the_sample_file(self):
        (member,) = self.members(1)
        text = SAMPLE.format(client=member.client_url, peer=member.peer_url)
        Path(self.folder, "etcd.yml").write_text(text, encoding="utf-8")
        self.start(member, "--config-file", "etcd.yml", "--data-dir", "data")
        self.assert_one_cluster(member)

    def test_a_static_cluster_with_one_dash(self):
        members = self.members(3)
        for member in members:
            flags = self.static_flags(member, members)
            self.start(member, *(flag.replace("--", "-") for flag in flags))
        self.assert_one_cluster(*members)

    def test_a_static_cluster_with_certificates(self):
        members, tls = self.members(3, "https"), self.tls_flags()
        for member in members:
            self.start(member, *self.static_flags(member, members), *tls)
        self.assert_one_cluster(*members)

    def test_a_static_cluster_with_automatic_certificates(self):
        members = self.members(3, "https")
        self.client_flags = ["--insecure-transport=false", "--insecure-skip-tls-verify"]
        for member in members:
            self.start(member, *self.static_flags(member, members), "--auto-tls", "--peer-auto-tls")
        self.assert_one_cluster(*members)

    def test_debians_variables(self):
        """Debian's unit sets the name and the directory, and /etc/default/etcd the rest."""
        members = self.members(3)
        for member in members:
            flags = self.static_flags(member, members)
            variables = {"ETCD_" + flag[2:].upper().replace("-", "_"): value
                         for flag, value in zip(flags[::2], flags[1::2])}
            self.start(member, **variables, ETCD_DATA_DIR=f"{self.folder}/{member.name}",
                       ETCD_WAL_DIR="", ETCD_MAX_WALS="5", ETCD_MAX_SNAPSHOTS="5", ETCD_PROXY="off",
                       ETCD_DISCOVERY_FALLBACK="proxy", ETCD_ENABLE_V2="true", ETCD_DEBUG="false",
                       ETCD_QUOTA_BACKEND_BYTES="0", ETCD_AUTO_COMPACTION_RETENTION="0",
                       ETCD_GRPC_KEEPALIVE_INTERVAL="0", ETCD_GRPC_KEEPALIVE_MIN_TIME="0s",
                       ETCD_FORCE_NEW_CLUSTER="false", ETCD_LOG_OUTPUTS="default", DAEMON_ARGS="")
        self.assert_one_cluster(*members)
        self.assertTrue(Path(self.folder, "infra2/identity").exists())

    def test_the_variables_from_member_add(self):
        first, added = self.members(2)
        self.start(first, *self.static_flags(first, [first]))
        self.assert_one_cluster(first)
        printed = self.etcdctl(first, "member", "add", added.name, "--peer-urls", added.peer_url)
        variables = dict(re.findall(r'(?m)^(ETCD_\w+)="(.*)"$', printed))
        self.assertEqual(len(variables), 4, printed)
        for _ in ("join", "restart"):
            added.stop()
            self.start(added, "--listen-client-urls", added.client_url,
                       "--listen-peer-urls", added.peer_url, **variables)
            self.assert_one_cluster(first, added)
        self.assertNotIn("--initial-cluster is ignored", added.log())

    def test_log_outputs(self):
        (member,) = self.members(1)
        path = Path(self.folder, "raftd.log")
        path.write_text("earlier\n", encoding="utf-8")
        self.start(member, *self.static_flags(member, [member]),
                   "--log-outputs", "stderr, raftd.log, default")
        self.assert_one_cluster(member)
        member.stop()
        self.assertIn("stopped", member.log())
        self.assertEqual(sorted(path.read_text(encoding="utf-8").splitlines()),
                         sorted(["earlier", *member.log().splitlines()]))
        self.start(member, *self.static_flags(member, [member]), "--log-outputs", "missing/log")
        self.assertEqual(member.ended(), 1)
        self.assertIn("--log-outputs: cannot open missing/log", member.log())

    def test_the_interval_of_progress_notifications(self):
        (member,) = self.members(1)
        self.start(member, *self.static_flags(member, [member]),
                   "--listen-client-http-urls", member.http_url,
                   "--experimental-watch-progress-notify-interval", "100ms")
        self.assert_one_cluster(member)
        connection = member.connection()
        self.addCleanup(connection.close)
        connection.request("POST", "/v3/watch", json.dumps(
            {"create_request": {"key": b64("idle"), "progress_notify": True}}))
        response = connection.getresponse()
        created, progress = (json.loads(response.readline())["result"] for _ in range(2))
        self.assertTrue(created["created"])
        self.assertEqual(progress, {"header": created["header"]})

    def test_a_changed_initial_cluster_is_reported(self):
        member, other = self.members(2)
        for listed, warns in (([member], False), ([member], False), ([member, other], True)):
            self.start(member, *self.static_flags(member, listed))
            self.assert_one_cluster(member)
            self.assertEqual("--initial-cluster is ignored" in member.log(), warns)
            member.stop()


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
