#!/usr/bin/python3
"""The marks of code/sim/plain_host/rewriter/ must agree with gcov on the original code."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[3] / "docs/_ext"))

from plain_source import CHAPTER_VERSIONS  # noqa: E402

FIXTURES = Path(__file__).resolve().parent / "rewriter"
CODE = FIXTURES.parents[3] / "code"
STYLES = (FIXTURES / "styles.txt").read_text(encoding="utf-8")
RECORDER = [FIXTURES / "print_recording.cpp", "analysis/trace/code_path.cpp",
            "analysis/rendering/code_listing.cpp", "analysis/rendering/library_listing.cpp",
            "analysis/text/lines.cpp", "analysis/text/readable.cpp"]
MACROS = """#define BOTH a(); \\
  b()
#define ALIAS BOTH
#define TRACE if (false) printf
#define OTHERWISE else
#define DEBUG(code) code
#define LIKELY [[likely]]
#define TWO do { a(); } while (0); b()
#define ONE do { if (a) { b(); } } while (false)  // if
#define SAY(text) puts("if; " text)
"""
UNSAFE_USES = ("if (c) BOTH;", "while (c) x = ALIAS;", 'if (c) TRACE("x"); else d();',
               'TRACE("x"); else d();', "if (c) d(); OTHERWISE e();", "if (c) DEBUG(a(); b());",
               "if (c) LIKELY { a(); } b();", "if (c) TWO;", 'if (c)\n#include "a.inc"\nb();')
SAFE_USES = ("if (c) { BOTH; }", 'TRACE("x"); d();', "if (c) ONE; else d();", 'if (c) SAY("for;");',
             "if (c) {\n#ifdef X\na();\n#endif\n}")


def rewrite(text: str, marks: str, awk: str = "awk",
            headers: str = "") -> subprocess.CompletedProcess[str]:
    scripts = [word for path in CODE.glob("sim/plain_host/rewriter/*.awk") for word in ("-f", path)]
    settings = {"LC_ALL": "C", "SOURCE": '/a "b\\/raft.h', "NAME": "raft.h", "MARKS": marks,
                "RULES": os.devnull, "HEADERS": headers}
    return subprocess.run([*awk.split(), *scripts], env=os.environ | settings, input=text,
                          encoding="utf-8", capture_output=True, check=False)


def count_of(outcome: str, label: str) -> int:
    return sum(int(number or 1) for number in re.findall(rf"(?:(\d+) )?{outcome}", label))


class Rewriting(unittest.TestCase):
    def assert_switched(self, lines: str, expected: bool) -> None:
        for marks in ("none", "statements"):
            copy = rewrite(f"void f() {{\n{lines}  //rule: a-b\r\n}}\n", marks).stdout
            self.assertEqual("is_disabled" in copy, expected, lines)

    def test_whole_statements_get_a_switch(self):
        for lines in ("++round;", "if (a) return b;", "if (a)\n\treturn b;", "if (a) { b(); }"):
            self.assert_switched(lines, True)

    def test_other_lines_are_left_alone(self):
        for lines in ("// a();", "if (a) {", "bool grant = a;", "a = b &&\nc;", "f(a,\nb);",
                      "a(); b();", "else a();", "a = b()\n&& c;"):
            self.assert_switched(lines, False)

    def test_lines_keep_their_numbers(self):
        copy = re.split(r"#line 1 .*\n", rewrite(STYLES, "statements").stdout)[1]
        for original, marked in zip(STYLES.splitlines(), copy.splitlines(), strict=True):
            self.assertRegex(marked, ".*".join(re.findall(r"\w+", original)) or "^")

    def test_code_whose_meaning_could_change_is_rejected(self):
        for text in ("#define BOTH a(); b()\nvoid f() { if (c) BOTH; }",
                     "void f() {\nif (c) EACH(x) { a(); } b(); }", "\nvoid f() {"):
            done = rewrite(text, "statements")
            self.assertEqual(done.returncode, 3, text)
            self.assertIn("raft.h:2: ", done.stderr)
            self.assertIn(text, rewrite(text, "none").stdout)

    def test_a_macro_counts_in_whichever_header_it_is_defined(self):
        with tempfile.NamedTemporaryFile("w", encoding="utf-8-sig", newline="\r\n") as header:
            header.write(MACROS)
            header.flush()
            for code in UNSAFE_USES + SAFE_USES:
                function = f"void f() {{ {code} }}"
                status = 3 if code in UNSAFE_USES else 0
                self.assertEqual(rewrite(MACROS + function, "statements").returncode, status, code)
                done = rewrite(function, "statements", headers=header.name)
                self.assertEqual(done.returncode, status, code)

    def test_a_macros_arguments_stay_as_they_are(self):
        call = "SHOW([] { return 1; }())"
        copy = rewrite(f"#define SHOW(x) puts(#x)\nvoid f() {{ {call}; }}", "statements").stdout
        self.assertIn(call, copy.split("#line")[1])


class OtherAwks(unittest.TestCase):
    def test_every_installed_awk_writes_the_same_copy(self):
        awks = [awk for awk in ("mawk", "gawk", "gawk --posix", "busybox awk", "original-awk")
                if shutil.which(awk.split()[0])]
        if len({awk.split()[0] for awk in awks}) < 2:
            self.skipTest("only one awk is installed")
        program = STYLES + (CODE / "plain/performance/raft.h").read_text(encoding="utf-8")
        self.assertIn("RAFT_MARK", rewrite(program, "statements").stdout)
        uses = [f"{MACROS}void f() {{ {code} }}" for code in UNSAFE_USES + SAFE_USES]
        for text in ("\ufeff" + program, *uses):
            expected = rewrite(text, "statements")
            for awk in awks:
                done = rewrite(text, "statements", awk)
                self.assertEqual(done.stderr, expected.stderr, awk)
                self.assertTrue(done.stdout == expected.stdout, awk)


@unittest.skipUnless(shutil.which("gcov"), "gcov is not installed")
class AgainstGcov(unittest.TestCase):
    def setUp(self) -> None:
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)
        self.write("recorder.cpp", "".join(f'#include "{source}"\n' for source in RECORDER))
        self.call("g++", "-std=c++23", f"-I{CODE}", "-c", "recorder.cpp")

    def write(self, name: str, text: str) -> None:
        (self.folder / name).write_text(text, encoding="utf-8")

    def call(self, *command: str) -> subprocess.CompletedProcess[str]:
        done = subprocess.run(command, cwd=self.folder, capture_output=True, encoding="utf-8",
                              check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def run_program(self, header: str, *options: str) -> subprocess.CompletedProcess[str]:
        self.write("raft.h", header)
        self.call("g++", "-std=c++23", "-Werror=return-type", "main.cpp", "-o", "main", *options)
        return self.call("./main")

    def line_counts(self) -> dict[int, int]:
        self.call("gcov", "--relative-only", "main.cpp")
        (self.folder / "main.gcda").unlink()
        report = (self.folder / "raft.h.gcov").read_text(encoding="utf-8")
        return {int(number): int(count or 0)
                for count, number in re.findall(r"(?m)^ *(?:(\d+)\*?|[#=]+): *(\d+):", report)}

    def assert_agrees(self, header: str, main: str) -> None:
        self.write("main.cpp", main)
        output = self.run_program(header, "--coverage").stdout
        counts = self.line_counts()
        for marks in ("blocks", "statements"):
            marked = self.run_program(rewrite(header, marks).stdout, f"-I{CODE}", "recorder.o")
            self.assertEqual(marked.stdout, output)
            self.assert_same_lines(["", *header.splitlines()], counts, marked.stderr)

    def assert_same_lines(self, lines: list[str], counts: dict[int, int], recording: str) -> None:
        rows = (row.split("|") for row in recording.splitlines())
        recorded = {int(number): (state, label) for number, state, label in rows}
        outcomes = 0
        for number, count in counts.items():
            code = lines[number].strip()
            state, label = recorded.get(number, (".", ""))
            place = f"line {number}: {code}"
            if state != " " or re.match(r"(?!while|}).*;$", code):
                self.assertEqual(state == "r", count > 0, place)
            if re.match(r"(} else )?if \(", code) and number + 1 in counts:
                if not code.startswith("}"):  # gcov also counts the destructors at the brace
                    self.assertEqual(count_of("yes", label) + count_of("no", label), count, place)
                self.assertEqual(count_of("yes", label), counts[number + 1], place)
                outcomes += 1
        self.assertGreater(outcomes, 4)

    def recorded_lines(self, header: str) -> dict[str, str]:
        """The state and the label of each line, by its text."""
        self.write("main.cpp", '#include <cstdlib>\n#include "raft.h"\nint main() { run(1); }\n')
        done = self.run_program(rewrite(header, "statements").stdout, f"-I{CODE}", "recorder.o")
        rows = (row.split("|", 1) for row in done.stderr.splitlines())
        return {header.splitlines()[int(number) - 1]: result for number, result in rows}

    def test_a_lambda_that_is_not_called_is_not_shown_as_run(self):
        lines = self.recorded_lines("void second(auto, auto f) { f(); }\nvoid run(int n) {\n"
                                    "second(\n[&] { ++n; },\n[&] { --n; });\n"
                                    "second([&] { n = 0; },\n[] {});\n}")
        self.assertEqual(lines["[&] { ++n; },"], ".|")
        self.assertEqual(lines["[&] { --n; });"], "r|")
        self.assertEqual(lines["second([&] { n = 0; },"], "r|lambda not called")

    def test_a_stop_is_in_the_statement_that_was_running(self):
        for body in ("std::exit([] {\nreturn 0;\n}());", "[] {\nstd::exit(0);\n}();",
                     "if (n == 0) return 0;\nstd::exit(run(0));",
                     "do {\n--n;\n} while (std::exit(0), true);"):
            lines = self.recorded_lines(f"int run(int n) {{\n{body}\nreturn 1;\n}}")
            (stopped,) = [text for text, result in lines.items() if result == "!|stopped"]
            self.assertIn("exit", stopped)

    def test_other_styles(self):
        self.assert_agrees(STYLES, '#include "raft.h"\nint main() { run(); }\n')

    def test_the_chapters_programs(self):
        for version in (CHAPTER_VERSIONS[chapter] for chapter in range(2, 6)):
            with self.subTest(version):
                folder = CODE / "plain" / version
                header = re.sub(r" *//.*", "", (folder / "raft.h").read_text(encoding="utf-8"))
                # On a line of its own, the body of an `if` shows gcov's count of true outcomes.
                header = re.sub(r"(?m)^( *if \(.*?\)) ((?:\w|\+\+|--).*;)$", r"\1\n\2", header)
                self.assert_agrees(header, (folder / "main.cpp").read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
