"""./learn refresh, on a small copy of the repository: refresh_test.py RAFT"""

import random
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "docs/_ext"), str(ROOT / "docs/_refresh")]

import command  # noqa: E402
from command_output import with_gaps  # noqa: E402

RAFT = Path(sys.argv.pop(1)).resolve()
PAGE = """# 2. Elections

See [Figure](#figure-basic-election) and [Listing](#listing-election-peers).

<!-- picture roles -->
Three roles.
<!-- end -->

<!-- scenario /diagrams/02-election/basic-election.raft -->
An election.
<!-- end -->

<!-- plain election peers -->
<!-- end -->

<!-- command -->
```console
$ raft run diagrams/02-election/basic-election.raft
```
<!-- end -->
"""


class Refresh(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("docs/_ext", "docs/_refresh", "exercises/tutor", "code/plain/election",
                     "diagrams/01-background", "diagrams/02-election"):
            shutil.copytree(ROOT / name, self.root / name, ignore=shutil.ignore_patterns("*.svg"))
        for name in ("docs/clauses.toml", "code/web/drawing/drawing.css",
                     "code/chapter_versions.txt", "code/web/playground/assemble.py",
                     "code/web/playground/challenges.py", "tests/repository/include_graph.py"):
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.root / name)
        (self.root / "README.md").touch()
        self.page = self.root / "chapters/02-election/chapter.md"
        self.page.parent.mkdir(parents=True)
        self.page.write_text(PAGE, encoding="utf-8")
        self.picture = self.root / "diagrams/02-election/basic-election.svg"

    def refresh(self, *options, status=0):
        done = subprocess.run([sys.executable, self.root / "docs/_refresh/refresh.py", "--raft",
                               RAFT, *options], capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def edit(self, file, old, new):
        text = file.read_text(encoding="utf-8")
        self.assertIn(old, text)
        file.write_text(text.replace(old, new), encoding="utf-8")

    def test_a_page_with_crlf_and_a_byte_order_mark_is_filled_and_then_stays_the_same(self):
        self.page.write_text(PAGE, encoding="utf-8-sig", newline="\r\n")
        self.refresh()
        text = self.page.read_bytes().decode()
        self.assertTrue(text.startswith("# 2. Elections\n\nSee [Figure 2.2](#figure-basic-election)"
                                        " and [Listing 2.1](#listing-election-peers)."), text)
        for part in ("**Figure 2.2.** An election.", " peers() const {", "leader, term 1"):
            self.assertIn(part, text)
        self.assertIn("up to date", self.refresh())

    def test_the_check_names_each_stale_file_and_the_remedy(self):
        self.refresh()
        fresh = self.page.read_bytes()
        self.edit(self.root / "code/plain/election/raft.h", " peers() const {", " peers() {")
        self.edit(self.page, "leader, term 1", "leader, term 7")
        self.picture.unlink()
        shutil.copy(self.picture.with_name("roles.svg"), self.picture.with_name("old.svg"))
        self.picture.with_name("mine.svg").write_text("<svg/>", encoding="utf-8")
        report = self.refresh("--check", status=1)
        for part in ("chapter.md is out of date", " peers() {", "term 7", "Run ./learn refresh",
                     "basic-election.svg is out of date", "old.svg is not shown"):
            self.assertIn(part, report)
        self.assertFalse(self.picture.exists())

        self.refresh()
        self.assertEqual(self.page.read_bytes(), fresh.replace(b" peers() const {", b" peers() {"))
        self.assertEqual(sorted(file.name for file in self.picture.parent.glob("*.svg")),
                         ["basic-election.svg", "mine.svg", "roles.svg"])

    def test_a_mistake_is_reported_with_its_place_and_changes_nothing(self):
        for old, new, message in [
                ("election peers", "election peers pears", "chapter.md:13: no 'pears' in election"),
                ("basic-election.raft\n", "gone.raft\n", "chapter.md:16: the command ended with"),
                (".raft -->", ".raft\n:view: logs\nmessages\n  mark [S9 leader]\n-->",
                 "chapter.md:12: [S9 leader] matches none"),
                (".raft -->", f'.raft\nlogs "{"x" * 80}"\n-->',
                 "chapter.md:9: this figure is not legible")]:
            self.page.write_text(PAGE.replace(old, new), encoding="utf-8")
            self.assertIn(message, self.refresh(status=1))
            self.assertEqual(self.page.read_text(encoding="utf-8"), PAGE.replace(old, new))

    def test_panels_replace_the_whole_run_and_the_older_options_still_draw(self):
        self.refresh()
        self.assertIn("A space-time diagram", self.page.read_text(encoding="utf-8"))
        self.edit(self.page, ".raft -->", '.raft\nlogs "S1 has won."\n-->')
        self.edit(self.page, "<!-- picture roles -->",
                  "<!-- picture logs /diagrams/02-election/basic-election.raft\n"
                  ":at: S1 leads term 1\n:only: S1 S2\n:beside: S2 voter\n:against: S1\n-->")
        self.refresh()
        self.assertIn(">S1 has won.</text>", self.picture.read_text(encoding="utf-8"))
        self.assertIn("![S1 (leader): no entries. S2 (follower): no entries. S2: voter.]",
                      self.page.read_text(encoding="utf-8"))

    def test_a_part_of_a_file_is_quoted_by_its_text(self):
        page, source = self.root / "README.md", self.root / "a.cpp"
        source.write_text("{\n  last();\n  first();\n    middle();\n\n  last();\n}\n",
                          encoding="utf-8")
        block = ("<!-- literalinclude /a.cpp\n:start-at: first\n:{}: last\n:dedent:\n-->\n"
                 "{}<!-- end -->\n")
        for option, ending in (("end-before", ""), ("end-at", "\nlast();\n")):
            page.write_text(block.format(option, ""), encoding="utf-8")
            self.refresh(page)
            self.assertEqual(page.read_text(encoding="utf-8"),
                             block.format(option, f"```text\nfirst();\n  middle();\n{ending}```\n"))
        self.edit(source, "first", "renamed")
        self.assertIn("README.md:1: no line contains 'first'", self.refresh(page, status=1))

    def test_a_toctree_lists_its_pages_unless_it_is_hidden(self):
        contents = self.root / "docs/contents.md"
        toctree = "<!-- toctree\n{}\n/chapters/*/chapter\nAgain <contents>\n-->\n{}<!-- end -->\n"
        contents.write_text(toctree.format(':caption: "Part I"', "")
                            + toctree.format(":hidden:", ""), encoding="utf-8")
        self.refresh(contents)
        links = "- [2. Elections](../chapters/02-election/chapter.md)\n- [Again](contents.md)\n"
        self.assertEqual(contents.read_text(encoding="utf-8"),
                         toctree.format(':caption: "Part I"', f"**Part I**\n\n{links}")
                         + toctree.format(":hidden:", "\n"))
        self.edit(contents, "<contents>", "<gone>")
        self.assertIn("contents.md:1: there is no page docs/gone.md",
                      self.refresh(contents, status=1))

    def test_the_picture_of_the_wings_changes_only_with_their_dependencies(self):
        self.page.write_text("<!-- house -->\n<!-- end -->\n", encoding="utf-8")
        header = self.root / "code/sim/bugs/a.h"
        header.parent.mkdir(parents=True)
        header.write_text("int a;\n", encoding="utf-8")
        self.refresh()
        self.edit(header, "int a;", '#include "raft/core/a.h"\nint a;')
        self.assertIn("Wrote diagrams/architecture/folders.svg", self.refresh())
        self.assertIn("sim includes raft.", self.page.read_text(encoding="utf-8"))
        self.edit(header, "int a;", '#include "raft/core/b.h"\nint a;')
        self.refresh("--check")

    def test_an_edit_that_is_made_during_the_run_is_not_lost(self):
        edits = "sed -n '' /dev/null; echo New. >> chapters/02-election/chapter.md"
        self.page.write_text(f"<!-- command -->\n```console\n$ {edits}\n```\n<!-- end -->\n",
                             encoding="utf-8")
        self.assertIn("was edited during this run", self.refresh(status=1))
        self.assertTrue(self.page.read_text(encoding="utf-8").endswith("New.\n"))

    def test_a_picture_that_was_not_generated_is_not_overwritten(self):
        self.picture.write_text("<svg/>", encoding="utf-8")
        self.assertIn("move the file away", self.refresh(status=1))
        self.assertEqual(self.picture.read_text(encoding="utf-8"), "<svg/>")


class Gaps(unittest.TestCase):
    def test_a_changed_line_keeps_the_gaps_and_the_dots_around_it(self):
        self.assertEqual(with_gaps(["...", "b", "old", "took ...", "..."],
                                   ["a", "b", "new", "took 5 ms", "z"]),
                         ["...", "b", "new", "took ...", "..."])

    def test_an_excerpt_that_is_gone_gives_the_whole_output(self):
        self.assertEqual(with_gaps(["...", "x", "..."], ["a", "b"]), ["a", "b"])

    def test_the_result_always_fits_the_output(self):
        for seed in range(2000):
            rng = random.Random(seed)
            stored = rng.choices(["a", "b", "c", "", "d...", "..."], k=rng.randrange(7))
            found = rng.choices(["a", "b", "c", "", "d1", "e"], k=rng.randrange(9))
            self.assertTrue(command.fits(with_gaps(stored, found), found), seed)


if __name__ == "__main__":
    unittest.main()
