"""Shows groups of a struct's fields as tables, like the State box in the paper's Figure 2."""

from docutils import nodes
from sphinx.application import Sphinx

from history_links import PAGES
from plain_descriptions import Group
from source_order import Entry


def row_of(field: Entry) -> nodes.row:
    """The declaration keeps its anchors, and its description moves to the second column."""
    content = field.node[-1]
    description = nodes.entry("", *content.children)
    content.clear()
    return nodes.row("", nodes.entry("", field.node), description, classes=["field-row"])


def table_of(group: Group, fields: list[Entry]) -> nodes.table:
    title = nodes.title("", "", nodes.strong(text=f"{group.title}."),
                        nodes.Text(f" {group.description}"))
    body = nodes.tgroup("", nodes.colspec(colwidth=1), nodes.colspec(colwidth=1),
                        nodes.tbody("", *map(row_of, fields)), cols=2)
    return nodes.table("", title, body, classes=["field-table"])


def tabulate(entries: list[Entry], groups: list[Group]) -> None:
    """Replaces the grouped fields with tables, which come before their struct's other members."""
    for struct in entries:
        content = struct.node[-1]
        position = len(content) - len(struct.members)
        members = {member.line - 1: member for member in struct.members}
        tables = []
        for group in groups:
            if fields := [members[line] for line in group.lines if line in members]:
                for field in fields:
                    content.remove(field.node)
                tables.append(table_of(group, fields))
        content.insert(position, tables)


def add_style(app: Sphinx, page: str, *_: object) -> None:
    if page.startswith(PAGES):
        app.add_css_file("field-tables.css")
