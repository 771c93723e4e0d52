"""Checks that raftd opens the data directories and the backup of each format with nothing lost.

    formats.py RAFTD

Needs tar, xz and the loopback ports 44901 to 44954.
"""

import base64
import http.client
import json
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any

from fixed_ports import reserved

HERE = Path(__file__).resolve().parent
ALL_KEYS = {"key": "AA==", "range_end": "AA=="}
CLIENT_OFFSET, HTTP_OFFSET = 20, 40  # from a member's peer port, which is stored in its log
DEADLINE = 120  # seconds
NO_RESULT = (4, 14)  # gRPC's DEADLINE_EXCEEDED and UNAVAILABLE
ONE, THREE, RESTORED = {"a": 44901}, {"a": 44911, "b": 44912, "d": 44914}, {"r": 44905}
FOUNDERS = {"a": 44911, "b": 44912, "c": 44913}  # of THREE, in which d has replaced c
raftd = Path()


def setUpModule() -> None:
    unittest.enterModuleContext(reserved(
        peer + offset for peers in (ONE, THREE, RESTORED, FOUNDERS) for peer in peers.values()
        for offset in (0, CLIENT_OFFSET, HTTP_OFFSET)))


def b64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def url(port: int) -> str:
    return f"http://127.0.0.1:{port}"


def cluster(peers: dict[str, int]) -> str:
    return ",".join(f"{name}={url(port)}" for name, port in peers.items())


def request_once(peer: int, path: str, body: dict[str, Any], token: str = "") -> Any:
    connection = http.client.HTTPConnection("127.0.0.1", peer + HTTP_OFFSET, timeout=DEADLINE)
    try:
        connection.request("POST", "/v3/" + path, json.dumps(body),
                           {"Authorization": token} if token else {})
        return json.loads(connection.getresponse().read())
    finally:
        connection.close()


def request(peer: int, path: str, body: dict[str, Any], token: str = "") -> Any:
    """Retries while the cluster is stalled, as on a busy machine. A result is never retried."""
    deadline = time.monotonic() + DEADLINE
    while (response := request_once(peer, path, body, token)).get("code") in NO_RESULT:
        if time.monotonic() > deadline:
            raise AssertionError(f"{path} got no result in {DEADLINE} s: {response}")
        time.sleep(0.1)
    print(f"{peer} {path}: {str(response)[:300]}")
    return response


def log_in(peer: int, user: str) -> str:
    response = request(peer, "auth/authenticate", {"name": user, "password": user + "-password"})
    return str(response["token"])


def as_text(kvs: list[dict[str, Any]]) -> list[dict[str, str]]:
    """etcdctl prints numbers, which the HTTP gateway sends as strings."""
    return [{field: str(value) for field, value in kv.items()} for kv in kvs]


class StoredCluster(unittest.TestCase):
    data: Path

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def tearDown(self) -> None:
        for log in sorted(self.folder.glob("*.log")):
            lines = log.read_text(encoding="utf-8", errors="replace").splitlines()
            print(f"The end of {log.name}:", *lines[-15:], sep="\n  ")

    def launch(self, name: str, peers: dict[str, int]) -> subprocess.Popen[bytes]:
        peer = peers[name]
        with (self.folder / f"{name}.log").open("wb") as log:
            process = subprocess.Popen(
                [raftd, "--name", name, "--data-dir", name, "--initial-cluster", cluster(peers),
                 "--listen-peer-urls", url(peer), "--listen-client-urls", url(peer + CLIENT_OFFSET),
                 "--listen-client-http-urls", url(peer + HTTP_OFFSET)],
                cwd=self.folder, stderr=log)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        self.processes[name] = process
        return process

    def start(self, peers: dict[str, int], down: str = "") -> None:
        """Starts the members that are not running yet, apart from `down`."""
        names = [name for name in peers if name != down and name not in self.processes]
        for name in names:
            self.launch(name, peers)
        for name in names:
            self.wait_until_ready(name, peers[name])

    def kill_all(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait()
        self.processes.clear()

    def wait_until_ready(self, name: str, peer: int) -> None:
        deadline = time.monotonic() + DEADLINE
        while self.processes[name].poll() is None and time.monotonic() < deadline:
            try:
                log_in(peer, "root")
                return
            except (OSError, KeyError):
                time.sleep(0.1)
        log = (self.folder / f"{name}.log").read_text(encoding="utf-8")
        self.fail(f"member {name} did not become ready:\n{log}")

    def check_keys(self, peer: int, root: str, expected: Any) -> None:
        found = request(peer, "kv/range", ALL_KEYS, root)
        self.assertEqual(as_text(found["kvs"]), as_text(expected["kvs"]))
        self.assertEqual(int(found["header"]["revision"]), expected["header"]["revision"])

        # The history reaches back to the compaction, and no further.
        oldest = next(kv["mod_revision"] for kv in expected["kvs"]
                      if kv["key"] == b64("late/empty"))
        kept, compacted = (request(peer, "kv/range", {"key": b64("late/twice"), "revision": at},
                                   root) for at in (oldest, oldest - 1))
        self.assertEqual(kept["kvs"][0]["value"], b64("first"))
        self.assertIn("compacted", compacted["error"])

    def check_permissions(self, peer: int) -> None:
        self.assertIn("user name is empty", request(peer, "kv/range", ALL_KEYS)["error"])
        for user, other in (("early", "late"), ("late", "early")):
            token = log_in(peer, user)
            self.assertIn("kvs", request(peer, "kv/range", {"key": b64(user + "/twice")}, token))
            denied = request(peer, "kv/range", {"key": b64(other + "/twice")}, token)
            self.assertIn("permission denied", denied["error"])

    def check_cluster(self, peers: dict[str, int], expected_file: str) -> None:
        expected = json.loads((self.data / expected_file).read_text(encoding="utf-8"))
        self.start(peers)
        hashes = set()
        for peer in peers.values():
            root = log_in(peer, "root")
            self.check_keys(peer, root, expected)
            self.check_permissions(peer)
            leases = request(peer, "lease/leases", {}, root)["leases"]
            self.assertCountEqual([lease["ID"] for lease in leases], ["100", "200"])
            members = request(peer, "cluster/member/list", {}, root)["members"]
            self.assertCountEqual([m["name"] for m in members if not m.get("isLearner")], peers)
            hashes.add(request(peer, "maintenance/hash", {}, root)["hash"])
        self.assertEqual(len(hashes), 1)

        # The cluster accepts writes, and the lease is still attached to its key.
        request(peer, "lease/revoke", {"ID": 100}, root)
        self.assertEqual(int(request(peer, "kv/range", ALL_KEYS, root)["count"]),
                         expected["count"] - 1)

    def unpack(self, archive: str) -> None:
        subprocess.run(["tar", "-xJf", self.data / archive], cwd=self.folder, check=True)

    def restore(self, backup: str) -> None:
        subprocess.run([raftd, "snapshot", "restore", self.data / backup, "--name", "r",
                        "--data-dir", "r", "--initial-cluster", cluster(RESTORED),
                        "--bump-revision", "0"],
                       cwd=self.folder, check=True, stdout=subprocess.DEVNULL)


class Format2(StoredCluster):
    data = HERE / "5fd52e7f/format-2"

    def test_one_member(self) -> None:
        self.unpack("one.tar.xz")
        self.check_cluster(ONE, "one.expected.json")

    def test_three_members(self) -> None:
        self.unpack("three.tar.xz")
        self.check_cluster(THREE, "three.expected.json")

    def test_backup(self) -> None:
        self.restore("three.backup")
        self.check_cluster(RESTORED, "three.expected.json")


class AfterQuorumLoss(StoredCluster):
    data = HERE / "8da6f341/format-2"

    def test_a_directory_after_force_new_cluster(self) -> None:
        self.unpack("forced.tar.xz")
        self.check_cluster({"a": THREE["a"]}, "forced.expected.json")

    def test_its_backup(self) -> None:
        self.restore("forced.backup")
        self.check_cluster(RESTORED, "forced.expected.json")

    def test_a_restored_directory_that_has_never_started(self) -> None:
        self.unpack("restored.tar.xz")
        self.check_cluster(RESTORED, "forced.expected.json")


class WithIncarnations(StoredCluster):
    data = HERE / "8c49f260/format-2"

    def test_three_members(self) -> None:
        self.unpack("three.tar.xz")
        self.check_cluster(THREE, "three.expected.json")

    def test_the_removed_member_stays_out(self) -> None:
        self.unpack("three.tar.xz")
        self.start(THREE)
        self.assertEqual(self.launch("c", FOUNDERS).wait(DEADLINE), 2)
        self.assertIn("was removed", (self.folder / "c.log").read_text(encoding="utf-8"))

    def test_a_founder_that_has_lost_its_directory_is_rejected(self) -> None:
        """Only the stored numbers can tell that it has run before."""
        self.unpack("three.tar.xz")
        shutil.rmtree(self.folder / "b")
        self.start(THREE, down="b")
        self.assertEqual(self.launch("b", FOUNDERS).wait(DEADLINE), 2)
        self.assertIn("bootstrapped", (self.folder / "b.log").read_text(encoding="utf-8"))

    def test_the_third_founder_first_starts_with_the_others(self) -> None:
        self.unpack("two-founders.tar.xz")
        self.check_cluster(FOUNDERS, "two-founders.expected.json")

    def test_the_third_founder_first_starts_after_the_others_have_run_twice(self) -> None:
        self.unpack("two-founders.tar.xz")
        self.start(FOUNDERS, down="c")
        self.kill_all()
        self.start(FOUNDERS, down="c")
        self.check_cluster(FOUNDERS, "two-founders.expected.json")


class Format1(Format2):
    """The same checks, and the conversion to format 2."""

    data = HERE / "8a6770fb/format-1"

    def verify(self, name: str) -> None:
        done = subprocess.run([raftd, "wal", "verify", name], cwd=self.folder, check=False,
                              capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_upgrade_steps_in_the_changelog(self) -> None:
        self.unpack("three.tar.xz")
        peers = THREE
        for name in peers:
            self.verify(name)
            self.assertFalse((self.folder / name / "inventory").exists(), "verify must not upgrade")
        self.start(peers)
        root = log_in(peers["a"], "root")
        request(peers["a"], "kv/put", {"key": b64("upgraded"), "value": b64("yes")}, root)
        expected = request(peers["a"], "kv/range", ALL_KEYS, root)["kvs"]
        self.assertIn(b64("upgraded"), [kv["key"] for kv in expected])

        # The next start reads files of both formats.
        self.kill_all()
        for name in peers:
            self.verify(name)
            self.assertTrue((self.folder / name / "inventory").exists())
            self.assertTrue((self.folder / name / "log/manifest").exists())
        self.start(peers)
        for peer in peers.values():
            found = request(peer, "kv/range", ALL_KEYS, log_in(peer, "root"))
            self.assertEqual(found["kvs"], expected)


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit("usage: formats.py RAFTD")
    raftd = Path(sys.argv.pop(1)).resolve()
    unittest.main(verbosity=2, buffer=True)  # only a failure shows the responses and logs
