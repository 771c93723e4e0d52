"""Confines a program with bubblewrap. It gets no network, sees no other process, and has only the
files that are mounted for it, at their usual paths."""

import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import NamedTuple, Self

from locations import HOME, ROOT
from selection import UsageError
from system import LINUX

# --new-session is not needed, because a worker has already given up the terminal.
ISOLATION = ("--unshare-all", "--cap-drop", "ALL", "--die-with-parent", "--as-pid-1",
             "--proc", "/proc", "--dev", "/dev", "--dir", "/tmp")
SYSTEM = ("/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/nix/store", "/etc/ld.so.cache",
          "/etc/alternatives")
STARTED, LEFT_PROCESSES = "sandbox: started", "sandbox: processes left"
# The first process. Unlike bubblewrap's own, it is waited for, which keeps the CPU time of the
# program. The kernel kills every other process when it exits. It shares standard error only with
# bubblewrap, so a broken sandbox is never mistaken for a student's failure.
INIT = (f'echo "{STARTED}" >&2; (exec "$@" 2>&1); code=$?; '
        f'kill -s 0 -- -1 && echo "{LEFT_PROCESSES}" >&2; exit $code')
SIGNAL_BASE = 128  # the shell adds it to the number of a fatal signal
READ, WRITE, LINK, HIDE = "--ro-bind", "--bind", "--symlink", "--tmpfs"


class SandboxError(Exception):
    """The sandbox does not work on this machine. No student is at fault."""


class Mount(NamedTuple):
    option: str
    source: str = ""


def links_on_the_way(path: Path) -> Iterator[Path]:
    """The symbolic links through which an existing, absolute path is resolved."""
    for step in (*reversed(path.parents), path):
        if step.is_symlink():
            link = step.parent.resolve() / step.name
            yield link
            yield from links_on_the_way(link.parent / link.readlink())


@dataclass(frozen=True)
class Sandbox:
    bwrap: str  # empty if the teacher has opted out
    private: Sequence[Path] = ()  # no readable folder may contain one of these
    mounts: Mapping[Path, Mount] = field(default_factory=dict)

    def mounting(self, option: str, sources: Mapping[Path, Path]) -> Self:
        """The keys are paths in the sandbox, and must be resolved."""
        added = {path: Mount(option, str(source)) for path, source in sources.items()}
        return replace(self, mounts={**self.mounts, **added})

    def hiding(self, *folders: Path) -> Self:
        """Only what is mounted below these folders stays visible."""
        added = {folder.resolve(): Mount(HIDE) for folder in folders if folder.is_dir()}
        return replace(self, mounts={**self.mounts, **added})

    def reading(self, paths: Iterable[Path]) -> Self:
        """Adds those that exist. Raises UsageError if that would reveal a private path."""
        if not self.bwrap:
            return self
        added: dict[Path, Mount] = {}
        for path in filter(os.path.exists, paths):
            added |= {link: Mount(LINK, os.readlink(link)) for link in links_on_the_way(path)}
            added[path.resolve()] = Mount(READ, str(path.resolve()))
        sandbox = replace(self, mounts={**added, **self.mounts})
        for path in self.private:
            if folder := sandbox.visible_folder(path / "any"):
                raise UsageError(f"every submission could read {path}, because it needs the tools "
                                 f"in {folder}; choose a place outside that folder")
        return sandbox

    def visible_folder(self, path: Path) -> Path | None:
        """The mount through which the sandbox already has this path."""
        folder = next((folder for folder in path.parents if folder in self.mounts), None)
        return folder if folder and self.mounts[folder].option != HIDE else None

    def mount_options(self) -> Iterator[str]:
        """Parents come first. It leaves out mounts that would change nothing."""
        for path in sorted(self.mounts):
            option, source = self.mounts[path]
            is_visible = self.visible_folder(path) is not None
            if option == HIDE:
                yield from (option, str(path)) if is_visible else ()
            elif option == WRITE or not is_visible:
                yield from (option, source, str(path))

    def command(self, command: Sequence[str | Path], cwd: Path,
                setup: Sequence[str] = ()) -> list[str | Path]:
        """`setup` has shell commands to run first. Standard error has the log for read_log()."""
        script = "".join(f"{step} || exit; " for step in setup) + INIT
        return [self.bwrap, *ISOLATION, *self.mount_options(), "--chdir", cwd,
                "/bin/sh", "-c", script, "sh", *command]


UNCONFINED = Sandbox("")


def read_log(log: str, code: int) -> tuple[int, bool]:
    """The program's exit code as in Popen, and whether it left processes. Raises SandboxError."""
    if code >= 0 and STARTED not in log:
        raise SandboxError(log.strip() or f"bwrap exited with code {code}")
    was_killed = 0 < code - SIGNAL_BASE < signal.NSIG
    return SIGNAL_BASE - code if was_killed else code, LEFT_PROCESSES in log


def create_sandbox(private: Iterable[Path]) -> Sandbox:
    """A sandbox with the system's programs. Raises SandboxError, with the reason, or UsageError."""
    if not LINUX:
        raise SandboxError("bubblewrap runs only on Linux")
    bwrap = shutil.which("bwrap") or shutil.which("bwrap", path=os.defpath)
    if not bwrap:
        raise SandboxError("bwrap was not found; install the package bubblewrap")
    sandbox = Sandbox(os.path.abspath(bwrap), [path.resolve() for path in private])
    # Any of these may lie inside a toolchain's folder, as a checkout in /usr/src does.
    sandbox = sandbox.hiding(Path("/"), HOME, ROOT, Path(tempfile.gettempdir()))
    sandbox = sandbox.reading(map(Path, SYSTEM))
    done = subprocess.run(sandbox.command(["/bin/sh", "-c", ":"], Path("/")), encoding="utf-8",
                          errors="replace", stdin=subprocess.DEVNULL, capture_output=True)
    if done.returncode != 0:
        raise SandboxError(done.stderr.strip() or f"bwrap exited with code {done.returncode}")
    return sandbox
