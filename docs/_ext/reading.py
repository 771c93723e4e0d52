"""Under the title of each chapter: how long it takes to read, and what is in it."""

from docutils import nodes

WORDS_A_MINUTE = 200
SECONDS_A_LINE = 1.5  # of code that the text around it has prepared
SECONDS_A_FIGURE = 30  # to step through the run that it shows; some are passed over
SKIPPED = (nodes.literal_block, nodes.raw, nodes.comment)


def words(doctree):
    """The words of the prose: not those of code and of recorded runs."""
    count = 0
    for text in doctree.findall(nodes.Text):
        ancestor = text.parent
        while ancestor is not None and not isinstance(ancestor, SKIPPED):
            ancestor = ancestor.parent
        if ancestor is None:
            count += len(text.astext().split())
    return count


def lines_of_code(doctree):
    """Those of listings, and not what commands print."""
    return sum(block.astext().count("\n") + 1 for block in doctree.findall(nodes.literal_block)
               if block.get("language") == "cpp")


def boxes(doctree, name):
    return sum(name in box.get("classes", []) for box in doctree.findall(nodes.container))


def figures(doctree):
    """Those that the reader finds as figures: a playground is one, too, and has its own count."""
    return boxes(doctree, "picture") + sum(
        "scenario" in box["classes"] and "playground" not in box["classes"]
        for box in doctree.findall(nodes.container))


def playgrounds(doctree):
    count = boxes(doctree, "playground")
    return f" · {counted(count, 'playground')}" if count else ""


def counted(number, noun):
    return f"{number} {noun}" + ("" if number == 1 else "s")


def line(doctree):
    listings = boxes(doctree, "listing")
    minutes = words(doctree) / WORDS_A_MINUTE + (
        lines_of_code(doctree) * SECONDS_A_LINE + figures(doctree) * SECONDS_A_FIGURE) / 60
    return (f"About {counted(max(5, round(minutes / 5) * 5), 'minute')} · "
            f"{counted(figures(doctree), 'figure')}"
            f"{playgrounds(doctree)} · "
            f"{counted(listings, 'listing') + ' · ' if listings else ''}"
            f"{counted(boxes(doctree, 'prediction'), 'prediction')}"
            f" · {counted(boxes(doctree, 'exercise-card'), 'exercise')}")


def on_doctree_read(app, doctree):
    if not app.env.docname.startswith("chapters/") or not app.env.docname.endswith("/chapter"):
        return
    title = next(doctree.findall(nodes.title), None)
    if title is not None:
        text = line(doctree)
        title.parent.insert(1, nodes.paragraph(text, text, classes=["reading-time"]))


def setup(app):
    app.connect("doctree-read", on_doctree_read)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
