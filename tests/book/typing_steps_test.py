"""A typing step is folded on the web, and open in the PDF and EPUB (docs/_ext/typing_steps.py)."""

import io
import sys
import tempfile
import unittest
from pathlib import Path

from sphinx.application import Sphinx
from sphinx.util.docutils import docutils_namespace

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "docs/_ext"))

PAGE = """# Title

<details><summary>If you're typing along: add a cache</summary>

Inside.

</details>

After.
"""


def build(page: str, builder: str) -> tuple[str, str]:
    """The page's HTML, and Sphinx's warnings."""
    with tempfile.TemporaryDirectory() as name, docutils_namespace():
        folder, warnings = Path(name), io.StringIO()
        (folder / "index.md").write_text(page, encoding="utf-8")
        Sphinx(name, None, f"{name}/out", f"{name}/doctrees", builder,
               {"extensions": ["myst_parser", "typing_steps"]}, None, warnings).build()
        html = next(folder.glob("out/index.*html")).read_text(encoding="utf-8")
        return html, warnings.getvalue()


class TypingSteps(unittest.TestCase):
    def test_the_web_edition_folds_a_step(self) -> None:
        self.assertRegex(build(PAGE, "html")[0],
                         r"(?s)typing-step.*<details>.*add a cache.*Inside.*</details>.*After")

    def test_the_other_editions_show_a_step_and_mark_its_end(self) -> None:
        for builder in ("epub", "singlehtml"):
            html, _ = build(PAGE, builder)
            self.assertNotIn("details>", html)
            self.assertRegex(html, r"(?s)add a cache.*Inside.*End of the typing step.*After")

    def test_a_heading_in_a_step_is_an_error(self) -> None:
        _, warnings = build(PAGE.replace("Inside.", "## Heading"), "html")
        self.assertRegex(warnings, r"index.md:3: .*not closed")


if __name__ == "__main__":
    unittest.main()
