"""Reads a student's file in whichever encoding their editor saved it."""

import codecs
import re

# UTF-32LE's mark starts with UTF-16LE's, so it comes first.
WIDE_ENCODINGS = ("utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be")
# These languages reject a byte that is not UTF-8, even in a comment.
STRICT_SUFFIXES = (".py", ".go", ".rs")
CODING_LINE = re.compile(rb"(?:.*\n)?[ \t]*#.*coding[:=][ \t]*(\w+)")  # Python's PEP 263


def read_as_windows_1252(error: UnicodeError) -> tuple[str, int]:
    assert isinstance(error, UnicodeDecodeError)
    return error.object[error.start:error.end].decode("cp1252", errors="replace"), error.end


codecs.register_error("windows-1252", read_as_windows_1252)


def wide_encoding(content: bytes) -> str:
    """The form of UTF-16 or UTF-32, or "". Without a byte order mark, most must be ASCII."""
    if b"\0" not in content:
        return ""
    for encoding in WIDE_ENCODINGS:
        text = content[:4000].decode(encoding, errors="replace")
        if text.startswith("\ufeff") or 2 * len(re.findall(r"[ -~\r\n]", text)) > len(text):
            return encoding
    return ""


def decode(content: bytes) -> str:
    """The text, with LF line endings. Another legacy code page comes out with the wrong accents,
    which does no harm in a comment."""
    encoding = wide_encoding(content) or "utf-8"
    text = content.decode(encoding, errors="windows-1252")
    return re.sub(r"\r\n?", "\n", text.lstrip("\ufeff"))


def compilable(content: bytes, suffix: str) -> bytes:
    """A source file in UTF-8, unless its compiler or interpreter can read it as it is."""
    if wide_encoding(content):
        return decode(content).encode()
    if suffix == ".sh":
        return content.removeprefix(codecs.BOM_UTF8).replace(b"\r\n", b"\n")
    declared = CODING_LINE.match(content)
    if suffix not in STRICT_SUFFIXES or (declared and not declared[1].lower().startswith(b"utf")):
        return content
    return content.decode(errors="windows-1252").encode()
