"""Keeps students' names and output as text in terminals, XML and spreadsheets."""

import re

# Control characters, line separators, bidirectional overrides, and what XML 1.0 forbids.
UNPRINTABLE = re.compile(
    r"[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufffe\uffff]")
SURROGATE = re.compile(r"[\ud800-\udfff]")
# The values that begin with a letter and are converted anyway: booleans, and dates such as MARCH1.
CONVERTED = re.compile(r"""
    (true|false) \s* $
  | (jan(uary)? | feb(ruary)? | mar(ch)? | apr(il)? | may | june? | july? | aug(ust)?
     | sep(t|tember)? | oct(ober)? | nov(ember)? | dec(ember)?) \W* \d
  | (mon | tues? | wed(nes)? | thu(rs)? | fri | sat(ur)? | sun) (day)? \W .* \d
""", re.IGNORECASE | re.VERBOSE)
# Where the list separator is a semicolon, Excel starts a new cell there, even inside quotes.
FORMULA_AFTER_SEMICOLON = re.compile(r';(?=[\s"]*[=+\-@])')


def escape(match: re.Match[str]) -> str:
    code = ord(match[0])
    if 0xDC80 <= code <= 0xDCFF:  # Python's stand-in for an invalid byte in a file name
        code -= 0xDC00
    return f"\\x{code:02x}" if code <= 0xFF else f"\\u{code:04x}"


def valid_unicode(text: str) -> str:
    """Replaces only what UTF-8 cannot encode."""
    return SURROGATE.sub(escape, text)


def one_line(text: str) -> str:
    """Replaces each unprintable character, including line breaks, with an escape such as \\x1b."""
    return UNPRINTABLE.sub(escape, text)


def multiline(text: str) -> str:
    """Like one_line, but keeps line breaks and expands tabs."""
    return "\n".join(one_line(line) for line in re.split(r"\r?\n", text.expandtabs(4)))


def spreadsheet_text(text: str) -> str:
    """Prepends an apostrophe to whatever a spreadsheet might read as a formula, number or date."""
    text = FORMULA_AFTER_SEMICOLON.sub(";'", one_line(text))
    is_safe = not text or (text[0].isalpha() and not CONVERTED.match(text))
    return text if is_safe else "'" + text
