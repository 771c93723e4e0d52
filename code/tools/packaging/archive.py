"""Packs a finished build of raft and the book into one archive. `./learn package` runs it."""

import argparse
import os
import re
import shutil
import string
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Mapping
from pathlib import Path

import notices

HERE = Path(__file__).resolve().parent
QUARANTINE = """
macOS blocks a downloaded program that Apple has not notarized, such as raft.
To allow it, first run:

  xattr -dr com.apple.quarantine .
"""


def cache_value(build: Path, name: str) -> str:
    cache = build / "CMakeCache.txt"
    found = re.search(rf"^{name}:\w+=(.*)$", cache.read_text(encoding="utf-8"), re.MULTILINE)
    if found is None:
        raise ValueError(
            f"{cache} has no {name}. Configure it with code/tools/packaging/zig.cmake.")
    return found[1]


def readme(version: str, system: str) -> str:
    template = string.Template((HERE / "archive_readme.txt").read_text(encoding="utf-8"))
    return template.substitute(version=version, system=system,
                               quarantine=QUARANTINE if system.startswith("macos") else "")


def install(build: Path, prefix: Path) -> None:
    environment = {name: value for name, value in os.environ.items()
                   if name not in ("DESTDIR", "CMAKE_INSTALL_MODE")}
    subprocess.run([cache_value(build, "CMAKE_COMMAND"), "--install", build, "--component",
                    "archive", "--prefix", prefix], env=environment, check=True)


def normalized(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    """The packager's account and umask must not decide who can read the files."""
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    entry.mode = 0o755 if entry.mode & 0o100 else 0o644
    entry.mtime = int(entry.mtime)  # a fraction would need an extended header for each file
    return entry


def pack(build: Path, book: Path, system: str, licenses: Mapping[str, str], output: Path) -> Path:
    """Returns the archive, which replaces any other version for that system in `output`.

    Raises ValueError, OSError or CalledProcessError, and then leaves the old archive in place.
    """
    if not (book / "index.html").is_file():
        raise ValueError(f"{book} has no index.html. Run ./learn book first.")
    version = cache_value(build, "CMAKE_PROJECT_VERSION")
    name = f"raft-book-{version}-{system}"
    archive = output / f"{name}.tar.gz"
    output.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=output, prefix=".incomplete-") as staging:
        top = Path(staging, name).resolve()
        install(build, top)
        (top / "raft").symlink_to("bin/raft")
        (top / "README.txt").write_text(readme(version, system), encoding="utf-8")
        shutil.copytree(book, top / "book", ignore=shutil.ignore_patterns(".*"))
        (top / "licenses").mkdir()
        for component, text in licenses.items():
            (top / "licenses" / f"{component}.txt").write_text(text, encoding="utf-8")
        with tarfile.open(Path(staging, archive.name), "w:gz", compresslevel=6) as tar:
            tar.add(top, name, filter=normalized)
        Path(staging, archive.name).replace(archive)
    for other in set(output.glob(f"raft-book-*-{system}.tar.gz")) - {archive}:
        other.unlink()
    return archive


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--system", required=True, help="end of the name, such as linux-arm64")
    parser.add_argument("--build", type=Path, required=True, help="build directory of zig.cmake")
    parser.add_argument("--book", type=Path, required=True, help="directory of the HTML book")
    parser.add_argument("--output", type=Path, required=True, help="directory for the archive")
    options = parser.parse_args()
    try:
        zig = Path(cache_value(options.build, "ZIG"))
        licenses = notices.of_program(zig) | notices.of_book()
        print(pack(options.build, options.book, options.system, licenses, options.output))
    except (ValueError, OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"error: {error}")


if __name__ == "__main__":
    main()
