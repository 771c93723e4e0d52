"""The clients of a frame: a card for each, with their latest request and its response."""

from collections.abc import Sequence

from pictures.canvas import Canvas
from pictures.geometry import Box, Point
from pictures.log_panel import WAITING, Request
from pictures.text_width import width_of

HEIGHT, GAP, INDENT = 58, 6, 32


def asked(request: Request) -> str:
    """A booking repeats its client's name, which the card already has."""
    return f"{request.client}: {request.command.removesuffix(f' {request.client}')}"


def told(request: Request) -> str:
    if request.response == WAITING:
        return f"waiting for {request.server}"
    return f"{request.server}: {request.response.text}"


def width_needed(requests: Sequence[Request]) -> float:
    widths = [max(width_of(asked(each)), width_of(told(each), bold=True)) for each in requests]
    return len(widths) * (max(widths, default=0) + INDENT + 2 * GAP)


def draw(canvas: Canvas, requests: Sequence[Request], earlier: Sequence[Request], top: float,
         slots: int, last_phase: int) -> dict[str, Point]:
    """A card that differs from the `earlier` ones stands out. Returns their top left corners."""
    width = canvas.width / max(slots, 2)
    for slot, request in enumerate(requests):
        x, color = slot * width + GAP / 2, request.response.color
        is_new = request not in earlier
        phase = 0 if request.response == WAITING else last_phase
        with canvas.group(part=request.client, phase=phase):
            canvas.rect(Box(x, top, x + width - GAP, top + HEIGHT), "panel",
                        color if is_new else "", 3, corner=8)
            canvas.circle(x + 17, top + 21, 6, "soft")
            canvas.rect(Box(x + 8, top + 29, x + 26, top + 43), "soft", corner=6)
            canvas.text(x + INDENT, top + 17, asked(request))
            canvas.text(x + INDENT, top + 41, told(request), color, bold=True)
    return {request.client: (slot * width, top) for slot, request in enumerate(requests)}
