"""The JDK's version check, and the build of a Raft that uses the Java starter."""

import contextlib
import re
import shutil
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path

from program import CannotTell, decode, perform

VERSION = 17
CLASSES = "build/classes"
# Grading starts over a hundred short-lived JVMs, for which the optimizing compiler and the
# concurrent garbage collector cost more than they save.
JVM_FLAGS = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData")
RUN = f"java {' '.join(JVM_FLAGS)} -cp {CLASSES} Raft"
# With --release, code that compiles on a student's newer JDK also compiles on the teacher's.
BUILD = (f"javac -J{JVM_FLAGS[0]} -J{JVM_FLAGS[1]} --release {VERSION} -encoding UTF-8 -g "
         f"-d {CLASSES} *.java")


def major_version(tool: str) -> int | None:
    """None if the tool prints no version, as macOS's placeholder for a missing JDK does."""
    printed = perform([tool, "-version"]).printed.text
    found = re.search(r'^(?:javac |\w+ version ")(?:1\.)?(\d+)', printed, re.MULTILINE)
    return int(found[1]) if found else None


def jdk_fault() -> str:
    if not shutil.which("javac") and shutil.which("java"):
        return "your PATH has only the Java runtime, without the compiler `javac`"
    for tool in ("javac", "java"):
        if not shutil.which(tool):
            return f"`{tool}` is not in your PATH"
        version = major_version(tool)
        if version is None:
            return f"`{tool} -version` fails"
        if version < VERSION:
            return f"the `{tool}` in your PATH is version {version}"
    return ""


def jdk_problem() -> str:
    """What is wrong with this machine's JDK and how to get one, or ""."""
    fault = jdk_fault()
    return fault and (
        f"Raft.java needs a JDK, version {VERSION} or later, but {fault}. On Debian or Ubuntu "
        "24.04 and later, install one with `sudo apt install default-jdk-headless`. Elsewhere, "
        "download one from https://adoptium.net, and put its bin directory first in your PATH.")


@contextlib.contextmanager
def staged(folder: Path, files: Iterable[Path]) -> Iterator[Path]:
    """Yields a directory in which to run BUILD, with copies of the sources among `files`, because
    javac rejects a byte order mark. Unless the caller raises an exception, each new class then
    replaces the old one atomically, so an overlapping run never loads half a file."""
    try:
        (folder / CLASSES).mkdir(parents=True, exist_ok=True)
    except (FileExistsError, NotADirectoryError):
        raise CannotTell(f"A file in own-raft has the name of the output directory, {CLASSES}, or "
                         "of its parent. Rename that file.")
    with tempfile.TemporaryDirectory(dir=(folder / CLASSES).parent) as name:
        stage = Path(name)
        for file in files:
            if file.suffix == ".java":
                copy = stage / file.relative_to(folder)
                copy.parent.mkdir(parents=True, exist_ok=True)
                with contextlib.suppress(FileNotFoundError):  # an editor that saves by renaming
                    copy.write_bytes(decode(file.read_bytes()).encode())
        yield stage
        if not (stage / CLASSES / "Raft.class").exists():  # or we would grade an outdated class
            raise CannotTell("Raft.java must declare the class Raft, without a `package` line. For "
                             "another layout, use --command and --build.")
        for file in sorted((stage / CLASSES).rglob("*.class")):
            target = folder / file.relative_to(stage)
            target.parent.mkdir(parents=True, exist_ok=True)
            file.replace(target)
