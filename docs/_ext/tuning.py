"""Removes work from Sphinx that has no effect on its output."""

import gc
from typing import Any

import sphinx
from sphinx.application import Sphinx
from sphinx.domains.cpp import ASTDeclaration, ASTIdentifier

# Python's default of 700 makes the collector scan the long-lived document trees again and again.
ALLOCATIONS_PER_COLLECTION = 1_000_000


def speed_up_cpp_lookups() -> None:
    """For each cross-reference, Sphinx 5 recomputes the id of every declaration in the namespace
    and compares their names by reflection. Sphinx 8 does neither."""
    compute_id = ASTDeclaration.get_newest_id

    def cached_id(declaration: Any) -> Any:
        try:
            return declaration.raft_newest_id
        except AttributeError:
            declaration.raft_newest_id = compute_id(declaration)
            return declaration.raft_newest_id

    def same_name(one: Any, other: Any) -> bool:
        return type(other) is ASTIdentifier and one.identifier == other.identifier

    setattr(ASTDeclaration, "get_newest_id", cached_id)
    setattr(ASTIdentifier, "__eq__", same_name)


def setup(_app: Sphinx) -> dict[str, Any]:
    gc.set_threshold(ALLOCATIONS_PER_COLLECTION)
    if sphinx.version_info < (8,):
        speed_up_cpp_lookups()
    return {"parallel_read_safe": True, "parallel_write_safe": True}
