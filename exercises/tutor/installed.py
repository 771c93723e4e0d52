"""What an installed tutor leaves out: the exercises in C++ are compiled in a checkout's build."""

from collections.abc import Sequence

from exercise import Exercise
from locations import localized

REMEDY = ("a C++ compiler and the book's source repository. Clone the repository, and follow its "
          "README to start the tutor there")


def available(exercises: Sequence[Exercise]) -> list[Exercise]:
    return [exercise for exercise in exercises if not exercise.in_cpp]


def needs_compiler(name: str) -> str:
    """The error for the exercise with this number, or for own-raft."""
    return f"{name} is written in C++, so it needs {REMEDY}"


def note_on_omitted(exercises: Sequence[Exercise]) -> str:
    omitted = len(exercises) - len(available(exercises))
    return (f"Not listed: {omitted} exercises in C++, and the project own-raft. They need "
            f"{REMEDY}.")


def usage(text: str) -> str:
    """The tutor's help without its examples for own-raft."""
    lines = [line for line in text.splitlines()
             if not (line.startswith("  ./learn") and "own-raft" in line)]
    text = "\n".join(lines).replace("; for C++, --sanitize adds the sanitizers", "")
    text = text.replace(", including own-raft", "").replace("start 2.2", "start 2.3")
    return localized(text) + (
        "\nSet RAFT_EXERCISES_DIR to keep them elsewhere. The exercises in C++, including\n"
        "own-raft, need a compiler and the book's source repository.")
