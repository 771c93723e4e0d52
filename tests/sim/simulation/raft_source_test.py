"""Checks the lists that must change when the library's Raft or the plain Raft does."""

import re
import unittest
from collections.abc import Iterable
from pathlib import Path

CODE = Path(__file__).resolve().parents[3] / "code"
NODE = CODE / "raft/node"
SIMULATION = CODE / "sim/simulation"
LIBRARY_HOST = CODE / "sim/library_host"

# The other plain files that have rules. They are not Raft itself, so each has a reason, and the
# place that does the same job, if there is one.
OTHER_FILES = {
    "disk.h": ("the driver saves, and Raft has no files", "raft/storage/whole_file.h"),
    "wal.h": ("the driver saves, and Raft has no files", "raft/storage/write_ahead_log.h"),
    "replica.h": ("the server answers clients", "raft/server/waiting_clients.h"),
    "sessions.h": ("sessions are part of the state machine", "raft/clients/sessions.h"),
    "store.h": ("the store is a state machine", "raftd/store/store.h"),
    "timers.h": ("key leases belong to the store", "raftd/store/lease_deadlines.h"),
    "main.cpp": ("Paxos is another algorithm, which the library does not have", None),
}

# The simulator gives these to each server itself.
FIELDS_OF_THE_SIMULATOR = {"me", "member", "voters", "roster", "seed"}

STATE = {
    "raft.h": ["Raft", "ConfigurationEntry", "PendingChange", "PendingRead"],
    "progress.h": ["Progress", "LogPin"],
    "catch_up.h": ["CatchUp"],
    "snapshot_transfer.h": ["SnapshotTransfer"],
    "incoming_snapshot.h": ["IncomingSnapshot"],
}


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def rules_in(paths: Iterable[Path]) -> set[str]:
    return {rule for path in paths for rule in re.findall(r"// rule: ([a-z-]+)", read(path))}


def fields_of(struct: str, path: Path) -> list[str]:
    body = read(path).split(f"\nstruct {struct} {{\n")[1].split("\n};")[0]
    lines = [line.split("//")[0].rstrip() for line in body.splitlines()]
    declaration = re.compile(r"  (?!static|friend|using)\w[\w:<>*, ]* (\w+)(;$| =|\{)")
    return [match[1] for line in lines if (match := declaration.match(line))]


class SharedRules(unittest.TestCase):
    def setUp(self) -> None:
        self.library = rules_in(NODE.glob("*.cpp"))

    def test_the_library_has_each_rule_of_the_plain_raft(self) -> None:
        plain = rules_in(CODE.glob("plain/*/raft.h"))
        self.assertIn("election-restriction", plain)
        self.assertEqual(plain - self.library, set(), "mark the line in code/raft/node/")

    def test_the_table_covers_the_other_plain_files_with_rules(self) -> None:
        sources = [path for path in CODE.glob("plain/*/*") if path.suffix in (".h", ".cpp")]
        with_rules = {path.name for path in sources if rules_in([path])}
        self.assertEqual(with_rules - {"raft.h"}, set(OTHER_FILES))
        for _, place in OTHER_FILES.values():
            self.assertTrue(place is None or (CODE / place).exists(), place)

    def test_the_library_nodes_list_only_rules_that_are_marked(self) -> None:
        table = read(LIBRARY_HOST / "library_nodes.cpp").split("library_nodes{{")[1].split("}};")[0]
        listed = set(re.findall(r"[a-z]+(?:-[a-z]+)+", table))
        self.assertIn("election-restriction", listed)
        self.assertEqual(listed - self.library, set())


class PanelMarks(unittest.TestCase):
    def test_each_is_inside_a_function_and_names_only_functions_that_exist(self) -> None:
        source = "".join(read(path) for path in NODE.glob("*.cpp"))
        functions = set(re.findall(r"Raft::(\w+)\(", source))
        marks = re.findall(r"^(.*)// panel:(.*)", source, re.MULTILINE)
        self.assertTrue(marks)
        for code, mark in marks:
            self.assertNotEqual(code, "", f"move the mark '{mark}' into its function")
            self.assertRegex(mark, r"^ (fold|show( \w+)*)$")
            self.assertEqual(set(mark.split()[1:]) - functions, set())


class Fields(unittest.TestCase):
    def test_the_fingerprint_uses_each_field_or_says_why_not(self) -> None:
        digest = read(LIBRARY_HOST / "raft_digest.h")
        used = set(re.findall(r"(?:\.|->)(\w+)", re.sub(r"//.*", "", digest)))
        left_out = set(re.findall(r"`(\w+)`", "".join(re.findall(r"/// - [^:]*", digest))))
        for file, structs in STATE.items():
            for struct in structs:
                fields = set(fields_of(struct, NODE / file))
                self.assertGreaterEqual(len(fields), 2, struct)
                self.assertEqual(fields - used - left_out, set(),
                                 f"add these fields of {struct} to raft_digest.h")

    def test_a_scenario_can_set_each_field_of_setup_by_its_own_name(self) -> None:
        fields = {field for struct in ("Setup", "Timing", "Limits")
                  for field in fields_of(struct, NODE / "setup.h")} - {"timing", "limits"}
        rows = re.findall(r'::(\w+)>\(\s*"\1"', read(SIMULATION / "setup_fields.cpp"))
        self.assertEqual(fields - FIELDS_OF_THE_SIMULATOR, set(rows),
                         "add a line to the table in setup_fields.cpp")


if __name__ == "__main__":
    unittest.main()
