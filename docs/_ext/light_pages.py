"""A page carries what it needs and no more. Sphinx 5 adds jQuery and underscore for themes of long
ago, which nothing here uses. And in code every space, name and sign comes in an element of its own,
though it looks like what stands around it (type.css); that was half of a chapter.
"""

import re

UNUSED = re.compile(r"_static/(jquery|underscore|_sphinx_javascript_frameworks_compat)\.js")
PLAIN = re.compile(r'<span class="(?:w|n|p|o|nf|nb|fm|nv)">([^<]*)</span>')
# A line would break at a hyphen in S1->S2 or in a flag. Longer flags must break, to fit a phone.
LINK = re.compile(r'class="pre"(?=>(S\d+-&gt;S\d+|--[\w-]{1,28})<)')


def on_page(app, pagename, templatename, context, doctree):
    files = context["script_files"]
    files[:] = [file for file in files if not UNUSED.search(str(file))]
    if "body" in context:
        context["body"] = LINK.sub('class="one-word"', lighter(context["body"]))


def lighter(body):
    return PLAIN.sub(r"\1", body)


def setup(app):
    app.connect("html-page-context", on_page)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
