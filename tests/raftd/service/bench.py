#!/usr/bin/python3
"""Benchmarks a three-member raftd cluster and, if etcd is installed, an etcd cluster beside it.

Each client sends its requests to the leader, one at a time. The clients (tests/raftd/service/load/)
are minimal, because gRPC clients would use more CPU than the members. The two clusters take short
turns, so that other load on the machine affects both. The tables show the median of the turns, and
the median of the ratios of adjacent turns.

With --rival, the second cluster is another build of raftd instead of etcd. With --metrics-cost, it
is raftd without instrumentation, and the first one is scraped once a second.
"""

import argparse
import concurrent.futures
import contextlib
import functools
import http.client
import json
import os
import resource
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterable

from cluster import PATIENCE, Cluster, Etcd, find_etcd
from large_values_bench import disk_usage
from scrape import get
from secure_cluster import certificates

PROGRAMS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../build/bin")
SECONDS = 1  # of a turn
OPTIONS = argparse.Namespace()
OVERWRITE_STEPS = 10
AUTO_COMPACTION = ("--auto-compaction-mode", "revision", "--auto-compaction-retention", "1000")


# ---- what can be measured: each function yields the numbers of a line

def status(member):
    """What it says of itself: nothing, while it does not answer."""
    try:
        return member.call("/v3/maintenance/status")
    except (OSError, RuntimeError):
        return {}


def leader(cluster):
    """The member that says that it leads."""
    end = time.monotonic() + PATIENCE
    while time.monotonic() < end:
        for member in cluster.members:
            said = status(member)
            if said and said.get("leader") == said["header"]["member_id"]:
                return member
        time.sleep(0.01)
    raise TimeoutError("nobody leads")


def processor_time(cluster):
    """What the members have had of the processor, in microseconds."""
    ticks = 0
    for member in cluster.members:
        with open(f"/proc/{member.process.pid}/stat", encoding="utf-8") as stat:
            ticks += sum(map(int, stat.read().rsplit(")")[1].split()[11:13]))
    return ticks * 1e6 / os.sysconf("SC_CLK_TCK")


def ask(what, clients, cluster, *until):
    """So many clients ask for this."""
    scheme, address = leader(cluster).client_url.split("://")
    command = [os.path.join(PROGRAMS, "service-load"), address, what, "--clients", str(clients),
               *(until or ("--seconds", str(SECONDS))), *(["--tls"] if scheme == "https" else [])]
    with subprocess.Popen(command, stdout=subprocess.PIPE, encoding="utf-8") as load:
        load.stdout.readline()  # it begins
        before = processor_time(cluster)
        told = load.stdout.readline()
        cost = processor_time(cluster) - before
    if not told:
        raise RuntimeError(f"{what} cannot be measured")
    told = json.loads(told)
    return told["a second"], told["p50"], told["p99"], cost / told["count"]


def memory(cluster):
    """Of the member that has most."""
    pages = []
    for member in cluster.members:
        with open(f"/proc/{member.process.pid}/statm", encoding="utf-8") as statm:
            pages.append(int(statm.read().split()[1]))
    return (max(pages) * resource.getpagesize() / (1 << 20),)


def fill(cluster):
    """The memory, after 300,000 puts of 100,000 keys."""
    ask("puts", 1000, cluster, "--requests", "300000", "--keys", "100000")
    return memory(cluster)


def overwrite(cluster):
    """One of the steps of `overwrites`: its rate, and the highest memory and disk use during it."""
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        load = pool.submit(ask, "puts", 100, cluster, "--keys", "1000",
                           "--requests", str(max(OPTIONS.puts // OVERWRITE_STEPS, 1)))
        samples = []
        while not samples or not load.done():
            concurrent.futures.wait([load], 0.1)
            samples.append((*memory(cluster), max(map(disk_usage, cluster.members)) / (1 << 20)))
    return (load.result()[0], *map(max, zip(*samples)))


def show_overwrites(folder):
    """Uses a cluster of its own, because the other tables run without automatic compaction."""
    os.mkdir(folder)
    cluster = Cluster(os.path.join(PROGRAMS, "raftd"), folder, *AUTO_COMPACTION)
    try:
        cluster.start()
        show("overwrites", {"raftd": cluster}, 1)
    finally:
        cluster.stop(signal.SIGKILL)


def failover(cluster):
    """From the death of the leader to the next write."""
    dead = leader(cluster)
    dead.stop(signal.SIGKILL)
    began = time.monotonic()
    leader(cluster).call("/v3/kv/put", key="a2V5", value="a2V5")
    took = time.monotonic() - began
    dead.start()
    while "leader" not in status(dead):
        time.sleep(0.05)
    return (took,)


def million(step, cluster):
    """One step of million_keys.py."""
    import million_keys  # only this table needs Python's gRPC
    return million_keys.measure(step, cluster, leader(cluster), OPTIONS.keys)


def scrape_forever(cluster):
    """As Prometheus would, but far more often."""
    while True:
        time.sleep(1)
        for member in cluster.members:
            with contextlib.suppress(OSError, http.client.HTTPException):  # it may be down
                get(member.client_url, "/metrics")


# ---- what is shown of it

def client_rows(what: str, counts: Iterable[int]) -> dict[str, Callable]:
    """The lines of a table with one line for each number of clients."""
    return {f"clients: {count:,}": functools.partial(ask, what, count) for count in counts}


COLUMNS = {"req/s": "{:9,.0f}", "p50": "{:8.2f}", "p99": "{:8.2f}", "CPU": "{:6.0f}"}
# By its name: what it is, its columns, and its lines with what measures them.
TABLES = {
    "idle": ("memory of a member", {"MiB": "{:9.0f}"}, {"at the start": memory}),
    **{name: (title, COLUMNS, client_rows(name, counts))
       for name, title, counts in (
           ("puts", "puts of 256 bytes", (1, 10, 100, 1000)),
           ("reads", "linearizable reads", (1, 10, 100, 1000)),
           ("serializable", "serializable reads", (1, 10, 100, 1000)),
           ("leases", "leases and their keys", (100,)),
           ("watches", "watch events", (1000,)))},
    "filled": ("memory of a member", {"MiB": "{:9.0f}"}, {"300,000 puts": fill}),
    "failover": ("the leader is killed", {"seconds": "{:9.2f}"}, {"until a write": failover}),
    "million": ("all keys at once", {"seconds": "{:9.2f}", "elections": "{:10.0f}",
                                     "longest put": "{:12.1f}"},
                {step: functools.partial(million, step)
                 for step in ("fill", "read", "delete", "compact")}),
    "overwrites": ("puts to 1,000 keys", {"req/s": "{:9,.0f}", "peak MiB": "{:10.0f}",
                                          "disk MiB": "{:10.0f}"},
                   {f"up to {step / OVERWRITE_STEPS:.0%}": overwrite
                    for step in range(1, OVERWRITE_STEPS + 1)})}
SLOW = ("filled", "failover", "million", "overwrites")
ONE_TURN = ("idle", "filled", "million")


def in_turn(label, measure, clusters, turns):
    """What each cluster yields, by its name."""
    rows = {name: [] for name in clusters}
    for turn in range(turns):
        if sys.stdout.isatty():
            print(f"\r{label}: turn {turn + 1} of {turns}", end="", flush=True)
        for name in list(clusters)[::-1 if turn % 2 else 1]:
            rows[name].append(measure(clusters[name]))
    if sys.stdout.isatty():
        print("\r\033[K", end="")
    return rows


def line_of(rows, forms):
    """The medians."""
    return "".join(form.format(statistics.median(column))
                   for form, column in zip(forms, zip(*rows)))


def show(table, clusters, turns):
    """Measures it and prints it."""
    title, columns, lines = TABLES[table]
    groups = {name: [len(form.format(0)) for form in columns.values()] for name in clusters}
    if len(clusters) > 1:
        groups["ratio"] = [9] + [max(6, len(column) + 1) for column in columns][1:]
    print(f"\n{title:21}" + "".join(f"{name:>{sum(widths)}}" for name, widths in groups.items()))
    print(" " * 21 + "".join(f"{column:>{width}}" for widths in groups.values()
                             for column, width in zip(columns, widths)))
    for label, measure in lines.items():
        rows = in_turn(label, measure, clusters, turns)
        line = "".join(line_of(some, columns.values()) for some in rows.values())
        if len(rows) > 1:
            ratios = [[ours / (theirs or 1) for ours, theirs in zip(*pair)]
                      for pair in zip(*rows.values())]
            digits = 3 if OPTIONS.metrics_cost else 2
            line += line_of(ratios, [f"{{:{width}.{digits}f}}" for width in groups["ratio"]])
        print(f"{label:>21}{line}", flush=True)


def program(path: str) -> str:
    """The absolute path of an executable, for argparse. Members run in other directories."""
    if not (found := shutil.which(path)):
        raise argparse.ArgumentTypeError(f"'{path}' is not an executable file")
    return os.path.abspath(found)


def client_counts(text: str) -> list[int]:
    """Positive numbers with commas between them, for argparse."""
    if not all(word.isdecimal() and int(word) > 0 for word in text.split(",")):
        raise argparse.ArgumentTypeError(f"expected positive numbers such as 1,64, not '{text}'")
    return [int(word) for word in text.split(",")]


def describe(name: str, path: str) -> str:
    """A line with the version of a program that is being compared."""
    version = subprocess.run([path, "--version"], capture_output=True, encoding="utf-8",
                             timeout=PATIENCE, check=False).stdout.partition("\n")[0]
    return f"{name} is {os.path.normpath(path)} ({version})."


def use_tls(cluster: Cluster) -> None:
    """Gives the client ports a certificate. Peers and status requests stay without TLS."""
    made = certificates(os.path.join(PROGRAMS, "raftd"), os.path.join(cluster.folder, "certs"))
    for member in cluster.members:
        member.client_url = member.client_url.replace("http:", "https:")
        cluster.tell(member, "--cert-file", made("member.crt"), "--key-file", made("member.key"))


def main():
    """Whatever happens, no member is left running."""
    parser = argparse.ArgumentParser(prog="./learn bench service")
    parser.add_argument("what", nargs="*",
                        help=", ".join(TABLES) + " (default: all but the last four)")
    parser.add_argument("--turns", type=int, default=5, help="measurements per row (default: 5)")
    parser.add_argument("--keys", type=int, default=1_000_000, help="number of keys for 'million'")
    parser.add_argument("--puts", type=int, default=10_000_000,
                        help="number of puts for 'overwrites'")
    parser.add_argument("--clients", type=client_counts, metavar="N,N",
                        help="numbers of clients, instead of each table's own")
    parser.add_argument("--tls", action="store_true", help="connect the clients with TLS")
    second = parser.add_mutually_exclusive_group()
    second.add_argument("--etcd", type=program, metavar="PATH",
                        help="etcd to compare with (default: from PATH, or else build/tools)")
    second.add_argument("--rival", type=program, metavar="PATH",
                        help="compare with this raftd instead of etcd")
    second.add_argument("--metrics-cost", action="store_true",
                        help="compare with raftd --metrics minimal instead of etcd")
    typed = parser.parse_args(namespace=OPTIONS)
    if unknown := set(typed.what) - set(TABLES):
        parser.error(f"unknown benchmark '{unknown.pop()}'; choose from {', '.join(TABLES)}")
    if typed.tls and {"million", "overwrites"} & set(typed.what):
        parser.error("'million' and 'overwrites' do not support --tls; run them without it")
    tables = typed.what or [name for name in TABLES if name not in SLOW]
    for name, (title, columns, _) in TABLES.items():
        if typed.clients and columns is COLUMNS:
            TABLES[name] = (title, columns, client_rows(name, typed.clients))
    folder = tempfile.mkdtemp(dir=PROGRAMS)
    raftd = os.path.join(PROGRAMS, "raftd")
    clusters = {"raftd": Cluster(raftd, folder)}
    if typed.metrics_cost:
        baseline = os.path.join(folder, "minimal")
        os.mkdir(baseline)
        clusters["minimal"] = Cluster(raftd, baseline, "--metrics", "minimal")
        threading.Thread(target=scrape_forever, args=[clusters["raftd"]], daemon=True).start()
    elif typed.rival:
        os.mkdir(os.path.join(folder, "rival"))
        clusters["rival"] = Cluster(typed.rival, os.path.join(folder, "rival"))
        print(describe("The rival", typed.rival))
    elif etcd := typed.etcd or find_etcd():
        os.mkdir(os.path.join(folder, "etcd"))
        clusters["etcd"] = Etcd(etcd, os.path.join(folder, "etcd"))
        print(describe("etcd", etcd))
    else:
        print("etcd is not installed (package etcd-server), so there is no comparison.")
    turns = sum(len(TABLES[name][2]) for name in tables) * typed.turns * len(clusters)
    print(f"p50, p99 and the longest put are in milliseconds; CPU is what a request costs all "
          f"members,\nin microseconds.\nThis takes {max(turns * SECONDS * 1.3 / 60, 1):.0f} min"
          f"{' and more' if set(SLOW) & set(tables) else ''}; Ctrl-C ends it.")
    try:
        for cluster in clusters.values():
            if typed.tls:
                use_tls(cluster)
            cluster.start()
            leader(cluster)
        for table in tables:
            if table == "overwrites":
                show_overwrites(os.path.join(folder, table))
            else:
                show(table, clusters, 1 if table in ONE_TURN else typed.turns)
    except KeyboardInterrupt:
        print("\nended early")
    finally:
        for cluster in clusters.values():
            cluster.stop(signal.SIGKILL)
        shutil.rmtree(folder)


if __name__ == "__main__":
    main()
