#!/usr/bin/python3
"""Tests the listings of the plain Raft and the checks on them, with two small versions."""

import contextlib
import io
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import book_coverage
import plain_versions
from book_coverage import plain_source
from reader_files import ReaderFiles, excerpt  # book_coverage has added docs/_ext to the path
from code_edit import apply, parse

WAL = """#pragma once
// A log.

#include <string>

namespace plain {

struct Record {
  int size = 0;
};

inline void put(int number) {}
inline void put(char) { std::puts("} // not the end"); }

// Appends records.
struct Wal {
  int size = 0;
  std::function<void(int)> on_sync;

  explicit Wal(int start) : size(start) {}

  // ---- Writing

  void append() {
    size += 1;
  }

  void close() {}
};

struct File {
  void close() {}
};

}  // namespace plain
"""
FORWARDING = '// Unchanged.\n#include "../{}/wal.h"\n'


class Versions(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.enterContext(mock.patch.object(plain_source, "PLAIN", self.root))
        self.enterContext(mock.patch.object(plain_versions, "RECORD", self.root / "record.txt"))
        self.write("storage/wal.h", WAL)
        self.write("compaction/wal.h", FORWARDING.format("storage"))
        self.write("clients/wal.h", WAL.replace("size += 1", "size += 2").replace(
            "  void close() {}\n};\n\nstruct File", "  void sync() {}\n};\n\nstruct File"))

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, encoding="utf-8")


class Listings(Versions):
    def lines(self, *names):
        return excerpt("storage/wal", list(names)).stored()[1]

    def test_members_appear_in_their_struct_with_each_gap_marked(self):
        shown = excerpt("storage/wal", ["on_sync", "Wal::close"])
        self.assertEqual(shown.stored()[1], [
            "struct Wal {", "  // ...", "  std::function<void(int)> on_sync;", "  // ...",
            "  void close() {}", "};"])
        self.assertEqual([i for i, row in enumerate(shown.rows) if row.is_context], [0, 1, 3, 5])

    def test_blank_lines_and_headings_are_not_gaps(self):
        self.assertEqual(self.lines("Wal::Wal", "append")[2:5],
                         ["  explicit Wal(int start) : size(start) {}", "", "  void append() {"])

    def test_declarations_appear_in_file_order(self):
        self.assertEqual(self.lines("append", "on_sync", "Record"),
                         self.lines("Record", "on_sync", "append"))

    def test_a_struct_has_its_comment_when_whole_or_with_its_first_member(self):
        self.assertIn("\n".join(self.lines("Wal")) + "\n\nstruct File", WAL)
        for name in ("Wal", "size"):
            self.assertEqual(self.lines(name)[:2], ["// Appends records.", "struct Wal {"])

    def test_a_name_shows_all_its_overloads(self):
        self.assertEqual(self.lines("put"), [line for line in WAL.splitlines() if " put(" in line])

    def test_the_preamble_ends_with_the_includes(self):
        self.assertEqual(self.lines("preamble"), WAL.splitlines()[:4])

    def test_an_ambiguous_name_is_an_error(self):
        with self.assertRaisesRegex(LookupError, "use Wal::close or File::close"):
            self.lines("close")

    def test_a_forwarding_file_stands_for_the_file_that_it_includes(self):
        self.write("clients/wal.h", FORWARDING.format("compaction"))
        self.assertEqual(excerpt("clients/wal", []).stored(), ("cpp", WAL.splitlines()))

    def test_only_lines_that_differ_from_the_previous_version_are_marked(self):
        _, lines = excerpt("clients/wal", ["append"]).stored()
        self.assertEqual([line for line in lines if line[0] != " "],
                         ["-    size += 1;", "+    size += 2;"])

    def test_changes_include_deleted_declarations(self):
        self.assertEqual(plain_source.changes("clients/wal"),
                         plain_source.Changes(["sync"], ["append"], ["Wal::close"]))


class BriefListings(Versions):
    OLD = ["void f() {", "  a();", "  b();", "  if (c) {", "    d();", "    e();", "  }", "  g();",
           "  old();", "  h();", "  i();", "  j();", "  k();", "}"]

    def brief(self, new):
        self.write("compaction/f.h", "\n".join(self.OLD))
        self.write("clients/f.h", "\n".join(new))
        return excerpt("clients/f", ["f"], is_brief=True).stored()[1]

    def test_a_change_keeps_one_statement_on_each_side(self):
        self.assertEqual(self.brief([line.replace("old", "fresh") for line in self.OLD]),
                         [" void f() {", "   // ...", "   g();", "-  old();", "+  fresh();",
                          "   h();", "   // ...", " }"])

    def test_a_gap_never_hides_one_brace_of_a_pair(self):
        self.assertEqual(self.brief([line.replace("e()", "fresh()") for line in self.OLD]),
                         [*(f" {line}" for line in self.OLD[:5]), "-    e();", "+    fresh();",
                          "   }", "   g();", "   // ...", " }"])

    def test_a_replaced_declaration_is_marked_even_if_every_line_differs(self):
        self.write("compaction/f.h", "using Body = A;")
        self.write("clients/f.h", "using Body = B;")
        self.assertEqual(excerpt("clients/f", ["Body"]).stored(),
                         ("diff", ["-using Body = A;", "+using Body = B;"]))


class Edits(Versions):
    DRAFT = ["struct Wal {", "  void append() {", "    size += 7;", "  }", "};"]

    def reader(self, chapter: str = "09-clients") -> ReaderFiles:
        return ReaderFiles(Path(chapter, "chapter.md"))

    def test_a_listing_is_compared_with_the_draft_before_it(self) -> None:
        reader = self.reader()
        self.assertIn("-    size += 1;", reader.draft("wal.h", self.DRAFT).stored()[1])
        _, lines = reader.plain("clients/wal", ["append"], False, []).stored()
        self.assertEqual([line for line in lines if line[0] != " "],
                         ["-    size += 7;", "+    size += 2;"])

    def test_a_stored_draft_stays_the_same(self) -> None:
        stored = self.reader().draft("wal.h", self.DRAFT).stored()
        self.assertEqual(self.reader().draft("wal.h", stored[1]).stored(), stored)

    def test_a_deleted_declaration_is_shown_and_a_new_one_has_a_place(self) -> None:
        shown = self.reader().plain("clients/wal", ["sync"], False, ["Wal::close"])
        self.assertEqual([line for line in shown.stored()[1] if line], [
            " struct Wal {", "   // ...", "-  void close() {}", "+  void sync() {}", " };"])
        self.assertIn("  // ... add after close:",
                      self.reader().plain("clients/wal", ["sync"], False, []).stored()[1])

    def test_new_declarations_appear_in_file_order(self) -> None:
        _, lines = self.reader().plain("clients/wal", ["sync", "append"], False, []).stored()
        self.assertLess(lines.index("+    size += 2;"), lines.index("+  void sync() {}"))

    def test_two_listings_do_not_add_after_the_same_declaration(self) -> None:
        reader = self.reader("07-storage")
        reader.plain("storage/wal", ["preamble", "Record"], False, [])
        places = [reader.plain("storage/wal", [name], False, []).stored()[1][0]
                  for name in ("File", "Wal")]
        self.assertEqual(places, ["// ... add after Record:", "// ... add before File:"])

    def test_a_new_file_has_its_namespace(self) -> None:
        shown = self.reader("07-storage").plain("storage/wal", ["preamble", "Record"], False, [])
        self.assertEqual(shown.stored()[1], [*WAL.splitlines()[:11], "}  // namespace plain"])

    def test_a_copied_file_needs_no_typing(self) -> None:
        reader = self.reader()
        reader.checkpoint(["$ cp ../../code/plain/clients/wal.h ."])
        self.assertEqual(reader.plain("clients/wal", ["append"], False, []).legend,
                         ", nothing to type")

    def test_an_include_at_the_end_of_a_file_goes_after_the_namespace(self) -> None:
        text = (self.root / "clients/wal.h").read_text(encoding="utf-8")
        self.write("clients/wal.h", f'{text}\n// Last.\n#include "more.h"\n')
        reader = self.reader()
        _, lines = reader.plain("clients/wal", ["sync", "postamble"], False, []).stored()
        ending = ["// Last.", '#include "more.h"']
        self.assertEqual(lines[-3:], ["// ... add at the end of the file:", *ending])
        self.assertEqual(reader.files["wal.h"].lines[-4:], ["}  // namespace plain", "", *ending])

    def test_an_edit_that_needs_a_guess_is_an_error(self) -> None:
        self.write("clients/f.h", "void f() {\n  a();\n  b();\n  a();\n  b();\n  a();\n}")
        file = plain_source.read(self.root / "clients/f.h")
        for edit, message in [
                (" void f() {|+  c();|   a();| }", "not as this listing shows"),
                (" void f() {|   // ...|   b();|+  c();|   // ...| }", "more than one place"),
                ("+void f() {}", "already has f"),
                ("-void g() {}", "has no g"),
                ("// ...|void g() {}", "where g goes"),
                ("// ... add after h:|void g() {}", "where g goes")]:
            with self.subTest(edit), self.assertRaisesRegex(LookupError, message):
                apply(file, parse(edit.split("|")))


class Coverage(Versions):
    def missing(self, version, chapter="", program=""):
        self.write(f"chapters/09-{version}/chapter.md", chapter)
        self.write(f"chapters/09-{version}/program.md", program)
        page = self.root / f"chapters/09-{version}/chapter.md"
        return list(book_coverage.missing(self.root, page, version))

    def test_a_copied_file_needs_no_listing(self):
        copy = "$ cp ../../code/plain/clients/wal.h ."
        self.assertEqual(self.missing("clients", copy, "```{plain} clients/wal"), [])

    def test_a_member_counts_as_shown_under_any_of_its_names(self):
        whole = "```{plain} clients/wal"
        for names in ("Wal", "append sync", "Wal::append Wal::sync"):
            self.assertEqual(self.missing("clients", f"{whole} {names}", whole), [])
        [message] = self.missing("clients", f"{whole} sync", whole)
        self.assertIn("does not show 'append'", message)

    def test_a_link_covers_only_an_unchanged_file(self):
        self.write("chapters/07-storage/program.md", "```{plain} storage/wal")
        link = "[wal.h](../07-storage/program.md#the-log)"
        self.assertEqual(self.missing("compaction", program=link), [])
        self.assertEqual(len(self.missing("compaction")), 1)
        [message] = self.missing("clients", "```{plain} clients/wal Wal", link)
        self.assertIn("does not show the whole file", message)


class Fixes(Versions):
    def check(self, *arguments):
        with contextlib.redirect_stdout(io.StringIO()):
            return plain_versions.main(list(arguments))

    def test_a_fix_must_reach_every_copy(self):
        line = "  std::function<void(int)> on_sync;\n"
        for fixed in ("  int on_sync;\n", line + "  int syncs;\n", ""):
            self.setUp()
            self.check("--update")
            for name, exit_code in (("storage/wal.h", 1), ("clients/wal.h", 0)):
                text = (self.root / name).read_text(encoding="utf-8")
                self.write(name, text.replace(line, fixed))
                self.assertEqual(self.check(), exit_code, (fixed, name))


if __name__ == "__main__":
    unittest.main()
