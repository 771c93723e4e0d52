#!/usr/bin/python3
"""The include graph: which folder of code/ may include which.

A folder may include itself and the folders that stand above it in this table, and no other. So a
wing includes only earlier wings, and nothing in code/ includes a file of exercises/ or tests/. The
same holds for the imports of JavaScript and CSS.
"""

import os
import re
import sys
from pathlib import Path

FOLDERS = {
    "plain": [],  # a standalone program for each chapter, in any order
    "raft": [
        "core",         # what every server links: the words, the log, majorities, chance
        "background",   # a small key-value state machine
        "membership",   # a cluster's configuration
        "node",         # the protocol
        "clients",      # chapter 9: sessions, and what clients ask and saw
        "storage",      # chapter 7: the write-ahead log, and the seam to the disk
        "wire",         # what members say to each other, as bytes
        "server",       # one server whole: node, log on disk, state machine, clients
        "coordination",  # forwarding, membership changes and hand-over, for raftd and raft::net
        "replica",      # everything that a Replica decides: no threads, sockets or clocks
        "directory",    # a replica's files, identity and recovery
        "transport",    # the event loop, TCP and TLS
        "net",          # raft::net's public headers, and the threads that join those three
        "testing",      # raft::testing: replicas on a simulated clock, network and disk
    ],
    "analysis": [
        "text",         # bytes as text that fits a screen
        "trace",        # the events of a run, as JSON too
        "rendering",    # what a trace looks like
        "invariants",   # the named promises, and who checks them
        "linearizability",  # could it have been one server?
        "log_analysis",  # can these logs happen?
    ],
    "raftd": [
        "store",        # the service's state machine: keys with revisions, leases, watches
        "security",     # chapter 12: users, roles, and the guard in front of the store
        "member",       # everything that raftd decides: no threads, sockets or clocks
        # The process:
        "proto", "base", "http2", "tls", "auth", "datadir", "tracing", "metrics", "peer",
        "runtime", "listener", "rpc", "http", "shutdown", "commands", "app", "systemd",
    ],
    "sim": [
        "background",   # chapter 1's toys: replication without consensus, generals
        "simulation",   # the stage: time, network, disks, faults
        "scenario",     # the language in which the stage is led
        "plain_host",   # runs the plain Raft in the simulator
        "library_host",  # runs the library's Raft in the simulator
        "bugs",         # real bugs, each planted in a copy of one of those
        "explorer",     # exhaustive search over any node
        "campaign",     # thousands of drawn runs
        "member_sim",   # whole members, model clients and faults, checked against etcd's guarantees
        "tutor",        # what judges the exercises, in the terminal and in the page
    ],
    "web": [
        "drawing",      # what the pages draw, from a trace
        "step_panel",   # one step of a run, with the code that ran
        "player",       # the page that plays a trace
        "replay",       # raft::replay: a failure of raft::testing, in the player
        "live",         # the page that shows real members at work
        "exercise",     # an exercise in its page
        "playground",   # the page's face of the stage
        "logs",         # the page of the log checker, which links to the playground
        "figure",       # a figure of the book, which plays in its page
    ],
    "tools": [
        "verify",       # the tests of ./learn verify
        "cli",          # the program: on top of all
        "packaging",    # CMake and Python: installed data, manual pages, Debian packages
        "cmake",        # CMake: the toolchain, the layers and the build's functions
        "learn",        # shell: the parts of ./learn
    ],
}
WINGS = list(FOLDERS)
ORDER = ["plain"] + [f"{wing}/{folder}" for wing in WINGS for folder in FOLDERS[wing]]


def between(first, last):
    return ORDER[ORDER.index(first): ORDER.index(last) + 1]


PROCESS = between("raftd/proto", "raftd/systemd")
MAX_PROCESS_FILES = 26
# What a folder must not include, although it comes earlier, and why.
NOT_LINKED = [
    (between("raftd/store", "raftd/security"), between("raft/replica", "analysis/log_analysis"),
     "raft::store"),
    (between("raftd/member", "raftd/systemd"),
     between("analysis/linearizability", "analysis/log_analysis"), "raftd"),
    (between("sim/background", "web/figure"), PROCESS, "the simulator"),
]

# The plain Raft, raft::core, raft::server and raft::store need only the standard library.
STANDARD_ONLY = between("plain", "raft/coordination") + between("raftd/store", "raftd/security")
TOUCHES_THE_SYSTEM = {"code/raft/storage/file_disk.cpp", "code/raft/storage/file_disk_system.cpp",
                      "code/raft/storage/file_disk.h",
                      "code/plain/cluster/files.h", "code/plain/cluster/network.h",
                      "code/plain/cluster/warnings.h", "code/plain/clients/terminal.h",
                      "code/plain/security/network.h", "code/plain/security/tls.h"}
# These are compiled with a bare g++ command, verify together with a reader's files.
INCLUDES_BY_FILE_NAME = ("plain", "tools/verify")
# These public headers declare the types that every part of raft::net uses, and include only each
# other.
PUBLIC_TYPES = {"raft/net/replica_types.h", "raft/net/state_machine.h", "raft/net/tls.h"}
FONTS = "docs/_static/fonts"  # the pages embed the book's

SYSTEM = re.compile(r'^[ \t]*#\s*include\s*<([^>]+)>', re.MULTILINE)
INCLUDE = re.compile(r'^[ \t]*#\s*include\s*"([^"]+)"', re.MULTILINE)
IMPORT = re.compile(r"""\b(?:from|import)\s*\(?['"](\.\.?/[^'"]+)['"]""")


def folder_of(path):
    """The entry of ORDER that a path relative to code/ would be in."""
    parts = path.split("/")
    return "plain" if parts[0] == "plain" else "/".join(parts[:2])


def subfolders(folder):
    """Their names. After a pull, Git may leave a folder that has only ignored files."""
    return sorted(p.name for p in folder.glob("*") if p.is_dir() and any(sources_below(p)))


def sources_below(folder):
    return (file for file in sorted(folder.rglob("*"))
            if file.is_file() and not {"__pycache__", "node_modules"} & set(file.parts))


def complaints(code):
    """A sentence for each include that goes the wrong way below the folder `code`."""
    found = list(unknown_folders(code))
    outside = headers_outside(code.parent)
    for file in sources_below(code):
        path = file.relative_to(code).as_posix()
        is_cpp = file.suffix in (".h", ".cpp")
        if folder_of(path) not in ORDER:
            if is_cpp and path.count("/") < 2:
                found.append(f"code/{path} belongs in one of the folders of a wing")
        elif is_cpp:
            found += wrong_includes(file, path, outside)
        elif file.suffix in (".js", ".mjs", ".css"):
            found += wrong_imports(file, path)
    return found + [
        f"code/{folder} has more than {MAX_PROCESS_FILES} files; split it"
        for folder in PROCESS if len(list(code.glob(f"{folder}/*"))) > MAX_PROCESS_FILES]


def unknown_folders(code):
    for wing in subfolders(code):
        if wing not in WINGS:
            yield f"code/{wing} is not one of the seven wings: {', '.join(WINGS)}"
        elif wing != "plain":
            yield from (f"code/{wing}/{folder} has no place in the list of {__file__}"
                        for folder in subfolders(code / wing) if folder not in FOLDERS[wing])


def headers_outside(root):
    """Maps each name under which a file of exercises/ or tests/ can be included to its path."""
    paths = [file.relative_to(root) for top in ("exercises", "tests")
             for file in sources_below(root / top) if file.suffix in (".h", ".cpp")
             and "fake_macos" not in file.parts]  # it stands in for system headers
    return {"/".join(path.parts[start:]): path.as_posix()
            for path in paths for start in range(len(path.parts))
            if not root.joinpath("code", *path.parts[start:]).is_file()}


def matches(pattern, file, path):
    """Each match's place, as in a compiler's message, and the name that it includes."""
    text = file.read_text(encoding="utf-8")
    for match in pattern.finditer(text):
        line = text.count("\n", 0, match.start(1)) + 1
        yield f"code/{path}:{line}", match[1]


def wrong_includes(file, path, outside):
    folder = folder_of(path)
    for place, header in matches(INCLUDE, file, path):
        if folder in INCLUDES_BY_FILE_NAME and is_of_the_plain_raft(file, path, header):
            continue
        if header in PUBLIC_TYPES and folder in between("raft/replica", "raft/transport"):
            continue
        if header in outside:
            yield f'{place}: "{header}" is {outside[header]}, which code/ must not include'
        elif ".." in header or folder_of(header) not in ORDER:
            yield f'{place}: "{header}" does not say its folder; write "wing/folder/file.h"'
        else:
            yield from wrong_way(f'{place}: "{header}"', folder, folder_of(header))
    for place, header in matches(SYSTEM, file, path):
        if header in outside:
            yield f"{place}: <{header}> is {outside[header]}, which code/ must not include"
        elif header.split("/")[0] in (*WINGS, ".."):
            yield f"{place}: <{header}> is a header of this repository; write it in quotes"
        elif (folder in STANDARD_ONLY and f"code/{path}" not in TOUCHES_THE_SYSTEM
              and not re.fullmatch("[a-z_]+", header)):
            yield (f"{place}: <{header}> is not of the standard library, which is all that "
                   f"raft::core, raft::server and raft::store use")


def is_of_the_plain_raft(file, path, header):
    """Whether `header` is in the wing or folder of `file`, or is one of a reader's files."""
    code = file.parents[path.count("/")]
    target = os.path.normpath(Path(path).parent / header)
    return (folder_of(target) == folder_of(path) and (code / target).is_file()) or (
        folder_of(path) != "plain" and "/" not in header and any(code.glob(f"plain/*/{header}")))


def wrong_imports(file, path):
    for place, name in matches(IMPORT, file, path):
        target = os.path.normpath(Path("code", path).parent / name)
        if not target.startswith(("code/", FONTS)):
            yield f'{place}: "{name}" is {target}, which code/ must not import'
        elif (folder := folder_of(target.removeprefix("code/"))) in ORDER:
            yield from wrong_way(f'{place}: "{name}"', folder_of(path), folder)


def wrong_way(include, folder, target):
    if ORDER.index(target) > ORDER.index(folder):
        yield f"{include} goes the wrong way: {target} comes after {folder}"
    for folders, targets, program in NOT_LINKED:
        if folder in folders and target in targets:
            yield f"{include} is in {target}, which {program} does not link"


def map_complaints(code):
    """A sentence for each file that a wing lacks, and each folder that its README gets wrong."""
    found = list(wrong_rows(code, "README.md", WINGS))
    for wing in WINGS:
        if not (code / wing / "CMakeLists.txt").is_file():
            found.append(f"code/{wing} has no CMakeLists.txt")
        found += wrong_rows(code, f"{wing}/README.md", subfolders(code / wing))
    return found


def wrong_rows(code, page, folders):
    """The first column of the page's tables has the names, in backticks. The plain Raft's page is
    arranged by chapter instead, and links to them."""
    if not (code / page).is_file():
        yield f"code/{page} is missing"
        return
    text = (code / page).read_text(encoding="utf-8")
    if page == "plain/README.md":
        listed = list(set(re.findall(r"\[`(\w+)`\]\(\1\)", text)))
    else:
        listed = re.findall(r"`(\w+)/?`", " ".join(re.findall(r"^\| (\[?`.*?) \|", text, re.M)))
    for folder in sorted({*folders, *listed}):
        if listed.count(folder) != (folder in folders):
            yield f"code/{page} must list {folder} {'once' if folder in folders else 'no longer'}"


def main(root):
    found = complaints(Path(root) / "code") + map_complaints(Path(root) / "code")
    print("\n".join(found) or "Every folder includes only earlier ones.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
