"""The test of the checkpoints must notice each way in which a chapter can leave a reader stuck."""

import argparse
import tempfile
import unittest
from pathlib import Path

from checkpoints_test import (ROOT, PageError, TypedProgram, blocks, check, matches, plain_source,
                              type_in)
from reader_files import ReaderFiles  # checkpoints_test has added docs/_ext to the path


def listing(source: str, *names: str) -> str:
    """A listing as it is stored at the start of chapter 7."""
    shown = ReaderFiles(Path("07-storage/chapter.md")).plain(source, [*names], False, [])
    language, lines = shown.stored()
    caption = f"<sub>`{plain_source.path_of(source).name}`{shown.legend}</sub>"
    return "\n".join([f"<!-- plain {source} -->", caption, f"```{language}", *lines, "```",
                      "<!-- end -->\n"])


def checkpoint(session="$ g++ --version\n..."):
    return f"<!-- checkpoint -->\n```console\n{session}\n```\n<!-- end -->\n"


WAL = plain_source.changes("storage/wal").new
START = listing("storage/wal", "preamble", WAL[1])
REST = (listing("storage/storage") + listing("storage/server") + checkpoint())
COMPLETE = listing("storage/wal") + checkpoint() + checkpoint() + REST


class Checker(unittest.TestCase):
    def check(self, text, chapter="07-storage", only=None):
        with tempfile.TemporaryDirectory() as folder:
            page = Path(folder, chapter, "chapter.md")
            page.parent.mkdir()
            page.write_text(text, encoding="utf-8")
            check(page, argparse.Namespace(only=only, verbose=False, shell="bash"))

    def test_a_complete_chapter_passes(self):
        self.check(COMPLETE)

    def test_a_checkpoint_has_only_the_listings_before_it(self):
        shows = checkpoint(f"$ g++ -E -P -w wal.h | grep -c -e {WAL[1]} -e {WAL[-1]}\n1")
        self.check(START + shows + COMPLETE)

    def test_each_fault_is_reported(self):
        for text, message in [
                (COMPLETE.replace(listing("storage/wal"), START), "do not add up"),
                ((START + listing("storage/wal")) * 2, "more than 3 listings"),
                (listing("storage/wal") + REST, "at least 3 checkpoints"),
                (listing("storage/wal"), "no checkpoint follows"),
                (listing("storage/wal") + checkpoint("$ true"), "must compile"),
                (checkpoint("$ echo taken\nok"), "It printed:\ntaken"),
                (checkpoint("$ echo >> raft.h"), "leaves raft.h changed"),
                (COMPLETE + checkpoint("$ sleep 60 &"), "leaves servers running"),
                (listing("storage/wal", WAL[1]), "the reader has no wal.h")]:
            with self.subTest(message), self.assertRaisesRegex(PageError, message):
                self.check(text)

    def test_only_the_stored_text_counts(self) -> None:
        for chapter, old, new, message in [
                ("12-security", "-    session.result = store.apply(command);\n", "",
                 "Sessions::apply is not as this listing shows"),
                ("04-safety", "+      if (log[n].term != ", "+      if (log[n].term == ",
                 "do not add up to the program: raft.h: Server::advance_commit_index"),
                ("14-testing", "// ... add after Simulator:", "// ...", "where replay goes")]:
            text = (ROOT / "chapters" / chapter / "chapter.md").read_text(encoding="utf-8")
            self.assertTrue(old in text, f"{chapter} no longer contains {old!r}")
            with self.subTest(chapter), self.assertRaisesRegex(PageError, message):
                self.check(text.replace(old, new), chapter, only=[])

    def test_a_short_chapter_runs_its_checkpoints(self) -> None:
        with self.assertRaisesRegex(PageError, "It printed:\ntaken"):
            self.check(checkpoint("$ echo taken\nok"), "04-safety")

    def test_a_checkpoint_can_copy_a_file_that_is_not_part_of_the_program(self) -> None:
        self.check(COMPLETE + checkpoint("$ cp ../../chapters/05-membership/experiments.cpp ."))

    def test_the_fuzzer_has_its_own_folder_beside_the_final_program(self) -> None:
        session = ("$ basename $PWD\nfuzzer\n"
                   "$ cmp ../database/raft.h ../../code/plain/performance/raft.h")
        with self.assertRaisesRegex(PageError, "at least 3 checkpoints"):  # so that one passed
            self.check(checkpoint(session), "14-testing")

    def test_a_reader_can_keep_the_same_files_from_chapter_2_to_12(self) -> None:
        files = None
        for page in sorted(ROOT.glob("chapters/*/chapter.md"))[1:12]:
            program = TypedProgram(page.parent.name.partition("-")[2], files)
            for block in blocks(page.read_text(encoding="utf-8")):
                type_in(program, block)
            self.assertEqual(list(program.differences()), [], page)
            files = program.files

    def test_dots_stand_for_text_within_a_line_or_for_whole_lines(self):
        self.assertTrue(matches(["S... leads", "...", "ok"], ["S2 leads", "a", "b", "ok"]))
        self.assertFalse(matches(["S... leads"], ["S2", " leads"]))
        self.assertFalse(matches([], ["warning"]))


if __name__ == "__main__":
    unittest.main()
