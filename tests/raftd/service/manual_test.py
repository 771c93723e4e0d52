#!/usr/bin/python3
"""Runs every sh block of the operations manual, in order, on one simulated cluster.

The first line of a block is "# On WHERE:" or "# On WHERE, MODE:".

  WHERE  admin, infra1, infra2, infra3, each member, or every machine
  MODE   repeat until it succeeds; this fails; or press Ctrl-C after "TEXT"

A block fails at its first failing command. A line "<!-- test: NAME -->" injects a fault or checks a
result (see manual/hooks.py). For example, <!-- test: output "TEXT" --> checks that the preceding
block printed TEXT. Every page after the first must leave three healthy voters.

The machines are directories and shells, and systemd and scp are stand-ins. The test therefore does
not cover systemd's sandbox or file ownership. It upgrades from the current version to itself.
"""

import argparse
import contextlib
import os
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path

from cluster import NO_JWT, find_etcd, has_jwt
from manual import Failure
from manual.hooks import HOOKS, Hooks
from manual.machines import create_machines
from manual.network import Loopback, Namespaces
from manual.pages import MEMBERS, Hook, read_steps

MANUAL = Path(__file__).resolve().parents[3] / "docs/operations"
ORDER = ("install", "clustering", "tls", "authentication", "tuning", "monitoring",
         "compaction-and-quota", "backup-and-restore", "recovering-from-quorum-loss", "upgrading",
         "migrating-from-etcd", "troubleshooting",
         "replacing-a-member")  # last, because it moves the members to new addresses
PROGRAMS = ("bash", "cmake", "curl", "etcdctl", "jq", "openssl", "setpriv")
NAMESPACE_PROGRAMS = ("ip", "nsenter", "unshare")
THREE_HEALTHY_VOTERS = """\
etcdctl endpoint health
etcdctl member list | awk -F', ' '{print $3, $2, $6}' | sort |
  diff - <(printf 'infra%s started false\\n' 1 2 3)
"""


def read_manual(directory):
    """Returns the steps of each page in ORDER. Reports malformed pages before anything runs."""
    pages = {page.stem: read_steps(page) for page in sorted(directory.glob("*.md"))}
    for name, steps in pages.items():
        if steps and name not in ORDER:
            raise Failure(f"{name}.md has steps to run; add it to ORDER in manual_test.py")
        for step in steps:
            if isinstance(step, Hook) and step.name not in HOOKS:
                raise Failure(f"{step.location}: unknown hook '{step.name}'; see manual/hooks.py")
    for name in ORDER:
        if not pages.get(name):
            raise Failure(f"{name}.md is in ORDER, but is missing or has no sh blocks")
    return {name: pages[name] for name in ORDER}


def run_block(block, machine):
    if not block.must_fail:
        return machine.run(block.script, block.repeat, block.interrupt_after)
    result = machine.attempt(block.script)
    if result.status == 0:
        raise Failure(f"the block should fail, but succeeded:\n{result.output}")
    return result.output


def run_page(steps, machines, hooks, verbose):
    for step in steps:
        with located(step.location):
            if isinstance(step, Hook):
                HOOKS[step.name](hooks, *step.arguments)
                continue
            hooks.outputs = {}
            for name in step.machines:
                hooks.outputs[name] = run_block(step, machines[name])
                if verbose:
                    print(f"--- {step.location} on {name}\n{hooks.outputs[name]}", flush=True)


def run_manual(pages, machines, verbose):
    hooks = Hooks(machines)
    for name, steps in pages.items():
        if name == "migrating-from-etcd" and not find_etcd():
            print(f"skipped: {name}.md needs etcd (./learn test downloads the package etcd-server)")
            continue
        start = time.monotonic()
        run_page(steps, machines, hooks, verbose)
        if name != "install":
            with located(f"after {name}.md"):
                machines["admin"].run(THREE_HEALTHY_VOTERS, repeat=True)
        print(f"{name}.md: ok ({time.monotonic() - start:.1f} s)", flush=True)
    for name in MEMBERS:
        machines[name].systemd.stop()


@contextlib.contextmanager
def located(location):
    try:
        yield
    except Failure as failure:
        raise Failure(f"{location}: {failure}") from None


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("raftd", type=Path,
                        help="BUILD/bin/raftd; the test installs it and BUILD/bin/raft from BUILD")
    parser.add_argument("--namespaces", action="store_true",
                        help="use the manual's addresses and ports in network namespaces, instead "
                             "of loopback addresses and free ports (requires root)")
    parser.add_argument("--manual", type=Path, default=MANUAL, metavar="DIR",
                        help="directory of the pages (default: docs/operations)")
    parser.add_argument("-v", "--verbose", action="store_true", help="print each block's output")
    return parser.parse_args()


def main():
    options = parse_arguments()
    pages = read_manual(options.manual)
    for program in PROGRAMS + (NAMESPACE_PROGRAMS if options.namespaces else ()):
        if not shutil.which(program):
            print(f"skipped: {program} is not installed")
            return 77
    if not has_jwt(options.raftd):
        print(f"skipped: the manual uses JWT, and {NO_JWT}")
        return 77
    # Clean up on both signals. Handling SIGINT also keeps the shells from inheriting it as ignored.
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)
    os.umask(0o022)
    with contextlib.ExitStack() as cleanup:
        directory = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="manual-")))
        network = Namespaces(cleanup) if options.namespaces else Loopback()
        build = options.raftd.absolute().parents[1]
        machines = create_machines(directory, build, network, cleanup)
        try:
            run_manual(pages, machines, options.verbose)
        except Failure:
            for name in MEMBERS:
                print(f"--- end of the log on {name}\n{machines[name].systemd.last_lines(20)}")
            raise
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Failure as failure:
        print(f"FAILED: {failure}")
        sys.exit(1)
