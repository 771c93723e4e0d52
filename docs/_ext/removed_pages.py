"""Deletes the HTML of a page whose source is gone. Sphinx keeps it, and its outdated links would
fail the link check after an update."""

from collections.abc import Set
from pathlib import Path
from typing import Any


def delete_removed(app: Any, env: Any, added: Set[str], changed: Set[str],
                   removed: Set[str]) -> list[str]:
    if app.builder.name == "html":
        for page in removed:
            (Path(app.outdir) / f"{page}.html").unlink(missing_ok=True)
    return []


def setup(app: Any) -> dict[str, bool]:
    app.connect("env-get-outdated", delete_removed)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
