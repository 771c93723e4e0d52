"""Shows an exercise's figure in a terminal, using the alternative text that its page stores."""

import re
import textwrap
from itertools import groupby

# One server's log, as in "S1 (leader): 1:x=1", or one message, as in "S1 to S2: vote".
ROW = re.compile(r"S\d+(?: \([^)]*\)| to S\d+)?: ")
WIDTH = 76


def figure_as_text(block: str) -> str:
    """Markdown with each panel's title and rows and the caption, or "" without a picture."""
    image = re.search(r"!\[(.*)\]\(.*\n*([^<]*)", block)
    if not image:
        return ""
    sentences = re.split(r"(?<=\.) ", re.sub(r"\\(.)", r"\1", image[1]))
    groups = groupby(sentences, lambda sentence: bool(ROW.match(sentence)))
    parts = [aligned(list(group)) if are_rows else " ".join(group) for are_rows, group in groups]
    return "\n\n".join((*parts, image[2].strip(), ""))


def aligned(rows: list[str]) -> str:
    cells = [row.removesuffix(".").split(": ", 1) for row in rows]
    indent = max(len(head) for head, _ in cells) + 2
    lines = (textwrap.fill(rest, WIDTH, initial_indent=f"{head}:".ljust(indent),
                           subsequent_indent=" " * indent, break_on_hyphens=False)
             for head, rest in cells)
    return "\n".join(("```text", *lines, "```"))
