"""What `./learn exercise` can do, one function a command. Each returns the exit code."""

import difflib
import re
import shutil
import sys
import time

import own_raft
from buggy_program import write_buggy_program
from exercise import KINDS, MEDALS, SCENARIO_HELP, Exercise, chapter_name, set_aside
from hints import give_hint, help_with
from locations import localized
from look import compact, fits, page, rule, style, width, working, wrapped
from main_path import main_path, more_exercises, order_after
from parts import PARTS, Part, part_of
from program import CannotTell, known, text_of
from progress import Book
from retired import retired_named
from setting import give_compile_flags, homes_of_types
from verdict import verdict


class Refused(Exception):
    """The message says what was wrong with what was typed, and what would be right."""


def chapters_of(exercises):
    return sorted({exercise.chapter for exercise in exercises})


def find(exercises, book, word):
    """The exercise of this number, name or part of a name; without a word, the current one."""
    if not word:
        found = current(exercises, book)
        if not found:
            raise Refused("you have solved every exercise; './learn exercise check' rechecks them")
        return found
    word = word.lower()
    exact = [e for e in exercises if word in (e.label, e.number, e.name, e.folder.name)]
    near = exact or [e for e in exercises if word.strip("/") in e.name]
    if not exact and (retired := retired_named(word)):
        raise Refused(f"{retired.notice}; './learn exercise list' lists the others")
    if not near:
        raise Refused(f"unknown exercise '{word}'{nearest_exercise(word, exercises)}; "
                      "'./learn exercise list' lists them all")
    if len(near) > 1:
        some = [f"{e.label} ({e.folder.name[3:]})" for e in near[:5]]
        raise Refused(f"'{word}' matches several exercises: " + ", ".join(some)
                      + (f" and {len(near) - 5} more" if len(near) > 5 else "")
                      + "; give the exercise's label or number")
    return near[0]


def did_you_mean(words, of):
    """The nearest word as a question, or ""."""
    near = difflib.get_close_matches(words, of, 1, 0.5)
    return f"; did you mean '{near[0]}'?" if near else ""


def nearest_exercise(word, exercises):
    """By name or, of a number, in its chapter: a question, or ""."""
    names = {e.folder.name[3:]: e for e in exercises}
    near = difflib.get_close_matches(word.split("/")[-1].lower(), names, 1, 0.5)
    if near:
        return f" (did you mean {names[near[0]].label}, {near[0]}?)"
    chapter = re.split(r"\D", word)[0]
    own = [e for e in exercises if e.number.split(".")[0] == chapter]
    valid = [e.number for e in own] if "." in word else [e.label for e in main_path(own)]
    return f" (chapter {chapter} has {valid[0]} to {valid[-1]})" if valid else ""


def current(exercises, book):
    """The one that was worked on last, or if that is solved the one after it that is not; None
    when all are."""
    last = next((e for e in exercises if e.name == book.now), None)
    if last and not book.of(last).solved:
        return last
    return following(exercises, book, last)


# ---- looking

def list_all(exercises, book, _word, note=""):
    now = current(exercises, book)
    for part in PARTS:
        if not (path := part.main_path(exercises)):
            continue
        print(style(progress_line(part, exercises, book), "bold") + "\n")
        for chapter in chapters_of(path):
            list_group(chapter_title(chapter), [e for e in path if e.chapter == chapter], book, now)
    if more := more_exercises(exercises):
        list_group("More exercises", more, book, now)
    print(own_raft.line_in_list(book))
    if note:
        print("\n" + wrapped(note))
    print()
    if not now:
        print("You have solved every exercise.")
        return 0
    if sys.stdout.isatty():  # the start of the list has scrolled off the screen
        print(style(progress_line(part_of(now), exercises, book), "bold") + "\n")
        nearby = [e for e in main_path(exercises) + more
                  if e is now or (e.step and e.chapter == now.chapter)]
        list_group(chapter_title(now.chapter), nearby, book, now)
    print(wrapped(f"▸ {now.label} is next. Run './learn exercise start' to see the task, or "
                  "'./learn exercise watch' to check it every time you save."))
    return 0


def list_group(title: str, group: list[Exercise], book: Book, now: Exercise | None) -> None:
    print(rule(title))
    for exercise in group:
        print(line_of(exercise, book.of(exercise), exercise is now))
    print()


def chapter_title(chapter):
    return f"{int(chapter[:2])} {chapter_name(chapter)}"


def line_of(exercise, progress, is_next):
    """One line, never wider than the page: what is too long in a title is left out."""
    mark = style("✓", "green") if progress.solved else (
        style("▸", "yellow", "bold") if is_next else ("·" if progress.started else " "))
    right = f"{exercise.kind:<9} {'★' * exercise.grade:<3} {exercise.minutes:>3} min"
    room = width() - 9 - len(right) - 1
    medal = exercise.medal(progress.best)
    title = exercise.title + (f" ({medal})" if medal else "")
    title = title if len(title) <= room else title[:room - 1].rstrip() + "…"
    gap = " " * (room + 1 - len(title))
    return (f" {mark} {exercise.label:<5} " + (style(title, "bold") if is_next else title) + gap
            + style(right, "dim"))


def show(exercise, keys=False):
    title = rule(f"{exercise.label}  {exercise.title}")
    task = f"{title}\n{task_text(exercise)}"
    command = localized(f"./learn exercise run {exercise.label}")
    steps = f"Edit   {style(known(exercise.mine), 'bold')}\n" + (
        "The tutor checks the file every time you save it." if keys else
        f"Check  {command}     (or: watch, hint, reset)")
    rows_below = 7 if keys else 4  # the steps, the keys of `watch`, and the cursor
    if fits(task, rows_below):
        print(f"{task}\n\n{steps}")
    elif fits(compact(task), rows_below):
        print(f"{compact(task)}\n\n{steps}")
    else:
        print(f"{task}\n\n{title}\nScroll up for the start of the task.\n{steps}")


def task_text(exercise) -> str:
    chapter = int(exercise.chapter[:2])
    taught = (f'see chapter {chapter}, "{exercise.section}"' if exercise.section else
              f"uses all of chapter {chapter}")
    lines = [style(wrapped(f"{exercise.kind}: {KINDS[exercise.kind]}"), "dim"),
             style(wrapped(f"Difficulty {exercise.difficulty}; about {exercise.minutes} minutes; "
                           f"{taught}"), "dim"),
             "", page(exercise.goal())]
    if exercise.asks_for_scenario:
        lines += ["", wrapped(SCENARIO_HELP)]
    if exercise.in_cpp and (homes := homes_of_types(exercise.starter)):
        lines += ["", "Your file uses these declarations:"]
        lines += [style(f"  {', '.join(names)}: {file}", "dim") for file, names in homes.items()]
    if exercise.kind in ("read", "break"):
        lines += ["", wrapped("The questions are in the file below. Write each answer after the "
                              "`=`.")]
    return "\n".join(lines)


# ---- working

def start(exercises, book, word):
    exercise = find(exercises, book, word)
    copy_starter(exercise)
    if not book.of(exercise).started:
        book.change(exercise)
    book.turn_to(exercise)
    show(exercise)
    return 0


def next_one(exercises, book, word):
    """Goes on, also from one that is not solved."""
    last = next((e for e in exercises if e.name == book.now), None)
    after = following(exercises, book, last)
    return start(exercises, book, word or (after.label if after else ""))


def copy_starter(exercise):
    """Gives the reader a copy, unless there is one."""
    give_compile_flags()
    exercise.mine.parent.mkdir(parents=True, exist_ok=True)
    if (exercise.debugs_plain_program or exercise.extends_library) and not exercise.mine.exists():
        exercise.mine.write_text(exercise.starter_text(), encoding="utf-8")
    write_buggy_program(exercise, exercise.mine.parent)
    for name, file in exercise.starter_files.items():
        if not (exercise.mine.parent / name).exists():
            shutil.copyfile(file, exercise.mine.parent / name)


def run_one(exercises, book, word, sanitize=False):
    exercise = find(exercises, book, word)
    copy_starter(exercise)
    book.turn_to(exercise)
    return 0 if attempt(exercise, book, exercises, sanitize=sanitize) else 1


def attempt(exercise, book, exercises, keys=False, sanitize=False):
    """Tries the reader's file and says what came of it; whether it is solved. With `keys` it says
    which key to press next, and not which command to type."""
    began = time.monotonic()
    with working("checking ..."):
        found = verdict(exercise, sanitize=sanitize)
    took = style(f"{time.monotonic() - began:.1f} s", "dim")
    remember(exercise, found.failed)
    if not found.solved:
        print(style("Not yet.", "red", "bold"), f"{exercise.label} {exercise.title}", took)
        print("\n" + found.says)
        command = "press h" if keys else f"run './learn exercise hint {exercise.label}'"
        print("\n" + style(localized(f"For a hint, {command}."), "dim"))
        return False
    was_done = is_done(exercise, book)
    book.solved(exercise, found.score)
    print(style(f"{found.medal.capitalize()}." if found.medal else "Solved.", "green", "bold"),
          f"{exercise.label} {exercise.title}", took)
    if found.says:
        print("\n" + found.says)
    if found.score and book.of(exercise).best > found.score:
        print(f"\nYour best score: {book.of(exercise).best} ms.")
    if is_done(exercise, book):
        if not was_done:
            print("\n" + page(exercise.text("discussion.md")))
        print("\n" + what_next(exercise, book, exercises, keys))
    return True


def remember(exercise, failed):
    """Which test it is that a hint should be about."""
    if failed:
        exercise.failed.write_text(failed, encoding="utf-8")
    else:
        exercise.failed.unlink(missing_ok=True)


def is_done(exercise, book):
    """Whether nothing is left to win: then it gives nothing away to speak of the solution."""
    progress = book.of(exercise)
    return exercise.medal(progress.best) == MEDALS[-1] if exercise.game else bool(progress.solved)


def what_next(exercise, book, exercises, keys):
    text = progress_line(part_of(exercise), exercises, book) + " "
    if exercise.kind not in ("read", "break"):
        command = "Press d" if keys else f"Run './learn exercise diff {exercise.label}'"
        text += f"{command} to compare your solution with the book's. "
    after = following(exercises, book, exercise)
    if not after:
        return page(text + "You have finished them all.")
    command = "press n" if keys else f"run './learn exercise start {after.label}'"
    return page(text) + "\n" + wrapped(f"Next: {after.label} {after.title} ({command}).")


def count_solved(exercises, book):
    return sum(bool(book.of(e).solved) for e in exercises)


def progress_line(part: Part, exercises: list[Exercise], book: Book) -> str:
    """Optional exercises are counted separately, so that they never put off the end."""
    path = part.main_path(exercises)
    optional = count_solved(part.optional(exercises), book)
    return (f"{part.title}: {count_solved(path, book)} of {len(path)} exercises solved"
            + (f", and {optional} optional." if optional else "."))


def following(exercises, book, exercise):
    """The next unsolved exercise, or None if all are solved."""
    return next((e for e in order_after(exercises, exercise) if not book.of(e).solved), None)


def hint(exercises, book, word):
    exercise = find(exercises, book, word)
    failed = exercise.failed.read_text(encoding="utf-8") if exercise.failed.exists() else ""
    give_hint(book, exercise, f"{exercise.label} {exercise.title}",
              f"Run './learn exercise solution {exercise.label}' to see the solution.")
    # A test's advice often names the fix, which is too much for a first hint.
    if book.of(exercise).hints > 1 and failed in exercise.helps:
        print("\nThe test that failed: ", end="")
        help_with(failed, exercise.helps)
    return 0


def solution(exercises, book, word):
    exercise = find(exercises, book, word)
    progress = book.of(exercise)
    if not is_done(exercise, book) and not progress.solution_seen:
        book.change(exercise, solution_seen=True)
        goal = "won gold in" if exercise.game else "solved"
        print(wrapped(f"You haven't {goal} exercise {exercise.label} yet. Repeat this command to "
                      f"see the solution anyway, or run './learn exercise hint {exercise.label}' "
                      "for a hint."))
        return 1
    print(rule(f"{exercise.label}  {exercise.title}: the book's solution") + "\n")
    print(exercise.solution.read_text(encoding="utf-8").rstrip())
    print("\n" + page(exercise.text("discussion.md")))
    return 0


def diff(exercises, book, word):
    exercise = find(exercises, book, word or last_solved(exercises, book))
    if not is_done(exercise, book) and not book.of(exercise).solution_seen:
        raise Refused(f"finish {exercise.label} first, because the diff would reveal the solution")
    mine = text_of(exercise.mine).splitlines()
    books = exercise.solved_text().splitlines()
    lines = list(difflib.unified_diff(spaced_like(books, mine), books,
                                      f"your solution to {exercise.label}", "the book's solution",
                                      lineterm="", n=2))
    for line in lines:
        colour = {"+": "green", "-": "red", "@": "blue"}.get(line[:1])
        print(style(line, colour) if colour else line)
    if not lines:
        print("Your solution is identical to the book's"
              + ("." if mine == books else ", apart from whitespace."))
    return 0


def spaced_like(model: list[str], lines: list[str]) -> list[str]:
    """Replaces each line that differs from the model's only in whitespace with the model's."""
    ours, theirs = (["".join(line.split()) for line in text] for text in (lines, model))
    spaced = list(lines)
    matcher = difflib.SequenceMatcher(a=ours, b=theirs, autojunk=False)
    for at, source, size in matcher.get_matching_blocks():
        spaced[at:at + size] = model[source:source + size]
    return spaced


def last_solved(exercises, book):
    solved = [e for e in exercises if book.of(e).solved]
    if not solved:
        raise Refused("you haven't solved an exercise yet, so there is nothing to compare")
    last = next((e for e in solved if e.name == book.now), None)
    return (last or max(solved, key=lambda e: book.of(e).solved)).label


def reset(exercises, book, word):
    """Begins an exercise anew. What the reader wrote is kept beside it."""
    if not word:
        raise Refused("'reset' needs an exercise, as in './learn exercise reset 2b'")
    exercise = find(exercises, book, word)
    if exercise.mine.exists():
        print(f"Your previous file was saved as {known(set_aside(exercise.mine))}")
    book.forget(exercise)
    remember(exercise, "")
    copy_starter(exercise)
    print(f"Exercise {exercise.label} was reset. Edit {known(exercise.mine)}")
    return 0


def check(exercises, book, _word):
    """Tries everything that has been started, also the reader's own Raft."""
    begun = [e for e in order_after(exercises, None) if e.mine.exists()]
    has_own_raft = own_raft.is_started()
    if not begun and not has_own_raft:
        raise Refused("you haven't started an exercise yet; run './learn exercise start'")
    bad = 0
    for exercise in begun:
        try:
            found = verdict(exercise)
            solved = found.solved
        except CannotTell as problem:
            solved = False
            print(problem)
        if solved:
            book.solved(exercise, found.score)
        bad += not solved
        print(f" {style('✓', 'green') if solved else style('✗', 'red')} {exercise.label:<5} "
              f"{exercise.title}", flush=True)
    in_all = len(begun)
    if has_own_raft:
        in_all += 1
        bad += not own_raft.check(book)
    print(f"\n{in_all - bad} of {in_all} started exercises solved.")
    return 0 if bad == 0 else 1
