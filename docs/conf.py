"""How the book is made. The sources are docs/ and chapters/; `cmake --build --preset release
--target book` calls Sphinx with the top of the project as the source folder and this folder as the
configuration. Nothing is fetched: the book works offline, from a file."""

import hashlib
import os
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BUILD = Path(os.environ.get("RAFT_BUILD", ROOT / "build"))
BOOK = BUILD / "book"
sys.path.insert(0, str(ROOT / "docs/_ext"))

import furo  # noqa: E402
from furo_repair import repaired  # noqa: E402

project = "Raft: a book that runs"
author = "The authors of the book"
copyright = author
language = "en"

extensions = ["made_into", "myst_parser", "breathe", "sphinx_copybutton", "listing",
              "plain_listing", "scenario", "headers", "reference_xml", "boxes", "prediction",
              "command", "clauses", "house", "reading", "exercises", "playground",
              "trial", "epub_order", "terms", "runs", "figures", "numbered", "light_pages",
              "picture", "reports", "tuning", "furo_repair", "root_links",
              "omitted_links", "removed_pages", "pdf_links", "own_raft_editor", "curve_table",
              "github_markdown", "checkpoint", "volumes", "volume_links", "pdf_contents",
              "section_search", "idea_index", "plain_reference", "public_header", "typing_steps",
              "guided", "log_checker", "api_links"]
for_epub = tags.has("for_epub")  # noqa: F821, Sphinx provides it
bound = for_epub or tags.has("for_pdf")  # noqa: F821, between covers, and read in order
root_doc = "docs/epub" if bound else "docs/index"
include_patterns = ["docs/**", "chapters/**", "exercises/*/*/exercise.md",
                    "exercises/own-raft/own-raft.md", "exercises/own-raft/snapshots.md",
                    "exercises/own-raft/clients.md", "exercises/own-raft/availability.md",
                    "exercises/own-raft/protocol.md", "code/README.md", "code/*/README.md"]
exclude_patterns = ["docs/_*", "build/**", "chapters/README.md", "docs/README.md", "examples/**"]
# E-book and PDF have neither the first screen, nor the reference, nor the pages for maintainers.
exclude_patterns += (["docs/index.md", "docs/reference", "docs/architecture.md",
                      "docs/contributing.md", "docs/authoring.md", "docs/figures.md",
                      "code/README.md", "code/*/README.md",
                      "docs/contents"]
                     if bound else ["docs/epub.md", "docs/companion.md"])
source_suffix = {".md": "markdown"}
myst_enable_extensions = ["colon_fence", "deflist"]
myst_heading_anchors = 4

primary_domain = "cpp"
highlight_language = "text"  # listings say that they are C++
doxygen_xml = str(BOOK / "doxygen/xml")
breathe_projects = {"library": str(BOOK / "reference/library"), "plain": str(BOOK / "plain/xml")}
breathe_domain_by_extension = {"h": "cpp"}
breathe_show_include = False

raft_program = str(BUILD / "bin/raft-record")
scenario_cache = str(BOOK / "runs")

html_theme = "furo"
html_title = project
# Where the book will stand, if anybody knows: the picture of a link needs its whole address.
html_baseurl = "" if bound else os.environ.get("RAFT_BOOK_ADDRESS", "")
html_context = {"address": html_baseurl.rstrip("/")}
html_static_path = ["_epub"] if for_epub else (
    ["_static"] + repaired(Path(furo.__file__).parent, BOOK / "furo"))
html_favicon = None if bound else "_static/icon.svg"
html_css_files = ["type.css", "book.css", "pictures.css", "guided.css", "print.css"]
html_js_files = [(name, {"defer": "defer"})
                 for name in ("predictions.js", "edges.js", "listings.js", "playgrounds.js",
                              "terms.js", "present.js", "enlarge.js")]
templates_path = ["_templates"]
html_additional_pages = {"index": "to-the-book.html"}
html_show_sphinx = False
html_show_copyright = False
html_copy_source = False
html_show_sourcelink = False
html_show_search_summary = False  # these need a web server
html_theme_options = {
    # Ink and paper; links have the blue of term 1 (code/analysis/rendering/svg_style.cpp).
    "light_css_variables": {
        "color-brand-primary": "#1f5fae", "color-brand-content": "#1f5fae",
        "color-foreground-primary": "#1d2329", "color-foreground-secondary": "#5d6873",
        "color-background-primary": "#fdfcfa", "color-background-secondary": "#f6f4f0",
        "color-background-border": "#e2dfd8", "color-inline-code-background": "#f1eee8",
        "color-code-background": "#f8f6f2", "color-api-name": "#1d2329",
        "color-api-pre-name": "#5d6873", "color-api-background": "#f6f4f0",
    },
    "dark_css_variables": {
        "color-brand-primary": "#7fb4ff", "color-brand-content": "#7fb4ff",
        "color-foreground-primary": "#dfe3e6", "color-foreground-secondary": "#9aa5b0",
        "color-background-primary": "#181a1c", "color-background-secondary": "#1d1f22",
        "color-background-border": "#33383d", "color-inline-code-background": "#24272b",
        "color-code-background": "#131416", "color-api-name": "#dfe3e6",
        "color-api-pre-name": "#9aa5b0", "color-api-background": "#1d1f22",
    },
}
copybutton_prompt_text = r"\$ "
copybutton_prompt_is_regexp = True
copybutton_selector = ":not(.is-folded) > .highlight > pre, .is-folded > .highlight"

epub_title = project
epub_description = "Learn the Raft consensus algorithm by building a replicated database in C++."
epub_contributor = author
epub_basename = "Abookthatruns"
epub_show_urls = "no"
epub_tocdepth = 2
epub_tocscope = "includehidden"
epub_use_index = False
epub_css_files = ["epub.css"]
if bound:
    html_additional_pages = {}
if for_epub:
    html_css_files, html_js_files = [], []
    extensions.remove("sphinx_copybutton")
    suppress_warnings = ["epub.unknown_project_files"]
    version = "1"  # EPUB 3 wants one


def hide_toc(app, env):
    """Front matter could set this, but GitHub would show it as a table."""
    for page in env.found_docs:
        if page in ("docs/index", "docs/five-minutes") or page.startswith("docs/contents/"):
            env.metadata[page]["hide-toc"] = "true"


def setup(app):
    # When a directive has changed, every page is read again.
    scripts = b"".join(file.read_bytes() for file in sorted((ROOT / "docs/_ext").rglob("*.py")))
    app.add_config_value("directives", hashlib.sha256(scripts).hexdigest(), "env")
    app.connect("env-updated", hide_toc)
