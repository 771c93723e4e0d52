"""Draws the frames of a guided run, one for each step. docs/figures.md is the manual."""

from collections.abc import Sequence
from dataclasses import dataclass

from pictures import frame_clients, legibility, panels, recording, script
from pictures.canvas import Canvas
from pictures.form import Recorder
from pictures.frame import Frame, Layout
from pictures.log_panel import Grid
from pictures.recording import CodeLine
from pictures.script import Arguments, ScriptError
from pictures.symbols import Legend


@dataclass
class Step:
    svg: str
    event: int | None  # where the player opens; None if the frame is from another run
    code: CodeLine | None = None
    meaning: str = ""  # of the code's outcome
    rule: str = ""  # the rule that is switched on from this step
    repeats: int = 0  # with a rule: the number of the step that shows this moment without it

    @property
    def outcome(self) -> str:
        assert self.code
        if self.code.is_disabled:
            return f"Switched off: {self.meaning}."
        result = self.code.outcome.replace(", ", ", then ").capitalize() or "Runs"
        return f"{result} on {self.code.server}: {self.meaning}."


def read_frames(parsed: Sequence[script.Panel], recorder: Recorder) -> list[Frame]:
    frames: list[Frame] = []
    for panel in parsed:
        if panel.heading.keyword != "logs":
            raise ScriptError("frames must be 'logs' panels", panel.heading.line)
        canvas = Canvas()
        frame = Frame(panel, recorder, canvas, Legend(canvas))
        frame.follow(frames[-1] if frames else None)
        frames.append(frame)
    return frames


def pictures_of(frames: Sequence[Frame]) -> list[str]:
    """All have the same size, with each part in the same place."""
    layout, grid = Layout.of(frames), Grid.of(frames, padding=17)
    for frame in frames:
        frame.place(layout, grid)
    width = round(max(frame.width_needed() for frame in frames))
    for frame in frames:
        frame.canvas.width = width
    y = max(frame.draw(0) for frame in frames)
    slots = max(len(frame.requests) for frame in frames)
    for frame in frames:
        frame.draw_clients_and_messages(y + 6, slots)
    y += frame_clients.HEIGHT + 6 if slots else 0
    height = max(frame.legend.draw(y) for frame in frames)
    return [frame.canvas.svg(height + 2, panels.description([frame], [])) for frame in frames]


def read_step(frame: Frame, step: Step, number: int) -> Step:
    def read_code(line: Arguments) -> None:
        server, fragment = line.servers(frame.servers)[0], line.text(required=True)
        step.meaning = line.text(required=True)
        if frame.run.recording:
            step.code = recording.line_in(frame.run, server, fragment, frame.step)

    def read_switch(line: Arguments) -> None:
        step.rule = line.text(required=True)
        step.repeats = int(line.required(r"\d+", "the number of a step"))
        if not 0 < step.repeats < number:
            raise ScriptError(f"name an earlier step than this one, which is step {number}")

    frame.panel.each("code", read_code)
    frame.panel.each("switch", read_switch)
    if problems := legibility.problems(step.svg):
        raise ScriptError("; ".join(problems), frame.panel.heading.line)
    return step


def steps(lines: Sequence[str], recorder: Recorder) -> list[Step]:
    """The steps that a figure's lines describe after `frames:`, if any. Raises ScriptError."""
    _, frame_lines = script.split_frames(lines)
    if not frame_lines:
        return []
    parsed = script.parse(frame_lines)
    if parsed[0].heading.keyword == "timeline" and len(parsed) > 1:
        del parsed[0]  # accepted, but not drawn: it would show the future
    frames, own = read_frames(parsed, recorder), recorder("", "", [])
    found = [read_step(frame, Step(svg, frame.period.end.seq if frame.run is own else None), number)
             for number, (frame, svg) in enumerate(zip(frames, pictures_of(frames)), 1)]
    script.require_all_used(parsed)
    return found
