"""Numbers the steps of each guided run, and stores a step's frame below its text."""

import re
from collections.abc import Sequence

from github_markdown import GUIDED, STORED_FRAME
from stored_blocks import PageError

ITEM = re.compile(r"(?m)^\d+\. (.+(?:\n +\S.*)*)\n*(?=\n)")


def with_frames(text: str, runs: Sequence[Sequence[str]]) -> str:
    """`runs` has the frames of each of the page's guided runs, as one line of Markdown each."""
    remaining = iter(runs)

    def rewritten(guided: re.Match[str]) -> str:
        if "\nframes:\n" not in guided[0]:
            return guided[0]
        frames, steps = next(remaining), STORED_FRAME.sub("", guided[0])
        if (count := len(ITEM.findall(steps))) != len(frames):
            raise PageError(text.count("\n", 0, guided.start()) + 1,
                            f"this guided run has {len(frames)} frames but {count} steps; give "
                            "each step one 'logs' panel")
        numbered = enumerate(frames, 1)

        def with_frame(item: re.Match[str]) -> str:
            number, frame = next(numbered)
            return f"{number}. {item[1]}\n\n    {frame}\n"

        return ITEM.sub(with_frame, steps)

    return GUIDED.sub(rewritten, text)
