"""Gives compilers the reader's sources in UTF-8, without ever changing the files in my/."""

import contextlib
import importlib.util
import re
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path

from program import NOT_TEXT, CannotTell, decode, known, text_of

# In Shift-JIS and Big5, a character's second byte can be a backslash. At the end of a C++ comment,
# it would silently turn the next line into a comment, too.
FALSE_CONTINUATION = re.compile(r"(?m)(?<=[^\0-\x7f])\\(?=[ \t]*$)")


def is_utf8(content: bytes) -> bool:
    return content.decode(errors="replace").encode() == content


def compilable(content: bytes, suffix: str) -> bytes:
    """The source in UTF-8, with LF line endings and no byte order mark."""
    if suffix == ".py":
        with contextlib.suppress(SyntaxError, ValueError, LookupError):
            importlib.util.decode_source(content)  # it may declare its encoding
            return content
    text = decode(content)
    return (text if is_utf8(content) else FALSE_CONTINUATION.sub("", text)).encode()


def check_text(files: Iterable[Path]) -> None:
    """Raises CannotTell for a file that is not text."""
    for file in sorted(files):
        with contextlib.suppress(FileNotFoundError):  # an editor that saves by renaming
            text_of(file)


def check_cpp(folder: Path) -> None:
    """Raises CannotTell for a file that the compiler, which reads it in place, would misread."""
    for file in sorted(folder.rglob("[!.]*")):
        if file.suffix in (".h", ".hpp", ".cpp") and file.is_file():
            if FALSE_CONTINUATION.search(text_of(file)) and not is_utf8(file.read_bytes()):
                raise CannotTell(f"{known(file)} {NOT_TEXT}.")


@contextlib.contextmanager
def in_utf8(folder: Path, suffix: str) -> Iterator[Path]:
    """Yields the folder if its sources are UTF-8. Otherwise, yields a temporary one with UTF-8
    copies of them, and links to everything else."""
    sources = {file: file.read_bytes() for file in folder.glob(f"*{suffix}") if file.is_file()}
    if all(map(is_utf8, sources.values())):
        yield folder
        return
    if suffix == ".go":
        (folder / "build").mkdir(exist_ok=True)  # so that the executable outlives the copy
    with tempfile.TemporaryDirectory() as name:
        for file in folder.iterdir():
            if file in sources:
                Path(name, file.name).write_bytes(compilable(sources[file], suffix))
                Path(name, file.name).chmod(file.stat().st_mode)
            else:
                Path(name, file.name).symlink_to(file)
        yield Path(name)
