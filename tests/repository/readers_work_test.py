#!/usr/bin/python3
"""A reader's work survives a commit, a clone and an import, and Git takes nothing private."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "exercises/tutor"))

from own_command import BUILD_FILES, LANGUAGES, SOURCE_SUFFIXES  # noqa: E402

SPLIT_VOTE = "02-election/03-split-vote"


class Checkout(unittest.TestCase):
    def setUp(self):
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.root = self.top / "first"
        self.root.mkdir()
        shutil.copy(ROOT / ".gitignore", self.root)
        self.run_in(self.root, "git", "init")

    def run_in(self, folder, *command, status=0):
        done = subprocess.run(command, cwd=folder, encoding="utf-8", capture_output=True,
                              env={"PATH": os.environ["PATH"], "HOME": str(self.top)})
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def write(self, name, text=""):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, encoding="utf-8")

    def added(self):
        self.run_in(self.root, "git", "add", "-A")
        return set(self.run_in(self.root, "git", "ls-files").splitlines()) - {".gitignore"}


class Ignored(Checkout):
    def added_of(self, names):
        for name in names:
            self.write(name)
        return self.added()

    def test_git_takes_every_file_that_a_reader_starts_from_or_writes(self):
        names = {f"my/database/{file.name}" for file in ROOT.glob("code/plain/*/*")}
        names |= {f"my/{file.parents[2].name}/{file.parents[1].name}/{file.name}"
                  for file in ROOT.glob("exercises/*/*/starter/*")}
        self.assertLessEqual({"my/database/certify", f"my/{SPLIT_VOTE}/task.raft"}, names)
        names |= {f"my/own-raft/{name}" for name in (
            "own_raft.h", "command.txt", "Cargo.lock", "raft.f90", "raft.v2.py", *BUILD_FILES,
            *(language.file for language in LANGUAGES.values()),
            *(f"src/bin/raft{suffix}" for suffix in SOURCE_SUFFIXES))}
        names |= {f"my/other/raft{suffix}" for suffix in SOURCE_SUFFIXES - {".d"}}  # g++ writes .d
        names |= {"my/progress.txt", "my/compile_flags.txt", "my/notes.md", "my/.gitignore",
                  "my/fuzzer/Makefile", "my/a/raft.h.before-reset-2", "my/a/raft.h.before-utf8",
                  "my/a/task.raft.imported", "raft-exercises.json"}
        self.assertEqual(self.added_of(names), names)

    def test_git_takes_no_program_key_data_or_trace(self):
        generated = """server client try fuzz a.out server.v2 raft-1.0 raft.exe raft.bin main.o
            raft.h.gch core core.123 server.dSYM/Contents/a.yml build/raft build/classes/Raft.class
            Raft.class target/release/info.json __pycache__/raft.pyc node_modules/a/index.js
            .venv/lib/a.py CMakeCache.txt certs/ca.key certs/notes.txt fake/certs/S1.crt old/S1.key
            key.pem root.password server1.data service2.data.new server1.data.lock s3.log run.html
            run.svg trace/a.jsonl default.raft/notes.txt data/identity data/log/manifest
            data/log/01.wal data/log/01.snapshot""".split()
        names = [f"my/{folder}{name}" for folder in ("", "database/", "own-raft/")
                 for name in generated]
        names += ["my/database/server.old", f"my/{SPLIT_VOTE}/.failed", "my/trouble.raft",
                  "my/own-raft/failed/01-one-election.raft", "service1.data", "counter-1/replica"]
        self.assertEqual(self.added_of(names), set())

    def test_git_takes_nothing_that_a_teacher_creates(self):
        names = """marks.csv grades.csv grades.json raft.xml exam.json exam/rejoin.raft
            exam-2/a.raft class/ada/my/progress.txt class-b/bob.py reports/marks.csv
            submissions.zip submissions/ada_1_2_raft.py hw1-submissions/ada/raft.py
            assignment_1_export/submission_metadata.yml""".split()
        self.assertEqual(self.added_of(names), set())

    def test_git_takes_the_projects_own_files(self):
        names = {"CMakePresets.json", "examples/counter/main.cpp", "code/my/a.bin", "tests/a.csv"}
        self.assertEqual(self.added_of(names), names)


class Tutor(Checkout):
    def setUp(self):
        super().setUp()
        shutil.copy(ROOT / "learn", self.root)
        for name in ("code/tools/learn", "exercises/tutor", "exercises/own-raft",
                     f"exercises/{SPLIT_VOTE}"):
            shutil.copytree(ROOT / name, self.root / name)
        self.answer = self.root / "my" / SPLIT_VOTE / "task.raft"

    def tutor(self, *words, root=None, folder=None, status=0):
        root = root or self.root
        return self.run_in(folder or root, root / "learn", "exercise", *words, status=status)

    def import_(self, facts, status=0):
        export = {"raft-exercises": 1, "exercises": {SPLIT_VOTE: facts}}
        (self.top / "export.json").write_text(json.dumps(export), encoding="utf-8")
        return self.tutor("import", "export.json", folder=self.top, status=status)

    def versions(self):
        return {file.name: file.read_text(encoding="utf-8")
                for file in self.answer.parent.iterdir()}

    def test_a_clone_continues_the_work_and_has_no_path_of_the_first_machine(self):
        self.tutor("start", "2b")
        self.import_({"solved": "2026-12-20", "hints": 2, "mine": "# an evening's work\n"})
        self.write("my/rust/raft.sh")
        self.tutor("start", "own-raft", "--command", "sh raft.sh", folder=self.root / "my/rust")
        for name in self.added():
            if name.startswith("my/"):
                self.assertNotIn(str(self.top), (self.root / name).read_text(encoding="utf-8"))
        self.run_in(self.root, "git", "-c", "user.name=Ada", "-c", "user.email=ada@example.invalid",
                    "commit", "--message", "Solve 2b")
        self.tutor("export", "first.json")
        exported = (self.root / "first.json").read_bytes()
        clone = self.top / "second"
        self.run_in(self.top, "git", "clone", self.root, clone)
        shutil.rmtree(self.root)
        self.tutor("export", "second.json", root=clone)
        self.assertEqual((clone / "second.json").read_bytes(), exported)
        self.assertIn(b"an evening's work", exported)
        self.assertEqual(self.remembered_directory(clone), clone / "my/rust")

    def remembered_directory(self, root):
        script = "import own_command; print(own_command.remembered().directory)"
        return Path(self.run_in(root / "exercises/tutor", sys.executable, "-Bc", script).strip())

    def test_a_program_in_the_home_directory_is_remembered_without_the_users_name(self):
        self.write("../project/raft.sh")
        self.tutor("start", "own-raft", "--command", "sh raft.sh", folder=self.top / "project")
        self.assertEqual((self.root / "my/own-raft/command.txt").read_text(encoding="utf-8"),
                         "sh raft.sh\n~/project\n")
        self.assertEqual(self.remembered_directory(self.root), self.top / "project")
        self.write("my/own-raft/command.txt", f"sh raft.sh\n{self.top}/project\n")  # as 0.8 did
        self.assertEqual(self.remembered_directory(self.root), self.top / "project")

    def test_an_import_keeps_a_solution_and_every_other_version_once(self):
        self.import_({"solved": "2026-12-20", "mine": "solved"})
        for _ in range(2):
            self.import_({"mine": "shorter", "backups": ["solved", "first try"]})
        self.assertEqual(self.versions(), {"task.raft": "solved", "task.raft.imported": "shorter",
                                           "task.raft.imported-2": "first try"})

    def test_an_import_keeps_the_answer_that_passed(self):
        self.import_({"solved": "2026-12-20", "mine": "edited", "passing": "solved"})
        self.assertEqual(self.versions(), {"task.raft": "edited", "task.raft.imported": "solved"})

    def test_a_damaged_file_changes_nothing(self):
        self.import_({"mine": "draft"})
        for facts in (None, {"mine": 7}, {"mine": "a", "hints": "2"}, {"backups": [1]}):
            self.assertIn("isn't a progress file", self.import_(facts, status=2))
        self.assertEqual(self.versions(), {"task.raft": "draft"})


if __name__ == "__main__":
    unittest.main()
