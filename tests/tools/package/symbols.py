"""Finds the symbols through which the archives could disturb a program that links them."""

import re
import subprocess
from pathlib import Path

# The other libraries name fmt and nlohmann_json as public dependencies.
SELF_CONTAINED = ("core", "server", "store", "replica", "net", "testing")
HEADER_ONLY_LIBRARIES = re.compile(r"boost|asio|\bfmt::|nlohmann")
PROCESS_WIDE_SETTERS = re.compile(
    r"_*(signal|sysv_signal|sigaction|sigprocmask|setrlimit(64)?|umask|f?chdir|setlocale|setenv"
    r"|putenv|srand|OPENSSL_init_\w+|OPENSSL_cleanup|OSSL_PROVIDER_\w+|CRYPTO_set_\w+)"
    r"|std::(\w+::)?(locale::global|set_terminate|set_new_handler)\(.*")


def global_symbols(folder: Path) -> list[str]:
    """Returns the demangled names that the archives below `folder` define or use."""
    archives = [path for name in SELF_CONTAINED for path in folder.rglob(f"libraft-{name}.a")]
    assert any(path.name == "libraft-net.a" for path in archives), f"no libraft-net.a in {folder}"
    table = subprocess.run(["nm", "-g", "-C", *archives], stdout=subprocess.PIPE, encoding="utf-8",
                           check=True).stdout
    return re.findall(r"(?m)^[0-9a-f ]+ \w (.+)$", table)


def conflicts(folder: Path) -> list[str]:
    """Returns the third-party symbols that a program could define too, and the functions that
    would change the state of its whole process."""
    return sorted({name for name in global_symbols(folder)
                   if PROCESS_WIDE_SETTERS.fullmatch(name)
                   or (HEADER_ONLY_LIBRARIES.search(name) and "raft" not in name)})
