"""The trial directive: one of Raft's rules on trial. A switch leaves it out of a cluster that runs
in the page, and a client loses what it was promised.

    ```{trial} /diagrams/trials/lost-booking.raft
    :rule: election-restriction
    :means: Vote only for a candidate whose log is at least as up-to-date as yours.
    :line: code/plain/safety/raft.h if (!is_up_to_date(request)) grant = false;
    :speed: 1.8
    book 7A Ada: Seat 7A, please.
    ok: Confirmed.
    ...
    without: What broke, and why.
    with: What the rule has done.
    ```

The lines below the options say what commands and answers mean, how it ends without the rule and
with it, and what the reader is asked to try in either cluster (`try without`, `try with`). `:line:`
is the rule as it stands in that file, and `:speed:` how many seconds of the story pass in one.
`:panels:` describes a still picture that comes first (docs/figures.md).

The scenario is run in both ways while the book is made: with the rule it must meet what it expects,
and without it must not. What a page shows before its script is there is the first moment of that
run (ring.py); where there is no script, also the last one, and how it came to that.
"""

import json
import re
from html import escape
from pathlib import Path

from docutils import nodes
from sphinx.util.docutils import SphinxDirective

import panel_option
import ring
from made_into import builder
from playground import apology, full_url, is_live
from recorded import RunFailed, record
from replay import after
from scenario import html

ALWAYS = {"without", "with", "try without", "try with"}
FOR_A_LINK = ["Switch off one rule of Raft,", "and watch the cluster lose",
              "a confirmed booking."]
# The same legend as the playground's (code/web/playground/legend.js).
LEGEND = ('<p class="log-legend"><span><b>1:command</b> entry from term 1</span> '
          "<span><b>1:no-op</b> empty entry</span> "
          '<span><b class="is-committed">filled</b> committed</span></p>')


class Trial(SphinxDirective):
    required_arguments = 1
    has_content = True
    option_spec = {"rule": str, "means": str, "line": str, "speed": float, "panels": str}

    def run(self):
        relative, absolute = self.env.relfn2path(self.arguments[0])
        for file in (relative, self.config.raft_program):
            self.env.note_dependency(str(file))
        scenario = Path(absolute).read_text(encoding="utf-8")
        words = dict(line.split(": ", 1) for line in self.content if line.strip())
        node = re.search(r"^node (\S+)", scenario, re.MULTILINE)[1]
        try:
            lost = self.recorded(Path(absolute), node, words)
            data = {"scenario": scenario, "node": node, "rule": self.options["rule"],
                    "speed": str(self.options.get("speed", 1)),
                    "full": full_url(self.env.docname),
                    "words": json.dumps(words, ensure_ascii=False)}
            parts = told(words, lost)
            if is_live(builder(), self.config):
                parts = self.live(data, lost) + parts + "</div>"
            else:
                parts = self.rule() + parts
        except RunFailed as problem:
            raise self.error(f"trial {relative}: {problem}")
        box = nodes.container(classes=["trial", "playground"])
        box["lost"] = lost
        box += [*apology(self.config), html(parts)]
        still = nodes.container(classes=["picture"])
        still += html(panel_option.drawn(self, self.arguments[0]))
        return [still, box] if "panels" in self.options else [box]

    def rule(self) -> str:
        """The rule and its line of code, which a live trial shows beside its switch."""
        line = self.options["line"].partition(" ")[2]
        return (f'<div class="trial-told"><p><strong>Rule.</strong> {escape(self.options["means"])}'
                f"</p><p><code>{escape(line)}</code></p></div>")

    def recorded(self, scenario, node, words):
        """The run without the rule, if all is well with both."""
        kept, lost = (record(Path(self.config.raft_program), scenario, ".jsonl",
                             Path(self.config.scenario_cache), options)
                      for options in ([], ["--node", node, "--without", self.options["rule"]]))
        if all(event.get("met", True) for event in events(lost)):
            raise RunFailed(f"the scenario also passes without {self.options['rule']}")
        if lacking := (ALWAYS | said(kept) | said(lost)) - words.keys():
            raise RunFailed(f"no text for '{min(lacking)}'; add a line '{min(lacking)}: TEXT'")
        return lost

    def live(self, data, lost):
        """What the playground's script (code/web/playground/trial.js) finds and moves."""
        file, line = self.options["line"].split(" ", 1)
        self.env.note_dependency(file)
        if line not in (Path(self.env.srcdir) / file).read_text(encoding="utf-8"):
            raise RunFailed(f"{file} has no line '{line}'")
        first = next(event for event in events(lost) if event["kind"] == "caption")
        given = " ".join(f'data-{name}="{escape(value)}"' for name, value in data.items())
        return f"""<div class="raft-trial" {given}>
<div class="trial-stage">
<p class="trial-lamp" role="status">No booking has been lost</p>
<p class="trial-caption" aria-live="polite">{escape(first["text"])}</p>
<div class="trial-picture">{ring.drawn(after(lost, first["seq"]))}</div>
{LEGEND}
</div>
<div class="trial-side">
<ol class="trial-talk" aria-label="Client requests and responses"></ol>
<p class="trial-verdict" role="status"></p>
<div class="trial-rule">
<p id="trial-rule">{escape(self.options["means"])}</p>
<code>{escape(line)}</code>
<button class="trial-switch" role="switch" aria-checked="false" aria-describedby="trial-rule">The
rule is</button>
</div>
<div class="trial-buttons">
<button class="trial-play">Play</button>
<button class="trial-yours">Now you</button>
<a href="{data["full"]}">Full playground</a>
</div>
</div>
"""


def told(words, lost):
    captions = [event["text"] for event in events(lost) if event["kind"] == "caption"]
    items = "".join(f"<li>{escape(one)}</li>"
                    for one in (*captions, words["without"], words["with"]))
    return ('<div class="trial-told"><p>This is a recording of the run without the rule. The last '
            "item says how it ends with the rule.</p>"
            f"<ol>{items}</ol>{ring.drawn(at_end(lost))}</div>")


def events(trace):
    return [json.loads(line) for line in trace.splitlines()[1:]]


def at_end(trace):
    return after(trace, len(events(trace)))


def said(trace):
    """The commands that were executed, and what they gave."""
    return {event[words] for event in events(trace) if event["kind"] == "applied"
            for words in ("command", "result")}


def on_page(app, pagename, templatename, context, doctree):
    """A page with a trial loads the playground's files. The picture for a link to the book is the
    end of the run on its first page."""
    for box in doctree.findall(nodes.container) if doctree else []:
        if "lost" not in box or app.builder.name != "html":
            continue
        if app.config.playground:
            app.add_css_file("playground/raft-playground.css")
            app.add_js_file("playground/raft-playground.js", loading_method="defer")
        if pagename == app.config.root_doc:
            picture = Path(app.outdir) / "_static/preview.png"
            picture.parent.mkdir(parents=True, exist_ok=True)
            picture.write_bytes(ring.painted(at_end(box["lost"]), app.config.project, FOR_A_LINK))


def setup(app):
    app.add_directive("trial", Trial)
    app.connect("html-page-context", on_page)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
