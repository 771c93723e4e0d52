"""The scenario directive: runs a scenario file while the book is made, and shows what happened.

    ```{scenario} /diagrams/02-election/first-leader.raft
    Five servers, and one of them times out first.
    ```

It is a figure that the reader leads (figures.py), with the text of the directive as its caption,
the same run in words and the command that runs it again. On paper, in the e-book and without
JavaScript it is a still picture. A program that is missing, a file that does not exist or a run
that fails is an error.

    :panels: ...      the still picture (docs/figures.md), which the page then shows first; without
                      this option, the picture is the space-time diagram of the whole run
    :view: diagram    the whole diagram and no ring, where the diagram teaches more
    :view: logs       the logs as aligned rows below the ring, where they are the subject
    :at: 62ms         the moment at which the player opens (moments.py); for a note, that is after
                      the events that it announces (code/web/figure/opening.js)
"""

import re
from pathlib import Path

from docutils import nodes
from sphinx.util.docutils import SphinxDirective

import figures
import guided
import panel_option
from made_into import builder
from moments import NoSuchMoment, event_at
from numbered import captioned, cited_as
from pictures import frames
from recorded import Recorded, RunFailed
from slices import sliced


def view_of(argument):
    if argument not in ("diagram", "logs"):
        raise ValueError("the view must be diagram or logs")
    return argument


class Scenario(SphinxDirective):
    required_arguments = 1
    has_content = True
    option_spec = {"view": view_of, "at": str, "panels": str}

    def run(self):
        relative, absolute = self.env.relfn2path(self.arguments[0])
        self.env.note_dependency(relative)
        self.env.note_dependency(self.config.raft_program)
        try:
            recorded = Recorded(self.config, absolute)
            shown(self.env).setdefault(relative, set()).add(self.env.docname)
            return [self.figure(relative, recorded)]
        except (RunFailed, NoSuchMoment) as problem:
            raise self.error(f"scenario {relative}: {problem}")

    def figure(self, path, recorded):
        box = nodes.container(classes=["scenario"], ids=[anchor(path)])
        says = nodes.container(classes=["scenario-says"])
        self.state.nested_parse(self.content, self.content_offset, says)
        options = {"view": self.options.get("view")}
        if "at" in self.options and recorded.page():
            options["at"] = event_at(self.options["at"], recorded.page())
        return filled(box, self, path, recorded, says, options)


# ---- what stands in a figure's box

def filled(box, directive, path, recorded, says, options):
    """`box` with the run, what the author says of it, the same in words and the command that runs
    it again. `options` are those of the figure."""
    env, playground = directive.env, directive.config.playground
    captioned(env, cited_as(directive) or path.removeprefix("diagrams/").removesuffix(".raft"),
              box, says)
    still = panel_option.drawn(directive, directive.arguments[0])
    steps = box["steps"] = panel_option.read(directive, directive.arguments[0], frames.steps) or []
    says = [says] if says.children else []
    command = f"./learn run {path}"
    repeat = nodes.literal_block(command, command, language="text", classes=["scenario-command"])
    if builder().name != "html" or not figures.can_play() or not recorded.page():
        if steps and not still:  # guided.py puts the frames into the steps
            box += [*says, repeat]
            return box
        picture = still or own_ids(env, recorded.picture)
        picture = sliced(picture) if builder().name == "singlehtml" and not still else picture
        box += html(f'<div class="scenario-picture" tabindex="0">{picture}</div>')
        box += [*says, html(f"<details><summary>The same run in words</summary>"
                            f"{told(recorded.words)}</details>"), repeat]
        return box
    name, up = figures.name_of(path), "../" * env.docname.count("/")
    box["figure"] = (name, recorded, recorded.scenario.read_text(encoding="utf-8"))
    still = guided.viewer(steps) + still if steps else still
    box += html(figures.markup(name, recorded.picture, up, playground=playground, still=still,
                               label="Show every event" if steps else "", **options))
    box += [*says, html('<details class="figure-more"><summary>Transcript and source'
                        f"</summary>{told('')}{figures.for_readers_without_scripts(name, up)}"),
            repeat, html("</details>")]
    return box


def own_ids(env, picture):
    """A picture that a page shows again gets ids of its own."""
    name = re.search(r'<svg [^>]*id="([^"]+)"', picture)
    again = env.new_serialno(f"picture {name[1]}") if name else 0
    return picture.replace(name[1], f"{name[1]}-{again + 1}") if again else picture


def told(words):
    """The transcript. A line that is too long goes on below its words, not below its time."""
    return ('<div class="highlight-text notranslate"><div class="highlight"><pre class="told">'
            f"{figures.lines_told(words)}</pre></div></div>")


def html(text):
    return nodes.raw("", text, format="html")


# ---- where each scenario is shown

def anchor(path):
    return nodes.make_id("scenario-" + path.removeprefix("diagrams/").removesuffix(".raft"))


def shown(env):
    """For each scenario: the documents that show it."""
    if not hasattr(env, "raft_scenarios"):
        env.raft_scenarios = {}
    return env.raft_scenarios


def purge(app, env, docname):
    for documents in shown(env).values():
        documents.discard(docname)


def merge(app, env, docnames, other):
    for path, documents in shown(other).items():
        shown(env).setdefault(path, set()).update(documents & set(docnames))


def on_page(app, pagename, templatename, context, doctree):
    """Beside a page of the book stand the runs that it shows."""
    for box in doctree.findall(nodes.container) if doctree else []:
        if "figure" in box:
            figures.write_run(Path(app.outdir) / figures.FOLDER, *box["figure"])


def setup(app):
    app.add_config_value("raft_program", "build/bin/raft-record", "env")
    app.add_config_value("scenario_cache", "build/book/runs", "env")
    app.add_directive("scenario", Scenario)
    app.connect("html-page-context", on_page)
    app.connect("env-purge-doc", purge)
    app.connect("env-merge-info", merge)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
