"""A temporary folder of submissions, and the grader as a teacher runs it."""

import json
import os
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path += [str(ROOT / "exercises/grader"), str(ROOT / "exercises/tutor")]

from exercise import all_exercises  # noqa: E402
from sandbox import SandboxError, create_sandbox  # noqa: E402

# Where there is no sandbox, only sandbox_test.py is skipped.
try:
    create_sandbox([])
    SANDBOX_PROBLEM = ""
except SandboxError as error:
    SANDBOX_PROBLEM = str(error)
OPT_OUT = ["--no-sandbox"] if SANDBOX_PROBLEM else []

EXERCISES = {exercise.number: exercise for exercise in all_exercises()}
OWN_RAFT = "own-raft/own_raft.h"


def path_of(number):
    return f"{EXERCISES[number].name}/{EXERCISES[number].file}"


def solutions(*numbers):
    return {path_of(number): EXERCISES[number].solution.read_bytes() for number in numbers}


def starters(*numbers):
    return {path_of(number): EXERCISES[number].starter_text().encode() for number in numbers}


def inside(folder, files):
    return {f"{folder}/{path}": content for path, content in files.items()}


def statuses(student):
    return {result["item"]: result["status"] for result in student["results"]}


def result_of(student, item):
    return next(result for result in student["results"] if result["item"] == item)


def snapshot(folder):
    """Changes if anything in the folder is created, deleted or written."""
    return {path: (path.lstat().st_mode, path.lstat().st_size, path.lstat().st_mtime_ns)
            for path in folder.rglob("*")}


def processes_in(folder):
    """The processes whose working directory is, or was, inside the folder."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if os.readlink(process / "cwd").startswith(f"{folder}/"):
                found.append(int(process.name))
        except OSError:
            pass
    return found


class Classroom:
    def __init__(self, add_cleanup):
        temporary = tempfile.TemporaryDirectory()
        add_cleanup(temporary.cleanup)
        self.top = Path(temporary.name).resolve()
        self.folder = self.top / "the class"
        self.work = self.top / "work"
        self.folder.mkdir()
        self.work.mkdir()

    def add(self, student, files):
        (self.folder / student).mkdir(parents=True, exist_ok=True)
        for path, content in files.items():
            file = self.folder / student / path
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(content.encode() if isinstance(content, str) else content)
        return self.folder / student

    def add_zip(self, name, files, method=zipfile.ZIP_DEFLATED):
        (self.folder / name).parent.mkdir(exist_ok=True)
        with zipfile.ZipFile(self.folder / name, "w", method) as archive:
            for path, content in files.items():
                archive.writestr(path, content)
        return self.folder / name

    def start(self, *arguments, **variables):
        return subprocess.Popen(
            [sys.executable, "-B", ROOT / "exercises/grader/grade.py", *arguments, *OPT_OUT],
            cwd=self.top, env={**os.environ, "TMPDIR": str(self.work), **variables},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
            encoding="utf-8")

    def run(self, *arguments, **variables):
        with self.start(*arguments, **variables) as grader:
            stdout, stderr = grader.communicate()
        return subprocess.CompletedProcess(grader.args, grader.returncode, stdout, stderr)

    def grade(self, *options, **variables):
        return self.run(self.folder.name, "-o", "out.json", *options, **variables)

    def report(self):
        return json.loads((self.top / "out.json").read_bytes())

    def students(self):
        return {student["student"]: student for student in self.report()["students"]}
