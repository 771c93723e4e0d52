"""The reactions directive: which part of the node reacts to which event, and objects to which
question, read from what the parts declare, which the compiler holds against what they do.

    ```{reactions}
    ```

A row is an event or a question, and beside it the parts, in the order in which they are told. So
the row of `Current<AppendEntries>` is all that happens to that message, in order.
"""

import re
from pathlib import Path

from docutils import nodes
from sphinx.util.docutils import SphinxDirective

LIBRARY = Path(__file__).resolve().parents[2] / "code/raft"
COMPLETE = "AvailableNode"
NODE = re.compile(r"using (\w+) =\s*(Node|With)<([^>]*)>(?:::type)?;")
DECLARED = re.compile(r"using (hears|objects_to) =\s*(?:Events|Questions)<(.*?)>;", re.DOTALL)
ITEM = re.compile(r"\w+(?:<\w+>)?")
COLUMNS = {"hears": ("event", "handled by"), "objects_to": ("question", "may be vetoed by")}


def parts(headers, node):
    """The parts of a node, in order. A later chapter's node is an earlier one with more of them."""
    made, names = next((made, [name.strip() for name in names.split(",")])
                       for text in headers for called, made, names in NODE.findall(text)
                       if called == node)
    return names if made == "Node" else parts(headers, names[0]) + names[1:]


def body(text, part):
    """The code of `struct part`."""
    begin = re.search(rf"^struct {part} \{{$", text, re.MULTILINE)
    if not begin:
        return None
    return text[begin.end() : text.index("\n};", begin.end())]


def reactions(headers, names):
    """For each event or question, in order of appearance: the parts that react to it, in order."""
    found = {}
    for name in names:
        code = next(filter(None, (body(text, name) for text in headers)), "")
        for verb, items in DECLARED.findall(code):
            for event in ITEM.findall(items):
                event = re.sub(r"^Every<(\w+)>$", r"\1<any message>", event)
                found.setdefault((verb, event), []).append(name)
    return found


def read():
    headers = [file.read_text(encoding="utf-8") for file in sorted(LIBRARY.glob("*/*.h"))]
    return reactions(headers, parts(headers, COMPLETE))


class Reactions(SphinxDirective):
    def run(self):
        for file in LIBRARY.glob("*/*.h"):
            self.env.note_dependency(str(file))
        found = read()
        return [table(heads, [(what, names) for (of, what), names in found.items() if of == verb])
                for verb, heads in COLUMNS.items()]


def table(heads, reacting):
    grid = nodes.table()
    group = nodes.tgroup(cols=2)
    grid += group
    group += [nodes.colspec(colwidth=1), nodes.colspec(colwidth=2)]
    head = nodes.thead()
    group += head
    head += row([nodes.Text(name) for name in heads])
    rows = nodes.tbody()
    group += rows
    for what, names in reacting:
        rows += row([nodes.literal("", what), nodes.Text(", ".join(names))])
    return grid


def row(cells):
    line = nodes.row()
    for cell in cells:
        place = nodes.entry()
        place += nodes.paragraph("", "", cell)
        line += place
    return line


def setup(app):
    app.add_directive("reactions", Reactions)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
