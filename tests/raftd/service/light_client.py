"""A client that speaks as much HTTP/2 as gRPC takes, with requests that were encoded before. It
costs less than what it measures, and can do what no client of a library would."""

import socket
import struct
import time

DATA, HEADERS, RST_STREAM, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
CONTINUATION = 9
ENDS = 1  # a flag of DATA and HEADERS; of SETTINGS and PING it says that they are an answer


def frame(kind, flags, stream, payload=b""):
    """As RFC 9113, section 4.1 has it."""
    return struct.pack(">I", len(payload))[1:] + struct.pack(">BBI", kind, flags, stream) + payload


def headers_for(path):
    """Compressed with nothing but the table that everybody has (RFC 7541, appendix A)."""
    def text(value):
        return bytes([len(value)]) + value.encode()
    return (b"\x83\x86\x04" + text(path) + b"\x01" + text("localhost") + b"\x0f\x10" +
            text("application/grpc") + b"\x00" + text("te") + text("trailers") +
            b"\x0f\x2b" + text("grpc-light/1"))  # the user agent of a client that needs no relay


def field(number, value):
    """A field of protobuf, of bytes."""
    length, size = len(value), []
    while length >= 128:
        size.append(length & 127 | 128)
        length >>= 7
    return bytes([number << 3 | 2, *size, length]) + value


def said(text):
    """A message of gRPC."""
    return b"\0" + struct.pack(">I", len(text)) + text


class Connection:
    """A client of one method. What it asks does not change. With a context, it speaks TLS."""

    def __init__(self, url, path, message, reads=1 << 30, tls=None):
        host, port = url.split("://")[1].split(":")
        self.socket = socket.create_connection((host, int(port)))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_hostname=host)
        self.headers, self.message = headers_for(path), said(message)
        self.stream = -1
        self.asked_at = 0
        self.answered = False  # with something, and not with an error alone
        self.may_say = [65535, 65535]  # bytes, on the connection and on the stream
        self.rest = b""
        self.socket.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0) +
                            frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", reads)))

    def ask(self):
        """The next request."""
        self.stream += 2
        self.answered = False
        self.asked_at = time.perf_counter()
        self.socket.sendall(frame(HEADERS, 4, self.stream, self.headers) +
                            frame(DATA, ENDS, self.stream, self.message))

    def ask_and_cancel(self, count):
        """So many requests, each of them taken back in the same breath."""
        streams = range(self.stream + 2, self.stream + 2 + 2 * count, 2)
        self.stream = streams[-1]
        self.socket.sendall(b"".join(
            frame(HEADERS, 4, stream, self.headers) + frame(DATA, ENDS, stream, self.message) +
            frame(RST_STREAM, 0, stream, struct.pack(">I", 8)) for stream in streams))

    def ask_again_and_again(self, count):
        """The same request many times on one stream, as fast as it is heard. What is answered stays
        where it is: the other side may send 64 KiB, and no more. Returns how many were heard within
        three seconds."""
        self.stream += 2
        self.socket.sendall(frame(HEADERS, 4, self.stream, self.headers))
        self.socket.settimeout(3)
        asked, together = 0, 100
        while asked < count:
            if min(self.may_say) >= together * len(self.message):
                self.socket.sendall(frame(DATA, 0, self.stream, self.message * together))
                self.may_say = [left - together * len(self.message) for left in self.may_say]
                asked += together
                continue
            try:
                self.hear()
            except TimeoutError:
                break
        return asked

    def hear(self):
        """Takes what has come. True, if that was the end of the answer."""
        bytes_ = self.rest + self.socket.recv(1 << 16)
        if len(bytes_) == len(self.rest):
            raise ConnectionError("hung up on")
        place, done = 0, False
        while len(bytes_) - place >= 9:
            length = int.from_bytes(bytes_[place:place + 3], "big")
            if len(bytes_) - place < 9 + length:
                break
            kind, flags = bytes_[place + 3], bytes_[place + 4]
            stream = int.from_bytes(bytes_[place + 5:place + 9], "big")
            payload = bytes_[place + 9:place + 9 + length]
            place += 9 + length
            if kind == DATA:
                self.answered = True
            elif kind == HEADERS and flags & ENDS:
                done = True
            elif kind == WINDOW_UPDATE:
                self.may_say[stream > 0] += int.from_bytes(payload, "big")
            elif kind in (SETTINGS, PING) and not flags & ENDS:
                self.socket.sendall(frame(kind, ENDS, 0, payload if kind == PING else b""))
            elif kind == GOAWAY:
                raise ConnectionError(payload.decode(errors="replace"))
        self.rest = bytes_[place:]
        if done and not self.answered:
            raise RuntimeError("a request was refused")
        return done
