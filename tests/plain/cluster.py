"""Servers of the plain database as processes, each cluster on its own ports and directory."""

import contextlib
import itertools
import os
import pathlib
import re
import signal
import socket
import subprocess
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAMS = pathlib.Path(os.environ.get("RAFT_PROGRAMS", ROOT / "build" / "bin"))
DEADLINE = 90  # seconds; only a failing test waits this long
RETRY = ("rejected: ", "unknown: ")
NOT_CAUGHT_UP = "error: the new voters"  # on a busy machine, even healthy ones may be too slow


def wait_until(condition, what):
    """Returns the condition's first true value."""
    end = time.monotonic() + DEADLINE
    while not (value := condition()):
        if time.monotonic() > end:
            raise AssertionError(f"timed out waiting until {what}")
        time.sleep(0.01)
    return value


class Connection:
    def __init__(self, port, timeout=DEADLINE, options=(), tls=None):
        self.socket = socket.socket()
        if tls:
            self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.socket = tls.wrap_socket(self.socket)
        self.socket.settimeout(timeout)
        self.lines = self.socket.makefile("rb")
        for option in options:
            self.socket.setsockopt(*option)
        try:
            self.socket.connect(("127.0.0.1", port))
        except OSError:
            self.close()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        self.lines.close()
        self.socket.close()

    def send(self, text):
        """Each character is one byte, so that a test can send any bytes."""
        self.socket.sendall(text.encode("latin-1"))

    def read(self):
        line = self.lines.readline()
        if not line.endswith(b"\n"):
            raise ConnectionError("the server closed the connection")
        return line[:-1].decode("latin-1")

    def call(self, line):
        self.send(line + "\n")
        return self.read()

    def finish(self):
        """Closes the sending half, as `nc -N` does, and returns the remaining responses."""
        socket.socket.shutdown(self.socket, socket.SHUT_WR)  # a TLS socket's own would end TLS
        return self.lines.read().decode("latin-1").split("\n")[:-1]


class Server:
    def __init__(self, cluster, number, port):
        self.cluster, self.id, self.port = cluster, number, port
        self.file = cluster.directory / f"{cluster.file_stem}{number}.data"
        self.process = None
        self.logs = []  # one file for each start

    def launch(self, **options):
        self.logs.append(self.cluster.directory / f"server{self.id}.{len(self.logs)}.log")
        with self.logs[-1].open("wb") as log:
            self.process = subprocess.Popen(
                [self.cluster.program, str(self.id)], cwd=self.cluster.directory,
                env=self.cluster.environment, stdin=subprocess.DEVNULL, stderr=log, **options)

    def start(self, **options):
        self.launch(**options)
        self.wait_for("")

    def kill(self):
        self.check_alive()
        self.process.kill()
        self.wait_for_exit()

    def pause(self):
        self.process.send_signal(signal.SIGSTOP)
        event = os.waitid(os.P_PID, self.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        assert event.si_code == os.CLD_STOPPED, f"S{self.id} has exited:\n{self.log()}"

    def resume(self):
        self.process.send_signal(signal.SIGCONT)

    def wait_for_exit(self):
        code = self.process.wait(DEADLINE)
        self.process = None
        return code

    def check_alive(self):
        code = self.process.poll()
        assert code is None, f"S{self.id} has exited with code {code}:\n{self.log()}"

    def log(self):
        return self.logs[-1].read_text(encoding="latin-1")

    def messages(self):
        """What the server has printed since it started, except for its routine lines."""
        return without_status(self.log())

    def connect(self, **options):
        return Connection(self.port, **({"tls": self.cluster.tls} | options))

    def exchange(self, text):
        with self.connect() as connection:
            connection.send(text)
            return connection.finish()

    def call(self, line, timeout=DEADLINE):
        self.check_alive()
        try:
            with self.connect(timeout=timeout) as connection:
                return connection.call(line)
        except OSError:
            return "unknown: no response"

    def status(self):
        response = self.call("status")
        return "" if response.startswith(RETRY) else response

    def term(self):
        return int(re.search(r"in term (\d+)", self.wait_for(""))[1])

    def wait_for(self, words):
        return wait_until(lambda: words in (status := self.status()) and status,
                          f"the status of S{self.id} contains '{words}'")


def without_status(log):
    """Also leaves out the notice that every server prints at its first start."""
    # warnx writes a line in several parts, so the last one may be unfinished.
    finished = log[:log.rfind("\n") + 1]
    lines = (line.partition(": ")[2] or line for line in finished.splitlines())
    return [line for line in lines if not re.match(r"S\d+ .* in term \d+|found no ", line)]


class Cluster:
    """S1 to S9, of which none is running yet. Closing the cluster kills them."""

    file_stem = "server"
    tls = None  # the ssl.SSLContext of the test's own connections

    def __init__(self, program, parent_directory=None):
        self.program = program
        self.resources = contextlib.ExitStack()
        directory = tempfile.TemporaryDirectory(dir=parent_directory)
        self.directory = pathlib.Path(self.resources.enter_context(directory))
        self.servers = {number: Server(self, number, self.reserve_port())
                        for number in range(1, 10)}
        # Every possible ID gets an address, so that no message can reach a default port.
        ports = dict.fromkeys(range(1, 100), self.reserve_port())
        ports |= {number: server.port for number, server in self.servers.items()}
        self.environment = os.environ | {f"RAFT_S{number}": f"127.0.0.1:{port}"
                                         for number, port in ports.items()}
        self.keys = (f"key{number}" for number in itertools.count())

    def reserve_port(self):
        """The port stays bound, so that no other program gets it while its server is down."""
        reservation = self.resources.enter_context(socket.socket())
        reservation.bind(("127.0.0.1", 0))
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        return reservation.getsockname()[1]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        for server in self.running():
            server.process.kill()
            server.wait_for_exit()
        self.resources.close()

    def __getitem__(self, number):
        return self.servers[number]

    def running(self):
        return [server for server in self.servers.values() if server.process]

    def start(self, servers=None):
        servers = servers or [self[1], self[2], self[3]]
        for server in servers:
            server.launch()
        for server in servers:
            server.wait_for("")

    def kill(self, servers=None):
        """Sends every signal before it waits, so that the servers die together."""
        servers = servers or self.running()
        for server in servers:
            server.check_alive()
        for server in servers:
            server.process.kill()
        for server in servers:
            server.wait_for_exit()
        return servers

    def restart(self):
        self.start(self.kill())

    def leader(self):
        def find():
            return next((each for each in self.running() if "is the leader" in each.status()), None)
        return wait_until(find, "there is a leader")

    def follower(self):
        leader = self.leader()
        return next(server for server in self.running() if server is not leader)

    def call(self, line):
        """Retries until there is a result, so the request must be safe to repeat."""
        def attempt():
            response = self.leader().call(line)
            return not response.startswith(RETRY) and [response]
        return wait_until(attempt, f"'{line[:40]}' has a result")[0]

    def exchange(self, text):
        """Sends the text to the leader and returns the responses. On a busy machine the leader can
        change at any time, so each attempt replaces KEY with a new key."""
        def attempt():
            responses = self.leader().exchange(text.replace("KEY", next(self.keys)))
            return not any(line.startswith(RETRY) for line in responses) and [responses]
        return wait_until(attempt, "one leader responds to every request")[0]

    def call_all(self, lines):
        """Like call() for each line, but over many connections, so that the servers can batch."""
        results = {}

        def attempt():
            leader = self.leader()
            missing = [line for line in lines if line not in results]
            shares = [missing[first::16] for first in range(16)]
            with contextlib.ExitStack() as stack:
                connections = [stack.enter_context(leader.connect()) for _ in shares]
                for connection, share in zip(connections, shares):
                    connection.send("".join(line + "\n" for line in share))
                for connection, share in zip(connections, shares):
                    results.update((line, response)
                                   for line, response in zip(share, connection.finish())
                                   if not response.startswith(RETRY))
            return all(line in results for line in lines)

        wait_until(attempt, "every request has a result")
        return [results[line] for line in lines]

    def change_voters(self, voters):
        """The leader may abandon a change that it has started, so this repeats the request."""
        ids = " ".join(str(number) for number in sorted(server.id for server in voters))

        def attempt():
            status = self.leader().status()
            if "is the leader" not in status or "changing" in status:
                return False
            if status.endswith(f"voters {{ {ids} }}"):
                return True
            response = self.call(f"voters {ids}")
            assert response == "started" or response.startswith(NOT_CAUGHT_UP), response
            return False

        wait_until(attempt, f"the voters are {ids}")
