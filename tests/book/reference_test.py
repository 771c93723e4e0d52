"""The sources of the C++ reference. tests/web/browser/book.test.mjs tests the built pages."""

import io
import re
import shutil
import sys
import tempfile
import unittest
from collections import Counter
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx
from sphinx.util.docutils import docutils_namespace

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "docs/_ext"))

import headers  # noqa: E402
import plain_descriptions  # noqa: E402
import plain_doxygen  # noqa: E402
import plain_source  # noqa: E402
import public_header  # noqa: E402
from github_markdown import read_page  # noqa: E402
from plain_declarations import POSTAMBLE, PREAMBLE, SourceFile  # noqa: E402
from plain_history import (  # noqa: E402
    Step,
    actions,
    explanation,
    history,
    later_changes,
    lines_after,
)
from stored_blocks import blocks  # noqa: E402

PAGES = {page.stem: read_page(page) for page in (ROOT / "docs/reference").glob("*.md")}
SOURCES = plain_source.reference_files()
PROGRAM = {name: plain_source.read(path) for name, path in SOURCES.items()}


def arguments(name):
    return [block.argument for text in PAGES.values() for block in blocks(text)
            if block.name == name]


class Pages(unittest.TestCase):
    def test_every_file_of_the_program_is_shown_once(self):
        self.assertCountEqual(arguments("plain-reference"), PROGRAM)

    def test_the_public_headers_are_those_in_the_manual(self):
        rows = re.findall(r"(?m)^\| `(?:raft|web)/.*", read_page(ROOT / "docs/library.md"))
        self.assertCountEqual(arguments("public-header"),
                              re.findall(r"`((?:raft|web)/\S+\.h)`", "".join(rows)))

    def test_a_folder_is_labelled_as_internals_and_not_as_a_chapter(self):
        for folder in arguments("headers"):
            page, = (text for text in PAGES.values() if f"<!-- headers {folder} -->" in text)
            _, notice, summary, *_ = page.split("\n\n")
            self.assertIn("the library's internals", notice, folder)
            self.assertNotRegex(summary, r"^Chapter", folder)

    def test_the_tables_of_raft_quote_the_headers(self):
        rows = re.findall(r"(?m)^\| \[`(.+?)`\]\(\.\./\.\./(code/\S+\.h)\)", PAGES["lower-level"])
        self.assertGreater(len(rows), 10)
        for code, header in rows:
            self.assertRegex(read_page(ROOT / header), rf" {re.escape(code)}(;| [:{{])")

    def test_doxygen_reads_only_the_public_headers(self):
        self.assertCountEqual(re.findall(r"code/(\S+\.h)", read_page(ROOT / "docs/Doxyfile")),
                              arguments("public-header"))


class LibraryHeaders(unittest.TestCase):
    def test_only_names_at_namespace_scope_are_declared(self):
        source = """namespace raft {
class Elsewhere;
/// Calls comment(x).
template <class T = int>
struct [[nodiscard]] Log : Base {
  int member(int);
};
using Index = int;
enum class Role : char { leader };
inline constexpr int max_size = 3;
[[nodiscard]] std::optional<int> parse(int a = 1);
bool operator==(Log, Log);
inline int Log::member(int) { return 0; }
"""
        self.assertEqual(headers.declared_in(source), ["Log", "Index", "Role", "max_size", "parse"])

    def test_overloads_take_their_descriptions_in_order(self):
        self.assertEqual(public_header.pair_up(["f", "g", "f"], {"g": "G", "f": ["one", "two"]}),
                         ["one", "G", "two"])

    def test_a_missing_or_orphaned_description_is_reported(self):
        for table, problem in (({}, "1 of f, .* describes 0"),
                               ({"f": ["one", "two"]}, "1 of f, .* describes 2"),
                               ({"f": "F", "gone": "G"}, "0 of gone, .* describes 1")):
            with self.assertRaisesRegex(ValueError, problem):
                public_header.pair_up(["f"], table)

    def test_internal_declarations_are_omitted(self):
        def declaration(name, *members):
            line = addnodes.desc_signature_line("", "", addnodes.desc_name("", name))
            return addnodes.desc("", addnodes.desc_signature("", "", line, ids=[name]),
                                 addnodes.desc_content("", *members))

        box = nodes.container("", declaration("Helper", declaration("id")),
                              declaration("Raft", declaration("ticks"), declaration("id")))
        anchors = public_header.omit_undescribed(box, {"Raft", "Raft::id"})
        self.assertEqual(set(anchors), {"Helper", "id", "ticks"})
        self.assertEqual([name for name, _ in public_header.declarations(box)],
                         ["Raft", "Raft::id"])


class Comments(unittest.TestCase):
    def test_a_label_or_a_fragment_does_not_describe_a_field(self):
        file = SourceFile(["", "// Persistent state", "int term;", "int vote;  // if any", "",
                           'auto url = "a://b";', "// The round.", "int round;",
                           "void f() { g(); }  // rule: call-g"])
        self.assertEqual(plain_doxygen.undescribed(file, plain_descriptions.Descriptions()),
                         ["term", "vote", "url", "f"])

    @unittest.skipUnless(shutil.which("doxygen"), "Doxygen is not installed")
    def test_doxygen_finds_every_declaration_with_its_whole_comment(self):
        with tempfile.TemporaryDirectory(suffix=" with a space") as folder:
            plain_doxygen.main("doxygen", Path(folder))
            roots = [ElementTree.parse(path) for path in Path(folder).glob("xml/*.xml")]
        found = [((each.findtext("name") or each.findtext("compoundname")).split("::")[-1],
                  "".join("".join(each.find("detaileddescription").itertext()).split()))
                 for root in roots for each in root.iterfind(".//*[location]")]
        counts = Counter(name for name, _ in found)
        for path, file in PROGRAM.items():
            for name in file.by_name.keys() - {PREAMBLE, POSTAMBLE}:
                self.assertGreaterEqual(counts[name.split("::")[-1]], len(file.by_name[name]), name)
            added = plain_descriptions.read(SOURCES[path], file)
            for each, comment in plain_doxygen.documentation(file, added):
                if not plain_doxygen.is_forward_declaration(file, each):
                    texts = [text for name, text in found if name == each.name.split("::")[-1]]
                    self.assertIn(re.sub(r"[ `]", "", comment), " ".join(texts), path)


class Descriptions(unittest.TestCase):
    FILE = SourceFile(["", "using Id = int;  // a fragment", "// A reason.", "void f(int a) {}",
                       "void f(long b) {}", "struct S {", "int field;", "void g() {}", "};"])

    def read(self, text):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "a.dox").write_text(text, encoding="utf-8")
            with mock.patch.object(plain_descriptions, "FOLDER", Path(folder)):
                return plain_descriptions.read(Path("a.h"), self.FILE)

    def test_every_declaration_has_a_sentence(self):
        for name, file in PROGRAM.items():
            added = plain_descriptions.read(SOURCES[name], file)
            self.assertEqual(plain_doxygen.undescribed(file, added), [],
                             f"describe these in {plain_descriptions.path_for(SOURCES[name])}")

    def test_a_function_with_a_rule_names_the_section_that_explains_it(self):
        for name, file in PROGRAM.items():
            added = plain_descriptions.read(SOURCES[name], file)
            for each, _ in plain_doxygen.documentation(file, added):
                if each.is_function and any("// rule:" in file.lines[i] for i in each.span):
                    self.assertTrue(added.sections.get(each.start), f"add @see to {each.name}")

    def test_the_state_tables_have_every_field_and_say_truly_which_are_persistent(self):
        file = PROGRAM["raft.h"]
        fields = {each.start: each.name.removeprefix("Server::")
                  for each in file.by_name["Server"][0].members
                  if plain_descriptions.command_for(file, each) == "var"}
        groups = plain_descriptions.read(SOURCES["raft.h"], file).groups
        self.assertCountEqual([line for group in groups for line in group.lines], fields)
        self.assertEqual([f"PersistentState::{fields[line]}" for group in groups
                          if group.title.startswith("Persistent") for line in group.lines],
                         [each.name for each in file.by_name["PersistentState"][0].members])

    def test_every_file_of_descriptions_has_a_source(self):
        known = set(map(plain_descriptions.path_for, SOURCES.values()))
        self.assertEqual(set(plain_descriptions.FOLDER.glob("*.dox")) - known, set())

    def test_the_finished_programs_readme_links_to_each_real_file(self):
        folder = plain_source.PLAIN / "final"
        links = re.findall(r"\[`(.+?)`\]\((.+?)\)", read_page(folder / "README.md"))
        self.assertEqual({name: (folder / address).resolve() for name, address in links},
                         {path.name: plain_source.resolved(path)
                          for path in plain_source.files("final").values()})

    def test_a_description_replaces_the_comment_of_its_overload(self):
        added = self.read("/// @fn f(int a)\n/// Does\n/// it.\n")
        texts = [text for _, text in plain_doxygen.documentation(self.FILE, added)]
        self.assertEqual(texts[1:3], ["Does it.", ""])
        self.assertEqual(plain_doxygen.undescribed(self.FILE, added),
                         ["Id", "f", "S", "S::field", "S::g"])

    def test_a_bad_entry_is_reported_with_its_line(self):
        for entry, problem in {"@fn gone": "not in a.h", "@enum S": "not in a.h",
                               "@fn f": "overloaded", "@struct S": "twice",
                               "S::g": "expected"}.items():
            with self.assertRaisesRegex(ValueError, f"a.dox:4: .*{problem}"):
                self.read(f"/// @struct S\n/// Text.\n\n/// {entry}\n/// Text.\n")


def steps_of(versions, kind="listing"):
    """One step for each version of a file, in a section of its own."""
    files = [{}, *({"raft.h": SourceFile(["", *text.split("\n")])} for text in versions)]
    edits = map(actions, files, files[1:])
    return [Step(kind, "", "", str(i), "", str(i), done, lines_after(files[i + 1], done))
            for i, done in enumerate(edits)]


def history_of(name, *versions, overload=0, kind="listing"):
    """The positions of the versions of a file that the history of `name` links to."""
    steps = steps_of(versions, kind)
    return {verb: [int(step.label) for step in found]
            for verb, found in history(("raft.h", name, overload), steps).items()}


class History(unittest.TestCase):
    def test_comments_and_spaces_are_not_changes(self):
        self.assertEqual(history_of("b", "int a;", "int b;", "int  b;  // why", "long b;"),
                         {"Introduced": [1], "Changed": [3]})

    def test_overloads_have_separate_histories(self):
        versions = ["void f() {}\nvoid f(int) {}", "void f() {}\nvoid f(int) { g(); }",
                    "void f() { h(); }\nvoid f(int) { g(); }"]
        self.assertEqual(history_of("f", *versions)["Changed"], [2])
        self.assertEqual(history_of("f", *versions, overload=1)["Changed"], [1])

    def test_a_struct_with_functions_leaves_changes_to_its_members(self):
        versions = ["struct S {\n};", "struct S {\nvoid f() {}\n};"]
        self.assertEqual(history_of("S", *versions), {"Introduced": [0]})
        self.assertEqual(history_of("S::f", *versions), {"Introduced": [1]})

    def test_a_deleted_name_starts_over(self):
        self.assertEqual(history_of("a", "int a;", "int b;", "int a;"), {"Introduced": [2]})

    def test_a_function_is_explained_where_most_of_it_is_typed(self):
        key = ("raft.h", "f", 0)
        steps = steps_of("void f() {\n" + "".join(f"{call}();\n" for call in calls) + "}"
                         for calls in ("wxyz", "abc", "abcd"))
        self.assertIs(explanation(key, steps[-1].lines[key], history(key, steps)), steps[1])
        self.assertEqual(later_changes(steps[1], history(key, steps)), steps[2:])

    def test_a_checkpoint_copies(self):
        self.assertEqual(history_of("a", "int a;", kind="checkpoint"), {"Copied": [0]})


class Rebuild(unittest.TestCase):
    def test_a_declaration_can_move_to_an_earlier_page(self):
        with tempfile.TemporaryDirectory() as folder:
            root = Path(folder)
            (root / "docs/reference").mkdir(parents=True)
            (root / "index.rst").touch()
            for owner in "ba":
                for page in "ab":
                    (root / f"docs/reference/{page}.rst").write_text(
                        ":orphan:\n\n" + ".. cpp:class:: Log\n" * (page == owner), encoding="utf-8")
                warnings = io.StringIO()
                with docutils_namespace():
                    Sphinx(folder, None, f"{folder}/out", f"{folder}/doctrees", "dummy",
                           {"extensions": "public_header"}, status=None, warning=warnings).build()
                self.assertEqual(warnings.getvalue(), "")


if __name__ == "__main__":
    unittest.main()
