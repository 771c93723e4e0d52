"""Exercises in the book. In a chapter,

    ```{exercise} 03-split-vote
    ```

is a card that leads to the exercise's page. The page is exercises/NN-slug/MM-name/exercise.md; at
its end stands

    ```{exercise-help}
    ```

which says how to run it, and folds the hints and the solution. In a browser it is also a desk at
which the exercise is done (code/web/exercise), unless that needs a compiler. `{exercises}` lists
all of them, `{exercises} main` the main path, and `{exercises} 3` the other exercises of chapter 3.
`{own-raft-levels}` shows the levels of the battery for a reader's own Raft, their hints folded:
those of Part I, or with a number behind it those that this chapter teaches.
"""

import json
import re
import sys
from html import escape
from itertools import groupby
from pathlib import Path
from textwrap import dedent
from typing import Any

from docutils import nodes
from docutils.statemachine import StringList
from sphinx.util.docutils import SphinxDirective

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "exercises/tutor"))

import figures  # noqa: E402
import migration  # noqa: E402
import own_raft  # noqa: E402
from exercise import (KINDS, SCENARIO_HELP, BadExercise, Exercise, all_exercises,  # noqa: E402
                      chapter_name, load)
from made_into import builder  # noqa: E402
from main_path import main_path, more_exercises  # noqa: E402
from parts import PARTS  # noqa: E402
from playground import is_live  # noqa: E402
from program import questions_of  # noqa: E402
from setting import homes_of_types  # noqa: E402

LANGUAGES = {".h": "cpp", ".cpp": "cpp", ".diff": "diff", ".raft": "text", ".txt": "text"}


def facts(exercise):
    return (f"{exercise.kind} · difficulty {exercise.grade} of 3 · about {exercise.minutes} minutes"
            + (" · works in the browser" if exercise.is_judged_anywhere else ""))


def groups(selection: str = "") -> list[tuple[str, str, list[Exercise]]]:
    """The lists that `{exercises}` shows, each with its heading's anchor and title, if it has a
    heading. Raises BadExercise if the selection has no exercises."""
    exercises = all_exercises()
    chapters = groupby(main_path(exercises), lambda exercise: exercise.chapter)
    path = [(f"chapter-{int(name[:2])}", f"Chapter {int(name[:2])}: {chapter_name(name)}",
             list(found)) for name, found in chapters]
    more = more_exercises(exercises)
    if not selection:
        return [*path, ("more-exercises", "More exercises", more)]
    if selection == "main":
        return path
    if selected := [one for one in more if one.number.startswith(f"{selection}.")]:
        return [("", "", selected)]
    raise BadExercise(f"'{selection}' selects no exercises; write 'main' or a chapter's number")


class Card(SphinxDirective):
    """In a chapter: the exercise's number, title and kind, as a link to its page."""

    required_arguments = 1

    def run(self):
        chapter = Path(self.env.docname).parent.name
        folder = ROOT / "exercises" / chapter / self.arguments[0]
        try:
            exercise = load(folder)
        except BadExercise as problem:
            raise self.error(f"exercise: {problem}")
        self.env.note_dependency(str(folder / "exercise.toml"))
        return [card(self.env, exercise)]


def card(env, exercise):
    box = nodes.container(classes=["exercise-card"])
    line = nodes.paragraph()
    page = f"exercises/{exercise.name}/exercise"
    uri = builder().get_relative_uri(env.docname, page)
    if builder().name == "singlehtml":  # it gives this form only for pages that it has read
        uri = f"#document-{page}"
    line += nodes.reference("", f"Exercise {exercise.label}: {exercise.title}", internal=True,
                            refuri=uri, classes=["exercise-link"])
    line += nodes.inline("", facts(exercise), classes=["exercise-facts"])
    box += line
    return box


class Help(SphinxDirective):
    """At the end of an exercise's page."""

    def run(self):
        folder = ROOT / Path(self.env.docname).parent
        try:
            exercise = load(folder)
        except BadExercise as problem:
            raise self.error(f"exercise-help: {problem}")
        for file in folder.rglob("*.*"):
            self.env.note_dependency(str(file))
        box = nodes.container(classes=["exercise-help"])
        box += self.parsed(about(exercise))
        has_desk = exercise.is_judged_anywhere and is_live(builder(), self.config)
        if has_desk:
            self.env.note_dependency(self.config.raft_program)
            box += raw(desk(exercise, "../" * self.env.docname.count("/"),
                            self.config.raft_program))
        box += self.parsed(in_terminal(exercise))
        if exercise.kind in ("read", "break"):
            questions = nodes.container(classes=["exercise-sheet"] if has_desk else [])
            questions += [*self.parsed("The questions:"), literal(exercise.starter)]
            box += questions
        for number, hint in enumerate(exercise.hints(), 1):
            box += folded(f"Hint {number}", self.parsed(hint), "exercise-hint")
        box += folded("Solution and explanation", self.solution(exercise),
                      "exercise-solution")
        return [box]

    def parsed(self, markdown):
        place = nodes.container()
        self.state.nested_parse(StringList(markdown.splitlines(), source="exercise"), 0, place)
        return place.children

    def solution(self, exercise):
        run = exercise.folder / "run.txt"
        return [literal(exercise.solution), *([literal(run)] if run.exists() else []),
                *self.parsed(exercise.text("discussion.md"))]


def literal(file):
    code = file.read_text(encoding="utf-8").rstrip()
    return nodes.literal_block(code, code, language=LANGUAGES.get(file.suffix, "text"))


def about(exercise):
    chapter = f"/chapters/{exercise.chapter}/chapter.md"
    reading = f'See "{exercise.section}" in' if exercise.section else "This exercise uses all of"
    return (f"*{facts(exercise)}. Your task is to {KINDS[exercise.kind]}.*\n\n"
            f"{reading} [chapter {int(exercise.chapter[:2])}]({chapter})."
            f"{homes(exercise)}" + (f" {SCENARIO_HELP}" if exercise.asks_for_scenario else ""))


def in_terminal(exercise):
    return (f"To do this exercise in a terminal:\n\n"
            f"```text\n./learn exercise start {exercise.label}\n"
            f"./learn exercise watch {exercise.label}\n```\n\n"
            + ("The first command tells you which file to edit." if exercise.is_judged_anywhere else
               f"The first command creates `my/{exercise.name}/{exercise.file}` for you to edit.")
            + " The second checks your work every time you save.")


def homes(exercise):
    """Where the types are that the reader's file uses."""
    found = homes_of_types(exercise.starter) if exercise.in_cpp else {}
    told = [", ".join(f"`{name}`" for name in names) + f" in `{header}`"
            for header, names in found.items()]
    return " Your file uses " + "; ".join(told) + "." if told else ""


# ---- the desk (code/web/exercise/desk.js)

def desk(exercise, up, program):
    """Where the reader answers or writes, and is judged as in the terminal."""
    facts = json.dumps(exercise.for_the_judge(exercise.file), ensure_ascii=False)
    facts = facts.replace("</", "<\\/")      # it stands in a script
    plays = exercise.kind in ("scenario", "hunt")
    drawings = drawings_of(exercise)
    fields = (place_to_write(exercise) if plays else
              "".join(question(asked, drawings.pop(asked["text"][:3], ""))
                      for asked in questions_of(exercise.starter, program)))
    return f"""<div class="exercise-desk" data-exercise="{exercise.name}"
 data-playground="{up}_static/playground">
<script type="application/json">{facts}</script>
<form>
{fields}
<p class="desk-buttons"><button class="desk-check">Check</button>
<button type="button" class="desk-hint">Hint</button>
{'<button type="button" class="desk-play">Play</button>' if plays else ""}
<button type="button" class="desk-anew">Start over</button></p>
</form>
<div class="desk-says" role="status" tabindex="-1"></div>
</div>"""


def place_to_write(exercise):
    text = exercise.starter.read_text(encoding="utf-8")
    return ('<label>Your scenario<span class="desk-editor">'
            f'<textarea rows="{text.count(chr(10)) + 8}" spellcheck="false" '
            f'autocapitalize="off" autocomplete="off" autocorrect="off">\n{escape(text)}</textarea>'
            "</span></label>")


def drawings_of(exercise: Exercise) -> dict[str, str]:
    """The statement's text drawings by their labels, such as "(A)". The form repeats each one at
    its first question, which may be a screen below the statement."""
    blocks = re.findall(r"(?s)```text\n(\(A\) .*?)\n```", exercise.goal())
    return {drawing[:3]: dedent("   " + drawing[3:])
            for block in blocks for drawing in block.split("\n\n")}


def choice_text(choice: dict[str, str]) -> str:
    """With its letter, if it has one, because the feedback and the solution quote that."""
    answer, text = choice["answer"], choice["text"]
    return text if answer == text else f"{answer}: {text}"


def question(asked, drawing=""):
    text, choices = escape(asked["text"]), asked["choices"]
    notes = "".join(f'<p class="desk-note">{escape(note)}</p>' for note in asked["notes"])
    offered = "".join(f'<label><input type="radio" name="{text}" value="{escape(one["answer"])}"> '
                      f'{escape(choice_text(one))}</label>' for one in choices)
    shown = f'<pre tabindex="0">{escape(drawing)}</pre>' if drawing else ""
    written = f'<input type="text" aria-label="{text}" autocapitalize="off" autocomplete="off">'
    return (f'{notes}<fieldset class="desk-question" data-question="{text}"><legend>{text}</legend>'
            f'{shown}{offered or written}<p class="desk-answer"></p></fieldset>')


def on_source(app, docname, source):
    """The heading of an exercise has the number by which the chapters and the tutor call it."""
    if docname.startswith("exercises/") and docname.endswith("/exercise"):
        source[0] = source[0].replace("# ", f"# {load(ROOT / Path(docname).parent).label} ", 1)
    if docname == "docs/exercises":  # a glob would put the pages in the order of their numbers
        pages = (f"/exercises/{one.name}/exercise" for *_, found in groups() for one in found)
        source[0] = source[0].replace("/exercises/*/*/exercise", "\n".join(pages))


def on_doctree(app: Any, doctree: nodes.document) -> None:
    """A heading's anchor leaves out a leading number, and so must leave out a label too."""
    if app.env.docname.startswith("exercises/") and app.env.docname.endswith("/exercise"):
        anchors = doctree.next_node(nodes.section)["ids"]
        anchor = nodes.make_id(load(ROOT / Path(app.env.docname).parent).title)
        if anchor not in anchors:
            anchors.insert(0, anchor)


def on_page(app, pagename, templatename, context, doctree):
    """A page that names exercises says which are done."""
    if doctree and can_keep(app) and any(
            {"exercise-card", "exercise-help"} & set(box["classes"])
            for box in doctree.findall(nodes.container)):
        app.add_css_file("exercises/page.css")
        app.add_js_file(None, body=json.dumps(migration.for_the_browser()),
                        type="application/json", id="renamed-names")
        app.add_js_file("exercises/page.js", loading_method="defer")


def can_keep(app):
    return app.builder.name == "html" and figures.can_play()


def on_finished(app, problem):
    if not problem and can_keep(app):
        figures.bundle(Path(app.outdir) / "_static/exercises", ROOT / "code/web/exercise",
                       ("page.js", "page.css"))


def parts_json() -> str:
    """The exercises of each part, for the count in code/web/exercise/marks.js."""
    exercises = all_exercises()
    return json.dumps([{"title": part.title,
                        "mainPath": [one.name for one in part.main_path(exercises)],
                        "optional": [one.name for one in part.optional(exercises)]}
                       for part in PARTS])


class List(SphinxDirective):
    """The main path by chapter, and then the other exercises."""

    optional_arguments = 1

    def run(self):
        selection = "".join(self.arguments)
        try:
            lists = [self.section(*group) for group in groups(selection)]
        except BadExercise as problem:
            raise self.error(f"exercises: {problem}")
        if selection.isdigit():
            return lists[0][1:]  # the page has the heading
        return [raw(f'<div class="exercise-keeping" data-parts="{escape(parts_json())}"></div>'),
                *lists]

    def section(self, anchor, title, exercises):
        """A heading that appears in the page's table of contents, and the chapter's cards."""
        section = nodes.section(ids=[anchor])
        section += nodes.title(text=title)
        for exercise in exercises:
            self.env.note_dependency(str(ROOT / "chapters" / exercise.chapter / "chapter.md"))
            self.env.note_dependency(str(exercise.folder / "exercise.toml"))
            section += card(self.env, exercise)
        return section


def levels_of(chapters):
    """The levels that these chapters teach, or those of Part I if there is none."""
    return [level for level in own_raft.all_levels()
            if (str(level.chapter) in chapters if chapters else not level.later)]


def demand(level):
    chapter = next((ROOT / "chapters").glob(f"{level.chapter:02}-*")).name
    titles = level.scenario_titles().values()
    named = "; ".join(titles) or "generated at random, starting from seed 1"
    return (f"{level.demands}\n\n*{level.points} points; see "
            f"[chapter {level.chapter}](/chapters/{chapter}/chapter.md). Scenarios:* {named}.")


class OwnRaftLevels(SphinxDirective):
    """What each level demands, its chapter, its points, and its hints."""

    optional_arguments = 1

    def run(self):
        return [node for level in levels_of(self.arguments) for node in self.shown(level)]

    def shown(self, level):
        for file in level.folder.iterdir():
            self.env.note_dependency(str(file))
        box = nodes.container(classes=["exercise-help"])
        box += self.parsed(demand(level))
        for number, hint in enumerate(level.hints(), 1):
            box += folded(f"Hint {number}", self.parsed(hint))
        heading = nodes.rubric("", f"Level {level.number}: {level.title}",
                               ids=[f"level-{level.number}"])
        return [heading, box]

    def parsed(self, markdown):
        place = nodes.container()
        self.state.nested_parse(StringList(markdown.splitlines(), source="level"), 0, place)
        return place.children


def folded(title, inside, kind=""):
    opening = f'<details class="{kind}">' if kind else "<details>"
    return [raw(f"{opening}<summary>{title}</summary>"), *inside, raw("</details>")]


def raw(text):
    return nodes.raw("", text, format="html")


def setup(app):
    app.add_directive("exercise", Card)
    app.add_directive("exercise-help", Help)
    app.add_directive("exercises", List)
    app.add_directive("own-raft-levels", OwnRaftLevels)
    app.connect("source-read", on_source)
    app.connect("doctree-read", on_doctree)
    app.connect("html-page-context", on_page)
    app.connect("build-finished", on_finished)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
