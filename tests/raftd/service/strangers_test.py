#!/usr/bin/python3
"""Strangers keep every port of three members busy, each kind in its own way, while clients write:
all of them are answered, no member grows without bound, and when the strangers have left, whoever
comes is served. Most of the strangers have a certificate, which is the worse case. Everything stays
on this machine.

    strangers_test.py RAFTD [SECONDS_EACH] [STRANGERS...]

Prints how long clients wait beside each kind of strangers, next to how long they wait when nobody
else is there. That it is no more than twice as long, and that no write fails, is only demanded if
it is measured for long (10 seconds each, or more): a busy machine has moments of its own.
"""

import contextlib
import multiprocessing
import os
import random
import shutil
import signal
import socket
import ssl
import struct
import sys
import tempfile
import time

from cluster import PATIENCE
from light_client import CONTINUATION, DATA, HEADERS, Connection, field, frame, said
from secure_cluster import SecureCluster, certificates

MEBIBYTE = 1 << 20
MOST_MORE_MEMORY = 256 * MEBIBYTE  # of one member, beside any stranger
LONG = 10  # seconds: from here on times are judged
PUT = "/etcdserverpb.KV/Put"


def tls(*protocols):
    """Of somebody who does not care with whom he speaks."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.set_alpn_protocols(protocols)
    return context


HTTP1, HTTP2 = tls("http/1.1"), tls("h2")  # they get a certificate as soon as there is one


class Ports:
    """Where the members hear whom."""

    def __init__(self, cluster):
        self.clients = [m.client_url for m in cluster.members]
        self.http = [m.http_url for m in cluster.members]
        self.peers = [m.peer_url for m in cluster.members]
        self.all = self.clients + self.http + self.peers


def connect(url, patience=5):
    """Without a word."""
    port = int(url.rsplit(":", 1)[1])
    return socket.create_connection(("127.0.0.1", port), timeout=patience)


def again_and_again(at, act, pause=0.001):
    """Does this at one port after the other, whatever comes of it. Returns never."""
    kept = []
    while True:
        for url in at:
            with contextlib.suppress(OSError, RuntimeError):
                kept.append(act(url))
            kept = kept[-2000:]
            time.sleep(pause)


# ---- the strangers: each says to which ports it goes, and does it for ever

def who_say_nothing(ports):
    """Two thousand connections, and not a word."""
    again_and_again(ports.all, connect)


def who_never_end_a_greeting(ports):
    """They begin to agree on keys, and stop."""
    def begin(url):
        incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        with contextlib.suppress(ssl.SSLWantReadError):
            HTTP2.wrap_bio(incoming, outgoing).do_handshake()
        one = connect(url)
        one.sendall(outgoing.read()[:100])
        return one
    again_and_again(ports.all, begin)


def without_a_certificate(ports):
    """The member does its whole part of a handshake before it can refuse them."""
    nameless = tls("h2")
    again_and_again(ports.all, lambda url: nameless.wrap_socket(connect(url)).close(), pause=0.005)


def who_hang_up_at_once(ports):
    """Connections that are reset as soon as they are there."""
    def reset(url):
        one = connect(url)
        one.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        one.close()
    again_and_again(ports.all, reset)


def who_talk_nonsense(ports):
    """Any bytes, to the members' own ports too."""
    chance = random.Random(1)
    def talk(url):
        with contextlib.closing(connect(url)) as one:
            one.sendall(chance.choice([b"", b"\x16\x03\x01", b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"]) +
                        chance.randbytes(10_000))
    again_and_again(ports.all, talk, pause=0.005)


def with_endless_headers(ports):
    """Lines of a header, or pieces of one, for as long as anybody listens."""
    def over_http(url):
        with HTTP1.wrap_socket(connect(url)) as one:
            one.sendall(b"GET / HTTP/1.1\r\n")
            for _ in range(2000):
                one.sendall(b"x: " + b"y" * 1000 + b"\r\n")
    def over_grpc(url):
        client = Connection(url, PUT, b"", tls=HTTP2)
        piece = b"\x00" + b"\x01x" + b"\x7f\xe1\x06" + b"y" * 992
        client.socket.sendall(frame(HEADERS, 0, 1, client.headers))
        for _ in range(2000):
            client.socket.sendall(frame(CONTINUATION, 0, 1, piece))
    again_and_again([*ports.clients, *ports.http],
                    lambda url: (over_http if url in ports.http else over_grpc)(url), pause=0.01)


def who_send_slowly(ports):
    """A request of some mebibytes is announced, and its first bytes come."""
    def announce(url):
        if url in ports.http:
            one = HTTP1.wrap_socket(connect(url))
            one.sendall(b"POST /v3/kv/put HTTP/1.1\r\nHost: a\r\nContent-Length: 4000000\r\n\r\n{")
            return one
        client = Connection(url, PUT, b"", tls=HTTP2)
        client.socket.sendall(frame(HEADERS, 4, 1, client.headers) +
                              frame(DATA, 0, 1, b"\0" + struct.pack(">I", 4_000_000) + b"\x0a"))
        return client
    again_and_again([*ports.clients, *ports.http], announce, pause=0.005)


def who_ask_and_take_it_back(ports):
    """Each request is taken back before it can be answered."""
    def ask(url):
        client = Connection(url, PUT, field(1, b"taken back"), tls=HTTP2)
        for _ in range(100):
            client.ask_and_cancel(100)
            time.sleep(0.01)
        client.socket.close()
    again_and_again(ports.clients, ask)


def with_ten_thousand_watches(ports):
    """All on one stream, of the key that everybody writes, and nobody reads what they tell."""
    create = said(field(1, field(1, b"key")))
    def watch(url):
        client = Connection(url, "/etcdserverpb.Watch/Watch", b"", reads=1, tls=HTTP2)
        client.socket.sendall(frame(HEADERS, 4, 1, client.headers))
        for _ in range(100):
            client.socket.sendall(frame(DATA, 0, 1, create * 100))
            time.sleep(0.01)
        return client
    again_and_again(ports.clients, watch, pause=1)


def who_do_not_read(ports):
    """They ask for a mebibyte, a thousand times, and take none of it."""
    asks = said(field(1, b"large"))
    def ask(url):
        client = Connection(url, "/etcdserverpb.KV/Range", b"", reads=1, tls=HTTP2)
        for stream in range(1, 2000, 2):
            client.socket.sendall(frame(HEADERS, 4, stream, client.headers) +
                                  frame(DATA, 1, stream, asks))
        return client
    again_and_again(ports.clients, ask, pause=1)


STRANGERS = [who_say_nothing, who_never_end_a_greeting, without_a_certificate, who_hang_up_at_once,
             who_talk_nonsense, who_send_slowly, with_ten_thousand_watches, who_do_not_read,
             with_endless_headers, who_ask_and_take_it_back]  # these two are barred for a while


# ---- clients, and what is measured

class Clients:
    """One for each member; they take turns, and each waits for its answer."""

    def __init__(self, ports):
        self.all = [self.client(url) for url in ports.clients]
        self.failures = 0

    @staticmethod
    def client(url):
        """Comes again until it is let in."""
        end = time.monotonic() + PATIENCE
        while True:
            try:
                client = Connection(url, PUT, field(1, b"key") + field(2, b"x" * 100), tls=HTTP2)
                client.socket.settimeout(PATIENCE)
                return client
            except OSError:
                if time.monotonic() > end:
                    raise
                time.sleep(0.1)

    def write(self, client):
        """Until it is done: a slow machine may cost the leader its office. Returns the seconds."""
        begin = time.perf_counter()
        while time.perf_counter() < begin + PATIENCE:
            with contextlib.suppress(RuntimeError):
                client.ask()
                while not client.hear():
                    pass
                return time.perf_counter() - begin
            self.failures += 1
        raise TimeoutError("a client is refused again and again")

    def wait(self, seconds):
        """They write for so long. Returns how long 99 of 100 waited at most, in ms."""
        times = []
        end = time.perf_counter() + seconds
        while not times or time.perf_counter() < end:
            times += [self.write(client) for client in self.all]
        return 1000 * sorted(times)[len(times) * 99 // 100]

    def leave(self):
        """All of them."""
        for client in self.all:
            client.socket.close()


def memory(member):
    """What a member has, in bytes."""
    with open(f"/proc/{member.process.pid}/statm", encoding="ascii") as numbers:
        return int(numbers.read().split()[1]) * os.sysconf("SC_PAGESIZE")


@contextlib.contextmanager
def beside(strangers, ports):
    """They are there, in a process of their own, which is less important than others."""
    def act():
        os.nice(5)
        strangers(ports)
    process = multiprocessing.get_context("fork").Process(target=act, daemon=True)
    process.start()
    try:
        yield
    finally:
        process.kill()
        process.join()


def measure(strangers, cluster, ports, seconds):
    """What went wrong with these."""
    name = strangers.__name__.replace("_", " ")
    before = [memory(member) for member in cluster.members]
    clients = Clients(ports)
    alone = clients.wait(seconds if seconds >= LONG else seconds / 4)
    with beside(strangers, ports):
        busy = clients.wait(seconds)
        more = max(memory(member) - was for member, was in zip(cluster.members, before))
    clients.leave()
    print(f"{name:30}{busy:8.1f}{alone:8.1f}{busy / alone:8.2f}{more / MEBIBYTE:10.1f}", flush=True)
    if more > MOST_MORE_MEMORY:
        yield f"strangers {name} take {more // MEBIBYTE} MiB of a member"
    if seconds >= LONG and clients.failures:
        yield f"{clients.failures} writes fail beside strangers {name}"
    if seconds >= LONG and busy > 2 * alone:
        yield f"clients wait more than twice as long beside strangers {name}"


def main(raftd, seconds=1.5, *names):
    """Returns what went wrong."""
    folder = tempfile.mkdtemp()
    made = certificates(os.path.abspath(raftd), os.path.join(folder, "certs"))
    for context in (HTTP1, HTTP2):
        context.load_cert_chain(made("root.crt"), made("root.key"))
    cluster = SecureCluster(os.path.abspath(raftd), folder, made)
    for member in cluster.members:  # so that there are more strangers than places
        member.command = ["prlimit", "--nofile=600", *member.command]
    try:
        cluster.start()
        cluster.leader()
        cluster.etcdctl("put", "large", typed="x" * MEBIBYTE)
        ports = Ports(cluster)
        print(f"{'':30}{'p99 ms':>8}{'alone':>8}{'times':>8}{'MiB more':>10}", flush=True)
        wrong = [complaint for strangers in STRANGERS if strangers.__name__ in names or not names
                 for complaint in measure(strangers, cluster, ports, float(seconds))]
        Clients(ports).wait(0.1)
        if float(seconds) < LONG:
            print(f"times are not judged: that takes {LONG} seconds each, and a quiet machine")
        elif not wrong:
            print("p99 stays within twice beside each kind of strangers")
        return wrong
    finally:
        cluster.stop(signal.SIGKILL)
        shutil.rmtree(folder)


if __name__ == "__main__":
    sys.exit("\n".join(main(*sys.argv[1:])) or 0)
