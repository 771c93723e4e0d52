#!/usr/bin/python3
"""`learn`, run in a small house of its own, where cmake, ctest, apt-get and the raft program are
scripts that write down how they were called."""

import contextlib
import os
import pty
import random
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.error
import urllib.request
from pathlib import Path
from unittest import mock

LEARN = Path(__file__).resolve().parents[3] / "learn"

TOOLS = {
    "cmake": """
        case "$*" in
          --version) echo "cmake version 4.4.0" ;;
          "--preset release") mkdir -p build/bin; : >build/build.ninja
             echo "CMAKE_HOME_DIRECTORY:INTERNAL=$PWD" >build/CMakeCache.txt ;;
          "--preset debian") mkdir -p build/bin; : >build/debian/build.ninja ;;
          "--preset coverage") mkdir -p build/bin build/coverage; : >build/coverage/build.ninja ;;
          *) for program; do :; done
             case $program in raft-demo | raft-all-demos | raft-run | raft-check-*) ;;
               *) program=raft ;; esac
             cp raft-for-tests build/bin/$program
             [ ! -e broken ] || { printf "log.h:7: error: \\033[31moh\\n"; exit 1; }
             [ ! -e slow ] || { echo $$ >slow; sleep 60; }
             [ ! -e steps ] || { echo "[1/5] step"; sleep 60; } ;;
        esac""",
    "apt-cache": """
        shift
        for name; do
          grep -qxsF "$name" not-in-this-release || printf "%s:\\n  Candidate: 99.0\\n" "$name"
        done""",
    "ninja": 'case "$*" in *" -n "*) cat pending-steps ;; *) echo "book: phony" ;; esac',
    "g++": """
        case "$1" in
          -dumpfullversion) echo 16.1.0 ;;
          -std=*) [ ! -e plain-broken ] || { echo "raft.h:7: error: oh"; exit 1; }
             cp raft-for-tests "$4" ;;
          *) [ ! -e bare ] ;;
        esac""",
    # Each area has one test, which runs the file AREA-test if that exists.
    "ctest": """
        while [ "$1" != --output-junit ]; do
          [ "$1" != -L ] || name=$(echo "$2" | tr -d '^()$')
          shift
        done
        status=run output=
        [ ! -e "$name-test" ] || output=$(sh "$name-test") || status=fail
        echo "<testsuite><testcase name='$name' status='$status'>" \\
          "<system-out>$output</system-out></testcase></testsuite>" >"$2"
        """,
    "apt-get": '[ ! -e offline ]',
    "dpkg": '[ "$1" != -x ] || { mkdir -p "$3/usr/bin"; cp tools/sudo "$3/usr/bin/etcd"; }',
    "sudo": '[ "$1" != -n ] || shift; exec "$@"',
    "dpkg-query": '[ ! -e bare ] || exit 1; for p; do echo "$p installed"; done',
}

AREAS = """
[kinds.default]
description = "the quick tests"
documents = ["book"]

[folders.unbuilt]
description = "its build can fail"

[folders.failing]
description = "always fails"

[folders.pages]
description = "needs a browser and etcd"
needs = ["browser", "etcd", "service"]
paths = ["*"]

[kinds.lint]
description = "runs in the background"
"""

SHARES = """
quick = {kinds = ["quick"], folders = ["pages"]}
passes = {kinds = ["long"], folders = ["unbuilt"]}
fails = {kinds = ["long"], folders = ["failing"]}
"""


class SmallHouse(unittest.TestCase):
    bind_address = ""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name).resolve()
        shutil.copy(LEARN, self.root / "learn")
        shutil.copytree(LEARN.parent / "code/tools/learn", self.root / "code/tools/learn")
        shutil.copy(LEARN.parent / "code/chapter_versions.txt", self.root / "code")
        shutil.copytree(LEARN.parent / "tests/repository/runner",
                        self.root / "tests/repository/runner")
        (self.root / "tests/repository/runner/areas.toml").write_text(AREAS, encoding="utf-8")
        (self.root / "tests/repository/runner/shares.toml").write_text(SHARES, encoding="utf-8")
        self.script(self.root / "default-test", "echo 'skipped: no disk'")
        self.script(self.root / "failing-test", "exit 1")
        for chapter in ("02-election", "06-cluster", "11-store", "15-production", "16-machine",
                        "17-api"):
            (self.root / "chapters" / chapter).mkdir(parents=True)
            (self.root / "chapters" / chapter / "demo.cpp").touch()
        self.script(self.root / "raft-for-tests", 'echo "in $PWD: ${0##*/} $*"')
        for name, body in TOOLS.items():
            note = f'echo "{name} $*" >>"{self.root}/calls"'
            self.script(self.root / "tools" / name, f"{note}\n{body}")

    def script(self, path, body):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!/bin/sh\n{body}\n", encoding="utf-8")
        path.chmod(0o755)

    def patch(self, name, old, new):
        """Changes this test's copy of a file in code/tools/learn/."""
        file = self.root / "code/tools/learn" / name
        text = file.read_text(encoding="utf-8")
        self.assertIn(old, text)
        file.write_text(text.replace(old, new), encoding="utf-8")

    def tutor(self):
        file = self.root / "exercises/tutor/main.py"
        file.parent.mkdir(parents=True)
        file.write_text("import sys; print(sys.argv[1:])", encoding="utf-8")

    def environment(self):
        return {**os.environ, "PATH": f"{self.root}/tools:{os.environ['PATH']}",
                "RAFT_BIND_ADDRESS": self.bind_address, "RAFT_ENVIRONMENT": "system"}

    def learn(self, *arguments, folder=None, typed=None, **options):
        return subprocess.run([typed or "./learn", *arguments], cwd=folder or self.root,
                              encoding="utf-8",
                              capture_output=True, env=self.environment(), timeout=120, **options)

    def calls(self):
        file = self.root / "calls"
        return file.read_text(encoding="utf-8") if file.exists() else ""

    def test_help_names_every_command(self):
        done = self.learn("--help")
        self.assertEqual(done.returncode, 0)
        for command in ("demo", "book", "play", "run", "shell", "exercise", "test", "coverage",
                        "bench", "doctor", "clean"):
            self.assertIn(f"./learn {command}", done.stdout)

    def test_help_fits_80_columns(self):
        text = self.learn("--help").stdout
        for word in set(re.findall(r"^  ./learn ([a-z-]+)", text, re.MULTILINE)) - {"exercise"}:
            text += self.learn(word, "--help").stdout
        self.assertEqual([line for line in text.splitlines() if len(line) > 80], [])

    def test_an_unknown_command_is_told_what_exists(self):
        done = self.learn("dmeo")
        self.assertEqual(done.returncode, 2)
        self.assertIn("no command 'dmeo'; did you mean 'demo'?", done.stderr)
        self.assertIn("Commands: demo, book, run", done.stderr)

    def test_a_wrong_option_is_a_mistake_in_the_typing(self):
        self.assertEqual(self.learn("test", "--al").returncode, 2)
        self.assertEqual(self.learn("demo", "six").returncode, 2)

    def test_a_path_that_cmake_cannot_use_is_named_before_configuring(self):
        for name, cause in (("C#", "the character #"), ("a;b", "the character ;"),
                            ("a\\b", "the character \\"), ("[a] [b", "an unmatched square bracket"),
                            ("CS 451 [fall]", None)):
            folder = self.root / name
            shutil.copytree(self.root / "code", folder / "code")
            for file in ("learn", "raft-for-tests"):
                shutil.copy(self.root / file, folder)
            done = self.learn("nodes", folder=folder)
            self.assertEqual(done.returncode == 0, cause is None, done.stderr)
            self.assertEqual("cmake --preset" in self.calls(), cause is None)
            if cause:
                self.assertIn(f"{folder}, because that path contains {cause}.", done.stderr)

    def test_bench_library_builds_both_replicas_and_runs_in_the_callers_directory(self):
        self.script(self.root / "tests/bench/library/compare.py",
                    "import os, sys; print(os.getcwd(), *sys.argv[1:])")
        done = self.learn("bench", "library", "--directory", ".", folder=self.root / "code",
                          typed="../learn")
        self.assertIn(f"{self.root}/code --directory .\n", done.stdout, done.stderr)
        self.assertIn("--target bench-net-replica bench-libraft-replica", self.calls())

    def test_colour_never_goes_into_a_pipe(self):
        self.assertNotIn("\x1b", self.learn("--help").stdout + self.learn("demo").stdout)

    def test_play_makes_the_page_and_says_where_it_is(self):
        for opener in ("xdg-open", "open"):
            self.script(self.root / "tools" / opener, f'echo "opens $*" >>"{self.root}/calls"')
        done = self.learn("play")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("The playground is at build/playground/playground.html", done.stdout)
        self.assertIn("click the leader", done.stdout)
        self.assertIn("--target playground", self.calls())
        self.assertNotIn("--target book", self.calls())
        self.assertEqual(self.learn("play", "--server").returncode, 2)
        self.assertEqual(self.learn("play", "--serve", "soon").returncode, 2)

    def page(self):
        file = self.root / "build/playground/playground.html"
        file.parent.mkdir(parents=True)
        file.write_text("the page", encoding="utf-8")

    def test_play_serves_the_page_until_it_is_interrupted(self):
        self.page()
        reservation = self.enterContext(socket.socket())
        reservation.bind(("127.0.0.1", 0))
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        port = reservation.getsockname()[1]
        run = subprocess.Popen([self.root / "learn", "play", "--serve", str(port)],
                               encoding="utf-8",
                               cwd=self.root, env=self.environment(), stdout=subprocess.PIPE)
        self.addCleanup(run.stdout.close)
        self.addCleanup(run.kill)
        address = f"http://localhost:{port}/playground.html"
        self.assertIn(address, "".join(run.stdout.readline() for _ in range(4)))
        self.assertEqual(self.fetched(address, run), "the page")
        run.send_signal(signal.SIGINT)
        self.assertEqual(run.wait(timeout=60), 0)

    def fetched(self, address, server):
        while server.poll() is None:
            try:
                with urllib.request.urlopen(address, timeout=5) as answer:
                    return answer.read().decode()
            except urllib.error.URLError:
                time.sleep(0.1)  # it has said so, and does not listen yet
        return None

    def test_play_says_that_a_port_is_taken_before_it_builds_anything(self):
        with socket.socket() as other:
            other.bind(("127.0.0.1", 0))
            other.listen()
            done = self.learn("play", "--serve", str(other.getsockname()[1]))
        self.assertEqual(done.returncode, 1)
        self.assertIn("is already in use", done.stderr)
        self.assertNotIn("--target playground", self.calls())
        self.assertIn("65535", self.learn("play", "--serve", "70000").stderr)

    def test_the_book_is_served_on_loopback_unless_another_address_is_set(self):
        (self.root / "build/book/html").mkdir(parents=True)
        (self.root / "build/book/html/index.html").write_text("the book", encoding="utf-8")
        for self.bind_address, served, other in (("", "127.0.0.1", "127.0.0.2"),
                                                 ("127.0.0.2", "127.0.0.2", "127.0.0.1")):
            with socket.create_server((other, 0)) as taken:  # so that a wildcard bind fails
                port = taken.getsockname()[1]
                with self.started("book", "--serve", str(port), stdout=subprocess.DEVNULL) as run:
                    try:
                        self.assertEqual(self.fetched(f"http://{served}:{port}/", run), "the book")
                    finally:
                        run.kill()

    def test_a_bad_bind_address_or_port_is_rejected_before_the_build(self):
        self.assertIn("65535", self.learn("book", "--serve", "0").stderr)
        self.bind_address = "::1"
        for command in ("book", "play"):
            self.assertIn("RAFT_BIND_ADDRESS is '::1'", self.learn(command, "--serve").stderr)
        self.assertEqual(self.calls(), "")

    def test_a_mounted_build_directory_is_explained_and_cleaned_in_place(self):
        self.assertNotIn("book --serve", self.learn().stdout)
        self.script(self.root / "tools/mountpoint", "exit 0")
        self.assertIn("book --serve", self.learn().stdout)
        self.assertEqual(self.learn("clean").returncode, 0)
        self.assertEqual(list((self.root / "build").iterdir()), [])

    def test_clean_keeps_data_and_keys_and_deletes_the_rest(self):
        kept = ["cluster/a.raft/log/manifest", "cluster/root.password", "cluster/trace/a.jsonl",
                "cluster-5/certs/member.key", "bin/default.raft/identity", "bin/certs/ca.key",
                "bin/default.raft/log/manifest", "bin/certs/root.key", "counter/my [1]/replica",
                "counter/my [1]/log/manifest"]
        build = self.root / "build"
        for mounted in (1, 0):
            self.script(self.root / "tools/mountpoint", f"exit {mounted}")
            for name in (*kept, ".ninja_log", "bin/raftd", "counter/counter", "book/html/a.html"):
                (build / name).parent.mkdir(parents=True, exist_ok=True)
                (build / name).touch()
            done = self.learn("clean")
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn("\n  build/cluster\n", done.stdout)
            self.assertCountEqual([file for file in build.rglob("*") if file.is_file()],
                                  [build / name for name in kept])
            self.assertFalse((build / "book").exists())

    def test_clean_keeps_the_folder_in_which_serve_runs_its_members(self):
        for size in ("3", "1"):
            self.script(self.root / "build/bin/raftd", 'echo data >"$2.kept"')
            self.assertEqual(self.learn("serve", size).returncode, 0)
            self.assertEqual(self.learn("clean").returncode, 0)
        self.assertEqual(len(list(self.root.rglob("*.kept"))), 4)
        self.assertFalse((self.root / "build/bin").exists())

    def test_setup_builds_nothing_and_leaves_nothing_to_install(self):
        self.tutor()
        shutil.copy(LEARN.parent / "tests/repository/runner/areas.toml",
                    self.root / "tests/repository/runner")
        # Only the packages that this test installs count.
        self.patch("packages.sh", 'probe_succeeds "$', 'false "$')
        self.script(self.root / "tools/apt-get", 'printf "%s installed\\n" "$@" >>installed')
        self.script(self.root / "tools/dpkg-query", "cat installed")
        done = self.learn("setup")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotRegex(self.calls(), "cmake --(preset|build)")
        installed = (self.root / "installed").read_text(encoding="utf-8")
        self.assertIn("chromium installed", installed)
        for command in ("", "test", "exercise run", "play", "book pdf"):
            self.learn(*command.split())
        self.assertEqual((self.root / "installed").read_text(encoding="utf-8"), installed)

    def test_setup_fails_if_an_optional_package_could_not_be_installed(self):
        self.uninstall("tmux")
        (self.root / "offline").touch()
        done = self.learn("setup")
        self.assertEqual(done.returncode, 1)
        self.assertIn("still missing: tmux\n", done.stderr)
        self.assertEqual(self.learn("setup", "nothing").returncode, 2)

    def test_no_more_compilers_run_than_fit_in_memory(self):
        self.script(self.root / "tools/nproc", "echo 8")
        self.script(self.root / "raft-for-tests", "echo $CMAKE_BUILD_PARALLEL_LEVEL")
        self.patch("host.sh", "/proc/meminfo", "meminfo")
        for kilobytes, compilers in ((1_000_000, 1), (8_000_000, 5), (64_000_000, 8)):
            (self.root / "meminfo").write_text(f"MemTotal:  {kilobytes} kB\n", encoding="utf-8")
            with mock.patch.dict(os.environ, CMAKE_BUILD_PARALLEL_LEVEL=""):
                self.assertEqual(self.learn("run", "x").stdout, f"{compilers}\n")

    def test_package_builds_and_packs_only_what_is_named(self):
        self.script(self.root / "tools/cpack", f'echo "cpack $*" >>"{self.root}/calls"\n'
                    "mkdir -p build/packages; : >build/packages/made.deb")
        self.assertEqual(self.learn("package", "library", "manual").returncode, 2)
        self.assertEqual(self.calls(), "")
        done = self.learn("package", "library")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("build/packages:\n  made.deb\n", done.stdout)
        self.assertIn("--preset debian\n", self.calls())
        self.assertIn("--build build/debian --target raft-net", self.calls())
        self.assertEqual(re.findall(r"cpack --config (.*)", self.calls()),
                         ["build/debian/code/tools/packaging/library.cmake"])
        self.assertNotRegex(self.calls(), "raftd|book")

    def prepare_archives(self):
        """Stands in for zig, cpack and the packer."""
        self.script(self.root / "tools/cpack", "mkdir -p build/packages; : >build/packages/a.deb")
        self.script(self.root / "code/tools/packaging/find_zig.sh",
                    '[ ! -e no-zig ] || { echo "needs zig" >&2; exit 77; }; echo "/the zig"')
        (self.root / "code/tools/packaging/archive.py").write_text(
            "import os, sys\nos.makedirs(sys.argv[-1], exist_ok=True)\n"
            "open(f'{sys.argv[-1]}/{sys.argv[2]}.tar.gz', 'w').close()\n", encoding="utf-8")
        (self.root / "docs/_publish").mkdir(parents=True, exist_ok=True)
        (self.root / "docs/_publish/address.py").touch()

    def test_package_cross_compiles_only_the_archive_that_is_named(self):
        self.prepare_archives()
        done = self.learn("package", "linux-arm64")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertTrue(done.stdout.endswith("build/packages:\n  linux-arm64.tar.gz\n"))
        self.assertEqual(re.findall(r"-DZIG=/the zig -DZIG_TARGET=(\S+)", self.calls()),
                         ["aarch64-linux-musl"])
        self.assertIn("--target book\n", self.calls())
        self.assertNotIn("raftd", self.calls())

    def test_package_without_zig_omits_the_archives_unless_they_are_named(self):
        self.prepare_archives()
        (self.root / "no-zig").touch()
        done = self.learn("package", "archives")
        self.assertEqual((done.returncode, done.stderr), (1, "needs zig\n"))
        done = self.learn("package")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stdout, r"(?s)Omitting the archives.*packages:\n  a.deb\n$")
        (self.root / "no-zig").unlink()
        self.assertEqual(self.learn("package").stdout.split()[-4:], [
            "a.deb", "linux-arm64.tar.gz", "linux-x86_64.tar.gz", "macos-arm64.tar.gz"])

    def test_a_demo_leaves_its_trace_in_build(self):
        self.script(self.root / "tools/esbuild", "exit 0")
        done = self.learn("demo", "2", "--seed", "3")
        self.assertIn("raft-demo demo 2 --seed 3 --trace build/demo-2.html --trace-all",
                      done.stdout)

    def test_each_command_builds_only_its_own_program(self):
        for command, target in {
            "demo": "raft-demo", "demo 2 --seed 3": "raft-demo", "demo 11": "raft-all-demos",
            "demo store": "raft-all-demos", "demo all": "raft-program", "run x": "raft-run",
            "demo 15": "raft-program", "demo production": "raft-program",
            "demo 16": "raft-program", "demo machine": "raft-program",
            "demo 17": "raft-program", "demo api": "raft-program",
            "run /dev/stdin": "raft-program", "campaign": "raft-program",
            "--build-for read": "raft-check-sheet", "--build-for break": "raft-check-scenario",
            "--build-for hunt": "raft-program",
        }.items():
            with self.subTest(command):
                (self.root / "calls").unlink(missing_ok=True)
                self.assertEqual(self.learn(*command.split()).returncode, 0)
                self.assertEqual(re.findall("--target (.*)", self.calls()), [target])

    def test_a_run_that_needs_the_library_is_repeated_with_its_input(self):
        self.script(self.root / "raft-for-tests",
                    'text=$(cat); [ "${0##*/}" = raft ] || exit 75; echo "$text"; exit 1')
        done = self.learn("run", "-", input="node safety")
        self.assertEqual((done.returncode, done.stdout), (1, "node safety\n"))
        self.assertIn("This run needs the Raft library", done.stderr)

    def test_a_wait_is_estimated_from_the_steps_that_are_left(self):
        (self.root / "code/tools/learn/build_costs.txt").write_text("# costs\n 60 slow.dir/\n",
                                                              encoding="utf-8")
        self.assertNotIn("takes about", self.learn("demo").stdout)
        (self.root / "pending-steps").write_text("[1/6] Building CXX object slow.dir/a.o\n" * 6,
                                                 encoding="utf-8")
        for jobs, duration in (("2", "3 minutes"), ("32", "a minute")):
            with mock.patch.dict(os.environ, CMAKE_BUILD_PARALLEL_LEVEL=jobs):
                self.assertRegex(self.learn("demo").stdout,
                                 f"takes about {duration}.*\n  building the simulator")

    def test_configuring_does_not_make_the_cache_newer_than_the_build_file(self):
        self.script(self.root / "tools/cmake", TOOLS["cmake"] +
                    '\n[ "$1" != --preset ] || touch -t 202001010000 build/CMakeCache.txt')
        self.learn("demo")
        self.assertLess((self.root / "build/CMakeCache.txt").stat().st_mtime,
                        (self.root / "build/build.ninja").stat().st_mtime)

    def test_a_demo_keeps_the_trace_that_was_asked_for(self):
        done = self.learn("demo", "2", "--trace", "mine.txt")
        self.assertIn("raft-demo demo 2 --trace mine.txt\n", done.stdout)

    def test_run_hands_over_in_the_callers_folder_and_leaves_stdout_alone(self):
        (self.root / "elsewhere").mkdir()
        done = self.learn("run", "x.raft", "--seed", "1", folder=self.root / "elsewhere",
                          typed="../learn")
        self.assertEqual(done.stdout, f"in {self.root}/elsewhere: raft-run run x.raft --seed 1\n")

    def test_exercises_are_listed_without_building_anything(self):
        self.tutor()
        self.assertEqual(self.learn("exercise", "hint", "2.2").stdout, "['hint', '2.2']\n")
        self.assertEqual(self.learn("exercise", "run", "--help").stdout, "['run', '--help']\n")
        self.assertEqual(self.calls(), "")

    def test_python_reads_and_writes_utf_8_whatever_the_locale_says(self):
        self.tutor()
        (self.root / "exercises/tutor/main.py").write_text(
            "import sys; print(sys.flags.utf8_mode)", encoding="utf-8")
        done = subprocess.run(["./learn", "exercise"], cwd=self.root, capture_output=True,
                              env={**self.environment(), "LC_ALL": "C.UTF-8"}, timeout=60)
        self.assertEqual(done.stdout, b"1\n", done.stderr)

    def test_the_tutor_builds_each_checker_when_it_is_needed(self):
        shutil.copytree(LEARN.parent / "exercises", self.root / "exercises")
        (self.root / "docs").symlink_to(LEARN.parent / "docs")
        # As if the scenario named a node of the library.
        self.script(self.root / "raft-for-tests", """
            [ "${0##*/}" != raft-check-scenario ] || exit 75
            echo '{"solved": true, "remarks": []}'""")
        for exercise, targets in (("1a", ["raft-check-sheet"]),
                                  ("2b", ["raft-check-scenario", "raft-program"])):
            (self.root / "calls").unlink(missing_ok=True)
            self.learn("exercise", "start", exercise)
            done = self.learn("exercise", "run", exercise)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertEqual(re.findall("--target (.*)", self.calls()), targets)

    def test_nothing_is_installed_when_nothing_is_missing(self):
        self.learn("demo")
        self.assertNotIn("apt-get", self.calls())

    def test_what_is_missing_is_installed(self):
        (self.root / "bare").touch()
        self.learn("demo")
        self.assertRegex(self.calls(), r"apt-get install -y --no-install-recommends libfmt-dev ")
        self.assertNotIn("sphinx", self.calls(), "what a demo needs is not what the book needs")

    def test_apt_is_retried_while_another_program_holds_its_lock(self):
        (self.root / "bare").touch()
        self.script(self.root / "tools/apt-get", """
            if [ -e "tried-$1" ]; then echo "$1" >>succeeded; exit; fi
            touch "tried-$1"
            echo "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7" >&2
            exit 100""")
        done = self.learn("demo")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stdout, "Waiting for another program.* apt.*\n.*held by process 7\n")
        self.assertEqual((self.root / "succeeded").read_bytes().split()[:2],
                         [b"update", b"install"])

    def test_apt_installs_despite_a_dead_repository(self):
        self.uninstall("libfmt-dev")
        self.script(self.root / "tools/apt-get", """
            [ $1 = install ] || { echo "E: 'vendor' has no Release file." >&2; exit 100; }
            touch installed""")
        done = self.learn("demo")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("'vendor' has no Release file.", done.stdout)
        self.assertTrue((self.root / "installed").exists())

    def test_apt_installs_an_optional_package_when_its_repository_is_back(self):
        self.uninstall("wasi-libc")
        (self.root / "not-in-this-release").write_text("wasi-libc\n", encoding="utf-8")
        (self.root / "offline").touch()
        self.assertIn("wasi-libc is optional and not available", self.learn("book").stdout)
        (self.root / "not-in-this-release").unlink()
        (self.root / "offline").unlink()
        self.learn("book")
        self.assertIn("--no-install-recommends wasi-libc\n", self.calls())

    def test_apt_without_a_package_list_does_not_rule_out_optional_packages(self):
        self.uninstall("ccache")
        self.script(self.root / "tools/apt-get", "echo 'W: Failed to fetch InRelease' >&2")
        self.script(self.root / "tools/apt-cache", "")
        done = self.learn("demo")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stderr, "(?s)Check your network.*Failed to fetch")
        self.assertFalse((self.root / "build/logs/packages-not-offered").exists())

    def test_apt_installs_the_required_packages_if_an_optional_one_fails(self):
        self.uninstall("libfmt-dev", "ccache")
        self.script(self.root / "tools/apt-get",
                    'case "$*" in *ccache*) exit 100 ;; *libfmt-dev) touch installed ;; esac')
        self.assertEqual(self.learn("demo").returncode, 0)
        self.assertTrue((self.root / "installed").exists())

    def test_serve_names_a_missing_dependency_and_looks_again_each_time(self):
        (self.root / "build").mkdir()
        (self.root / "build/raftd-missing.txt").write_text("plugin (grpc)", encoding="utf-8")
        for attempt in (1, 2):
            done = self.learn("serve")
            self.assertEqual(done.returncode, 1)
            self.assertIn("these are missing:\n  plugin (grpc)\n", done.stderr)
            self.assertEqual(self.calls().count("cmake --preset"), attempt)
        self.assertNotIn("cmake --build", self.calls())

    def test_a_build_directory_of_another_generator_is_configured_afresh(self):
        (self.root / "build/CMakeFiles").mkdir(parents=True)
        (self.root / "build/CMakeCache.txt").write_text(
            f"CMAKE_HOME_DIRECTORY:INTERNAL={self.root}\nCMAKE_GENERATOR:INTERNAL=Unix Makefiles\n",
            encoding="utf-8")
        self.assertEqual(self.learn("run").returncode, 0)
        self.assertFalse((self.root / "build/CMakeFiles").exists())

    def test_the_book_gets_what_its_playground_needs(self):
        (self.root / "bare").touch()
        self.learn("book")
        self.assertRegex(self.calls(), r"(?s)apt-get install [^\n]* wasi-libc .*--target book")

    def test_the_book_opens_before_webassembly_is_compiled(self):
        self.script(self.root / "tools/xdg-open", "exit 0")
        with mock.patch.dict(os.environ, DISPLAY=":0"):
            said = self.learn("book", "--open").stdout
        self.assertRegex(said, "(?s)building the book.*Opening it.*Reload.*building the live")
        self.assertRegex(self.learn().stdout, "(?s)The book is at.*building the live.*Done")
        self.assertEqual(re.findall("--target (book.*)", self.calls()),
                         ["book-text", "book-live"] * 2)

    def fake_book(self, sphinx, webassembly):
        """Gives the two steps that overlap these scripts. Opening `pipe` waits for the other."""
        self.enterContext(mock.patch.dict(os.environ, CMAKE_BUILD_PARALLEL_LEVEL="2"))
        os.mkfifo(self.root / "pipe")
        self.script(self.root / "tools/cmake", f"""
            case "$*" in *book-text) {sphinx} ;; *build/wasm*) {webassembly} ;; esac
            echo "finished $*" >>calls
            {TOOLS['cmake']}""")

    def test_while_waiting_for_sphinx_only_webassembly_is_compiled(self):
        self.fake_book("timeout 60 cat pipe || exit",
                       ": >pipe; until grep -q book-text calls; do sleep 0.1; done; sleep 0.5")
        self.assertEqual(self.learn().returncode, 0)
        self.assertEqual(re.findall("--target (.*)", self.calls()), [
            "raft-demo", "raft-record book-doxygen configure-wasm", "book-text", "raft logs grader",
            "book-live", "raft-run"])

    def test_nothing_overlaps_with_one_compiler_or_without_the_playground(self):
        with mock.patch.dict(os.environ, CMAKE_BUILD_PARALLEL_LEVEL="1"):
            self.assertEqual(self.learn("book").returncode, 0)
        self.script(self.root / "tools/ninja", "exit 1")
        self.assertEqual(self.learn("book").returncode, 0)
        self.assertNotIn("build/wasm", self.calls())

    def test_an_error_in_the_book_stops_the_background_build(self):
        self.fake_book("cat pipe; echo 'error: no title'; exit 1", ": >pipe; sleep 60")
        learn = self.started("book", stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
        self.assertRegex(learn.communicate(timeout=60)[1], rb"no title\s+Full log: \S+book.log\n$")
        self.assertEqual((learn.returncode, self.left_of(learn)), (1, []))

    def test_ctrl_c_stops_the_background_build(self):
        self.fake_book("cat pipe; touch both; sleep 60", ": >pipe; sleep 60")
        learn = self.started("book", stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.wait_until((self.root / "both").exists)
        os.killpg(learn.pid, signal.SIGINT)
        self.assertEqual((learn.wait(timeout=60), self.left_of(learn)), (130, []))

    def test_the_first_run_does_not_build_the_raft_program(self):
        self.assertEqual(self.learn().returncode, 0)
        self.assertNotIn("raft-program", self.calls())

    def test_doctor_says_what_is_missing_and_the_one_command(self):
        self.assertEqual(self.learn("doctor").returncode, 0)
        (self.root / "bare").touch()
        self.lacks("doxygen")
        done = self.learn("doctor")
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r"apt-get install --no-install-recommends libfmt-dev ")
        self.assertIn("For the book: doxygen", done.stdout)
        self.assertNotIn("apt-get", self.calls())

    def test_an_old_compiler_is_refused(self):
        self.script(self.root / "tools/g++", "echo 15.2.0")
        done = self.learn("demo")
        self.assertEqual(done.returncode, 1)
        self.assertIn("g++ 15.2.0 is too old: 16 or newer is needed", done.stderr)

    def test_a_failed_build_shows_the_error_and_where_the_rest_is(self):
        (self.root / "broken").touch()
        done = self.learn("demo")
        self.assertEqual(done.returncode, 1)
        self.assertIn("log.h:7: error: [31moh", done.stderr)
        self.assertIn("Full log: build/logs/build.log", done.stderr)

    def test_packages_are_named_before_they_are_installed(self):
        (self.root / "bare").touch()
        self.assertRegex(self.learn("demo").stdout, r"(?s)apt-get:\n  libfmt-dev .*installing \d")

    def test_an_optional_package_that_this_release_lacks_is_left_out_and_asked_for_once(self):
        self.uninstall("python3-etcd3", "protobuf-compiler-grpc")
        (self.root / "not-in-this-release").write_text("python3-etcd3\n", encoding="utf-8")
        done = self.learn("test", "pages")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("python3-etcd3 is optional and not available", done.stdout)
        self.assertIn("--no-install-recommends protobuf-compiler-grpc\n", self.calls())
        self.assertNotIn("python3-etcd3", self.learn("test", "pages").stdout)

    def test_a_failed_installation_stops_only_a_command_that_needs_the_package(self):
        (self.root / "offline").touch()
        self.uninstall("chromium")
        self.assertEqual(self.learn("test", "pages").returncode, 0)
        self.assertEqual(self.learn("book", "pdf").returncode, 1)
        self.assertNotIn("book-pdf", self.calls())

    def test_the_pdf_installs_chromium(self):
        self.uninstall("chromium")
        self.assertEqual(self.learn("book", "pdf").returncode, 0)
        self.assertIn("--no-install-recommends chromium\n", self.calls())

    def test_the_site_is_built_for_a_valid_address_only(self):
        shutil.copytree(LEARN.parent / "docs/_publish", self.root / "docs/_publish")
        for words in ("--address", "--address books.example", "--address=ftp://x", "--open"):
            self.assertEqual(self.learn("site", *words.split()).returncode, 2, words)
        self.assertEqual(self.calls(), "")
        self.script(self.root / "tools/cmake", 'echo "$RAFT_BOOK_ADDRESS" >address\n'
                    + TOOLS["cmake"])
        for words in ("--address https://books.example/a", "--address=https://books.example/a/"):
            self.assertEqual(self.learn("site", *words.split()).returncode, 0)
            self.assertEqual((self.root / "address").read_text(encoding="utf-8"),
                             "https://books.example/a/\n")

    def test_the_service_benchmark_installs_what_its_targets_need_and_configures_again(self):
        self.learn("demo")
        (self.root / "calls").unlink()
        self.uninstall("libgmock-dev", "libnghttp2-dev")
        self.learn("bench", "service")
        self.assertRegex(self.calls(), r"(?s)recommends libgmock-dev libnghttp2-dev\n"
                                       r".*cmake --preset release\n.*--target raftd service-load")

    # ---- the plain Raft

    def test_the_plain_raft_runs_before_other_packages_are_installed_and_before_cmake(self):
        self.uninstall("g++", "libfmt-dev")
        self.script(self.root / "raft-for-tests", f'echo "ran ${{0##*/}}" >>"{self.root}/calls"')
        done = self.learn()
        self.assertEqual(done.returncode, 0, done.stderr)
        steps = re.findall(r"^(?:apt-get|g\+\+ -std|ran|cmake --p).*", self.calls(), re.MULTILINE)
        self.assertEqual(steps[:4], [
            "apt-get update",
            "apt-get install -y --no-install-recommends g++",
            "g++ -std=c++23 code/plain/membership/main.cpp -o build/plain-raft",
            "ran plain-raft"])
        self.assertRegex(steps[4], "^apt-get install .* libfmt-dev")
        self.assertIn("ran raft-demo", steps)

    def test_while_waiting_for_a_demo_its_chapters_program_runs(self):
        self.assertRegex(self.learn("demo", "2").stdout,
                         "(?s)chapter 2's own program.*plain-raft-2.*02-election/chapter.md"
                         ".*building the simulator.*raft-demo demo 2")
        self.assertIn("code/plain/election/main.cpp", self.calls())
        self.assertNotIn("chapter", self.learn("demo", "2").stdout)
        (self.root / "pending-steps").write_text("raft-stage.dir/Unity\n", encoding="utf-8")
        self.assertIn("plain-raft-2", self.learn("demo", "election").stdout)
        self.assertRegex(self.learn("demo", "11").stdout, "^While.*\n  chapters/11-store/chapter")

    def test_the_plain_raft_is_introduced_and_compiles_with_the_real_compiler(self):
        (self.root / "tools/g++").unlink()
        shutil.copytree(LEARN.parent / "code/plain", self.root / "code/plain")
        done = self.learn()
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stdout, "(?s)This is the Raft .*is elected leader"
                                      ".*book 7A Bob: taken.*you can read chapter 1 "
                                      ".*raft-demo demo 6 --no-wait")

    def test_the_plain_raft_is_compiled_again_only_after_a_change(self):
        header = self.root / "code/plain/membership/raft.h"
        header.parent.mkdir(parents=True)
        header.touch()
        for _ in range(2):
            self.assertIn("plain-raft", self.learn().stdout)
        self.assertEqual(self.calls().count("-std=c++23"), 1)
        header.touch()
        self.learn()
        self.assertEqual(self.calls().count("-std=c++23"), 2)

    def test_a_plain_raft_that_does_not_compile_shows_the_error_or_the_old_compiler(self):
        (self.root / "plain-broken").touch()
        done = self.learn()
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, "(?s)raft.h:7: error: oh.*build/logs/plain-raft.log")
        self.assertNotIn("cmake", self.calls())
        self.script(self.root / "tools/g++", '[ "$1" = -dumpfullversion ] && echo 9.4.0')
        self.assertIn("g++ 9.4.0 is too old", self.learn().stderr)

    # ---- tests

    def test_the_last_line_of_test_counts_skips_separately(self):
        done = self.learn("test")
        self.assertEqual(done.stdout.splitlines()[-1], "1 passed, 0 failed, 1 skipped")
        self.assertIn("default: no disk", done.stdout)
        self.assertEqual(done.returncode, 0)

    def test_a_failure_does_not_stop_the_next_area(self):
        done = self.learn("test", "failing", "pages")
        self.assertEqual(done.stdout.splitlines()[-1], "1 passed, 1 failed, 0 skipped")
        self.assertEqual(done.returncode, 1)

    def test_an_area_whose_build_fails_does_not_run_its_old_programs(self):
        self.script(self.root / "build/test-programs.txt", "old-program unbuilt quick")
        self.script(self.root / "unbuilt-test", "touch unbuilt-ran")
        (self.root / "tools/cmake").rename(self.root / "tools/working-cmake")
        self.script(self.root / "tools/cmake", """
            case "$*" in *old-program) touch broken ;; *) rm -f broken ;; esac
            exec working-cmake "$@"
            """)
        done = self.learn("test", "unbuilt", "pages")
        self.assertEqual(done.stdout.splitlines()[-1], "1 passed, 2 failed, 0 skipped")
        self.assertIn("log.h:7: error: [31moh", done.stdout)
        self.assertFalse((self.root / "unbuilt-ran").exists())

    def test_help_and_an_unknown_area_list_the_areas(self):
        self.assertRegex(self.learn("test", "--help").stdout, "failing +always fails")
        done = self.learn("test", "--all", "page")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, "(?s)no test area 'page'.*failing +always fails")
        self.assertEqual(self.calls(), "")

    def test_changed_prints_and_runs_the_areas_of_the_changed_files(self):
        for git, last_lines, code in (
                ('[ "$1" != diff ] || printf "code/failing/a b\\0"',
                 r"(?s)a b\nRunning: default failing pages lint\n.*\n3 passed, 1 failed, 1 s", 1),
                ("true", r"\ANo file differs from main[^\n]*\n\Z", 0), ("exit 1", r"\A\Z", 2)):
            self.script(self.root / "tools/git", git)
            done = self.learn("test", "changed", "main")
            self.assertRegex(done.stdout, last_lines)
            self.assertEqual(done.returncode, code, done.stderr)

    def test_test_fetches_what_drives_the_browser(self):
        (self.root / "tests/web/browser").mkdir(parents=True)
        (self.root / "tests/web/browser/package-lock.json").touch()
        self.script(self.root / "tools/npm", f'echo "npm $*" >>"{self.root}/calls"')
        self.learn("test", "pages")
        self.assertIn("npm ci --prefix tests/web/browser", self.calls())

    def test_etcd_is_unpacked_once_and_never_installed(self):
        self.patch("test_packages.sh", "has etcd ", "false ")  # as if etcd were not on PATH
        for _ in range(2):
            self.learn("test", "pages")
        self.assertEqual(re.findall("apt-get.*etcd.*", self.calls()),
                         ["apt-get download etcd-server"])
        self.assertTrue((self.root / "build/tools/etcd").is_file())

    def test_ci_runs_its_areas_after_a_failure_and_fails_on_a_skip(self):
        shutil.copytree(LEARN.parent / ".ci", self.root / ".ci")
        for script, total, code in (("echo 'skipped: no disk'", "4 passed, 0 failed, 1 skipped", 1),
                                    ("false", "4 passed, 1 failed, 0 skipped", 1),
                                    ("true", "5 passed, 0 failed, 0 skipped", 0)):
            self.script(self.root / "default-test", script)
            done = self.learn("passes", typed=".ci/run")
            self.assertEqual((done.stdout.splitlines()[-1], done.returncode), (total, code))

    def test_ci_runs_the_linters_beside_the_other_tests_and_reports_their_failure(self):
        shutil.copytree(LEARN.parent / ".ci", self.root / ".ci")
        os.mkfifo(self.root / "pipe")  # opening it blocks until both tests run
        self.script(self.root / "default-test", "true")
        self.script(self.root / "pages-test", "timeout 60 sh -c 'echo hello >pipe'")
        self.script(self.root / "lint-test",
                    "echo $(timeout 60 cat pipe) at $(nice); sleep 2; false")
        done = self.learn("passes", typed=".ci/run")
        self.assertIn("hello at 19", done.stdout)
        self.assertEqual((done.stdout.splitlines()[-1], done.returncode),
                         ("4 passed, 1 failed, 0 skipped", 1))

    def test_the_commit_chooses_the_share_that_ci_runs(self):
        shutil.copytree(LEARN.parent / ".ci", self.root / ".ci")
        for commit, total in (("a0", "4 passed, 0 failed"), ("a1", "3 passed, 1 failed")):
            self.script(self.root / "tools/git", f"echo {commit}")
            self.assertIn(total, self.learn(typed=".ci/run").stdout.splitlines()[-1])
        self.script(self.root / "tools/git", "exit 128")
        done = self.learn(typed=".ci/run")
        self.assertEqual(done.returncode, 2)
        self.assertIn(".ci/run simulations", done.stderr)

    def test_ci_leaves_out_only_an_unnamed_share_if_it_is_late(self):
        shutil.copytree(LEARN.parent / ".ci", self.root / ".ci")
        self.script(self.root / "tools/git", "echo a0")
        self.script(self.root / "late", 'RAFT_CI_SHARE_CUTOFF=0 exec .ci/run "$@"')
        self.script(self.root / "default-test", "true")
        done = self.learn(typed="./late")
        self.assertIn("No time is left for the share", done.stdout)
        self.assertEqual((done.stdout.splitlines()[-1], done.returncode),
                         ("4 passed, 0 failed, 0 skipped", 0))
        self.assertIn("5 passed", self.learn("passes", typed="./late").stdout.splitlines()[-1])

    def coverage_tools(self, ctest):
        self.script(self.root / "tools/ctest", ctest)
        for tool in ("llvm-profdata-22", "llvm-cov-22"):
            self.script(self.root / "tools" / tool, 'echo "$*"')

    def test_coverage_is_only_counted_of_tests_that_pass(self):
        self.coverage_tools("echo '1/1 Test #1: node.Oh ...***Failed'; exit 1")
        done = self.learn("coverage")
        self.assertEqual(done.returncode, 1)
        self.assertIn("node.Oh", done.stderr)
        self.assertIn("Some tests failed", done.stderr)
        self.assertNotIn("report", done.stdout)

    def test_coverage_reports_this_run_of_every_test_program(self):
        self.coverage_tools("exit 0")
        for name in ("bin/node-tests", "bin/wire-tests", "profiles/earlier.profraw"):
            (self.root / "build/coverage" / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / "build/coverage" / name).touch()
        done = self.learn("coverage")
        self.assertEqual(done.returncode, 0)
        self.assertRegex(done.stdout, "report .*/raft .*/node-tests .*/wire-tests --sources code\n")
        self.assertIn("Line-by-line report: build/coverage/html/index.html", done.stdout)
        self.assertFalse((self.root / "build/coverage/profiles/earlier.profraw").exists())
        self.assertEqual(self.learn("coverage", "--everything").returncode, 2)

    def test_coverage_of_a_folder_builds_and_runs_that_folders_tests(self):
        self.coverage_tools("exit 1")
        for folder in ("code/plain/node", "code/raft/node", "tests/raft/node",
                       "build/coverage/bin"):
            (self.root / folder).mkdir(parents=True, exist_ok=True)
        (self.root / "tests/raft/node/gate_test.cpp").touch()
        self.script(self.root / "build/coverage/bin/node-tests",
                    f'echo "counts in $LLVM_PROFILE_FILE" >>"{self.root}/calls"')
        done = self.learn("coverage", "node")
        self.assertRegex(done.stdout, "report .*/node-tests --sources code/raft/node\n")
        self.assertIn("--preset coverage --target node-tests", self.calls())
        self.assertRegex(self.calls(), "counts in /.*/build/coverage/profiles/")
        self.assertEqual(self.learn("coverage", "nodes").returncode, 2)
        for folder in ("raft/node", "code/raft/node/"):
            self.assertIn("--sources code/raft/node\n", self.learn("coverage", folder).stdout)

    # ---- teaching

    def test_help_after_any_word_teaches_and_does_nothing(self):
        (self.root / "build/bin").mkdir(parents=True)
        words = re.findall(r"^  ./learn ([a-z-]+)", self.learn("--help").stdout, re.MULTILINE)
        self.assertGreater(len(words), 15)
        for word in set(words) - {"exercise"}:
            for arguments in (["--help"], ["x", "-h"]):
                done = self.learn(word, *arguments)
                self.assertEqual(done.returncode, 0, word)
                self.assertTrue(done.stdout.startswith(f"./learn {word} "), done.stdout)
        self.assertEqual(self.calls(), "")
        self.assertTrue((self.root / "build/bin").exists())

    def test_help_of_a_word_of_the_program_goes_on_with_the_programs_own(self):
        self.learn("demo", "2")
        self.learn("run", "x.raft")
        calls = self.calls()
        self.assertIn("raft-run run --help\n", self.learn("run", "x.raft", "--help").stdout)
        self.assertIn("raft-demo demo --help\n", self.learn("help", "demo").stdout)
        self.assertEqual(self.calls(), calls)

    def test_surplus_words_are_refused(self):
        for words in ("doctor now", "clean all", "book --open now", "play --serve 8000 now"):
            done = self.learn(*words.split())
            self.assertEqual(done.returncode, 2, words)
            self.assertIn("unexpected argument", done.stderr)

    def test_all_demos_leave_no_trace(self):
        self.assertIn("raft demo all\n", self.learn("demo", "all").stdout)
        self.assertEqual(self.learn("demo", "18").returncode, 2)

    def test_what_is_to_be_typed_is_said_as_the_reader_typed(self):
        self.script(self.root / "raft-for-tests", 'echo "$RAFT_PROGRAM_NAME run x"')
        self.assertEqual(self.learn("run", "x").stdout, "./learn run x\n")
        (self.root / "build/deep").mkdir()
        below = self.root / "build/deep"
        self.assertEqual(self.learn("run", "x", folder=below, typed="../../learn").stdout,
                         "../../learn run x\n")
        self.assertIn("\n  ../../learn demo N", self.learn(folder=below, typed="../../learn").stdout
                      + self.learn("--help", folder=below, typed="../../learn").stdout)

    def test_a_demo_puts_files_where_the_reader_stands_and_its_page_in_build(self):
        (self.root / "mine").mkdir()
        done = self.learn("demo", "2", "--trace", "x.svg", folder=self.root / "mine",
                          typed="../learn")
        self.assertIn(f"in {self.root}/mine: raft-demo demo 2 --trace x.svg\n", done.stdout)
        done = self.learn("demo", "2", folder=self.root / "mine", typed="../learn")
        self.assertIn(f"--trace {self.root}/build/demo-2.", done.stdout)

    # ---- machines that lack something

    def lacks(self, package):
        """Makes this machine one without the package, even if what it brings is here."""
        for file in (self.root / "code/tools/learn").glob("*.sh"):
            if f"{package}:" in file.read_text(encoding="utf-8"):
                self.patch(file.name, f"{package}:", f"{package}:not-to-be-found-")

    def uninstall(self, *packages):
        """Makes these the only packages that are missing."""
        for package in packages:
            self.lacks(package)
        hidden = " ".join(f"-e '^{package} '" for package in packages)
        self.script(self.root / "tools/dpkg-query",
                    f'for p; do echo "$p installed"; done | grep -v {hidden}')

    def nobody(self):
        """How a process is started by somebody to whom nothing here belongs."""
        return {"user": 65534, "group": 65534} if os.geteuid() == 0 else {}

    def test_who_may_not_install_is_told_what_is_missing_and_only_if_it_is_needed(self):
        self.script(self.root / "tools/sudo", "exit 1")
        self.root.chmod(0o777)
        (self.root / "calls").touch()
        (self.root / "calls").chmod(0o666)
        self.assertEqual(self.learn("demo", "2", **self.nobody()).returncode, 0)
        (self.root / "bare").touch()
        self.lacks("doxygen")
        self.assertEqual(self.learn("demo", **self.nobody()).returncode, 0)
        done = self.learn(**self.nobody())
        self.assertEqual(done.returncode, 1)
        self.assertIn("raft-demo demo 6", done.stdout)
        self.assertIn("administrator to run this command:\n\n  apt-get install", done.stderr)
        self.assertIn("The book was not built", done.stdout)
        self.assertNotIn("apt-get install -y", self.calls())

    @unittest.skipIf(os.geteuid() != 0, "who is not root cannot make a file that is not theirs")
    def test_anothers_finished_program_runs_and_an_unfinished_one_says_why_not(self):
        self.root.chmod(0o755)
        done = self.learn("run", "x", **self.nobody())
        self.assertEqual(done.returncode, 4)  # see docs/exit-codes.md
        self.assertIn("cannot write to its build directory", done.stderr)
        self.assertNotIn("mkdir", done.stderr)
        self.learn("run", "x")
        done = self.learn("run", "x", **self.nobody())
        self.assertEqual(done.stdout, f"in {self.root}: raft-run run x\n", done.stderr)
        self.learn("nodes")
        self.assertEqual(self.learn("demo", "2", **self.nobody()).stdout,
                         f"in {self.root}: raft demo 2\n")

    # ---- one at a time, and Ctrl-C

    def started(self, *arguments, **options):
        """./learn in a session of its own, so that whatever it starts can be found."""
        return subprocess.Popen(["./learn", *arguments], cwd=self.root, start_new_session=True,
                                env={**self.environment(), "TERM": "xterm"}, **options)

    def left_of(self, learn):
        """What goes on of a ./learn that has ended, after a moment in which to end."""
        deadline = time.monotonic() + 10
        while (left := self.alive(learn.pid)) and time.monotonic() < deadline:
            time.sleep(0.02)
        return left

    def alive(self, session):
        """The processes of a session that have not ended."""
        found = []
        for stat in Path("/proc").glob("[0-9]*/stat"):
            try:
                text = stat.read_text(encoding="utf-8", errors="replace")
            except OSError:
                continue  # it has ended meanwhile
            fields = text.rpartition(")")[2].split()
            if int(fields[3]) == session and fields[0] not in "ZX":
                found.append(text[: text.index(")") + 1])
        return found

    def wait_until(self, holds):
        deadline = time.monotonic() + 60
        while not holds() and time.monotonic() < deadline:
            time.sleep(0.02)
        self.assertTrue(holds())

    def test_ctrl_c_ends_what_was_started(self):
        slow = self.root / "slow"
        slow.touch()
        learn = self.started("demo", encoding="utf-8", stdout=subprocess.DEVNULL,
                             stderr=subprocess.PIPE)
        self.wait_until(lambda: slow.read_text(encoding="utf-8"))
        os.killpg(learn.pid, signal.SIGINT)
        _, said = learn.communicate(timeout=60)
        self.assertEqual(learn.returncode, 130)
        self.assertEqual(said, "Interrupted. Run the same command again to resume.\n")
        self.assertEqual(self.left_of(learn), [])

    def test_whenever_ctrl_c_is_pressed_nothing_goes_on(self):
        (self.root / "steps").touch()
        moments = random.Random(20)
        for press in range(25):
            screen, terminal = pty.openpty()
            learn = self.started("demo", stdout=terminal, stderr=terminal, stdin=terminal)
            os.close(terminal)
            reader = threading.Thread(target=self.drain, args=(screen, said := []))
            reader.start()
            if press % 5:  # the others come while it looks at the machine
                self.wait_until(lambda: "--build" in self.calls())
            time.sleep(moments.uniform(0, 0.7))
            with contextlib.suppress(ProcessLookupError):
                os.killpg(learn.pid, signal.SIGINT)
            code = learn.wait(timeout=60)
            left = self.left_of(learn)
            reader.join()
            words = b"".join(said).decode()
            self.assertEqual(left, [], f"press {press}: {words}")
            self.assertIn(code, (130, -signal.SIGINT), words)
            self.assertNotIn("syntax error", words)
            self.assertNotIn("line ", words, "bash complains")
            shutil.rmtree(self.root / "build", ignore_errors=True)
            (self.root / "calls").unlink(missing_ok=True)

    def drain(self, screen, said):
        with contextlib.suppress(OSError):  # which ends a pseudo-terminal
            while piece := os.read(screen, 4096):
                said.append(piece)
        os.close(screen)

    def test_a_second_one_waits_until_the_first_has_built(self):
        slow = self.root / "slow"
        slow.touch()
        first = self.started("demo", stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.wait_until(lambda: slow.read_text(encoding="utf-8"))
        slow.unlink()
        second = self.started("demo", encoding="utf-8", stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT)
        self.assertIn("Waiting for another", second.stdout.readline())
        builds = self.calls().count("--build")
        self.assertEqual(builds, 1)
        os.killpg(first.pid, signal.SIGTERM)
        said, _ = second.communicate(timeout=60)
        self.assertEqual(second.returncode, 0, said)
        self.assertIn("raft-demo demo 6", said)
        self.assertEqual(first.wait(timeout=60), 143)

    def test_who_waits_can_be_interrupted(self):
        slow = self.root / "slow"
        slow.touch()
        first = self.started("demo", stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.wait_until(lambda: slow.read_text(encoding="utf-8"))
        second = self.started("demo", encoding="utf-8", stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT)
        self.assertIn("Waiting for another", second.stdout.readline())
        os.killpg(second.pid, signal.SIGINT)
        second.communicate(timeout=60)
        self.assertEqual((second.returncode, self.left_of(second)), (130, []))
        os.killpg(first.pid, signal.SIGINT)
        self.assertEqual(first.wait(timeout=60), 130)


if __name__ == "__main__":
    unittest.main()
