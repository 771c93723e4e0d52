"""Finds paths of the build machine in files that are about to be published."""

import base64
import contextlib
import io
import os
import re
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import quote

# Scripts carry the WebAssembly module and the recorded runs as compressed base64 strings.
PACKED = re.compile(rb'[">]([A-Za-z0-9+/]{200,}={0,2})["<]')
GZIP, RAW_DEFLATE = 31, -15  # zlib's wbits
FILE_LINK = rb'(?:/URI ?\(|href="|src=")file:[^")]*'  # in a PDF or in HTML


def layers(data: bytes) -> Iterator[bytes]:
    """The data itself, and everything that is compressed inside it."""
    yield data
    if data.startswith(b"PK\3\4"):
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            yield from map(archive.read, archive.namelist())
    for text in PACKED.findall(data):
        for wbits in (GZIP, RAW_DEFLATE):
            with contextlib.suppress(ValueError, zlib.error):  # most such strings are fonts
                yield zlib.decompress(base64.b64decode(text), wbits)


def path_pattern(checkout: Path) -> re.Pattern[bytes]:
    """A checkout can have a short path such as /raft, which also occurs in URLs and in the manual.
    So a match must be a whole path, and must continue with an entry of the checkout."""
    roots = {os.fsencode(root) for root in (checkout.absolute(), checkout.resolve())}
    roots |= {quote(root).encode() for root in roots}
    starts = b"|".join(rb"%b(?<![\w.~-]%b)" % ((re.escape(root),) * 2) for root in roots)
    entries = b"|".join(re.escape(os.fsencode(entry.name)) for entry in checkout.iterdir())
    return re.compile(rb"(?:%b)/(?:%b)(?![\w.-])[\w./-]*" % (starts, entries))


def leaks(site: Path, checkout: Path) -> Iterator[str]:
    """One message for each file in `site` that has a file: link or a path inside `checkout`."""
    patterns = (path_pattern(checkout), re.compile(FILE_LINK))
    for file in sorted(path for path in site.rglob("*") if path.is_file()):
        matches = (pattern.search(layer) for layer in layers(file.read_bytes())
                   for pattern in patterns)
        if match := next(filter(None, matches), None):
            yield f"{file.relative_to(site)} contains {match[0].decode(errors='replace')}"
