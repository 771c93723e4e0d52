"""The manual's machines. Each has its own root directory, home directory, shell and systemd."""

import os
import re
import shutil
import subprocess
import time

from manual import TIMEOUT, Failure
from manual.network import HOSTS
from manual.shell import Result, Shell
from manual.systemd import Systemd

SYSTEM_DIRECTORIES = ("/etc/", "/var/lib/", "/usr/local/")
# Each match needs a substitution. Otherwise, the command would use a file or address of the host.
EXTERNAL = re.compile(
    r"(?<![\w./])/(?:var/lib/|usr/local/|etc/|(?:etc|home|lib|mnt|opt|root|run|srv|tmp|usr|var)\b)"
    r"|127\.0\.0\.1:\d+|\b\d+\.\d+\.\d+\.\d+|(?<=://)[a-zA-Z\[][\w.-]*|:\d{4,5}\b"
    r"|-g raftd\b|(?<=chown -R )raftd:")
NOT_INHERITED = re.compile(r"ETCD.*|RAFTD_.*|BASH_ENV|NOTIFY_SOCKET|(?i:.*_proxy)")


class Machine:
    def __init__(self, name, directory, network, cleanup):
        self.name, self.directory = name, directory
        self.root, self.home = directory / "fs", directory / "home"
        for path in (self.home, self.root / "etc/default", self.root / "var/lib"):
            path.mkdir(parents=True)
        self.launcher = network.launcher(name)
        self.substitutions = {
            **network.addresses(name),
            **{path: f"{self.root}{path}" for path in SYSTEM_DIRECTORIES},
            "-g raftd": f"-g {os.getgid()}", "raftd:": f"{os.getuid()}:{os.getgid()}"}
        self.environment = {
            **{key: value for key, value in os.environ.items() if not NOT_INHERITED.fullmatch(key)},
            "HOME": str(self.home), "DESTDIR": str(self.root),
            "PATH": f"{self.root}/usr/local/bin:{os.environ['PATH']}",
            # The defaults, 2 s and 5 s, are too short for a busy machine.
            "ETCDCTL_DIAL_TIMEOUT": "20s", "ETCDCTL_COMMAND_TIMEOUT": "20s"}
        self.ssh_hosts = {}  # address -> Machine
        self.systemd = Systemd(self)
        cleanup.callback(self.systemd.kill)
        self.shell = Shell(self.spawn, directory, {
            "systemctl": self.systemd.systemctl, "journalctl": self.systemd.journalctl,
            "systemd-sysusers": self.systemd.sysusers, "scp": self.scp})
        cleanup.callback(self.shell.close)

    def translate(self, text):
        """Replaces the manual's paths, addresses and service user with this machine's."""
        def substitute(match):
            if match[0] not in self.substitutions:
                raise Failure(f"'{match[0]}' is not a path or address that the test has set up")
            return self.substitutions[match[0]]
        return EXTERNAL.sub(substitute, text)

    def spawn(self, command, log, cwd=None, variables=None, pass_fds=()):
        """Starts a process in a new process group. It receives SIGTERM if the test dies."""
        with log.open("ab") as output:
            return subprocess.Popen(
                [*self.launcher, "setpriv", "--pdeathsig", "TERM", *command], cwd=cwd or self.home,
                env=self.environment | (variables or {}), stdin=subprocess.DEVNULL, stdout=output,
                stderr=output, pass_fds=pass_fds, process_group=0)

    def attempt(self, script, interrupt_after=None):
        """Runs a script that uses the manual's paths and addresses, and returns its Result."""
        return self.shell.run(self.translate(script), interrupt_after)

    def run(self, script, repeat=False, interrupt_after=None):
        """Like attempt(), but the script must succeed. Returns its output."""
        deadline = time.monotonic() + TIMEOUT
        while (result := self.attempt(script, interrupt_after)).status != 0:
            if not repeat or time.monotonic() > deadline:
                raise Failure(f"exit status {result.status} on {self.name} from:\n{script}\n"
                              f"Output:\n{result.output}")
            time.sleep(0.5)
        return result.output

    def scp(self, *arguments):
        """The stand-in for `scp FILE... root@ADDRESS:`."""
        *files, destination = arguments
        match = re.fullmatch(r"root@(.+):", destination)
        if not files or not match or match[1] not in self.ssh_hosts:
            raise Failure(f"the test does not support: scp {' '.join(arguments)}")
        for file in files:
            if not (self.home / file).is_file():
                return Result(1, f"scp: {file}: No such file\n")
            shutil.copy(self.home / file, self.ssh_hosts[match[1]].home)
        return Result(0, "")

    def add_build_tree(self, build):
        """Makes `cmake --install build` install the programs of a real build tree.

        The script is copied so that it writes its manifest here. The manifest in the real tree may
        describe a real installation, and may belong to root."""
        script = (build / "cmake_install.cmake").read_text(encoding="utf-8")
        script = script.replace(f'"{build}/${{CMAKE_INSTALL_MANIFEST}}"', '"build/manifest.txt"')
        (self.home / "build").mkdir()
        (self.home / "build/cmake_install.cmake").write_text(
            "set(CMAKE_INSTALL_PREFIX /usr/local)\n" + script, encoding="utf-8")


def create_machines(directory, build, network, cleanup):
    """Returns the machines by name. `cleanup` is an ExitStack that ends all their processes."""
    machines = {name: Machine(name, directory / name, network, cleanup) for name in HOSTS}
    for machine in machines.values():
        machine.add_build_tree(build)
        machine.ssh_hosts = {machine.translate(HOSTS[name]): machines[name] for name in HOSTS}
    return machines
