"""Expands `%headers election` in a page of the reference into one section for each header of
code/election, so that a new header is in the reference without anyone remembering to add it."""

import re
import sys
from pathlib import Path

from docutils import nodes

from github_markdown import directives_of, read_page

sys.path.append(str(Path(__file__).resolve().parents[2] / "tests/house"))

from include_graph import is_forwarding  # noqa: E402

LINE = re.compile(r"^%headers (\w+)$", re.MULTILINE)
PUBLIC = re.compile(r"^<!-- public-header (\S+)", re.MULTILINE)


def folders(reference):
    """The folders of code/ that the pages in the directory `reference` show."""
    return [folder for page in sorted(reference.glob("*.md"))
            for folder in LINE.findall(directives_of(page))]


def names_in(folder: Path) -> list[str]:
    """The headers that the reference shows for this folder."""
    return sorted(path.name for path in folder.glob("*.h") if not is_forwarding(path))


def public_headers(reference: Path) -> list[str]:
    """The headers that have a `public-header` block, as paths such as "net/tls.h"."""
    return sorted(path for page in reference.glob("*.md")
                  for path in PUBLIC.findall(read_page(page)))


def sections(folder, names, public=()):
    """The Markdown for these headers of `folder`."""
    return "\n\n".join(f"## {path}\n\n```{{moved-header}} {path}\n```" if path in public else
                       f"## {path}\n\n```{{doxygenfile}} {path}\n:project: {folder}\n```"
                       for path in (f"{folder}/{name}" for name in names))


def expand(text, code, public=()):
    """`text` with every `%headers` line expanded; `code` is where the folders are."""
    def headers(line):
        return sections(line[1], names_in(code / line[1]), public)

    return LINE.sub(headers, text)


def on_source_read(app, docname, source):
    code = Path(app.confdir).parent / "code"
    for folder in LINE.findall(source[0]):
        app.env.note_dependency(f"{app.config.breathe_projects[folder]}/index.xml")
    source[0] = expand(source[0], code, app.config.public_headers)


def without_ids_of_titles(app, doctree):
    """Breathe gives each "Public Functions" of a page the same id."""
    for title in doctree.findall(nodes.rubric):
        if "breathe-sectiondef-title" in title["classes"]:
            title["ids"] = []


def page_of_a_header(_app, _env, node, text):
    """Breathe 4.34 refers to the page of a header for a concept in it; there is none, so the text
    stays without a link."""
    return text if node.get("reftarget", "").endswith("_8h") else None


def link_to_omitted_reference(app, _env, node, text):
    """The e-book and the PDF omit the reference pages, so a link to one becomes plain text. The
    HTML book still checks the link."""
    omitted = "docs/reference" in app.config.exclude_patterns
    return text if omitted and "reference/" in node.get("reftarget", "") else None


def setup(app):
    app.add_config_value("public_headers", [], "env")
    app.connect("source-read", on_source_read)
    app.connect("doctree-read", without_ids_of_titles)
    app.connect("missing-reference", page_of_a_header)
    app.connect("missing-reference", link_to_omitted_reference)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
