"""Joins the playground's challenges (challenges.json) with the exercises that they come from."""

import json
import re
import sys
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
EXERCISES = HERE.parents[2] / "exercises"
sys.path.insert(0, str(EXERCISES / "tutor"))

from exercise import load  # noqa: E402


def challenges() -> list[dict[str, Any]]:
    listed = json.loads((HERE / "challenges.json").read_text(encoding="utf-8"))
    return [entry | from_exercise(entry["folder"]) for entry in listed]


def from_exercise(folder: str) -> dict[str, Any]:
    exercise = load(EXERCISES / folder)
    if exercise.kind != "scenario" or not exercise.step:
        sys.exit(f"challenges.json: {folder} is not a scenario exercise on the main path; "
                 "choose one that is")
    anchor = re.sub(r"[^a-z0-9]+", "-", exercise.section.lower()).strip("-")
    node = f"{exercise.node} without {exercise.without}" if exercise.without else exercise.node
    return {"label": exercise.label, "title": exercise.title, "section": exercise.section,
            "sectionPage": f"chapters/{exercise.chapter}/chapter.html#{anchor}",
            "text": f"servers {exercise.servers}\nnode {node}\n",
            "exercise": exercise.for_the_judge(exercise.file)}
