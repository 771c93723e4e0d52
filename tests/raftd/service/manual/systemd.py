"""Stand-ins for systemctl, journalctl and systemd-sysusers.

They run raftd as the installed unit specifies, but as the current user and without a sandbox.
They are stricter than systemd: a service that exits by itself is not restarted, and any exit status
other than 0 fails the test, unless the test itself killed the process.
"""

import shlex
import socket
import subprocess
import time
from pathlib import Path

from manual import TIMEOUT, Failure
from manual.shell import Result

UNIT = "usr/local/lib/systemd/system/raftd.service"
SYSUSERS = "usr/local/lib/sysusers.d/raftd.conf"


class Systemd:
    def __init__(self, machine):
        self.machine = machine
        self.journal = machine.directory / "raftd.log"
        self.journal.touch()
        self.unit = []  # (key, value), because a key can be repeated
        self.process = None

    def systemctl(self, *arguments):
        match arguments:
            case ["daemon-reload"]:
                self.load_unit()
            case ["start", "raftd"] | ["enable", "--now", "raftd"]:
                self.start()
            case ["stop", "raftd"]:
                self.stop()
            case ["restart", "raftd"]:
                self.stop()
                self.start()
            case ["is-active", "raftd"]:
                return Result(0, "active\n") if self.is_active() else Result(3, "inactive\n")
            case _:
                raise Failure(f"the test does not support: systemctl {shlex.join(arguments)}")
        return Result(0, "")

    def journalctl(self, *arguments):
        match arguments:
            case ["-u", "raftd", "-n", count, "--no-pager"]:
                return Result(0, self.last_lines(int(count)))
        raise Failure(f"the test does not support: journalctl {shlex.join(arguments)}")

    def sysusers(self, *arguments):
        if arguments:
            raise Failure(f"the test does not support: systemd-sysusers {shlex.join(arguments)}")
        self.read_installed(SYSUSERS)
        return Result(0, "")

    def last_lines(self, count):
        lines = self.journal.read_text(encoding="utf-8", errors="replace").splitlines(True)
        return "".join(lines[-count:])

    def read_installed(self, name):
        if not (self.machine.root / name).exists():
            raise Failure(f"/{name} is not installed")
        return (self.machine.root / name).read_text(encoding="utf-8")

    def load_unit(self):
        text = self.machine.translate(self.read_installed(UNIT).replace("%S/", "/var/lib/"))
        self.unit = assignments(text)

    def settings(self, name):
        return [value for key, value in self.unit if key == name]

    def environment(self):
        variables = dict(word.split("=", 1) for value in self.settings("Environment")
                         for word in shlex.split(value))
        for value in self.settings("EnvironmentFile"):
            file = Path(value.removeprefix("-"))
            if file.exists() or not value.startswith("-"):
                variables.update(assignments(file.read_text(encoding="utf-8")))
        return variables

    def create_state_directory(self):
        """With DynamicUser=yes, the directory is in private/, behind a symbolic link."""
        (name,) = self.settings("StateDirectory")
        (mode,) = self.settings("StateDirectoryMode")
        link = self.machine.root / "var/lib" / name
        (link.parent / "private" / name).mkdir(int(mode, 8), parents=True, exist_ok=True)
        if not link.is_symlink():
            link.symlink_to(f"private/{name}")

    def is_active(self):
        return self.process is not None and self.process.poll() is None

    def start(self):
        """Returns when the service has sent READY=1, as for Type=notify."""
        if self.is_active():
            return
        self.stop()  # reports a crash
        if not self.unit:
            raise Failure("raftd.service is not loaded; run systemctl daemon-reload first")
        self.create_state_directory()
        (command,) = self.settings("ExecStart")
        address = self.machine.directory / "notify"
        address.unlink(missing_ok=True)
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as notifications:
            notifications.bind(str(address))
            notifications.settimeout(0.1)
            self.process = self.machine.spawn(
                shlex.split(command), self.journal, cwd=self.machine.root,
                variables=self.environment() | {"NOTIFY_SOCKET": str(address)})
            deadline = time.monotonic() + TIMEOUT
            while self.is_active() and time.monotonic() < deadline:
                try:
                    if b"READY=1" in notifications.recv(4096).splitlines():
                        return
                except TimeoutError:
                    pass
        raise Failure(f"raftd did not become ready (exit status: {self.process.poll()})")

    def stop(self):
        if self.process is None:
            return
        self.process.terminate()
        try:
            status = self.process.wait(TIMEOUT)
        except subprocess.TimeoutExpired:
            raise Failure(f"raftd is still running {TIMEOUT} s after SIGTERM") from None
        self.process = None
        if status != 0:
            raise Failure(f"raftd on {self.machine.name} exited with status {status}")

    def kill(self):
        if self.process is not None:
            self.process.kill()
            self.process.wait()
            self.process = None


def assignments(text):
    """Returns the KEY=VALUE lines of a unit or an environment file as pairs."""
    return [line.split("=", 1) for line in text.splitlines()
            if "=" in line and not line.startswith("#")]
