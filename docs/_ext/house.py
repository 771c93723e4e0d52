"""The house directive: a picture of the wings of code/, made from their includes when the book is
built.

    ```{house}
    ```

Each wing has a row, with a cell for each wing that it may include, and a dot if it does.
"""

import sys
from pathlib import Path

from docutils import nodes
from sphinx.util.docutils import SphinxDirective

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/repository"))

from include_graph import INCLUDE, WINGS  # noqa: E402

ROW, COLUMN = 28, 62


def includes(code: Path) -> set[tuple[str, str]]:
    """Each wing, paired with each other wing that it includes."""
    return {(wing, other) for wing in WINGS for file in sources(code / wing)
            for header in INCLUDE.findall(file.read_text(encoding="utf-8"))
            if (other := header.partition("/")[0]) in WINGS and other != wing}


def sources(folder: Path) -> list[Path]:
    return [file for file in folder.rglob("*") if file.suffix in (".h", ".cpp")]


def description(found: set[tuple[str, str]]) -> str:
    included = {wing: [other for other in WINGS if (wing, other) in found] for wing in WINGS}
    return " ".join(["The seven wings of code/.",
                     *(f"{wing} includes {', '.join(others)}."
                       for wing, others in included.items() if others)])


def picture(found: set[tuple[str, str]]) -> str:
    """The picture as SVG, in the colors of the page."""
    shapes = []
    for row, wing in enumerate(WINGS):
        top = 1 + ROW * row
        baseline = top + ROW // 2 + 4
        for column, other in enumerate(WINGS[:row]):
            left = 1 + COLUMN * column
            shapes.append(f'<path d="M{left} {top}h{COLUMN}v{ROW}h-{COLUMN}z"/>')
            if (wing, other) in found:
                shapes.append(f'<circle cx="{left + COLUMN // 2}" cy="{top + ROW // 2}" r="4"/>')
        left = 1 + COLUMN * row
        shapes.append(f'<rect x="{left}" y="{top}" width="{COLUMN}" height="{ROW}"/>'
                      f'<text x="{left + COLUMN // 2}" y="{baseline}">{wing}</text>')
    width, height = 2 + COLUMN * len(WINGS), 2 + ROW * len(WINGS)
    return (f'<svg viewBox="0 0 {width} {height}" width="{width}" role="img" '
            f'aria-label="{description(found)}">{"".join(shapes)}</svg>')


class House(SphinxDirective):
    def run(self):
        code = ROOT / "code"
        for file in sources(code):
            self.env.note_dependency(str(file))
        figure = f'<figure class="house">{picture(includes(code))}</figure>'
        return [nodes.raw("", figure, format="html")]


def setup(app):
    app.add_directive("house", House)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
