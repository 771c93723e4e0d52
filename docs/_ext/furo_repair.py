"""Debian's Furo 2022.12.07 is packaged with three faults: its script is an ES module that is loaded
as a classic script, its style sheet imports another from an absolute path, and the colours for
systems in dark mode are missing. `repaired` writes copies without the faults; a later static path
overrides the theme's own files.

Debian's Furo 2024.08.06 lacks the same colours. It loads the script as a module, which browsers
refuse for a page opened from a file, and the script logs to the console on every scroll. So
does the minified script of conda-forge's Furo, which has none of the other faults."""

import re
from pathlib import Path

IMPORT = re.compile(r'import (\* as )?Gumshoe from "./gumshoe-patched.js";')
SCROLL_LOG = re.compile(r"console\.log\(`headerTop.*")
MINIFIED_SCROLL_LOG = re.compile(r"console\.log\(`headerTop[^`]*`\),")
NORMALIZE_IMPORT = "@import url(/javascript/normalize.css/normalize.css);"
NORMALIZE = Path("/usr/share/nodejs/normalize.css/normalize.css")


def repaired(theme, out):
    """The static paths to add: [out], or none if this Furo has not these faults."""
    static = theme / "theme/furo/static"
    script = (static / "scripts/furo.js").read_text(encoding="utf-8")
    if not IMPORT.search(script):
        if not MINIFIED_SCROLL_LOG.search(script):
            return []
        write(out / "scripts/furo.js", MINIFIED_SCROLL_LOG.sub("", script))
        return [str(out)]
    gumshoe = (static / "scripts/gumshoe-patched.js").read_text(encoding="utf-8")
    write(out / "scripts/furo.js", classic_script(script, gumshoe))
    css = (static / "styles/furo.css").read_text(encoding="utf-8")
    normalize = NORMALIZE.read_text(encoding="utf-8") if NORMALIZE.exists() else ""
    write(out / "styles/furo.css", with_dark_colours(css.replace(NORMALIZE_IMPORT, normalize)))
    return [str(out)]


def classic_script(script, gumshoe):
    body = SCROLL_LOG.sub("", IMPORT.sub("", script))
    return f"{gumshoe}\n;(function () {{\nconst Gumshoe = window.Gumshoe;\n{body}\n}})();\n"


def with_dark_colours(css):
    """Repeats the block for the chosen dark theme for the automatic one on a dark system."""
    begin = css.index("@media not print {")
    end = css.index("} }\n", begin) + 4
    dark = css[begin:end].replace('data-theme="dark"', 'data-theme="auto"')
    return f"{css[:end]}@media (prefers-color-scheme: dark) {{\n{dark}}}\n{css[end:]}"


def write(path, text):
    if path.exists() and path.read_text(encoding="utf-8") == text:
        return  # another Sphinx process may be copying it
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")


def load_as_classic_script(_app, _page, _template, context, _doctree):
    for script in context.get("script_files", ()):
        if str(getattr(script, "filename", "")).endswith("scripts/furo.js"):
            script.attributes.pop("type", None)


def setup(app):
    app.connect("html-page-context", load_as_classic_script)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
