#!/usr/bin/python3
"""Three members, and the npm package etcd3, whose tests are in node_client/. It is fetched when it
is missing; where that cannot be, nothing is tested.

    node_client.py RAFTD
"""

import os
import shutil
import signal
import subprocess
import sys
import tempfile

from cluster import Cluster

HERE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "node_client")


def missing():
    """What there is not; none if there is everything."""
    if not shutil.which("node") or not shutil.which("npm"):
        return "node or npm is not installed"
    if os.path.isdir(os.path.join(HERE, "node_modules", "etcd3")):
        return None
    fetch = ["npm", "ci", "--prefix", HERE, "--ignore-scripts", "--no-audit", "--no-fund"]
    done = subprocess.run(fetch, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=120,
                          check=False)
    return "the package etcd3 cannot be fetched" if done.returncode else None


def main(raftd):
    """The exit code of the tests; 77 if there are none."""
    if why := missing():
        print(f"skipped: {why}")
        return 77
    folder = tempfile.mkdtemp()
    cluster = Cluster(os.path.abspath(raftd), folder)
    cluster.start()
    try:
        cluster.leader()
        endpoints = cluster.endpoints().replace("http://", "")
        return subprocess.run(["node", "--test-reporter=tap",
                               os.path.join(HERE, "client.test.mjs")],
                              env={**os.environ, "ENDPOINTS": endpoints}, timeout=120,
                              check=False).returncode
    finally:
        cluster.stop(signal.SIGKILL)
        shutil.rmtree(folder)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
