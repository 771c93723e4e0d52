"""The limits of one run, and the part of them that the kernel enforces."""

import resource
from dataclasses import dataclass

from processes import die_with_parent
from results import Status
from system import limit_address_space

MB = 1 << 20
FILES_PER_MB = 20  # an empty file takes no space, but it takes an inode


@dataclass(frozen=True)
class Limits:
    cpu_seconds: int
    wall_seconds: int  # on a Stopwatch
    memory: int  # bytes of each address space, and resident bytes of all processes together
    output: int  # bytes
    file_size: int  # bytes
    disk: int = 1024 * MB  # bytes of all files together
    processes: int = 2048  # each thread counts
    kept_output: int = 1 << 15  # bytes, from the start and again from the end
    limits_address_space: bool = True
    in_total: bool = False  # the CPU time of all its processes counts together

    @property
    def files(self) -> int:
        return self.disk // MB * FILES_PER_MB


@dataclass(frozen=True)
class Violation:
    """A limit that a program has exceeded."""

    status: Status
    phrase: str  # continues a sentence about the program


def too_much_memory(limits: Limits) -> Violation:
    return Violation(Status.MEMORY_LIMIT, f"exceeded the memory limit of {limits.memory // MB} MB")


def too_much_disk(limits: Limits) -> Violation:
    return Violation(Status.FILE_LIMIT, f"exceeded the disk limit of {limits.disk // MB} MB")


def too_many_processes(limits: Limits) -> Violation:
    return Violation(Status.PROCESS_LIMIT,
                     f"exceeded the limit of {limits.processes} processes and threads")


def too_much_cpu_time(limits: Limits) -> Violation:
    return Violation(Status.TIMEOUT, f"exceeded the limit of {limits.cpu_seconds} s of CPU time")


def kernel_cpu_seconds(limits: Limits) -> int:
    """A total is checked by the Monitor, which must notice first to name the limit."""
    return limits.cpu_seconds + (10 if limits.in_total else 0)


def ulimit_commands(limits: Limits) -> list[str]:
    """The limits of prepare_child(), for the sandbox's shell. Without a preexec_fn, Python need not
    copy this process, which saves much of what the sandbox costs."""
    seconds = kernel_cpu_seconds(limits)
    memory = [f"ulimit -v {limits.memory // 1024}"] if limits.limits_address_space else []
    return [f"ulimit -t {seconds + 1}", f"ulimit -S -t {seconds}", *memory,
            f"ulimit -f {limits.file_size // 512}", "ulimit -c 0"]


def prepare_child(limits: Limits) -> None:
    die_with_parent()
    seconds = kernel_cpu_seconds(limits)
    resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds + 1))
    if limits.limits_address_space:
        limit_address_space(limits.memory)
    resource.setrlimit(resource.RLIMIT_FSIZE, (limits.file_size, limits.file_size))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
