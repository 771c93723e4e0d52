"""Uses the installed programs as a reader would, in an empty directory and with an empty home.

RAFT_PREFIX names the installation (default: /usr). This file needs no checkout and no other
module, so tests/tools/portability/packages.sh can run it in a clean root.
"""

import base64
import gzip
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import tempfile
import time
import tomllib
import unittest
import urllib.request
from pathlib import Path

PREFIX = Path(os.environ.get("RAFT_PREFIX", "/usr")).resolve()
DATA = PREFIX / "share/raft-book"
TIMEOUT = 900  # seconds
CHECKOUT_ONLY = re.compile(r"\./learn|(?<![\w/.~-])(build|my|code|docs)/|root of the repository")
FOR_A_CHECKOUT = re.compile(r"in\sa\scheckout[^:.]*:\n\n    \./learn .*\n(?:    .*\n)*")


class Installed(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.home, self.cwd = folder / "Zoë's home", folder / "some place"
        self.home.mkdir()
        self.cwd.mkdir()
        self.environment = {"HOME": str(self.home), "PATH": f"{PREFIX}/bin:/usr/bin:/bin"}

    def shell(self, command, status=0, stdin=""):
        """Runs a command line, checks that its output suits this user, and returns the output."""
        done = subprocess.run(["bash", "-c", command], cwd=self.cwd, env=self.environment,
                              input=stdin, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              encoding="utf-8", timeout=TIMEOUT, check=False)
        if status is not None:
            self.assertEqual(done.returncode, status, f"{command}\n{done.stdout}")
        self.assertNotRegex(FOR_A_CHECKOUT.sub("", done.stdout), CHECKOUT_ONLY, command)
        for path in re.findall(re.escape(str(DATA)) + r"/((?:code|docs)/[\w./-]*\w)", done.stdout):
            self.assertTrue((DATA / path).exists(), f"{command} names {path}")
        return done.stdout


class Simulator(Installed):
    def test_every_demo_runs(self):
        text = " ".join(self.shell("raft demo all").split())
        self.assertIn("Demo 14: ", text)
        self.assertEqual(list(self.cwd.iterdir()), [])

    def test_every_scenario_passes(self):
        for folder in ("diagrams", "tests/sim/bugs", "tests/sim/explorer"):
            count = len(list((DATA / folder).rglob("*.raft")))
            self.assertEqual(self.shell(f"raft run {folder}").count(f"{DATA}/{folder}/"), count)

    def test_matrix_finds_the_scenarios_beside_an_unrelated_directory(self):
        (self.cwd / "diagrams").mkdir()
        self.assertIn("every rule is needed", self.shell("raft matrix"))

    def test_a_local_file_comes_before_the_installed_one(self):
        name = "diagrams/02-election/basic-election.raft"
        (self.cwd / name).parent.mkdir(parents=True)
        (self.cwd / name).write_text("servers 3\nexpect leader S1\n", encoding="utf-8")
        self.assertNotIn(str(DATA / "diagrams"), self.shell(f"raft run {name}", status=1))

    def test_a_misspelled_scenario_gets_a_suggestion(self):
        self.assertIn(f"did you mean '{DATA}/diagrams/02-election/basic-election.raft'",
                      self.shell("raft run diagrams/02-election/basic-electon.raft", status=2))

    def test_the_command_that_reproduces_a_bug_works(self):
        card = self.shell("raft bugs votes-twice")
        self.assertIn(f"{DATA}/code/plain/membership/raft.h:", card)
        self.shell(re.search(r"raft run .*", card)[0], status=1)

    def test_messages_name_the_installed_sources_and_manual(self):
        plain = "--node plain-safety --without persist-vote"
        unsafe = "--node plain-safety --without election-restriction"
        for command, status, stdin in (
                ("raft nodes", 0, ""),
                (f"raft explore {plain} --crashes 1 -o found.raft", 1, ""),
                (f"raft run diagrams/04-safety/restriction-on.raft {unsafe}", 1, ""),
                ("raft shell <found.raft", None, ""),
                (f"raft campaign {unsafe}", 1, ""),
                ("raft run -", 2, "servers 3\nxyzzy\n")):
            with self.subTest(command):
                self.assertRegex(self.shell(command, status, stdin),
                                 re.escape(str(DATA)) + "/(code|docs)/")

    def test_explore_starts_from_an_installed_scenario(self):
        self.shell("raft explore --from tests/sim/explorer/change-begun.raft --terms 1 --memory 16",
                   status=0)

    def test_a_run_can_be_saved_as_a_page(self):
        self.shell("raft run diagrams/02-election/basic-election.raft -q --trace run.html")
        self.assertIn("<script", (self.cwd / "run.html").read_text(encoding="utf-8"))

    def test_the_member_simulation_runs(self):
        self.assertIn("All seeds passed", self.shell("raft-member-sim --seeds 2"))


class Exercises(Installed):
    def test_a_raft_in_another_language_is_graded(self):
        shutil.copy(Path(__file__).parents[2] / "exercises/own_raft_pipe/election.py", self.cwd)
        self.assertIn('"passed":true,"runs":',
                      self.shell("raft own-raft --command 'python3 election.py' --level 1"))

    def all_exercises(self):
        """Yields each exercise's number, directory and file to edit."""
        for file in sorted(DATA.glob("exercises/[0-9]*/*/exercise.toml")):
            folder = file.parent
            yield (f"{int(folder.parent.name[:2])}.{int(folder.name[:2])}", folder,
                   tomllib.loads(file.read_text(encoding="utf-8"))["file"])

    def test_each_exercise_without_cpp_can_be_started_failed_and_solved(self):
        exercises = [one for one in self.all_exercises() if not one[2].endswith(".h")
                     and b'kind = "reproduce"' not in (one[1] / "exercise.toml").read_bytes()]
        self.assertRegex(self.shell("raft exercise"), r"Part I: 0 of \d+ exercises solved\.")
        self.assertEqual(list(self.home.iterdir()), [])
        for number, folder, name in exercises:
            with self.subTest(number):
                task = self.shell(f"raft exercise start {number}")
                self.shell(f"raft exercise run {number}", status=1)
                mine = re.search(r"^Edit +(.*)", task, re.MULTILINE)[1]
                self.shell(f"cp {shlex.quote(str(folder / 'solution' / name))} {mine}")
                text = task + self.shell(f"raft exercise run {number}")
                for command in re.findall(r"^ +(raft run .*)", text, re.MULTILINE):
                    self.assertNotIn("cannot read", self.shell(command + " 2>&1 >/dev/null", None))
        listing = self.shell("raft exercise list")
        self.assertEqual(listing.count("\n ✓ "), len(exercises))
        self.assertIn("You have solved every exercise.", listing)
        self.assertTrue((self.home / "raft-exercises/progress.txt").exists())
        self.assertEqual(list(self.cwd.iterdir()), [])

    def test_an_exercise_in_cpp_says_that_it_needs_a_compiler(self):
        number = next(one[0] for one in self.all_exercises() if one[2].endswith(".h"))
        self.assertIn("need a C++ compiler", " ".join(self.shell("raft exercise list").split()))
        for command in ("start", "run", "watch", "hint"):
            for name in (number, "own-raft"):
                self.assertIn(f"{name} is written in C++, so it needs a C++ compiler",
                              self.shell(f"raft exercise {command} {name}", status=2))
        self.assertIn("needs a C++ compiler", self.shell("raft exercise start 4g", status=2))
        self.assertEqual(list(self.home.iterdir()), [])

    def test_the_other_commands_work_in_a_directory_of_the_readers_choice(self):
        self.environment["RAFT_EXERCISES_DIR"] = "week 1"
        task = self.shell("raft exercise start")
        self.shell("test -f " + re.search(r"^Edit +(.*)", task, re.MULTILINE)[1])
        for words, status in (("next", 0), ("hint 2.3", 0), ("watch 2.3", 0), ("check", 1),
                              ("solution 2.3", 1), ("solution 2.3", 0), ("diff 2.3", 0),
                              ("reset 2.3", 0), ("reset", 2), ("start 99.9", 2),
                              ("export saved.json", 0), ("import saved.json", 0)):
            self.shell(f"raft exercise {words}", status)
        self.assertTrue((self.cwd / "week 1/progress.txt").exists())
        self.assertEqual(list(self.home.iterdir()), [])


class Cluster(Installed):
    def reserve_url(self):
        """The port stays bound, so the system cannot assign it to another process."""
        reserved = self.enterContext(socket.socket())
        reserved.bind(("127.0.0.1", 0))
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        return f"http://127.0.0.1:{reserved.getsockname()[1]}"

    def call(self, url, **request):
        """Retries until the cluster has a leader."""
        urllib.request.install_opener(urllib.request.build_opener(urllib.request.ProxyHandler({})))
        body = {name: base64.b64encode(text.encode()).decode() for name, text in request.items()}
        deadline = time.monotonic() + 120
        while True:
            try:
                with urllib.request.urlopen(url, json.dumps(body).encode(), 30) as response:
                    return json.load(response)
            except OSError:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.2)

    def test_three_members_keep_a_write_when_their_leader_is_killed(self):
        peers, clients = ({name: self.reserve_url() for name in "abc"} for _ in range(2))
        members = {}
        for name in "abc":
            members[name] = self.enterContext(subprocess.Popen(
                [shutil.which("raftd", path=self.environment["PATH"]), "--name", name,
                 "--initial-cluster", ",".join(f"{n}={url}" for n, url in peers.items()),
                 "--listen-peer-urls", peers[name], "--listen-client-urls", clients[name],
                 "--listen-client-http-urls", "none", "--trace", "trace", "--log-level", "error"],
                cwd=self.cwd, env=self.environment))
            self.addCleanup(members[name].kill)
        self.call(clients["a"] + "/v3/kv/put", key="greeting", value="hello")
        statuses = {name: self.call(clients[name] + "/v3/maintenance/status") for name in "abc"}
        leader = next((name for name, status in statuses.items()
                       if status.get("leader") == status["header"]["member_id"]), "a")
        members.pop(leader).kill()
        for name in members:
            found = self.call(clients[name] + "/v3/kv/range", key="greeting")
            self.assertEqual(base64.b64decode(found["kvs"][0]["value"]), b"hello")
        for member in members.values():
            member.terminate()
            self.assertEqual(member.wait(TIMEOUT), 0)
        self.assertIn("greeting", self.shell(f"raftd wal dump {next(iter(members))}.raft"))
        self.assertIn("all invariants hold", self.shell("raft judge trace/*"))

    def test_the_sample_configuration_is_valid(self):
        sample = PREFIX / "share/doc/raft-book/raftd.conf"
        self.shell(f"raftd check-config --config-file {shlex.quote(str(sample))}")


class ManualAndCompletion(Installed):
    COMMANDS = ("raft", "raft run", "raft explore", "raft judge", "raft wal dump", "raft exercise",
                "raftd", "raftd certs", "raftd snapshot restore", "raftd wal", "raft-member-sim")

    def complete(self, *words):
        script = shlex.quote(str(PREFIX / "share/bash-completion/completions" / words[0]))
        # The script has the data directory of an installation in /usr.
        data = shlex.quote(f"s|=/usr/share/raft-book$|='{DATA}'|")
        return set(self.shell(
            f"source <(sed {data} {script}); COMP_WORDS=({shlex.join(words)}); "
            f"COMP_CWORD={len(words) - 1}; "
            f'$(complete -p {words[0]} | cut -d" " -f5); echo "${{COMPREPLY[@]}}"').split())

    def page(self, command):
        file = PREFIX / "share/man/man1" / (command.replace(" ", "-") + ".1.gz")
        return gzip.decompress(file.read_bytes()).decode("ascii")

    def test_every_option_is_in_the_manual_page_and_is_completed(self):
        listed = re.findall(r"^  ([a-z][a-z-]*)(?:, \w+)?   ", self.shell("raft --help"), re.M)
        self.assertLessEqual({"demo", "bugs", "exercise"}, set(listed))
        for command in {*self.COMMANDS, *(f"raft {name}" for name in listed)}:
            with self.subTest(command):
                text = self.shell(f"{command} --help")
                flags = set(re.findall(r"^  (?:-\w, ?)?(--[\w-]+)", text, re.MULTILINE))
                self.assertLessEqual(flags, self.complete(*command.split(), "--"))
                entries = re.findall(r"^\.TP\n(.*)\n(.*)", self.page(command), re.MULTILINE)
                terms = " ".join(term for term, _ in entries).replace("\\-", "-")
                self.assertLessEqual(flags, set(re.findall(r"--[\w-]+", terms)))
                self.assertEqual([term for term, description in entries if not description], [])

    def test_subcommands_values_and_scenarios_are_completed(self):
        for words, expected in (
                (("raft", "ex"), {"explore", "exercise"}),
                (("raft", "--color", "never", "wal", ""), {"dump", "verify"}),
                (("raft", "exercise", "st"), {"start"}),
                (("raft", "run", "diagrams/02-e"), {"diagrams/02-election/"}),
                (("raft", "run", "tests/sim/bugs/votes-tw"), {"tests/sim/bugs/votes-twice.raft"}),
                (("raft", "run", "--trace", "dia"), set()),
                (("raftd", "wal", ""), {"dump", "verify"}),
                (("raftd", "check-config", "--config-f"), {"--config-file"}),
                (("raftd", "--initial-cluster-state", ""), {"new", "existing"}),
                (("raftd", "--log-format", "=", "j"), {"json"})):
            self.assertEqual(self.complete(*words), expected, words)


if __name__ == "__main__":
    unittest.main()
