#!/usr/bin/python3
"""Validates the address at which the site is published, and prints it in normal form.

    address.py URL

Exit status: 0 if the address is valid or empty, 2 otherwise.
"""

import re
import sys
from urllib.parse import quote, urlsplit

HOST = re.compile(r"[a-z0-9_-]+(\.[a-z0-9_-]+)*\.?|\[[0-9a-f:.]+\]")


def normalized(address: str) -> str:
    """The address in ASCII, ending in a slash; an empty one stays empty. Raises ValueError."""
    if not address:
        return ""
    try:
        return parse(address)
    except ValueError as error:
        raise ValueError(f"The address {address!r} is invalid: {error}.\n"
                         "Give the URL of the site's folder, as in https://HOST/PATH/") from None


def parse(address: str) -> str:
    if not address.isprintable() or re.search(r"""[ "<>\\]""", address):
        raise ValueError("it contains a space or another character that a URL cannot contain")
    if not re.match(r"https?://", address, re.IGNORECASE):
        raise ValueError("it must start with https:// or http://")
    if re.search(r"[?#]", address):
        raise ValueError("it must not have a query (?) or a fragment (#)")
    parts = urlsplit(address)
    if "@" in parts.netloc:
        raise ValueError("it must not contain a user name or a password")
    if re.search(r"\.html?$", parts.path, re.IGNORECASE):
        raise ValueError("it names a page instead of a folder")
    if {".", ".."} & set(parts.path.split("/")):
        raise ValueError("its path must not contain . or .. as a segment")
    try:
        port = "" if parts.port is None else f":{parts.port}"
    except ValueError:
        raise ValueError("its port must be a number up to 65535") from None
    path = quote(parts.path.rstrip("/"), safe="/%:@!$&()*+,;=")
    return f"{parts.scheme}://{ascii_host(parts.hostname or '')}{port}{path}/"


def ascii_host(name: str) -> str:
    try:
        host = f"[{name}]" if ":" in name else name.encode("idna").decode()
    except UnicodeError:
        host = ""
    if not HOST.fullmatch(host):
        raise ValueError("its host name is missing or malformed")
    return host


if __name__ == "__main__":
    try:
        if len(sys.argv) != 2:
            raise ValueError("Usage: address.py URL")
        print(normalized(sys.argv[1]))
    except ValueError as problem:
        print(problem, file=sys.stderr)
        sys.exit(2)
