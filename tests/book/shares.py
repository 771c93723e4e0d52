#!/usr/bin/python3
"""How a reader's time in each chapter divides into prose, code and figures.

    shares.py FOLDER

It reads the sources and not the pages, so that an older edition can be counted without being built.
"""

import re
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "docs/_ext"))
import folds
from github_markdown import directives_of
from reader_files import excerpt
from reading import SECONDS_A_FIGURE, SECONDS_A_LINE, WORDS_A_MINUTE
from regions import piece

LISTING = re.compile(r"^```\{listing\} /(\S+) (.*)\n(?::shown: (.*))?((?s:.*?))^```", re.MULTILINE)
PLAIN = re.compile(r"^```\{plain\} (\S+) (.*)", re.MULTILINE)
NOTED = re.compile(r"^`(.*)`\n: ", re.MULTILINE)
FIGURE = re.compile(r"^```\{(?:scenario|picture)\}", re.MULTILINE)
NOT_PROSE = re.compile(r"^```(?:\{command\}|\{plain\}|text)(?s:.*?)^```|"
                       r"^```\{\w+\} /.*|^```\S*|^:\w+:.*", re.MULTILINE)


def unfolded_lines(root, path, names, shown, caption):
    source = (root / path).read_text(encoding="utf-8")
    code = "\n\n".join(piece(source, name)[0] for name in names.split())
    kinds = folds.kinds(code, shown.split(" / ") if shown else [], NOTED.findall(caption))
    return sum(kind != folds.FOLDED for kind in kinds)


def main(root):
    print("chapter          words  lines  figures  minutes  prose : code : figures, in %")
    for page in sorted(root.glob("chapters/*/chapter.md")):
        text = directives_of(page)
        words = len(re.findall(r"\w\S*", NOT_PROSE.sub("", text)))
        lines = sum(unfolded_lines(root, *listing) for listing in LISTING.findall(text))
        lines += sum(len(excerpt(source, names.split()).rows)
                     for source, names in PLAIN.findall(text))
        figures = len(FIGURE.findall(text))
        seconds = (60 * words / WORDS_A_MINUTE, lines * SECONDS_A_LINE, figures * SECONDS_A_FIGURE)
        shares = " : ".join(f"{100 * part / sum(seconds):.0f}" for part in seconds)
        minutes = sum(seconds) / 60
        print(f"{page.parent.name:16}{words:6}{lines:7}{figures:9}{minutes:9.0f}  {shares}")


if __name__ == "__main__":
    if len(sys.argv) != 2 or not Path(sys.argv[1], "chapters").is_dir():
        sys.exit("shares.py FOLDER: name the folder that holds chapters/ and code/")
    main(Path(sys.argv[1]))
