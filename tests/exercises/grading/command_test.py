#!/usr/bin/python3
"""`./learn grade --command`, on Python programs that pass, fail and break the protocol."""

import os
import unittest

from classroom import ROOT, Classroom, inside, processes_in, result_of, snapshot, statuses
from starvation import starved

import options

SOLUTION = {file.name: file.read_bytes() for file in (ROOT / "tests/exercises/python").glob("*.py")}
STARTER = (ROOT / "exercises/own-raft/starter/raft.py").read_bytes()
RESERVES_ADDRESSES = b"import mmap; reserved = mmap.mmap(-1, 8 << 30, mmap.MAP_PRIVATE, 0)\n"
STARTS_A_DAEMON = b"""import subprocess
subprocess.Popen(["sleep", "600"], start_new_session=True, stdin=-3, stdout=-3, stderr=-3)
"""
DELAYS_ONE_REPLY = """import os, sys
def lines(stdin):
    for number, line in enumerate(stdin):
        if number == 1 and not os.path.exists("delayed"):
            open("delayed", "w").close()
            exec({!r}, {{}})
            print("delayed", file=sys.stderr, flush=True)
        yield line
sys.stdin = lines(sys.stdin)
"""
PRINTS = r"""import sys
print("=1+1\x1b[2J", file=sys.stderr, flush=True)
print("=1+1;=2\x1b[2J", flush=True)
sys.stdin.read()
"""


def after(setup):
    start = b"import runpy; runpy.run_path('main.py', {}, '__main__')"
    return SOLUTION | {"raft.py": setup + start, "main.py": SOLUTION["raft.py"]}


class Command(unittest.TestCase):
    def setUp(self):
        self.room = Classroom(self.addCleanup)

    def test_a_class(self):
        room = self.room
        room.add("passes", inside("my/own-raft", after(RESERVES_ADDRESSES + STARTS_A_DAEMON)))
        room.add_zip("starter.zip", {"raft.py": STARTER})
        room.add("prints", {"raft.py": PRINTS})
        room.add("raises", {"raft.py": "raise KeyError('term')"})
        before = snapshot(room.folder)
        done = room.grade("--command", "python3 raft.py", "--levels", "1,2", "-o", "out.csv")
        self.assertEqual(done.returncode, 1, done.stderr)
        students = room.students()
        self.assertEqual({name: [*statuses(one).values()] for name, one in students.items()},
                         {"passes": ["passed"] * 2, "starter": ["failed"] * 2,
                          "prints": ["crashed"] * 2, "raises": ["crashed"] * 2})
        self.assertIn("KeyError", result_of(students["raises"], "level 1")["output"])
        self.assertIn("=1+1", result_of(students["prints"], "level 1")["message"])
        table = (room.top / "out.csv").read_text(encoding="utf-8-sig")
        self.assertNotRegex(table, r'(,"|;)=')
        self.assertTrue((done.stdout + done.stderr + table).replace("\n", "").isprintable())
        self.assertEqual(snapshot(room.folder), before)
        self.assertEqual((processes_in(room.work), os.listdir(room.work)), ([], []))

    def test_a_program_that_never_replies_is_started_once(self):
        self.room.add("ada", {"run.sh": "#!/bin/sh\necho start >>log\ncat log >&2\nsleep 600\n"})
        self.room.grade("--command", "./run.sh", "--levels", "1-3", "--time-limit", "1")
        self.assertEqual([*statuses(self.room.students()["ada"]).values()], ["timeout"] * 3)
        self.assertEqual(result_of(self.room.students()["ada"], "level 3")["output"], "start")
        self.assertEqual(processes_in(self.room.work), [])

    def test_the_wait_for_a_core_does_not_make_a_reply_late(self):
        with starved(seconds=3) as code:
            self.room.add("ada", after(DELAYS_ONE_REPLY.format(code).encode()))
            self.room.grade("--command", "python3 raft.py", "--levels", "1", "--time-limit", "2")
        result = result_of(self.room.students()["ada"], "level 1")
        self.assertEqual((result["status"], result["output"]), ("passed", "delayed"))

    def test_the_teachers_mistakes_are_not_the_students(self):
        for arguments, message in ((["no-such-python raft.py"], "no-such-python was not found"),
                                   (["python3 'raft.py"], "no closing quotation"), ([" "], "empty"),
                                   (["python3 raft.py", "--exercises", "1.2"], "add --levels")):
            with self.assertRaisesRegex(options.UsageError, message):
                options.parse([str(self.room.folder), "--command", *arguments])


if __name__ == "__main__":
    unittest.main()
