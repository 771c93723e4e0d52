"""Writes one of the two volumes of the PDF and the EPUB: `-D volume=book` or `companion`.

Sphinx reads the pages of both, so one set of doctrees serves both, and each can refer to the other.
"""

from typing import Any

from sphinx.application import Sphinx

CONTENTS = {"book": "docs/epub", "companion": "docs/companion"}


def pages_under(env: Any, page: str) -> set[str]:
    return {page}.union(*(pages_under(env, child) for child in env.toctree_includes.get(page, [])))


def on_updated(app: Sphinx, env: Any) -> None:
    if app.config.volume:
        env.metadata[CONTENTS["companion"]]["orphan"] = "true"


def on_builder(app: Any) -> None:
    write, config = app.builder.write, app.config

    def write_volume(*_pages: object) -> None:
        # Sphinx has saved its environment by now. An earlier change would make it read every page.
        config.root_doc = CONTENTS[config.volume]
        config.html_title = config.epub_title = app.env.titles[config.root_doc].astext()
        config.epub_identifier = config.epub_uid = f"raft-{config.volume}"
        app.builder.search = False  # Sphinx would warn that the index lacks the other volume
        write(sorted(pages_under(app.env, config.root_doc)), [], "specific")

    if config.volume:
        app.builder.write = write_volume


def setup(app: Sphinx) -> dict[str, bool]:
    app.add_config_value("volume", "", "")
    app.connect("env-updated", on_updated)
    app.connect("builder-inited", on_builder)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
