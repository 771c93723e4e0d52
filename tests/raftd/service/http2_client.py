"""An HTTP/2 client that sends one request at a time, and shows the HTTP status and each GOAWAY."""

import contextlib
import socket
import ssl
from typing import NamedTuple

from light_client import DATA, ENDS, GOAWAY, HEADERS, PING, RST_STREAM, SETTINGS, frame, said

END_HEADERS = 4
GRPC = {"content-type": "application/grpc", "te": "trailers"}
STATIC_STATUSES = {0x88: 200, 0x8c: 400, 0x8d: 404}  # RFC 7541, appendix A


class Response(NamedTuple):
    """The body of a gRPC call is empty if the call has failed."""

    status: int
    body: bytes


def status_in(block: bytes) -> int:
    """The first field of a response, in the encodings that raftd uses."""
    if block[0] in STATIC_STATUSES:
        return STATIC_STATUSES[block[0]]
    value = block.removeprefix(b"\0\7:status").removeprefix(b"\x08")
    return int(value[1:4])


class Http2Client:
    """Takes over a connected socket."""

    def __init__(self, connection: socket.socket, settings: bytes = b"") -> None:
        self.connection = connection
        self.buffer = b""
        self.stream = -1
        self.last_accepted: int | None = None  # from the latest GOAWAY
        self.goaway_codes: list[int] = []
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        connection.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0, settings))

    def read(self, size: int) -> bytes:
        """Raises ConnectionError if the server closes the connection first."""
        while len(self.buffer) < size:
            more = self.connection.recv(1 << 16)
            if not more:
                raise ConnectionError("the server closed the connection")
            self.buffer += more
        taken, self.buffer = self.buffer[:size], self.buffer[size:]
        return taken

    def next_frame(self) -> tuple[int, int, int, bytes]:
        """Returns the type, flags, stream and payload. Handles the connection's own frames."""
        header = self.read(9)
        kind, flags, stream = header[3], header[4], int.from_bytes(header[5:], "big")
        payload = self.read(int.from_bytes(header[:3], "big"))
        if kind == GOAWAY:
            self.last_accepted = int.from_bytes(payload[:4], "big")
            self.goaway_codes.append(int.from_bytes(payload[4:8], "big"))
        elif kind in (SETTINGS, PING) and not flags & ENDS:
            try:
                self.connection.sendall(frame(kind, ENDS, 0, payload if kind == PING else b""))
            except OSError:
                pass  # the server's last frames can still be read
        return kind, flags, stream, payload

    def send(self, method: str, path: str, headers: dict[str, str], body: bytes = b"",
             agent: str = "", ends: bool = True) -> None:
        """Starts a request on a new stream. Unless it `ends`, more of the body can follow."""
        self.stream += 2
        fields = {":method": method, ":scheme": "http", ":authority": "localhost", ":path": path}
        block = b"".join(bytes([0, len(name), *name.encode(), len(value), *value.encode()])
                         for name, value in (fields | headers).items())
        if agent:
            block += bytes([0x0f, 0x2b, len(agent), *agent.encode()])
        frames = frame(HEADERS, END_HEADERS | (0 if body else ENDS), self.stream, block)
        if body:
            frames += frame(DATA, ENDS if ends else 0, self.stream, body)
        self.connection.sendall(frames)

    def remaining_frames(self) -> list[tuple[int, int, int, bytes]]:
        """Reads until the server closes the connection."""
        frames = []
        with contextlib.suppress(ConnectionError, ssl.SSLError):
            while True:
                frames.append(self.next_frame())
        return frames

    def receive(self) -> Response | None:
        """The response to the last request, or None if a GOAWAY says that it was not processed."""
        status, body = 0, b""
        while self.last_accepted is None or self.last_accepted >= self.stream:
            kind, flags, stream, payload = self.next_frame()
            if stream != self.stream:
                continue
            if kind == HEADERS and not status:
                status = status_in(payload)
            elif kind == DATA:
                body += payload
            if kind == RST_STREAM or (kind in (HEADERS, DATA) and flags & ENDS):
                return Response(status, body)
        return None

    def request(self, method: str, path: str, headers: dict[str, str] | None = None,
                body: bytes = b"") -> Response | None:
        """Sends a request and receives its response."""
        self.send(method, path, headers or {}, body)
        return self.receive()

    def call(self, method: str, message: bytes) -> Response | None:
        """A unary call to one of etcd's services, such as "KV/Put"."""
        return self.request("POST", "/etcdserverpb." + method, GRPC, said(message))
