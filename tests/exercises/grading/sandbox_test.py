#!/usr/bin/python3
"""What a submission can reach. Every file that one asks for is a stand-in that the test has made,
or one of the book's, and the only address is that of the test's own listener."""

import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import grader_test
from classroom import (EXERCISES, OWN_RAFT, ROOT, SANDBOX_PROBLEM, Classroom, path_of,
                       processes_in, result_of, solutions)

from execution import Execution, execute
from limits import MB
from processes import adopt_orphans
from program import BUILD
from results import Status
from sandbox import PROBE_LIMITS, READ, WRITE, Sandbox, SandboxError, create_sandbox
from selection import UsageError

SECRET = "stand-in-4711"
RAFT = (ROOT / "tests/exercises/python/raft.py").read_text(encoding="utf-8")
BROKEN_BWRAP = "#!/bin/sh\necho 'bwrap: no namespaces' >&2; exit 1"
SCRIPTS = ("--levels", "1", "--build", "sh build.sh", "--command", "sh run.sh")


def write(file: Path, text: str = SECRET) -> Path:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text + "\n", encoding="utf-8")
    file.chmod(0o755)
    return file


def printing_readable(*files: Path | str) -> str:
    """A script that names those of the files that it can read, and then fails."""
    return "".join(f"test -r '{file}' && echo 'can read {file}' >&2\n"
                   for file in files) + "echo finished >&2; exit 1\n"


class InClassroom(unittest.TestCase):
    def setUp(self) -> None:
        self.room = Classroom(self.addCleanup)

    def report_on(self, student: str, item: str = "level 1") -> str:
        result = result_of(self.room.students()[student], item)
        return f"{result['message']}\n{result['output']}".strip()

    def build_output(self, script: str, **variables: str) -> str:
        self.room.add("ada", {"build.sh": script})
        done = self.room.grade(*SCRIPTS, **variables)
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        return self.report_on("ada").removeprefix("Compile error:").strip()


class Limits(grader_test.Limiting):
    """The same limits and statuses as without a sandbox."""

    def sandbox(self) -> Sandbox:
        sandbox = create_sandbox([]).reading([Path(sys.base_prefix)])
        return sandbox.mounting(WRITE, {self.room.work: self.room.work})

    def shell(self, script: str, **limits: int) -> Execution:
        adopt_orphans()
        return execute(["sh", "-c", script], replace(self.LIMITS, **limits), self.room.work,
                       sandbox=self.sandbox())

    def test_a_signal_is_told_from_an_exit_code_and_adds_no_output(self) -> None:
        for script, code in (("kill -SEGV $$", -signal.SIGSEGV), ("exit 255", 255), ("exit 1", 1)):
            done = self.shell(script).done
            self.assertEqual((done.code, done.printed.text), (code, ""))

    def test_the_kernel_has_the_same_limits(self) -> None:
        script = "grep -v processes /proc/self/limits"
        self.assertEqual(self.shell(script).done.printed, super().shell(script).done.printed)

    def test_cpu_time_is_measured(self) -> None:
        # The kernel's limit counts clock ticks, and can strike early on a busy machine.
        spin = "import os, time\nwhile time.process_time() < 1: pass\nos.kill(os.getpid(), 9)"
        killed = self.shell(f"/usr/bin/python3 -c '{spin}'", cpu_seconds=10)
        self.assertGreater(killed.cpu_seconds, 0.8)
        stopped = self.shell("while :; do :; done", cpu_seconds=1, in_total=True)
        self.assertGreater(stopped.cpu_seconds, 0.8)

    def test_the_kernel_limits_processes(self) -> None:
        if not self.sandbox().counts_processes:
            self.skipTest("this kernel would also count the processes outside the sandbox")
        output = self.shell("grep processes /proc/self/limits").done.printed.text
        self.assertRegex(output, r"Max processes +2048 +2048 ")

    def test_each_file_system_in_memory_is_limited_or_read_only(self) -> None:
        for folder in ("/tmp", "/dev/shm"):
            self.assert_exceeds(f"cd {folder}; head -c 5000000 /dev/zero >a", Status.FILE_LIMIT,
                                "exceeded the disk limit of 4 MB", disk=4 * MB, file_size=8 * MB)
            self.assert_exceeds(f"cd {folder}; touch $(seq 100); sleep 20", Status.FILE_LIMIT,
                                "exceeded the limit of 80 files", disk=4 * MB)
        sandbox = self.sandbox().reading([ROOT / "code"]).hiding(ROOT / "code/plain")
        done = execute(["touch", "/a", "/dev/a", ROOT / "code/plain/a"], self.LIMITS,
                       self.room.work, sandbox=sandbox).done
        self.assertEqual(done.printed.text.count("Read-only file system"), 3)

    def test_a_program_cannot_create_a_user_namespace(self) -> None:
        self.assertIn("unshare failed", self.shell("unshare --user true").done.printed.text)

    def test_a_broken_sandbox_is_not_the_programs_failure(self) -> None:
        absent = self.room.top / "absent"
        with self.assertRaisesRegex(SandboxError, "absent"):
            execute(["true"], self.LIMITS, self.room.work,
                    sandbox=self.sandbox().mounting(READ, {absent: absent}))


class Scripts(InClassroom):
    def test_neither_a_build_nor_a_program_reaches_other_files(self) -> None:
        room = self.room
        in_checkout = tempfile.TemporaryDirectory(dir=BUILD)
        self.addCleanup(in_checkout.cleanup)
        files = [write(room.top / "teacher/exam.txt"), write(room.top / "home/.cache/ccache/a"),
                 write(Path(in_checkout.name, "marks.csv"))]
        other = room.add("cy", {"build.sh": "exit 1"}) / "build.sh"
        script = "".join(f"{{ echo changed >'{file}'; }} 2>/dev/null\n" for file in (
            files[0], room.top / "created"))
        script = printing_readable(
            *files[1:], other, "../../../2/my", EXERCISES["1.2"].solution, ROOT / "code/plain",
            ROOT / "tests/exercises/python/raft.py", f"/proc/{os.getpid()}/cmdline",
            files[0]).replace("echo finished", script + 'echo "finished$TOKEN"')
        room.add("ada", {"build.sh": script})
        room.add("bob", {"build.sh": "true", "run.sh": script})
        room.grade(*SCRIPTS, HOME=str(room.top / "home"), TOKEN=SECRET)
        self.assertEqual(self.report_on("ada"), "Compile error:\n\nfinished")
        self.assertEqual(result_of(room.students()["bob"], "level 1")["output"], "finished")
        self.assertEqual(files[0].read_text(encoding="utf-8"), SECRET + "\n")
        self.assertFalse((room.top / "created").exists())

    def test_there_is_no_network(self) -> None:
        listener = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(listener.close)
        listener.setblocking(False)
        script = f"bash -c 'echo >/dev/tcp/127.0.0.1/{listener.getsockname()[1]}'; exit 1"
        self.assertIn("Connection refused", self.build_output(script))
        self.assertRaises(BlockingIOError, listener.accept)

    def test_a_program_has_no_privileges_even_under_root(self) -> None:
        self.assertRegex(self.build_output("grep CapEff /proc/self/status; exit 1"), r"\s0{16}$")

    def test_submissions_share_no_writable_folder(self) -> None:
        note = self.room.top.name
        script = (f'for folder in /tmp /dev/shm "$HOME" .. ../.. ../../..; do\n'
                  f'  cat "$folder/{note}"; echo {SECRET} >"$folder/{note}"; done 2>/dev/null\n'
                  "exit 1")
        for student in ("ada", "bob"):
            self.room.add(student, {"build.sh": script})
        self.room.grade(*SCRIPTS, "-j", "1")
        self.assertIn("printed nothing", self.report_on("bob"))

    def test_what_a_program_writes_during_a_private_scenario_is_discarded(self) -> None:
        room = self.room
        for name in ("first", "second"):
            write(room.top / f"exam/{name}.raft", "servers 1\nagree x=1 within 1s")
        original = write(room.top / "teacher/notes.txt")
        room.add("ada", {"raft.py": RAFT, "build.sh": f"ln -s '{original}' link; mkfifo pipe",
                         "run.sh": f"""
            find '{room.top}' -name '*.raft' >&2
            cat link 2>/dev/null >&2
            for folder in . "$HOME"; do
              echo >>"$folder/starts"; wc -l <"$folder/starts" >&2
            done
            exec python3 raft.py"""})
        done = room.grade(*SCRIPTS, "--scenarios", "exam", "--scenario-feedback")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        ada = room.students()["ada"]
        level, first, second = (one["output"].split() for one in ada["results"] + ada["scenarios"])
        self.assertEqual(level, ["1", "1"])
        self.assertRegex(" ".join(first), r"\A(\d+) \1\Z")
        self.assertEqual(second, first)

    def test_the_judge_is_out_of_the_programs_reach(self) -> None:
        self.room.add("ada", {"raft.py": RAFT, "build.sh": "true", "run.sh": f"""
            cat /proc/[0-9]*/comm | grep -x raft >&2
            env | grep EXERCISE_REPORT >&2
            ls -d '{ROOT}/exercises/own-raft/levels' '{BUILD}/bin/raft' 2>/dev/null >&2
            readlink /proc/[0-9]*/fd/* | grep deleted >&2
            echo finished >&2
            exec python3 raft.py"""})
        self.assertEqual(self.room.grade(*SCRIPTS).returncode, 0)
        self.assertEqual(result_of(self.room.students()["ada"], "level 1")["output"], "finished")

    def test_a_report_quotes_the_teachers_command(self) -> None:
        self.room.add("ada", {"raft.py": RAFT})
        self.room.grade("--levels", "1", "--command", './absent "a b"')
        self.assertIn('Command:\n  ./absent "a b"', self.report_on("ada"))

    def test_a_sandbox_that_fails_under_the_judge_costs_no_points(self) -> None:
        bwrap = write(self.room.top / "bin/bwrap", f"""#!/bin/sh
            case $* in *run.sh) echo 'bwrap: out of namespaces' >&2; exit 1 ;; esac
            exec '{create_sandbox([]).bwrap}' "$@" """)
        self.room.add("ada", {"build.sh": "true", "run.sh": "true"})
        done = self.room.grade(*SCRIPTS, PATH=f"{bwrap.parent}:{os.environ['PATH']}")
        self.assertEqual((done.returncode, self.room.students()["ada"]["points"]), (4, None))
        self.assertIn("out of namespaces", self.report_on("ada"))

    def test_a_broken_bwrap_on_the_path_is_passed_over(self) -> None:
        bwrap = write(self.room.top / "bin/bwrap", BROKEN_BWRAP)
        output = self.build_output(printing_readable(write(self.room.top / "exam.txt")),
                                   PATH=f"{bwrap.parent}:{os.environ['PATH']}")
        self.assertEqual(output, "finished")

    def test_a_build_or_a_program_that_exceeds_a_limit_is_told_which(self) -> None:
        cases = {
            "memory": ("memory-limit", "256 MB",
                       "python3 -c 'import time; data = b\"x\" * (300 << 20); time.sleep(20)'"),
            "processes": ("process-limit", "limit of 32 processes",
                          "for n in $(seq 60); do sleep 20 & done; wait"),
            **{name: ("file-limit", "disk limit of 16 MB", f"head -c 20000000 /dev/zero >{at}/a")
               for name, at in (("tmp", "/tmp"), ("home", "~"), ("folder", "."))}}
        for name, (_, _, script) in cases.items():
            self.room.add(f"{name} run", {"build.sh": "true", "run.sh": script})
            self.room.add(f"{name} build", {"build.sh": script})
        self.room.grade(*SCRIPTS, "--memory-limit", "256", "--compile-memory-limit", "256",
                        "--disk-limit", "16", "--process-limit", "32")
        for name, (status, phrase, _) in cases.items():
            for student, expected in ((f"{name} run", status), (f"{name} build", "compile-limit")):
                with self.subTest(student):
                    self.assertEqual(self.room.students()[student]["status"], expected)
                    self.assertIn(phrase, self.report_on(student))

    def test_a_program_dies_with_a_killed_grader(self) -> None:
        self.room.add("ada", {"build.sh": "setsid sleep 600 & >started; wait"})
        with self.room.start(self.room.folder, *SCRIPTS) as grader:
            while grader.poll() is None and not any(self.room.work.glob("*/*/my/*/started")):
                time.sleep(0.05)
            self.assertTrue(processes_in(self.room.work))
            grader.kill()
        deadline = time.monotonic() + 60
        while processes_in(self.room.work) and time.monotonic() < deadline:
            time.sleep(0.05)
        self.assertEqual(processes_in(self.room.work), [])

    def test_without_a_sandbox_nothing_runs_until_the_teacher_opts_out(self) -> None:
        room, ran = self.room, self.room.top / "ran"
        folder = write(room.top / "bin/bwrap", BROKEN_BWRAP).parent
        (folder / "sh").symlink_to("/bin/sh")
        write(folder / "sitecustomize.py", f"import os; os.defpath = '{folder}'")
        only_broken = {"PATH": str(folder), "PYTHONPATH": str(folder)}
        room.add("ada", {"build.sh": f">'{ran}'; exit 1"})
        done = room.grade(*SCRIPTS, **only_broken)
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, r"(?s)\Agrade: no student.*no namespaces.*--no-sandbox")
        self.assertFalse(ran.exists() or (room.top / "out.json").exists())
        done = room.grade(*SCRIPTS, "--no-sandbox")
        self.assertEqual((done.returncode, ran.exists()), (1, True))
        self.assertIn("runs with your permissions", done.stderr)


class Toolchains(InClassroom):
    def setUp(self) -> None:
        super().setUp()
        self.home = self.room.top / "home"

    def variables(self, *folders: Path) -> Mapping[str, str]:
        return {"HOME": str(self.home), "PATH": ":".join([*map(str, folders), os.environ["PATH"]])}

    def test_tools_in_the_home_directory_work_and_reveal_nothing_beside_them(self) -> None:
        home, nvm = self.home, self.home / ".nvm/versions/node/v1"
        write(nvm / "bin/node", f"#!/bin/sh\ncat '{write(nvm / 'lib/data', 'node works')}'")
        ruby = write(home / ".rbenv/versions/3/bin/ruby", "#!/bin/sh\necho ruby works")
        write(home / ".rbenv/shims/ruby", f"#!/bin/sh\nexec '{ruby}'")
        lua = write(home / ".local/share/lua/bin/lua", "#!/bin/sh\necho lua works")
        write(home / ".local/bin/zig", "#!/bin/sh\necho zig works")
        (home / ".local/bin/lua").symlink_to(os.path.relpath(lua, home / ".local/bin"))
        write(home / ".cargo/registry/package", "package is there")
        private = [write(home / name) for name in (
            "exam.txt", ".local/bin/upload-marks", ".local/share/notes", "course/bin/upload-marks",
            ".cargo/credentials.toml", ".nvm/versions/node/v1/etc/npmrc")]
        private.append(write(home / ".cargo/config.toml", f"token = '{SECRET}'"))
        script = ('node; ruby; lua; zig; cat "$CARGO_HOME/registry/package"\n'
                  f"{{ echo >'{nvm}/lib/data'; }} 2>/dev/null && echo can write\n")
        output = self.build_output(script + printing_readable(*private), **self.variables(
            nvm / "bin", home / ".rbenv/shims", home / ".local/bin", home / "course/bin"),
            CARGO_HOME=str(home / ".cargo"))
        self.assertEqual(output.splitlines(), ["node works", "ruby works", "lua works", "zig works",
                                               "package is there", "finished"])

    def test_a_virtual_environment_in_the_course_folder(self) -> None:
        top = self.room.top
        subprocess.run([sys.executable, "-m", "venv", "--without-pip", top], check=True)
        write(next(top.glob("lib/*/site-packages")) / "extra.py", "print('extra works')")
        script = "python3 -c 'import extra'\n" + printing_readable(write(top / "exam/a.raft"))
        self.assertEqual(self.build_output(script, **self.variables(top / "bin")),
                         "extra works\nfinished")

    def test_a_file_that_the_teachers_command_names_is_readable(self) -> None:
        script = write(self.home / "my course/build.sh",
                       printing_readable(write(self.home / "my course/exam.txt")))
        self.room.add("ada", {"run.sh": "true"})
        self.room.grade("--levels", "1", "--build", f"sh '{script}'", "--command", "sh run.sh")
        self.assertEqual(self.report_on("ada"), "Compile error:\n\nfinished")

    def test_a_teachers_script_may_start_the_students_program(self) -> None:
        script = write(self.home / "start", "#!/bin/sh\nexec ./raft")
        self.room.add("ada", {"own-raft/raft": "#!/bin/sh\necho started >&2"})
        self.room.grade("--levels", "1", "--command", script)
        self.assertEqual(result_of(self.room.students()["ada"], "level 1")["output"], "started")

    def test_a_tool_that_fails_in_the_sandbox_costs_no_points(self) -> None:
        real = write(self.home / "elsewhere/node", "#!/bin/sh")
        write(self.home / "bin/node", f"#!/bin/sh\nexec '{real}'")
        self.room.add("ada", {"raft.js": "reply.wakeAt = 1"})
        for options in ((), ("--command", "node raft.js")):
            (self.room.top / "out.json").unlink(missing_ok=True)
            done = self.room.grade("--levels", "1", *options, **self.variables(self.home / "bin"))
            self.assertEqual((done.returncode, self.room.students()["ada"]["points"]), (4, None))
            self.assertIn("node does not work in the sandbox", self.report_on("ada"))

    def test_private_files_inside_a_toolchain_are_rejected(self) -> None:
        node = write(self.home / "node/bin/node", "#!/bin/sh")
        self.room.add("ada", {"raft.js": "reply.wakeAt = 1"})
        done = self.room.grade("--levels", "1", "-o", node.with_name("marks.csv"),
                               **self.variables(node.parent))
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, "every submission could read .*marks.csv")
        with self.assertRaisesRegex(UsageError, "could read .*code/exam"):
            create_sandbox([ROOT / "code/exam"]).reading([ROOT / "code"])

    def test_a_checkout_inside_a_toolchain_stays_hidden(self) -> None:
        sandbox = create_sandbox([ROOT / "class"]).reading([ROOT.parent, ROOT / "code"])
        done = subprocess.run(sandbox.command(["ls"], ROOT, PROBE_LIMITS), capture_output=True,
                              check=True)
        self.assertEqual(done.stdout, b"code\n")


class Cpp(InClassroom):
    def test_the_compiler_and_the_tests_reach_no_other_files(self) -> None:
        exam = write(self.room.top / "exam.txt")
        hidden = [exam, EXERCISES["1.1"].solution, ROOT / "tests/exercises/one_class.h",
                  self.room.add("bob", solutions("1.1")) / path_of("1.1"),
                  "../../../code/plain/election/raft.h", "../../../code/tools/verify/quorums.h"]
        checks = "".join(f'#if __has_include("{file}")\n#error can read {file}\n#endif\n'
                         for file in hidden)
        checks += f"""
            #include <cstdio>
            static const int opened = std::puts(
                std::fopen("{exam}", "r") || std::fopen("../my/new", "w") ? "opened" : "confined");
            """
        answer = '#include "../../../code/raft/core/random.h"\n' + EXERCISES["1.1"].solved_text()
        raft = (ROOT / "tests/exercises/election_only.h").read_text(encoding="utf-8")
        raft += "using OwnRaft = raft::ElectionOnly;\n"
        self.room.add("ada", {path_of("1.1"): checks + answer,
                              OWN_RAFT: checks.replace("../../../", "../../") + raft})
        self.room.grade("--exercises", "1.1", "--levels", "1")
        self.assertEqual([self.report_on("ada", item) for item in ("exercise 1.1", "level 1")],
                         ["confined"] * 2)
        self.assertEqual(self.room.students()["ada"]["status"], "passed")

    def test_a_debugging_exercise_cannot_include_the_books_fix(self) -> None:
        self.room.add("ada", {path_of("6.6"): f'#include "{EXERCISES["6.6"].starter}"\n'})
        self.room.grade("--exercises", "6.6")
        self.assertIn("No such file", self.report_on("ada", "exercise 6.6"))


if __name__ == "__main__":
    if SANDBOX_PROBLEM:
        print(f"skipped: {SANDBOX_PROBLEM}")
        sys.exit(77)
    unittest.main()
