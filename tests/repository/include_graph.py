#!/usr/bin/python3
"""The include graph: which folder of code/ may include which.

The chapters build on each other, and on nothing else. A folder may include itself and the folders
that stand above it in this list, and no other. What stands above `net` is the libraries
raft::core, raft::server and raft::store (code/CMakeLists.txt), which need the standard library and
nothing else. One file of them touches the system: the one that performs disk operations.
"""

import re
import sys
from pathlib import Path

ORDER = [
    "plain",        # a standalone program for each chapter
    "core",         # what every server links: the words, the log, majorities, chance
    "background",   # chapter 1's toys: replication without consensus, clocks, generals
    "node",         # the frame
    "election",     # chapter 2
    "replication",  # chapter 3
    "safety",       # chapter 4
    "membership",   # chapter 5
    "compaction",   # chapter 8: snapshots, in the node
    "clients",      # chapter 9: what clients ask and saw, and how a leader answers reads
    "availability",  # chapter 10: what keeps a leader at work, and who may depose it
    "storage",      # chapter 7: the write-ahead log, and the seam to the disk
    "wire",         # what members say to each other, as bytes
    "server",       # one server whole: node, log on disk, state machine, clients
    "coordination",  # forwarding, membership changes and hand-over, for raftd and raft::net
    "store",        # the service's state machine: keys with revisions, leases, watches
    "security",     # chapter 12: users, roles, and the guard in front of the store
    "net",          # raft::net: the event loop, the disk thread, TCP and TLS between replicas
    "text",         # bytes as text that fits a screen
    "trace",        # the events of a run, as JSON too: knows every part; no part knows it
    "rendering",    # what a trace looks like
    "invariants",   # the named promises, and who checks them
    "member",       # everything that raftd decides: no threads, sockets or clocks
    "linearizability",  # could it have been one server?
    "simulation",   # the stage: time, network, disks, faults
    "scenario",     # the language in which the stage is led
    "bugs",         # real bugs, each as a part that replaces the right one
    "plain_host",   # runs the plain Raft in the simulator
    "explorer",     # exhaustive search over any node
    "campaign",     # thousands of drawn runs
    "member_sim",   # whole members, model clients and faults, checked against etcd's guarantees
    "drawing",      # JavaScript: what the pages draw, from a trace
    "player",       # JavaScript: the page that plays a trace
    "live",         # JavaScript: the page that shows real members at work
    "tutor",        # what judges the exercises, in the terminal and in the page
    "playground",   # the page's face of the stage
    "log_analysis",  # can these logs happen? Its page links to the playground
    "step_panel",   # JavaScript: one step of a run, with the code that ran
    "figure",       # JavaScript: a figure of the book, which plays in its page
    "service",      # the process: the one room with sockets
    "cli",          # the program: on top of all
    "packaging",    # CMake and Python: installed data, manual pages, Debian packages
    "cmake",        # CMake: the toolchain, the layers and the build's functions
    "learn",        # shell: the parts of ./learn
]

# The same rule holds for the subfolders of code/raftd/.
SERVICE_ORDER = ["proto", "base", "http2", "tls", "auth", "datadir", "tracing", "metrics", "peer",
                 "runtime", "listener", "rpc", "http", "shutdown", "commands", "app", "systemd"]
MAX_SERVICE_FILES = 26
# What raftd must not include, although it comes earlier.
SIMULATOR = {"linearizability", "simulation", "scenario", "bugs", "plain_host", "explorer",
             "campaign", "member_sim", "tutor", "playground"}

STANDARD_ONLY = ORDER[: ORDER.index("net")]
TOUCHES_THE_SYSTEM = {"code/raft/storage/file_disk.cpp", "code/raft/storage/file_disk_system.cpp",
                      "code/plain/cluster/files.h", "code/plain/cluster/network.h",
                      "code/plain/cluster/warnings.h", "code/plain/clients/terminal.h",
                      "code/plain/security/network.h", "code/plain/security/tls.h"}
SYSTEM = re.compile(r'^\s*#\s*include\s*<([^>]+)>', re.MULTILINE)
INCLUDE = re.compile(r'^\s*#\s*include\s*"([^"]+)"', re.MULTILINE)


def complaints(code):
    """A sentence for each include that goes the wrong way below the folder `code`."""
    found = []
    for folder in sorted(p for p in code.iterdir() if p.is_dir() and any(p.iterdir())):
        if folder.name not in ORDER:
            found.append(f"code/{folder.name} has no place in the list of {__file__}")
            continue
        allowed = ORDER[: ORDER.index(folder.name) + 1]
        for file in sorted(folder.rglob("*")):
            if file.suffix in (".h", ".cpp"):
                name = f"code/{file.relative_to(code)}"
                found += wrong_includes(code, file, name, allowed)
                if folder.name in STANDARD_ONLY and name not in TOUCHES_THE_SYSTEM:
                    found += foreign_includes(file, name)
    return found + list(service_complaints(code))


def map_complaints(code):
    """A sentence for each folder that the tables of code/README.md do not list exactly once."""
    rows = re.findall(r"^\| (`.*?) \|", (code / "README.md").read_text(encoding="utf-8"), re.M)
    listed = re.findall(r"`(\w+)`", " ".join(rows))
    return [f"code/README.md must list {folder} {'once' if folder in ORDER else 'no longer'}"
            for folder in sorted({*ORDER, *listed}) if listed.count(folder) != (folder in ORDER)]


def service_complaints(code):
    """A sentence for each file of code/raftd/ that breaks the order of its subfolders."""
    service = code / "service"
    for file in sorted(service.rglob("*")):
        name = f"code/{file.relative_to(code)}"
        if file.is_dir() and len(list(file.iterdir())) > MAX_SERVICE_FILES:
            yield f"{name} has more than {MAX_SERVICE_FILES} files; split it"
        if file.suffix not in (".h", ".cpp"):
            continue
        folder = file.relative_to(service).parts[0]
        if folder not in SERVICE_ORDER:
            yield f"{name} belongs in one of the subfolders {', '.join(SERVICE_ORDER)}"
            continue
        later = SERVICE_ORDER[SERVICE_ORDER.index(folder) + 1:]
        for header in INCLUDE.findall(file.read_text(encoding="utf-8")):
            parts = header.split("/")
            if parts[0] in SIMULATOR:
                yield f'{name}: "{header}" is part of the simulator, which raftd does not link'
            elif parts[0] == "service" and parts[1] in later:
                yield f'{name}: "{header}" goes the wrong way: {parts[1]} comes after {folder}'


def wrong_includes(code, file, name, allowed):
    text = file.read_text(encoding="utf-8")
    for match in INCLUDE.finditer(text):
        line = text.count("\n", 0, match.start(1)) + 1
        target = match[1].split("/")[0]
        if name.startswith("code/plain/") and (file.parent / match[1]).is_file():
            continue  # each version must build with a bare g++ command
        if "/" not in match[1] or target == "..":
            yield f'{name}:{line}: "{match[1]}" does not say its folder; write "folder/file.h"'
        elif target not in allowed:
            yield (f'{name}:{line}: "{match[1]}" goes the wrong way: {allowed[-1]} may include '
                   f'only {", ".join(allowed)}')


def foreign_includes(file, name):
    for header in SYSTEM.findall(file.read_text(encoding="utf-8")):
        if not re.fullmatch("[a-z_]+", header):
            yield (f"{name}: <{header}> is not of the standard library, which is all that "
                   f"raft::core, raft::server and raft::store use")


def main(root):
    found = complaints(Path(root) / "code") + map_complaints(Path(root) / "code")
    print("\n".join(found) or "Every folder includes only earlier ones.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
