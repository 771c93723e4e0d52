"""A long-lived bash, so that variables and background jobs carry over from block to block."""

import contextlib
import os
import shlex
import signal
import socket
import subprocess
import time
from dataclasses import dataclass

from manual import TIMEOUT, Failure

# The shell and the test exchange lines over a socket. The test sends "run", and the shell responds
# with "exit STATUS". In between, each stand-in sends "call ARGUMENT..." and receives its status.
# The ERR trap works like `set -e`, except that it ends the block instead of the shell.
DRIVER = r"""
_socket=$1 _files=$2
set -o errtrace -o nounset -o pipefail
trap 'kill -KILL 0' EXIT
trap : INT
trap '_status=$?; if [[ -v FUNCNAME ]]; then return $_status; fi' ERR
_call() {
  echo "call ${*@Q}" >&$_socket
  read -r _status <&$_socket
  cat "$_files/response"
  return $_status
}
_run() { source "$_files/block"; }
for _name in "${@:3}"; do eval "$_name() { _call $_name \"\$@\"; }"; done
while read -r <&$_socket; do
  _run
  echo "exit $?" >&$_socket
done
"""


@dataclass(frozen=True)
class Result:
    status: int
    output: str  # standard output and standard error


def with_status_checks(script):
    """Adds a check after each top-level command that contains &&. Without one, a failure of `a`
    in `a && b` would go unnoticed, because it does not trigger the ERR trap."""
    if "&&" not in script:
        return script
    checked = command = ""
    for line in script.splitlines():
        command += line + "\n"
        # bash -n reports an incomplete command, including an open here-document, on stderr.
        if line.endswith("\\") or subprocess.run(["bash", "-n", "-c", command],
                                                 capture_output=True, check=False).stderr:
            continue
        checked += command + ("(exit $?)\n" if "&&" in command else "")
        command = ""
    return checked + command


class Shell:
    def __init__(self, spawn, files, stand_ins):
        """`files` is a directory for the shell's own use. `stand_ins` maps command names to
        functions that take the arguments and return a Result."""
        self.files, self.stand_ins = files, stand_ins
        self.log = files / "shell.log"
        self.socket, remote = socket.socketpair()
        with remote:
            self.process = spawn(
                ["bash", "-c", DRIVER, "bash", str(remote.fileno()), files, *stand_ins],
                self.log, pass_fds=[remote.fileno()])
        self.socket.settimeout(0.1)
        self.offset = 0  # where the current script's output begins in the log

    def close(self):
        """Kills the shell and its jobs."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        self.socket.close()

    def output(self):
        return self.log.read_bytes()[self.offset:].decode(errors="replace")

    def run(self, script, interrupt_after=None):
        """Runs a script up to its first failing command. If `interrupt_after` is given, sends
        SIGINT as soon as the output contains that text."""
        (self.files / "block").write_text(with_status_checks(script), encoding="utf-8")
        self.offset = self.log.stat().st_size
        self.socket.sendall(b"run\n")
        deadline = time.monotonic() + TIMEOUT
        received = b""
        while time.monotonic() < deadline:
            if interrupt_after and interrupt_after in self.output():
                os.killpg(self.process.pid, signal.SIGINT)
                interrupt_after = None
            try:
                data = self.socket.recv(4096)
            except TimeoutError:
                continue
            if not data:
                raise Failure(f"the shell exited:\n{self.output()}")
            received += data
            if not received.endswith(b"\n"):
                continue
            kind, *words = shlex.split(received.decode())
            received = b""
            if kind == "call":
                self.respond(*words)
            elif interrupt_after:
                raise Failure(f"the block ended before '{interrupt_after}':\n{self.output()}")
            else:
                return Result(int(words[0]), self.output())
        raise Failure(f"the block did not finish in {TIMEOUT} s:\n{self.output()}")

    def respond(self, name, *arguments):
        result = self.stand_ins[name](*arguments)
        (self.files / "response").write_text(result.output, encoding="utf-8")
        self.socket.sendall(f"{result.status}\n".encode())
