#!/usr/bin/python3
"""Sends the same requests to raftd and to etcd, and compares responses, headers and errors.

Each cluster has three voters and a learner. The tests are in differential/, and the deliberate
differences are in differential/differences.py.
"""

import argparse
import os
import sys
import unittest

from cluster import find_etcd
from differential.comparison import Comparison

# The last one changes the membership, after which both clusters would have to start again.
TESTS = ["manual_test", "kv_test", "watch_test", "lease_test", "maintenance_test",
         "cluster_test.UnchangedMembership", "cluster_test.ChangingMembership"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftd", type=os.path.abspath)
    parser.add_argument("tests", nargs="*", default=TESTS, help="such as kv_test (default: all)")
    parser.add_argument("--etcd", type=os.path.abspath, default=find_etcd(), help="etcd's server")
    parser.add_argument("--seed", type=int, default=1, help="seed for the random requests")
    parser.add_argument("--requests", type=int, default=500, help="number of random requests")
    parser.add_argument("--one-member", action="store_true", help="use clusters of one member")
    Comparison.settings = settings = parser.parse_intermixed_args()
    if not settings.etcd:
        print("skipped: etcd was not found (./learn test downloads the package etcd-server)")
        return 77
    suite = unittest.defaultTestLoader.loadTestsFromNames(
        [f"differential.{name}" for name in settings.tests])
    with Comparison.clusters:
        return 0 if unittest.TextTestRunner(verbosity=2).run(suite).wasSuccessful() else 1


if __name__ == "__main__":
    sys.exit(main())
