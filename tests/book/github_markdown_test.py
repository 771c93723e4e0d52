"""GitHub's Markdown becomes the book's directives (docs/_ext/github_markdown.py)."""

import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "docs/_ext"))

from github_markdown import directives_of, read_page, to_directives  # noqa: E402
from stored_blocks import PageError, pieces  # noqa: E402

FIGURE = """<!-- scenario /diagrams/02-election/split.raft
:view: logs
-->
<a name="figure-split"></a>![A run.](../../diagrams/02-election/split.svg)

**Figure 2.1.** Nobody *wins*.

<sub>To repeat this run</sub>
<!-- end -->"""

PREDICTION = """> **Prediction.** Who wins? <!-- context: 1 2 -->
>
> - S1, the
>   first.
> - S2.
>
> <details><summary>The answer</summary>
>
> **S1, the first.**
>
> It asked first.
>
> </details>"""


def converted(text):
    return to_directives(text, ROOT / "chapters/02-election/new.md").rstrip("\n")


class Forms(unittest.TestCase):
    def test_a_figure_keeps_its_options_and_caption(self):
        self.assertEqual(converted(FIGURE), "```{scenario} /diagrams/02-election/split.raft\n"
                                            ":view: logs\n\nNobody *wins*.\n```")

    def test_panels_become_one_option_that_keeps_their_line_numbers(self):
        page = FIGURE.replace("-->", 'logs "A: #1"\n-->', 1)
        self.assertEqual(converted(page).splitlines()[1:3],
                         [r':panels: "\nlogs \"A: #1\""', ":view: logs"])

    def test_a_named_picture_can_be_cited(self):
        page = "[Figure](#figure-idea)\n<!-- picture idea\n:name: idea\n-->\n<!-- end -->"
        self.assertEqual(converted(page).partition("\n")[0], "{figure}`idea`")

    def test_a_listing_drops_its_stored_code_even_if_that_looks_like_an_end(self):
        page = "<!-- plain safety tick -->\n```cpp\n<!-- end -->\n```\n<!-- end -->"
        self.assertEqual(converted(page), "```{plain} safety tick\n```")

    def test_a_command_keeps_its_output_and_exit_code(self):
        page = "<!-- command\n:exit: 1\n-->\n```console\n$ raft run x --quiet\nFAILED\n```\n"
        self.assertEqual(converted(page + "<!-- end -->"),
                         "```{command} raft run x --quiet\n:exit: 1\n\nFAILED\n```")

    def test_a_prediction_marks_the_choice_that_its_answer_repeats(self):
        self.assertEqual(converted(PREDICTION), "```{prediction} Who wins?\n:context: 1 2\n"
                         "- S1, the first. +\n- S2.\n\n---\nIt asked first.\n```")

    def test_a_quote_with_a_known_title_becomes_a_box(self):
        self.assertEqual(converted("> **Design note: Why?**\n>\n> Because."),
                         "```{design-note} Why?\nBecause.\n```")
        self.assertEqual(converted("> **Aside: `x`**\n>\n> Text."), "~~~~{aside} `x`\nText.\n~~~~")

    def test_an_alert_becomes_a_warning_and_the_next_paragraph_keeps_its_line(self):
        self.assertEqual(converted("> [!WARNING]\n> One.\n>\n> Two.\n\nText.\n\nMore."),
                         ":::{warning}\nOne.\n\nTwo.\n:::\nText.\n\nMore.")

    def test_a_warning_in_a_step_stays_in_that_step(self):
        self.assertEqual(converted("1. Stop.\n\n   > **Warning**\n   >\n   > Really.\n\n2. Go."),
                         "1. Stop.\n\n   :::{warning}\n   Really.\n   :::\n\n2. Go.")

    def test_a_glossary_entry_can_have_several_terms(self):
        page = "<!-- glossary -->\n**log**,\n**WAL**:\nA **file**.\n\n**term**:\nA number.\n"
        self.assertEqual(converted(page + "<!-- end glossary -->"),
                         "```{glossary}\nlog\nWAL\n  A **file**.\n\nterm\n  A number.\n```")

    def test_buttons_lose_their_separators(self):
        self.assertEqual(converted("<!-- buttons -->\n[A](a.md) · [B](b.md)\n<!-- end buttons -->"),
                         "```{container} first-ways\n[A](a.md) [B](b.md)\n```")

    def test_lists_of_pages_and_headers_drop_their_stored_links(self):
        self.assertEqual(converted("<!-- toctree\n:maxdepth: 1\na\n-->\n- [A](a.md)\n<!-- end -->"),
                         "```{toctree}\n:maxdepth: 1\na\n```")
        self.assertEqual(converted("<!-- headers core -->\n- log.h\n<!-- end -->"),
                         "```{headers} core\n```")

    def test_tags_become_roles_except_in_code(self):
        page = '2<sup>62</sup>, `<sup>2</sup>`, <span class="full-playground">play</span>'
        self.assertEqual(converted(page), "2{sup}`62`, `<sup>2</sup>`, {full-playground}`play`")

    def test_links_become_moments_and_citations(self):
        page = f'[S1 wins](#figure-split "21ms / S2->S1") in [Figure 9.9](#figure-split).\n{FIGURE}'
        self.assertEqual(converted(page).partition("\n")[0],
                         "{at}`S1 wins <02-election/split 21ms / S2->S1>` in "
                         "{figure}`02-election/split`.")

    def test_directives_examples_and_ordinary_quotes_stay_as_they_are(self):
        for text in ("```{aside} Why?\n> **Summary**\n>\n> Text.\n```", f"````text\n{FIGURE}\n````",
                     '`[S1 wins](#figure-split "21ms")`', "> **Bold** words", "<!-- a remark -->",
                     "[Figure 8](#figure-8)"):
            self.assertEqual(converted(text), text)

    def test_a_mistake_is_reported_with_its_line(self):
        for text, message in [
                (FIGURE.replace("<!-- end -->", FIGURE), "add a line '<!-- end -->'"),
                ("<!-- plain safety tick\n<!-- end -->", "add a line '-->'"),
                ("<!-- plian safety tick --><!-- -->\n<!-- end -->", "no block is open"),
                ("<!-- command -->\nraft demo 1\n<!-- end -->", "put a fenced block"),
                (PREDICTION.replace("**S1, the first.**", "**S1.**"), "repeat one of the choices"),
                (PREDICTION.replace("<details>", ""), "an answer in <details>"),
                ("[Figure](#figure-split)", "this page has no #figure-split"),
                ("[Figure](gone.md#figure-split)", "gone.md has no #figure-split")]:
            with self.subTest(message), self.assertRaisesRegex(PageError, message) as caught:
                converted(f"# Title\n\n{text}")
            self.assertEqual(caught.exception.line, 4 if "open" in message else 3)


class Chapters(unittest.TestCase):
    def test_the_pieces_are_the_page_and_each_heading_keeps_its_line(self):
        def headings(text):
            return [(i, line) for i, line in enumerate(text.split("\n")) if line.startswith("## ")]

        for page in [*ROOT.glob("chapters/*/chapter.md"), *ROOT.glob("docs/operations/*.md")]:
            text = read_page(page)
            self.assertEqual("\n".join(piece.text for piece in pieces(text)), text)
            self.assertEqual(headings(directives_of(page)), headings(text))


if __name__ == "__main__":
    unittest.main()
