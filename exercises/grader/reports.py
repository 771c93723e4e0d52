"""Writes the grades as CSV, JSON or JUnit XML."""

import csv
import io
import itertools
import json
import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from xml.etree import ElementTree

from escaping import multiline, one_line, spreadsheet_text, valid_unicode
from level_notes import level_notes, missed_conventions, safety_violations
from results import ORDINARY, WITHOUT_GRADE, Grade, Reason, Result, Status

JSON_HEADING = "raft-grades"
MAX_DETAILS_LENGTH = 300
MAX_LISTED_AS_MISSING = 12


def with_parts(result: Result) -> str:
    name, parts = result.item.name.removeprefix("exercise "), result.parts
    if not parts or result.reason == Reason.UNCHANGED:
        return name
    return f"{name} ({parts.passed} of {parts.total} {parts.unit} passed)"


def losses(grade: Grade) -> str:
    """For example "Wrong: 1a (4 of 5 answers passed). Missing: 1b, 1c.". It leaves out what the
    `problems` column has, unless that is partly right or an unchanged starter."""
    sentences = []
    for reason in Reason:
        results = [one for one in grade.results.values() if one.reason == reason
                   and (one.status in ORDINARY or one.parts or reason == Reason.UNCHANGED)]
        exercises = [with_parts(one) for one in results if not one.item.is_level]
        if reason == Reason.MISSING and len(exercises) > MAX_LISTED_AS_MISSING:
            exercises = [f"the other {len(exercises)} exercises without points"]
        levels = [one.item.name.split()[1] for one in results if one.item.is_level]
        if levels:
            levels[0] = f"level{'s' if levels[1:] else ''} {levels[0]}"
        if results:
            sentences.append(f"{reason.capitalize()}: {', '.join(exercises + levels)}.")
    return " ".join(sentences)


def copy_note(grade: Grade) -> str:
    return f"Same as the book's code: {', '.join(grade.copies)}." if grade.copies else ""


def details(grade: Grade) -> str:
    """The first problem's message and the notes, as one short line. A zero always has a reason."""
    messages = [result.message for result in grade.problems[:1]] + grade.notes
    unsolved = [result for result in grade.results.values() if not result.passed]
    if grade.points() == 0 and unsolved and not grade.problems:
        first = min(unsolved, key=lambda result: result.status == Status.MISSING)
        messages.append(f"{first.item.name.capitalize()}: {first.message}")
    text = one_line(" ".join(" ".join(messages).split()))
    return text[:MAX_DETAILS_LENGTH] + (" ..." if text[MAX_DETAILS_LENGTH:] else "")


def remarks(grade: Grade) -> list[str]:
    return [*filter(None, [losses(grade), *level_notes(grade), copy_note(grade), details(grade)])]


def scenario_outcome(result: Result) -> str:
    return "unsafe" if result.diagnosis.safety_violation else str(result.status)


def scenario_problems(grade: Grade) -> str:
    """For example "failed: rejoin, lossy; unsafe: figure-8"."""
    groups: dict[str, list[str]] = {}
    for name, result in grade.scenarios.items():
        if not result.passed:
            groups.setdefault(scenario_outcome(result), []).append(name)
    return "; ".join(f"{outcome}: {', '.join(names)}" for outcome, names in groups.items())


def scenario_remark(grade: Grade) -> str:
    if not grade.scenarios:
        return ""
    passed = sum(result.passed for result in grade.scenarios.values())
    count = f"Scenarios: {passed} of {len(grade.scenarios)} passed"
    return "; ".join(filter(None, [count, scenario_problems(grade)])) + "."


def scenario_columns(grade: Grade) -> dict[str, str | float | None]:
    """No scenario's name can give one of the last two headings, which start with a plural."""
    if not grade.scenarios:
        return {}
    marks = {result.item.name: None if result.status in WITHOUT_GRADE else int(result.passed)
             for result in grade.scenarios.values()}
    total = None if None in marks.values() else sum(filter(None, marks.values()))
    return {**marks, "scenarios passed": total, "scenarios not passed": scenario_problems(grade)}


def csv_row(grade: Grade) -> dict[str, str | float | None]:
    row: dict[str, str | float | None] = {
        "student": grade.student, "status": grade.status, "points": grade.points(),
        "max points": grade.max_points}
    kinds = {item.is_level for item in grade.results}
    if False in kinds:
        row["exercise points"] = grade.points(levels=False)
    if True in kinds:
        row["own-raft points"] = grade.points(levels=True)
    for item, result in grade.results.items():
        row[item.name] = result.points
        if item.is_contest:
            row[f"{item.name} score"] = result.contest_score
    row |= {"problems": grade.problem_summary(), "details": " ".join(remarks(grade))}
    return row | scenario_columns(grade)


def as_csv(grades: Sequence[Grade]) -> bytes:
    rows = [csv_row(grade) for grade in grades]
    text = io.StringIO(newline="")
    writer = csv.writer(text, quoting=csv.QUOTE_NONNUMERIC)
    writer.writerow(map(spreadsheet_text, rows[0]))
    writer.writerows([spreadsheet_text(cell) if isinstance(cell, str) else cell
                      for cell in row.values()] for row in rows)
    return text.getvalue().encode("utf-8-sig")  # Excel needs the byte order mark to read UTF-8


def json_result(result: Result) -> dict[str, object]:
    item = result.item
    contest = {"contest_score": result.contest_score} if item.is_contest else {}
    return {"item": item.name, "title": item.title, "status": result.status,
            "points": result.points, "max_points": item.max_points, **contest,
            "reason": result.reason, "parts": asdict(result.parts) if result.parts else None,
            "message": multiline(result.message), "output": multiline(result.output),
            "cpu_seconds": round(result.cpu_seconds, 2)}


def json_scenario(name: str, result: Result) -> dict[str, object]:
    return {"name": name, "status": result.status, "passed": result.passed,
            "unsafe": bool(result.diagnosis.safety_violation),
            "message": multiline(result.message), "output": multiline(result.output)}


def item_names(groups: Mapping[str, Sequence[Result]]) -> dict[str, list[str]]:
    return {name: [result.item.name for result in results] for name, results in groups.items()}


def as_json(grades: Sequence[Grade]) -> bytes:
    students = [{"student": valid_unicode(grade.student), "status": grade.status,
                 "points": grade.points(), "max_points": grade.max_points,
                 "notes": [one_line(note) for note in grade.notes],
                 "same_as_book": grade.copies,
                 "safety_violations": item_names(safety_violations(grade)),
                 "missed_conventions": item_names(missed_conventions(grade)),
                 "results": [json_result(result) for result in grade.results.values()],
                 "scenarios": [json_scenario(*one) for one in grade.scenarios.items()]}
                for grade in grades]
    complete = all(grade.is_complete for grade in grades)
    report = {JSON_HEADING: 1, "complete": complete, "students": students}
    return (json.dumps(report, ensure_ascii=False, indent=1) + "\n").encode()


def junit_outcome(result: Result) -> str | None:
    if result.passed:
        return None
    tags = {Status.GRADER_ERROR: "error", Status.NOT_GRADED: "skipped"}
    return tags.get(result.status, "failure")


def junit_counts(results: Sequence[Result]) -> dict[str, str]:
    outcomes = [junit_outcome(result) for result in results]
    return {"tests": str(len(results)), "failures": str(outcomes.count("failure")),
            "errors": str(outcomes.count("error")), "skipped": str(outcomes.count("skipped")),
            "time": f"{sum(result.cpu_seconds for result in results):.2f}"}


def junit_suite(grade: Grade) -> ElementTree.Element:
    student = one_line(grade.student)
    suite = ElementTree.Element("testsuite", junit_counts([*grade.results.values()]), name=student)
    properties = ElementTree.SubElement(suite, "properties")
    for name, value in (("status", grade.status), ("points", grade.points()),
                        ("max_points", grade.max_points),
                        *((one.item.name, one.status) for one in grade.scenarios.values())):
        if value is not None:
            ElementTree.SubElement(properties, "property", name=name, value=str(value))
    for item, result in grade.results.items():
        case = ElementTree.SubElement(suite, "testcase", classname=student,
                                      name=f"{item.name}: {item.title}",
                                      time=f"{result.cpu_seconds:.2f}")
        if tag := junit_outcome(result):
            outcome = ElementTree.SubElement(case, tag, message=str(result.status))
            outcome.text = multiline(result.message)
        if result.output:
            ElementTree.SubElement(case, "system-out").text = multiline(result.output)
    if notes := [*level_notes(grade), *filter(None, [copy_note(grade)]), *grade.notes]:
        ElementTree.SubElement(suite, "system-err").text = "\n".join(map(one_line, notes))
    return suite


def as_junit(grades: Sequence[Grade]) -> bytes:
    results = [result for grade in grades for result in grade.results.values()]
    suites = ElementTree.Element("testsuites", junit_counts(results))
    suites.extend([junit_suite(grade) for grade in grades])
    ElementTree.indent(suites)
    document: bytes = ElementTree.tostring(suites, encoding="utf-8", xml_declaration=True)
    return document + b"\n"


@dataclass(frozen=True)
class Format:
    extension: str
    encode: Callable[[Sequence[Grade]], bytes]


FORMATS = {"csv": Format(".csv", as_csv), "json": Format(".json", as_json),
           "junit": Format(".xml", as_junit)}


@dataclass(frozen=True)
class Report:
    file: Path
    format: Format

    def unused_partial_file(self) -> Path:
        """marks.partial.csv for marks.csv, or else marks.partial-2.csv and so on."""
        file = self.file.resolve() if self.file.is_symlink() else self.file
        numbers = itertools.chain([""], (f"-{number}" for number in itertools.count(2)))
        files = (file.with_stem(f"{file.stem}.partial{number}") for number in numbers)
        return next(file for file in files if not os.path.lexists(file))

    def write(self, grades: Sequence[Grade], target: Path) -> None:
        """Replaces `target` atomically, with the report's permissions. Raises OSError."""
        file = target.resolve()
        temporary = file.with_name(f".grades-{os.getpid()}.tmp")
        try:
            with temporary.open("wb") as stream:
                if self.file.exists():
                    temporary.chmod(self.file.stat().st_mode)
                stream.write(self.format.encode(grades))
                stream.flush()
                os.fsync(stream.fileno())  # or a power cut could leave an empty report
            temporary.replace(file)
        finally:
            temporary.unlink(missing_ok=True)


class ReportWriter:
    """Saves one report during a run, and at its end. Incomplete results never replace a file that
    this run did not create. Its methods raise OSError."""

    def __init__(self, report: Report) -> None:
        self.report = report
        self.partial_file: Path | None = None

    def save_progress(self, grades: Sequence[Grade]) -> Path:
        self.partial_file = self.partial_file or self.report.unused_partial_file()
        self.report.write(grades, self.partial_file)
        return self.partial_file

    def finish(self, grades: Sequence[Grade]) -> Path:
        """Returns the file that has the results."""
        if self.report.file.exists() and not all(grade.is_complete for grade in grades):
            return self.save_progress(grades)
        self.report.write(grades, self.report.file)
        if self.partial_file:
            self.partial_file.unlink(missing_ok=True)
        return self.report.file


def is_report(file: Path) -> bool:
    """Whether a file next to the submissions is a roster or an earlier run's report."""
    if not file.is_file():
        return False
    if file.suffix.lower() == ".json" and os.access(file, os.R_OK):
        with file.open("rb") as stream:
            return JSON_HEADING.encode() in stream.read(32)
    return file.suffix.lower() in (".csv", ".xml")
