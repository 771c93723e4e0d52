"""Traces from earlier releases are valid under today's schema, and the program reads them."""

import json
import unittest

import jsonschema

from raft_program import HERE, ROOT, ProgramTest

FORMS = ("terminal", "transcript", "html", "svg", "shiviz", "history", "perfetto")
RELEASES = ("7a99c81", "8a6770fb", "5fd52e7f", "94f2edb6")
TRACES = [*(HERE / release / "every_kind.jsonl" for release in RELEASES),
          HERE / "0fa40405/request.jsonl"]
RAFTD_TRACE = HERE / "8da6f341/raftd.jsonl"


class Traces(ProgramTest):
    def test_every_line_fits_the_schema(self) -> None:
        schema = json.loads((ROOT / "docs/trace.schema.json").read_text(encoding="utf-8"))
        validator = jsonschema.Draft202012Validator(schema)
        for trace in [*TRACES, RAFTD_TRACE]:
            for line in trace.read_bytes().splitlines():
                with self.subTest(trace=trace, line=line):
                    self.assertTrue(validator.is_valid(json.loads(line)))

    def test_every_form_can_be_made(self) -> None:
        for trace in TRACES:
            for form in FORMS:
                with self.subTest(trace=trace, form=form):
                    self.assertTrue(self.raft("trace", trace, "--to", form).strip())

    def test_a_trace_of_raftd_is_checked_and_shown(self) -> None:
        self.raft("judge", RAFTD_TRACE)
        self.assertRegex(self.raft("trace", RAFTD_TRACE, "--to", "transcript"), r"applies.*7A=Ada")

    def test_a_refused_request_is_shown_as_rejected(self) -> None:
        transcript = self.raft("trace", HERE / "7a99c81/every_kind.jsonl", "--to", "transcript")
        self.assertRegex(transcript, r"reject.*\(operation 2\)")

    def test_a_naive_node_has_no_terms_even_if_the_header_does_not_say_so(self) -> None:
        scenario = "servers 2\nnode naive-copy\npropose S1 x=1\ndeliver all\n"
        self.raft("run", "-", "--quiet", "--trace", "new.jsonl", stdin=scenario)
        first, events = (self.folder / "new.jsonl").read_text(encoding="utf-8").split("\n", 1)
        header = json.loads(first)
        del header["terms"]  # 7a99c81 did not write it
        old = json.dumps(header) + "\n" + events
        self.assertEqual(self.raft("trace", "-", "--to", "html", stdin=old),
                         self.raft("trace", "new.jsonl", "--to", "html"))


if __name__ == "__main__":
    unittest.main()
