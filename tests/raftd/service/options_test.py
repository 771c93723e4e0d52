#!/usr/bin/python3
"""Where the options of a member come from, and what it says of itself.

    options_test.py RAFTD
"""

import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest

from cluster import PATIENCE, Cluster

RAFTD = os.path.abspath(sys.argv[1])


class Options(unittest.TestCase):
    """As `raftd check-config` has them."""

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)

    def write(self, *lines):
        """The file with the options."""
        with open(os.path.join(self.folder, "raftd.conf"), "w", encoding="utf-8") as file:
            file.write("\n".join(lines) + "\n")

    def check(self, *typed, **variables):
        """The exit code, and what is said."""
        done = subprocess.run([RAFTD, "check-config", "--config-file", "raftd.conf", *typed],
                              capture_output=True, encoding="utf-8", cwd=self.folder,
                              env={**os.environ, **variables}, timeout=PATIENCE, check=False)
        return done.returncode, done.stdout + done.stderr

    def options(self, *typed, **variables):
        """By name, what an option is and where that comes from."""
        code, said = self.check(*typed, **variables)
        self.assertEqual(code, 0, said)
        return {line.split()[0]: line.split(maxsplit=2)[1:] for line in said.splitlines()}

    def refused(self, *typed, **variables):
        """What is said of bad options."""
        code, said = self.check(*typed, **variables)
        self.assertEqual(code, 2, said)
        return said

    def test_what_is_typed_counts_first_and_the_file_last(self):
        self.write("# of all three", "", "name: file  # a remark", "data-dir: 'in the file'",
                   "log-format: json", "snapshot-count: 5")
        options = self.options("--name", "typed", RAFTD_NAME="variable", RAFTD_LOG_FORMAT="text",
                               RAFTD_SNAPSHOT_COUNT="")
        self.assertEqual(options["name"], ["typed", "typed"])
        self.assertEqual(options["log-format"], ["text", "RAFTD_LOG_FORMAT"])
        self.assertEqual(options["snapshot-count"], ["5", "raftd.conf:6"])
        self.assertEqual(options["heartbeat-interval"], ["100", "by default"])
        self.assertIn("in the file", self.check()[1])

    def test_a_bad_line_is_named_with_a_way_out(self):
        for line, words in (("nmae: a", "unknown option 'nmae'"),
                            ("name a", "written as 'name: value'"),
                            ("heartbeat-interval: soon", "soon"),
                            ("name: 'a", "begins with a quote"),
                            ("name: 'a' b", "begins with a quote"),
                            ("initial-cluster-state: old", "old"),
                            ("force-new-cluster: true", "only on the command line"),
                            ("# name:\nlog-format: text\nlog-format: json", "already")):
            self.write("# a file with a mistake", line)
            said = self.refused()
            self.assertIn(f"raftd.conf:{2 + line.count(chr(10))}: ", said)
            self.assertIn(words, said)
        self.assertIn("RAFTD_ELECTION_TIMEOUT: ", self.refused(RAFTD_ELECTION_TIMEOUT="-1"))
        os.remove(os.path.join(self.folder, "raftd.conf"))
        self.assertIn("raftd.conf: No such file", self.refused())


class AMember(unittest.TestCase):
    """What programs are told that look after it."""

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)
        self.cluster = Cluster(RAFTD, self.folder, "--log-format", "json", size=1)
        self.addCleanup(self.cluster.stop)

    def test_each_line_is_json_if_that_is_asked_for(self):
        self.cluster.start()
        (member,) = self.cluster.members
        member.wait_until_it_says("elected leader")
        lines = [json.loads(line) for line in member.log().splitlines()]
        self.assertRegex("\n".join(line["msg"] for line in lines),
                         r"(?m)^elected leader a in term \d+ \(this member\)$")
        self.assertEqual({line["level"] for line in lines}, {"info"})

    def test_systemd_hears_when_it_is_ready(self):
        path = os.path.join(self.folder, "notify")
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as supervisor:
            supervisor.bind(path)
            supervisor.settimeout(PATIENCE)
            os.environ["NOTIFY_SOCKET"] = path
            self.addCleanup(os.environ.pop, "NOTIFY_SOCKET")
            self.cluster.start()
            self.assertEqual(supervisor.recv(100), b"READY=1")
        connection = self.cluster.members[0].connection()
        connection.connect()
        connection.close()


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
