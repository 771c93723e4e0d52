"""A minimal client of raftd's peer protocol (code/raft/transport/handshake.h, code/raftd/peer/)."""

import socket
import ssl
import struct

from cluster import PATIENCE

MAGIC = b"RAFTPEER"
VERSION = 2  # release 0.9's
# It has no incarnation numbers, so it conflicts with no data directory.
EMPTY_ANNOUNCEMENT = b"\xff" + bytes(4)
REQUEST_VOTE_REPLY = 1
MEMBERSHIP_QUERY, MEMBERSHIP_NEWS = 6, 7


def framed(payload):
    return struct.pack("<I", len(payload)) + payload


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def introduction(member, slot, url):
    entry = framed(b"test") + struct.pack("<I", 1) + framed(url.encode()) + bytes(4 + 4 + 8 + 1)
    return struct.pack("<BQQ", 0, slot, member) + entry + bytes(8)


def hello(ids, payload, versions=(VERSION, VERSION)):
    """`ids` are those of the cluster, the sender and the receiver."""
    return MAGIC + struct.pack("<IIQQQQ", *versions, *ids, 1) + payload


def tls_context(certificate, key):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain(certificate, key)
    return context


class PeerConnection:
    """Does the handshake. `rejection` is the listener's reason, or None if it accepted."""

    def __init__(self, url, ids, payload, tls=None, versions=(VERSION, VERSION),
                 announcement=EMPTY_ANNOUNCEMENT):
        host, port = url.split("//")[1].rsplit(":", 1)
        self.ids = ids
        self.socket = socket.create_connection((host.strip("[]"), int(port)), timeout=PATIENCE)
        if tls:
            self.socket = tls.wrap_socket(self.socket)
        self.input = self.socket.makefile("rb")
        version, reason = self.exchange(hello(ids, payload, versions))
        if version >= 2:
            version, reason = self.exchange(announcement)
        self.rejection = None if version else reason

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.input.close()
        self.socket.close()

    def send(self, payload):
        self.socket.sendall(framed(payload))

    def receive(self):
        """The next frame that is not a keepalive, or None once the connection is closed."""
        try:
            while len(size := self.input.read(4)) == 4:
                if payload := self.input.read(struct.unpack("<I", size)[0]):
                    return payload
        except (ConnectionError, ssl.SSLError):
            pass
        return None

    def exchange(self, payload):
        """Sends a frame of the handshake, and returns the reply's version and reason."""
        self.send(payload)
        reply = self.receive()
        assert reply.startswith(MAGIC), reply
        return int.from_bytes(reply[8:12], "little"), reply[20:].decode()

    def announce_term(self, term, from_slot, to_slot):
        """Sends a Raft message. A member that accepts it adopts the term."""
        body = struct.pack("<4B5QB", 1, REQUEST_VOTE_REPLY, from_slot, to_slot, *self.ids, term,
                           0, 0)
        self.send(bytes(17) + struct.pack("<I", crc32c(body)) + body)

    def ask_whether_removed(self, slot):
        """True or False, or None if the connection is closed instead."""
        try:
            self.send(struct.pack("<BBQ", 1, MEMBERSHIP_QUERY, slot))
        except (ConnectionError, ssl.SSLError):
            return None
        return self.receive_news()

    def receive_news(self):
        news = self.receive()
        if news is None:
            return None
        assert news[:2] == bytes([1, MEMBERSHIP_NEWS]), news
        return bool(news[2])
