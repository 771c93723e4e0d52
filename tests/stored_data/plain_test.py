"""The plain database works with the files, servers and clients of an earlier release.

    plain_test.py RELEASE DIRECTORY [unittest's options]

DIRECTORY has the old programs that CMakeLists.txt builds, and RAFT_PROGRAMS names that of today's.
"""

import json
import subprocess
import sys
import tarfile
import unittest
from pathlib import Path

from raft_program import HERE, ROOT

sys.path.insert(0, str(ROOT / "tests/plain"))

from cluster import DEADLINE, PROGRAMS, Cluster  # noqa: E402
from secure_cluster import SecureCluster  # noqa: E402
from versions import CHAPTER_VERSIONS  # noqa: E402

RELEASE = sys.argv.pop(1)
OLD_PROGRAMS = Path(sys.argv.pop(1)).resolve()
CHAPTERS = {CHAPTER_VERSIONS[chapter]: chapter for chapter in range(6, 14)} | {"performance": 13}
WITH_TLS = ["security", "final"]
WITHOUT_TLS = [version for version in CHAPTERS if version not in WITH_TLS]

# The folder of stored files, the versions that open them, and those that run with old programs.
# Chapter 11's version sends every kind of message, so it stands for the others without TLS.
FOLDER, STORED, MIXED = {
    "94f2edb6": ("94f2edb6/plain-1", WITHOUT_TLS, WITHOUT_TLS),
    "aea6053c": ("aea6053c/plain-2", list(CHAPTERS), ["store", *WITH_TLS]),
    "80886f32": ("aea6053c/plain-2", ["final"], ["final"]),  # it added no format
}[RELEASE]
WITH_SESSIONS = [version for version in MIXED if CHAPTERS[version] >= 9]


class ClusterWithOldCertificates(SecureCluster):
    def certify(self, *names):
        script = OLD_PROGRAMS / RELEASE / "plain/security/certify"
        subprocess.run([script, *names], cwd=self.directory, check=True)


def make_cluster(version, program):
    return ClusterWithOldCertificates(program) if version in WITH_TLS else Cluster(program)


def old_version(version):
    """The final program continues chapter 12's."""
    return "security" if version == "final" else version


def old_server(version):
    name = old_version(version) if RELEASE == "aea6053c" else version
    return OLD_PROGRAMS / f"compat-{RELEASE}-server-{name}"


def new_server(version):
    return PROGRAMS / f"plain-server-{version}"


def old_client(version):
    return OLD_PROGRAMS / f"compat-{RELEASE}-client{'-security' if version in WITH_TLS else ''}"


def new_client(version):
    return PROGRAMS / f"plain-client-{'security' if version in WITH_TLS else 'clients'}"


def as_bytes(text):
    """The harness uses one character for each byte."""
    return text.encode().decode("latin-1")


def first_word(response):
    """Chapter 11 adds a revision to its responses."""
    return response.split()[0]


def start(cluster, number, program):
    cluster.program = program
    cluster.start([cluster[number]])


def run_client(cluster, client, lines):
    done = subprocess.run([client], input=lines, cwd=cluster.directory, env=cluster.environment,
                          encoding="utf-8", capture_output=True, check=False, timeout=DEADLINE)
    assert done.returncode == 0, done.stdout + done.stderr
    return [first_word(line) for line in done.stdout.splitlines()]


class Files(unittest.TestCase):
    def test_every_source_file_still_exists(self):
        with tarfile.open(HERE / RELEASE / "plain.tar.xz") as archive:
            paths = [member.name for member in archive if member.isfile()]
        self.assertIn("plain/cluster/server.cpp", paths)
        self.assertEqual([path for path in paths if not (ROOT / "code" / path).is_file()], [])

    def test_each_version_opens_its_stored_files(self):
        for version in STORED:
            with self.subTest(version), make_cluster(version, new_server(version)) as cluster:
                archive = HERE / FOLDER / f"{old_version(version)}.tar.xz"
                subprocess.run(["tar", "-xJf", archive], cwd=cluster.directory, check=True)
                expected = json.loads((cluster.directory / "expected.json").read_bytes())
                if version in WITH_TLS:
                    cluster.certify("mallory")
                    users = {False: cluster.context("root"), True: cluster.context("mallory")}
                cluster.start()
                for request, response in expected:
                    if version in WITH_TLS:
                        cluster.tls = users[request.startswith("mallory: ")]
                    line = as_bytes(request.removeprefix("mallory: "))
                    self.assertEqual(cluster.call(line), as_bytes(response), request)


class MixedCluster(unittest.TestCase):
    """Only two servers run at a time, so each commit needs both releases. The one with the longer
    log must win the election, which decides the direction of the messages."""

    def test_a_new_server_joins_old_ones_and_takes_over(self):
        for version in MIXED:
            with self.subTest(version):
                self.check(version, old_server(version), new_server(version))

    def test_an_old_server_joins_new_ones_and_takes_over(self):
        for version in MIXED:
            with self.subTest(version):
                self.check(version, new_server(version), old_server(version))

    def check(self, version, first, second):
        chapter = CHAPTERS[version]
        with make_cluster(version, first) as cluster:
            cluster.start([cluster[1], cluster[2]])
            count = 1100 if chapter >= 8 else 100
            cluster.call_all([f"k{number}={number}" for number in range(count)])
            leader = cluster.leader()
            follower = cluster[2] if leader is cluster[1] else cluster[1]
            if chapter >= 8:
                data = next(cluster.directory.glob(f"*{leader.id}.data")).read_bytes()
                self.assertRegex(data, rb" snapshot [1-9]", "S3 should need a snapshot")

            follower.kill()
            start(cluster, 3, second)
            self.assertEqual(first_word(cluster.call("7A=Ada")), "ok")
            if chapter >= 9:
                session = self.use_sessions(version, cluster)
            self.assert_no_warnings(cluster)

            leader.kill()
            start(cluster, follower.id, first)
            self.assertIs(cluster.leader(), cluster[3])
            for key, value in (("k0", "0"), (f"k{count - 1}", str(count - 1)), ("7A", "Ada")):
                self.assertEqual(first_word(cluster.call(f"get {key}")), value)
            if chapter >= 9:
                self.assertEqual(cluster.call(f"{session}#1 add n 1"), "3", "a duplicate")
                self.assertEqual(first_word(cluster.call("get n")), "3")
            self.assert_no_warnings(cluster)

    def use_sessions(self, version, cluster):
        """Both releases must apply these in the same way. Returns the last session's ID."""
        self.assertEqual(run_client(cluster, new_client(version), "add n 1\n"), ["1"])
        self.assertEqual(run_client(cluster, old_client(version), "add n 1\n"), ["2"])
        session = cluster.call("open session").split()[1]
        self.assertEqual(cluster.call(f"{session}#1 add n 1"), "3")
        return session

    def assert_no_warnings(self, cluster):
        for server in cluster.running():
            self.assertEqual(server.messages(), [])


class Clients(unittest.TestCase):
    def check(self, version, client, server):
        with make_cluster(version, server) as cluster:
            cluster.start()
            lines = "book 7A Ada\nbook 7A Bob\nadd n 5\nget 7A\n"
            self.assertEqual(run_client(cluster, client, lines), ["ok", "taken", "5", "Ada"])

    def test_the_old_client_with_new_servers(self):
        for version in WITH_SESSIONS:
            with self.subTest(version):
                self.check(version, old_client(version), new_server(version))

    def test_the_new_client_with_old_servers(self):
        for version in WITH_SESSIONS:
            with self.subTest(version):
                self.check(version, new_client(version), old_server(version))


if RELEASE == "94f2edb6":  # only its old servers are saved solutions
    class SavedSolutions(unittest.TestCase):
        """The tests above run the servers of exercises 7.8 to 10.7 too."""

        def test_the_server_of_exercise_6_4_has_transactions(self):
            with Cluster(old_server("cluster")) as cluster:
                cluster.start()
                self.assertEqual(cluster.call("txn 7A=Ada; get 7A"), "ok; Ada")


if __name__ == "__main__":
    unittest.main(verbosity=2)
