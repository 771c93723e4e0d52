"""Confines a program with bubblewrap. It gets no network, sees no other process, and has only the
files that are mounted for it, at their usual paths."""

import os
import resource
import shlex
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import NamedTuple, Self

from limits import MB, Limits, ulimit_commands
from locations import HOME, ROOT
from selection import UsageError
from system import LINUX

# --new-session is not needed, because a worker has already given up the terminal. In a user
# namespace of its own, a program could mount a file system without a limit.
ISOLATION = ("--unshare-all", "--unshare-user", "--disable-userns", "--cap-drop", "ALL",
             "--die-with-parent", "--as-pid-1", "--proc", "/proc", "--dev", "/dev")
TMPFS = ("/tmp", "/dev/shm")
SYSTEM = ("/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/nix/store", "/etc/ld.so.cache",
          "/etc/alternatives")
STARTED, LEFT_PROCESSES, FULL = "sandbox: started", "sandbox: processes left", "sandbox: full"
# The first process. Unlike bubblewrap's own, it is waited for, which keeps the CPU time of the
# program. The kernel kills every other process when it exits. It shares standard error only with
# bubblewrap, so a broken sandbox is never mistaken for a student's failure.
INIT = (f'echo "{STARTED}" >&2; (exec "$@" {{redirection}}); code=$?; '
        f'kill -s 0 -- -1 && echo "{LEFT_PROCESSES}" >&2; '
        f'for folder in {" ".join(TMPFS)}; do echo >"$folder/.probe" || echo "{FULL}" >&2; done; '
        'exit $code')
SIGNAL_BASE = 128  # the shell adds it to the number of a fatal signal
PROBE_LIMITS = Limits(cpu_seconds=10, wall_seconds=10, memory=256 * MB, output=MB, file_size=MB)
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
    counts_processes: bool = True  # whether RLIMIT_NPROC leaves out those outside the sandbox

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

    def mount_options(self, tmpfs_size: int) -> Iterator[str]:
        """Parents come first. It leaves out mounts that would change nothing."""
        for folder in TMPFS:
            yield from ("--size", str(tmpfs_size), "--tmpfs", folder)
        unlimited = ["/dev", "/"]  # each is in memory
        for path in sorted(self.mounts):
            option, source = self.mounts[path]
            is_visible = self.visible_folder(path) is not None
            if option == HIDE and is_visible:
                yield from (option, str(path))
                unlimited.append(str(path))
            elif option == WRITE or (option != HIDE and not is_visible):
                yield from (option, source, str(path))
        for folder in unlimited:
            yield from ("--remount-ro", folder)

    def command(self, command: Sequence[str | Path], cwd: Path, limits: Limits,
                redirection: str = "2>&1") -> list[str]:
        """Standard error has the log for read_log(). `redirection` replaces it for the program."""
        setup = ulimit_commands(limits)
        if self.counts_processes:
            setup.append(process_limit_command(limits.processes))
        script = "".join(f"{step} || exit; " for step in setup)
        return [self.bwrap, *ISOLATION, *self.mount_options(limits.disk), "--chdir", str(cwd),
                "/bin/sh", "-c", script + INIT.format(redirection=redirection), "sh",
                *map(str, command)]

    def launcher(self, command: Sequence[str | Path], cwd: Path, limits: Limits, log: Path) -> str:
        """A shell command that starts a new sandbox. The program gets its three streams."""
        words = self.command(command, cwd, limits, "2>&3 3>&-")
        return f"exec {shlex.join(words)} 3>&2 2>>{shlex.quote(str(log))}"


UNCONFINED = Sandbox("")


def process_limit_command(count: int) -> str:
    highest = resource.getrlimit(resource.RLIMIT_NPROC)[1]
    count = count if highest == resource.RLIM_INFINITY else min(count, highest)
    return f"ulimit -u {count} 2>/dev/null || ulimit -p {count}"  # for bash, and for dash


def read_log(log: str, code: int) -> tuple[int, bool]:
    """The program's exit code as in Popen, and whether it left processes. Raises SandboxError."""
    if code >= 0 and STARTED not in log:
        raise SandboxError(log.strip() or f"bwrap exited with code {code}")
    was_killed = 0 < code - SIGNAL_BASE < signal.NSIG
    return SIGNAL_BASE - code if was_killed else code, LEFT_PROCESSES in log


def check_launches(log: str) -> None:
    """Raises SandboxError if a launcher with this log could not start a sandbox."""
    if STARTED not in log or any(line.startswith("bwrap: ") for line in log.splitlines()):
        raise SandboxError(log.replace(f"{STARTED}\n", "").strip() or "bwrap did not start")


def startup_problem(sandbox: Sandbox, limits: Limits = PROBE_LIMITS) -> str:
    try:
        done = subprocess.run(sandbox.command(["/bin/sh", "-c", ":"], Path("/"), limits),
                              encoding="utf-8", errors="replace", stdin=subprocess.DEVNULL,
                              capture_output=True, check=False)
    except OSError as error:
        return str(error.strerror)
    return done.stderr.strip() or f"exit code {done.returncode}" if done.returncode else ""


def installed_bwraps() -> list[str]:
    """The PATH's first one may not work. Ubuntu's AppArmor profile permits only the system's."""
    folders = [*os.get_exec_path(), *os.defpath.split(os.pathsep)]
    found = (shutil.which("bwrap", path=folder) for folder in folders)
    return list(dict.fromkeys(os.path.realpath(program) for program in found if program))


def create_sandbox(private: Iterable[Path]) -> Sandbox:
    """A sandbox with the system's programs. Raises SandboxError, with the reason, or UsageError."""
    if not LINUX:
        raise SandboxError("bubblewrap runs only on Linux")
    resolved, problems = [path.resolve() for path in private], []
    for bwrap in installed_bwraps():
        sandbox = Sandbox(bwrap, resolved, counts_processes=False)
        # Any of these may lie inside a toolchain's folder, as a checkout in /usr/src does.
        sandbox = sandbox.hiding(Path("/"), HOME, ROOT, Path(tempfile.gettempdir()))
        sandbox = sandbox.reading(map(Path, SYSTEM))
        if problem := startup_problem(sandbox):
            problems.append(f"{bwrap}: {problem}")
            continue
        # Before Linux 5.14, the teacher's other processes would count against a student's limit.
        counting = replace(sandbox, counts_processes=True)
        counts_others = startup_problem(counting, replace(PROBE_LIMITS, processes=2))
        return sandbox if counts_others else counting
    raise SandboxError("; ".join(problems) or "bwrap was not found; install the package bubblewrap")
