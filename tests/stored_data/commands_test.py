"""The commands, flags, names and JSON keys of earlier releases are still accepted."""

import json
import shlex
import shutil
import subprocess
import sys
import unittest

from raft_program import HERE, RELEASES, ROOT, ProgramTest

# Exit status and arguments. Later lines read files that earlier lines write.
COMMANDS_7A99C81 = """
0 --version
0 --colour never nodes
0 --color always nodes
0 zoo
0 zoo vote-not-saved
0 demo 2 --seed 3 --trace demo.svg
0 demo election
0 run diagrams/02-election/first-leader.raft --table --seed 1 --node safety --trace run.html
0 run diagrams/02-election/first-leader.raft --highlights --trace run.txt
0 run diagrams/02-election/first-leader.raft --milestones
0 run diagrams/02-election/first-leader.raft --transcript
0 run diagrams/06-cluster/clients-at-work.raft -q --trace run.jsonl
1 run diagrams/04-safety/figure-8.raft --quiet --without CommitCurrentTermOnly
1 run diagrams/04-safety/forgotten-vote.raft --quiet --bug vote-not-saved
2 run no-such-file.raft
0 trace run.jsonl --to history -o history.jsonl
0 trace run.jsonl --to svg --output run.svg
0 check history.jsonl --model kv --limit 1000000
1 check diagrams/06-cluster/two-reads.jsonl --svg why.svg
0 shell --servers 5 --seed 2 --node safety --without Durability
0 shell --bug counts-refusals
0 matrix diagrams/04-safety diagrams/05-membership
0 campaign --seeds 2 --first 5 --jobs 1 --keep . --node safety --json report.json
0 explore --node election --servers 2 --terms 1 --heartbeats 1 --drops 1 --duplicates 1
0 explore --servers 1 --terms 1 --entries 1 --changes 1 --newcomers 1 --any-voters --memory 100
1 explore --node safety --without Durability --terms 1 --crashes 1 --until 'Election Safety' \
    -o found.raft --trace found.svg
0 explore --from diagrams/02-election/first-leader.raft --terms 1 --output none.raft
"""
COMMANDS_8A6770FB = """
0 bugs
0 bugs vote-not-saved
0 run diagrams/02-election/first-leader.raft --seeds 2
0 explore --node compaction --servers 1 --terms 1 --entries 1 --snapshots 1
0 trace --merge --help
0 judge --help
0 exercise --help
0 wal verify --help
0 wal dump --help
"""
COMMANDS_94F2EDB6 = """
0 demo 14
0 own-raft --command 'python3 own_raft.py' --level 1 --seeds 1 --timeout 60 --memory 1000
0 own-raft --command 'python3 own_raft.py' --drawn 1
0 own-raft --command 'python3 own_raft.py' election.raft --trace run.html
"""
COMMANDS_7D229AF9 = """
0 demo 2 --no-wait --trace demo.html --trace-all
"""
COMMANDS_0FA40405 = """
0 run diagrams/02-election/first-leader.raft --node plain-election --why 31ms
"""
# Between them, these levels use every optional feature of the own-Raft protocol.
OWN_RAFT_LEVELS = (4, 15, 18, 21, 22, 23)

SAFETY = "ElectionRestriction CommitCurrentTermOnly Durability"
MEMBERSHIP = SAFETY + " OneChangeAtATime JointConsensus CommitBeforeChange"
RULES = {
    "naive-copy": "", "naive-primary": "", "election": "", "replication": "", "safety": SAFETY,
    "membership": MEMBERSHIP, "raft": MEMBERSHIP, "storage": "", "compaction": MEMBERSHIP,
    "clients": "CommitBeforeRead VerifyBeforeRead LeaderLease",
    "availability": "Stickiness PreVote ParallelWrite CheckQuorum FlowControl UncommittedLimit "
                    "KnownVoters",
}

LEARN = ("test demo book play run shell matrix campaign zoo explore check trace coverage bench "
         "doctor clean serve bugs nodes wal database exercise grade simulate-members site package "
         "refresh setup verify copy")


class Commands(ProgramTest):
    def run_lines(self, lines: str) -> None:
        shutil.copytree(HERE / "7a99c81/diagrams", self.folder / "diagrams")
        for line in lines.strip().splitlines():
            status, *arguments = shlex.split(line)
            with self.subTest(line):
                self.raft(*arguments, status=int(status))

    def test_commands_of_7a99c81(self) -> None:
        self.run_lines(COMMANDS_7A99C81)

    def test_commands_of_8a6770fb(self) -> None:
        self.run_lines(COMMANDS_8A6770FB)

    def test_commands_of_94f2edb6(self) -> None:
        shutil.copy(HERE / "94f2edb6/own_raft.py", self.folder)
        (self.folder / "election.raft").write_bytes(b"servers 3\nrun until leader\n")
        self.run_lines(COMMANDS_94F2EDB6)

    def test_commands_of_7d229af9(self) -> None:
        self.run_lines(COMMANDS_7D229AF9)
        for command in ("run", "demo", "explore", "campaign", "shell"):
            self.assertIn("--mine", self.raft(command, "--help"))

    def test_commands_of_0fa40405(self) -> None:
        self.run_lines(COMMANDS_0FA40405)

    def test_a_python_raft_of_94f2edb6_passes(self) -> None:
        command = shlex.join([sys.executable, str(HERE / "94f2edb6/own_raft.py")])
        for level in OWN_RAFT_LEVELS:
            with self.subTest(level=level):
                self.raft("own-raft", "--command", command, "--level", str(level))

    def test_node_and_rule_names_of_the_plain_program(self) -> None:
        for line in (HERE / "94f2edb6/plain-rules.txt").read_text(encoding="utf-8").splitlines():
            node, *rules = line.split()
            for rule in rules:
                with self.subTest(node=node, rule=rule):
                    self.raft("run", "-", "--node", node, "--without", rule, stdin="servers 3\n")

    def test_node_and_rule_names(self) -> None:
        for node, rules in RULES.items():
            for flags in [[]] + [["--without", rule] for rule in rules.split()]:
                with self.subTest(node=node, flags=flags):
                    self.raft("run", "-", "--node", node, *flags, stdin="servers 3\n")

    def test_bug_names(self) -> None:
        for release in RELEASES:
            for bug in (HERE / release / "bugs.txt").read_text(encoding="utf-8").split():
                with self.subTest(bug):
                    self.raft("run", "-", "--bug", bug, stdin="servers 3\n")

    def test_keys_of_the_campaign_report(self) -> None:
        self.raft("campaign", "--seeds", "20", "--jobs", "1", "--json", "report.json")
        report = json.loads((self.folder / "report.json").read_text(encoding="utf-8"))
        keys = "node without bug first_seed seeds counts troubles failures"
        self.assertLessEqual(set(keys.split()), set(report))
        self.assertEqual(report["hardships"], report["background_faults"])
        faults = report["troubles"]
        self.assertEqual(faults["messages doubled by hand"], faults["messages duplicated by hand"])
        self.assertEqual(faults["changes by short reigns"], faults["changes by brief leaders"])

    def test_commands_of_learn(self) -> None:
        for command in LEARN.split():
            with self.subTest(command):
                done = subprocess.run([ROOT / "learn", command, "--help"], encoding="utf-8",
                                      capture_output=True, check=False)
                self.assertEqual(done.returncode, 0, done.stderr)


if __name__ == "__main__":
    unittest.main()
