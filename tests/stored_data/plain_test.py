"""Each version of the plain database opens the files that it wrote in earlier releases.

RAFT_PROGRAMS names the directory of today's servers.
"""

import json
import subprocess
import sys
import unittest

from raft_program import HERE, ROOT

sys.path.insert(0, str(ROOT / "tests/plain"))

from cluster import PROGRAMS, Cluster  # noqa: E402
from secure_cluster import SecureCluster  # noqa: E402


def unpack(archive, cluster):
    """Returns the requests and their responses, with one character for each byte."""
    subprocess.run(["tar", "-xJf", archive], cwd=cluster.directory, check=True)
    expected = json.loads((cluster.directory / "expected.json").read_bytes())
    return [[text.encode().decode("latin-1") for text in pair] for pair in expected]


class WithoutTls(unittest.TestCase):
    def test_plain_1(self):
        self.check(HERE / "94f2edb6/plain-1")

    def test_plain_2(self):
        self.check(HERE / "aea6053c/plain-2")

    def check(self, folder):
        for version in "cluster storage compaction clients availability store performance".split():
            with self.subTest(version), Cluster(PROGRAMS / f"plain-server-{version}") as cluster:
                expected = unpack(folder / f"{version}.tar.xz", cluster)
                cluster.start()
                for request, response in expected:
                    self.assertEqual(cluster.call(request), response, request)


class WithTls(unittest.TestCase):
    def test_chapter_12(self):
        self.check("security")

    def test_the_final_program_continues_chapter_12(self):
        self.check("final")

    def check(self, version):
        with SecureCluster(PROGRAMS / f"plain-server-{version}") as cluster:
            expected = unpack(HERE / "aea6053c/plain-2/security.tar.xz", cluster)
            cluster.certify("mallory")
            root, mallory = cluster.context("root"), cluster.context("mallory")
            cluster.start()
            for request, response in expected:
                cluster.tls = mallory if request.startswith("mallory: ") else root
                self.assertEqual(cluster.call(request.removeprefix("mallory: ")), response, request)


if __name__ == "__main__":
    unittest.main(verbosity=2)
