"""Removes work from Sphinx that has no effect on its output."""

import gc
from collections.abc import Callable
from typing import Any

import sphinx
from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx
from sphinx.domains import cpp

# Python's default of 700 makes the collector scan the long-lived document trees again and again.
ALLOCATIONS_PER_COLLECTION = 5_000_000


def memoized(method: Callable[..., Any], key_of: Callable[..., object]) -> Callable[..., Any]:
    """Caches the results of a method of `cpp.Symbol`, whose arguments are not hashable."""
    results: dict[object, Any] = {}

    def cached(symbol: cpp.Symbol, *args: Any, **kwargs: Any) -> Any:
        key = symbol, key_of(*args, **kwargs)
        if key not in results:
            results[key] = method(symbol, *args, **kwargs)
        return results[key]

    return cached


def as_text(*args: Any, **kwargs: Any) -> str:
    return "\0".join(map(str, [*args, *kwargs, *kwargs.values()]))


def cache_cpp_lookups(_app: Sphinx, _env: object) -> None:
    """For each cross-reference, Sphinx scans all of namespace raft three times. The symbols no
    longer change once all pages have been read, so the results can be reused."""
    symbol: Any = cpp.Symbol
    find_all = symbol._find_named_symbols
    find_all_once = memoized(lambda *args, **kwargs: list(find_all(*args, **kwargs)), as_text)
    symbol._find_named_symbols = lambda *args, **kwargs: iter(find_all_once(*args, **kwargs))
    symbol.find_identifier = memoized(symbol.find_identifier, as_text)

    # A key is a path from the root. Looking up one step at a time lets keys share their prefixes.
    step = memoized(symbol.direct_lookup, lambda key: as_text(*key.data[0]))

    def direct_lookup(scope: Any, key: Any) -> Any:
        for part in key.data:
            scope = scope and step(scope, cpp.LookupKey([part]))
        return scope

    symbol.direct_lookup = direct_lookup


def speed_up_cpp_comparisons() -> None:
    """Caches the ids of declarations and compares names directly, as Sphinx 8 does."""
    compute_id = cpp.ASTDeclaration.get_newest_id

    def cached_id(declaration: Any) -> Any:
        try:
            return declaration.raft_newest_id
        except AttributeError:
            declaration.raft_newest_id = compute_id(declaration)
            return declaration.raft_newest_id

    def same_name(one: Any, other: Any) -> bool:
        return type(one) is type(other) and one.identifier == other.identifier

    setattr(cpp.ASTDeclaration, "get_newest_id", cached_id)
    setattr(cpp.ASTIdentifier, "__eq__", same_name)


def titles_only(toc: nodes.Element) -> nodes.Element:
    """A page's table of contents without its sections and declarations."""
    toc = toc.deepcopy()
    for item in toc.children:
        if len(item) > 1:
            item[1][:] = list(item.findall(addnodes.toctree))
    return toc


def speed_up_sidebar(app: Sphinx, env: Any) -> None:
    """For each page's sidebar, Sphinx copies every page's contents and then keeps the titles."""
    builder: Any = app.builder
    if builder.name != "html":
        return
    sidebar, whole = builder._get_local_toctree, env.tocs
    titles = {page: titles_only(toc) for page, toc in whole.items()}

    def sidebar_from_titles(*args: Any, **kwargs: Any) -> Any:
        env.tocs = titles if kwargs.get("titles_only") else whole
        try:
            return sidebar(*args, **kwargs)
        finally:
            env.tocs = whole

    builder._get_local_toctree = sidebar_from_titles


def setup(app: Sphinx) -> dict[str, Any]:
    gc.set_threshold(ALLOCATIONS_PER_COLLECTION)
    if sphinx.version_info[0] == 5:  # These replace internals, so they are tied to one version.
        speed_up_cpp_comparisons()
        app.connect("env-updated", cache_cpp_lookups)
        app.connect("env-updated", speed_up_sidebar)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
