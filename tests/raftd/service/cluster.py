"""Members of a cluster as processes on this machine, and etcdctl to talk to them."""

import atexit
import base64
import contextlib
import datetime
import http.client
import json
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from pathlib import Path

PATIENCE = 15  # seconds; what takes longer is broken
RESERVED = contextlib.ExitStack()
atexit.register(RESERVED.close)


def free_ports(count):
    """Ports that nobody listens at. They stay bound, or the system might give one to somebody else
    while its member is down. A server can listen there all the same."""
    sockets = [RESERVED.enter_context(socket.socket()) for _ in range(count)]
    for one in sockets:
        one.bind(("127.0.0.1", 0))
        one.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    return [one.getsockname()[1] for one in sockets]


def wait_until(condition):
    """Returns when it holds."""
    end = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > end:
            raise TimeoutError("it takes too long")
        time.sleep(0.02)


def insist(action):
    """Tries it again until it is not refused."""
    end = time.monotonic() + 2 * PATIENCE
    while True:
        try:
            return action()
        except RuntimeError:
            if time.monotonic() > end:
                raise
            time.sleep(0.1)


def b64(text):
    """As JSON has bytes."""
    return base64.b64encode(text.encode()).decode()


class Member:
    """A member and its process, which may come and go."""

    def __init__(self, folder, name, client_port, peer_port, http_port, scheme="http"):
        self.folder, self.name = folder, name
        self.client_url = f"{scheme}://127.0.0.1:{client_port}"
        self.peer_url = f"{scheme}://127.0.0.1:{peer_port}"
        self.http_url = f"{scheme}://127.0.0.1:{http_port}"
        self.heard_at = None  # if that is somewhere else
        self.http_port = http_port
        self.command = []
        self.variables = {}  # of its environment, beside ours
        self.process = None
        self.before = 0  # what was in its log when it started

    def start(self):
        """Starts it, again too; what it says goes to a file named after it."""
        with open(self.log_file(), "a", encoding="utf-8") as log:
            self.before = log.tell()
            self.process = subprocess.Popen(self.command, cwd=self.folder, stderr=log,
                                            env=os.environ | self.variables)

    def stop(self, how=signal.SIGTERM):
        """Ends the process in this way. Returns its exit code; none if there is no process."""
        if self.process is None:
            return None
        self.process.send_signal(how)
        return self.ended()

    def ended(self):
        """The exit code, as soon as there is one."""
        code = self.process.wait(PATIENCE)
        self.process = None
        return code

    def directory(self):
        """Its default data directory."""
        return Path(self.folder, self.name + ".raft")

    def log_file(self):
        """Where its lines are."""
        return os.path.join(self.folder, self.name + ".log")

    def log(self):
        """What it has said."""
        with open(self.log_file(), encoding="utf-8") as file:
            return file.read()

    def said_at(self, words):
        """When it said so for the last time."""
        line = [line for line in self.log().splitlines() if words in line][-1]
        return datetime.datetime.fromisoformat(line.split()[0].removesuffix("Z"))

    def wait_until_it_says(self, words):
        """Returns when it has said them since its latest start."""
        end = time.monotonic() + PATIENCE
        while words not in self.log()[self.before:]:
            if time.monotonic() > end:
                raise TimeoutError(f"{self.name} does not say '{words}': {self.log()}")
            time.sleep(0.02)

    def connection(self):
        """A client of its own, over HTTP."""
        return http.client.HTTPConnection("127.0.0.1", self.http_port, timeout=PATIENCE)

    def call(self, path, **request):
        """The answer to a call over HTTP; or an error, if it is refused."""
        connection = self.connection()
        try:
            connection.request("POST", path, json.dumps(request))
            answer = connection.getresponse()
            told = json.loads(answer.read())
        finally:
            connection.close()
        if answer.status != 200:
            raise RuntimeError(told["message"])
        return told


class Cluster:
    """Three members in a folder, or another number of them."""

    def __init__(self, raftd, folder, *options, size=3):
        ports = free_ports(3 * size)
        self.raftd, self.folder, self.options = raftd, folder, options
        self.members = [Member(folder, "abcdefg"[i], *ports[3 * i:3 * i + 3])
                        for i in range(size)]
        for member in self.members:
            self.meet(member)
        for member in self.members:
            self.tell(member)

    def meet(self, member):
        """For who wants to come between the members."""

    def tell(self, member, *more):
        """Says to a member with whom it is in a cluster."""
        everybody = ",".join(f"{m.name}={m.peer_url}" for m in self.members)
        member.command = [
            self.raftd, "--name", member.name, "--initial-cluster", everybody,
            "--listen-client-urls", member.client_url,
            "--listen-peer-urls", member.heard_at or member.peer_url,
            "--listen-client-http-urls", member.http_url,
            *self.options, *more]

    def add(self, name, *options):
        """Adds a member as an administrator does; it is still to be started."""
        member = Member(self.folder, name, *free_ports(3))
        self.meet(member)

        def add():  # an attempt without an answer may have done it
            if all(row[3] != member.peer_url for row in self.list().values()):
                self.etcdctl("member", "add", name, "--peer-urls=" + member.peer_url, *options)
        insist(add)
        self.members.append(member)
        self.tell(member, "--initial-cluster-state", "existing")
        return member

    def list(self):
        """The members by their names, as etcdctl has them: id, status, name, peer and client
        addresses, whether it is a learner. One that has not started has no name."""
        asked = next(member for member in self.members if member.process)
        self.catch_up(asked)
        rows = [row.split(", ") for row in self.etcdctl("member", "list", at=asked).splitlines()]
        return {row[2]: row for row in rows}

    def catch_up(self, *members):
        """Returns when these, or all, have executed whatever any client was told of."""
        for member in members or self.members:
            self.etcdctl("get", "anything", at=member)

    def start(self):
        """Starts them all."""
        for member in self.members:
            member.start()

    def stop(self, how=signal.SIGTERM):
        """Ends those that run."""
        return [m.stop(how) for m in self.members if m.process]

    def endpoints(self):
        """Where clients reach those that run."""
        return ",".join(m.client_url for m in self.members if m.process)

    def command(self, *words, at=None):
        """The words with which etcdctl is called."""
        return ["etcdctl", "--endpoints", at.client_url if at else self.endpoints(), *words]

    def etcdctl(self, *words, at=None, typed=None):
        """What etcdctl prints, without the last newline. An error if it complains."""
        done = subprocess.run(self.command(*words, at=at), input=typed, capture_output=True,
                              encoding="utf-8", env=environment(), timeout=PATIENCE, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"etcdctl {' '.join(words)}: {done.stderr}")
        return done.stdout.rstrip("\n")

    def leader(self):
        """The member that leads, as soon as all that run agree."""
        end = time.monotonic() + PATIENCE
        while time.monotonic() < end:
            try:
                rows = [row.split(", ") for row in self.etcdctl("endpoint", "status").splitlines()]
            except RuntimeError:
                continue
            leaders = [row[0] for row in rows if row[4] == "true"]
            if len(leaders) == 1:
                return next(m for m in self.members if m.client_url == leaders[0])
            time.sleep(0.05)
        raise TimeoutError("nobody leads")


def begun_for(test, raftd, *options, size=3):
    """A cluster at work. It ends with this test, or with the last one of this class."""
    when_over = test.addClassCleanup if isinstance(test, type) else test.addCleanup
    folder = tempfile.mkdtemp()
    when_over(shutil.rmtree, folder)
    cluster = Cluster(raftd, folder, *options, size=size)
    when_over(cluster.stop, signal.SIGKILL)
    cluster.start()
    for member in cluster.members:
        member.wait_until_it_says("elected leader")
        member.wait_until_it_says("serving HTTP")
    return cluster


NO_JWT = "raftd was built without JWT (libjose-dev is not installed)"


def has_jwt(raftd):
    """Whether this build supports JSON Web Tokens. The check opens no port."""
    done = subprocess.run([raftd, "check-config", "--auth-token=jwt,sign-method=HS256"],
                          capture_output=True, timeout=PATIENCE, check=False)
    return b"built without JWT" not in done.stderr


def find_etcd():
    """The etcd server on the PATH, or else the one that ./learn has unpacked, or None."""
    root = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../..")
    return shutil.which("etcd") or shutil.which(os.path.join(root, "build/tools/etcd"))


class Etcd(Cluster):
    """Members of etcd's, to compare with."""

    def tell(self, member, *more):
        urls = [member.client_url]
        if member.client_url.startswith("https"):
            urls.append(member.http_url)  # call() does not use TLS
        member.http_port = int(urls[-1].rsplit(":", 1)[1])
        everybody = ",".join(f"{m.name}={m.peer_url}" for m in self.members)
        member.command = [
            self.raftd, "--name", member.name, "--initial-cluster", everybody,
            "--listen-client-urls", ",".join(urls), "--advertise-client-urls",
            member.client_url, "--listen-peer-urls", member.peer_url,
            "--initial-advertise-peer-urls", member.peer_url, "--log-level", "error",
            *self.options, *more]


def environment():
    """That of etcdctl: the third version of the interface, and no proxy before this machine."""
    return {**os.environ, "ETCDCTL_API": "3", "no_proxy": "127.0.0.1"}
