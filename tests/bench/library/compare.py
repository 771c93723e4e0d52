"""Compares the write throughput of raft::net, Debian's libraft, and the floor: the same syncs and
messages without Raft.

Each program runs as three processes on loopback, which sync their logs to disk. A client in the
leader's process keeps a fixed number of 256-byte commands in flight. Each round measures every
program, in alternating order, so that a slow period of the machine affects them alike.
"""

import argparse
import contextlib
import os
import select
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

BUILD = Path(__file__).resolve().parents[3] / "build"
# workload.h has their interface.
PROGRAMS = {"raft::net": "bench-net-replica", "libraft": "bench-libraft-replica",
            "floor": "bench-floor"}
TIMEOUT = 60  # seconds
WARM_UP = 0.2  # seconds
HEADING = """\
Commands per second, and that rate divided by libraft's in the same round.
Each figure is the median of the rounds.

in flight  commands/s  ratio  lowest  highest  program"""


class Cluster:
    """Three replicas of one program, which `cleanup` stops and deletes."""

    def __init__(self, program: Path, directory: Path, cleanup: contextlib.ExitStack) -> None:
        folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir=directory)))
        self.name = program.name
        self.log = cleanup.enter_context((folder / "log").open("a+", encoding="utf-8"))
        self.replicas: list[subprocess.Popen[bytes]] = []
        addresses = [reserve_address(cleanup) for _ in range(3)]
        for replica_id in "123":
            (folder / replica_id).mkdir(mode=0o700)
            replica = cleanup.enter_context(subprocess.Popen(
                [str(program), replica_id, str(folder / replica_id), *addresses], bufsize=0,
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self.log))
            cleanup.callback(replica.kill)
            self.replicas.append(replica)

    def failure(self, cause: str) -> SystemExit:
        self.log.seek(0)
        return SystemExit(f"{self.name} {cause}. Its log ends with:\n{self.log.read()[-2000:]}")

    def run(self, replica: subprocess.Popen[bytes], in_flight: int, seconds: float) -> float:
        assert replica.stdin and replica.stdout
        with contextlib.suppress(BrokenPipeError):
            replica.stdin.write(f"{in_flight} {seconds}\n".encode())
        if not select.select([replica.stdout], [], [], seconds + TIMEOUT)[0]:
            raise self.failure("did not respond")
        if not (line := replica.stdout.readline()):
            raise self.failure("exited")
        return float(line)

    def measure(self, in_flight: int, seconds: float) -> float:
        """Returns commands per second. Waits for a leader, and repeats a run that it failed."""
        deadline = time.monotonic() + seconds + TIMEOUT
        while time.monotonic() < deadline:
            time.sleep(0.03)  # lets the slower follower of the previous run finish
            for replica in self.replicas:
                if self.run(replica, 1, 0) and (rate := self.run(replica, in_flight, seconds)):
                    return rate
        raise self.failure(f"completed no run with {in_flight} commands in flight")


def reserve_address(cleanup: contextlib.ExitStack) -> str:
    """The port stays bound, so the system cannot assign it to another process."""
    reserved = cleanup.enter_context(socket.socket())
    reserved.bind(("127.0.0.1", 0))
    reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    return f"127.0.0.1:{reserved.getsockname()[1]}"


def measure_rounds(options: argparse.Namespace, in_flight: int) -> dict[str, list[float]]:
    """Returns each program's rate in each round."""
    programs = {name: options.programs / file for name, file in PROGRAMS.items()}
    programs |= {str(path): path.absolute() for path in options.also}
    with contextlib.ExitStack() as cleanup:
        order = [(name, Cluster(path, options.directory, cleanup))
                 for name, path in programs.items()]
        for _, cluster in order:
            cluster.measure(in_flight, WARM_UP)
        rates: dict[str, list[float]] = {name: [] for name in programs}
        for _ in range(options.rounds):
            for name, cluster in order:
                rates[name].append(cluster.measure(in_flight, options.seconds))
            order.reverse()
        return rates


def format_row(in_flight: int, name: str, rates: list[float], baseline: list[float]) -> str:
    ratios = [one / other for one, other in zip(rates, baseline, strict=True)]
    return (f"{in_flight:9,}{statistics.median(rates):12,.0f}{statistics.median(ratios):7.2f}"
            f"{min(ratios):8.2f}{max(ratios):9.2f}  {name}")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./learn bench library", description=__doc__)
    parser.add_argument("--in-flight", type=int, nargs="+", default=[1, 16, 256, 4096], metavar="N",
                        help="numbers of commands in flight (default: 1 16 256 4096)")
    parser.add_argument("--rounds", type=int, default=9, help="number of rounds (default: 9)")
    parser.add_argument("--seconds", type=float, default=0.5,
                        help="duration of each measurement (default: 0.5)")
    parser.add_argument("--directory", type=Path, default=BUILD,
                        help="directory for the temporary logs, on a real disk (default: build)")
    parser.add_argument("--also", type=Path, nargs="+", default=[], metavar="PROGRAM",
                        help="other builds of bench-net-replica to measure in the same rounds")
    parser.add_argument("--programs", type=Path, default=BUILD / "bin", help=argparse.SUPPRESS)
    options = parser.parse_args()
    for flag, values, limit in (("--in-flight", options.in_flight, 100_000),
                                ("--rounds", [options.rounds], 1000),
                                ("--seconds", [options.seconds], 60)):
        if not all(0 < value <= limit for value in values):
            parser.error(f"{flag} must be greater than 0 and at most {limit}")
    if not options.directory.is_dir():
        parser.error(f"--directory: {options.directory} is not a directory")
    for path in options.also:
        if not path.is_file() or not os.access(path, os.X_OK):
            parser.error(f"--also: {path} is not an executable file")
        if str(path) in PROGRAMS:
            parser.error(f"--also: {path} is the name of another row; give its full path")
    return options


def main() -> None:
    options = parse_options()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    print(HEADING, flush=True)
    for in_flight in options.in_flight:
        rates = measure_rounds(options, in_flight)
        rows = [format_row(in_flight, name, rates[name], rates["libraft"]) for name in rates]
        print(*rows, "", sep="\n", flush=True)


if __name__ == "__main__":
    try:
        main()
    except OSError as error:
        sys.exit(f"./learn bench library: {error}")
