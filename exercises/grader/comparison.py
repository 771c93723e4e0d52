"""Compares a student's file with the book's files, ignoring whitespace."""

from pathlib import Path

from decoding import decode
from exercise import Exercise


def has_text(file: Path, text: str) -> bool:
    content = decode(file.read_bytes())
    return "".join(content.split()) == "".join(text.split())


def is_starter(exercise: Exercise, file: Path) -> bool:
    return has_text(file, exercise.starter_text())


def is_books_code(exercise: Exercise, file: Path) -> bool:
    """An honest fix of a bug often equals the book's, but keeps the starter's first line. The
    file in code/plain/ doesn't have that line."""
    if exercise.kind == "debug":
        return has_text(file, exercise.starter.read_text(encoding="utf-8"))
    is_sheet = exercise.kind in ("read", "break")  # right answers are the same for everyone
    return not is_sheet and has_text(file, exercise.solved_text())
