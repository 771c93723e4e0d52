"""A base class for tests that start one member and talk to its client port at a low level."""

import http.client
import json
import os
import re
import shutil
import signal
import socket
import ssl
import sys
import tempfile
import unittest

from cluster import PATIENCE, Member, b64, free_ports, wait_until
from secure_cluster import certificates

try:
    import grpc
    from etcd3 import etcdrpc
except ImportError:
    print("skipped: python3-etcd3 is not installed")
    sys.exit(77)

RAFTD = os.path.abspath(sys.argv[1])
MEBIBYTE = 1 << 20


def post(path, body, headers="", version="1.1"):
    """The bytes of an HTTP request. The body is text, or a value to encode as JSON."""
    text = body if isinstance(body, str) else json.dumps(body)
    return (f"POST {path} HTTP/{version}\r\nHost: localhost\r\n{headers}"
            f"Content-Length: {len(text)}\r\n\r\n{text}").encode()


def read_all(connection):
    """Reads until the member closes the connection."""
    return b"".join(iter(lambda: connection.recv(1 << 16), b""))


def read_until(connection, text):
    """Reads until `text` has arrived."""
    received = b""
    while text not in received:
        more = connection.recv(1 << 16)
        if not more:
            raise ConnectionError(f"closed after {received[-300:]}")
        received += more
    return received


class SingleMember(unittest.TestCase):
    """Each test starts its own member. With `tls`, the member requires client certificates."""

    tls = False

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)
        self.port, *others = free_ports(3)
        self.member = Member(self.folder, "a", self.port, *others,
                             scheme="https" if self.tls else "http")
        self.addCleanup(self.member.stop, signal.SIGKILL)
        self.options = {"--listen-client-urls": self.member.client_url,
                        "--listen-client-http-urls": self.member.http_url,
                        "--listen-peer-urls": self.member.peer_url.replace("https", "http"),
                        "--heartbeat-interval": "20", "--election-timeout": "200"}
        if self.tls:
            self.made = certificates(RAFTD, os.path.join(self.folder, "certs"))
            self.options |= {"--cert-file": self.made("member.crt"),
                             "--key-file": self.made("member.key"),
                             "--trusted-ca-file": self.made("ca.crt")}

    def launch(self, options=None, launcher=()):
        """Starts the process. An option whose value is None is left out."""
        given = self.options | (options or {})
        self.member.command = [*launcher, RAFTD, *(f"{name}={value}" for name, value
                                                   in given.items() if value is not None)]
        self.member.start()

    def start(self, options=None, launcher=()):
        """Starts the member and waits until it serves."""
        def is_ready():
            self.assertIsNone(self.member.process.poll(), self.member.log())
            try:
                return self.get("/readyz")[0] == 200
            except OSError:
                return False
        self.launch(options, launcher)
        wait_until(is_ready)

    def context(self, alpn=("http/1.1",), identity="root"):
        """A client's TLS context. `identity` names its certificate and key, without extensions."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        context.options &= ~getattr(ssl, "OP_IGNORE_UNEXPECTED_EOF", 0)
        if identity:
            context.load_cert_chain(self.made(identity + ".crt"), self.made(identity + ".key"))
        if alpn:
            context.set_alpn_protocols(alpn)
        return context

    def connect_tcp(self, host="127.0.0.1", port=None):
        """A socket that has sent nothing."""
        return self.enterContext(socket.create_connection((host, port or self.port), 2 * PATIENCE))

    def connect(self, context=None, **address):
        """A socket on which the TLS handshake, if any, is done."""
        connection = self.connect_tcp(**address)
        if not self.tls:
            return connection
        return self.enterContext((context or self.context()).wrap_socket(
            connection, suppress_ragged_eofs=False))

    def send(self, request, **address):
        """Sends bytes on a new connection, and returns the connection."""
        connection = self.connect(**address)
        connection.sendall(request)
        return connection

    def exchange(self, request, **address):
        """The status and body of the response to an HTTP request."""
        with self.send(request, **address) as connection, \
                http.client.HTTPResponse(connection) as response:
            response.begin()
            return response.status, response.read()

    def get(self, path, **address):
        """The status and body of a page."""
        return self.exchange(f"GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode(), **address)

    def call(self, path, **request):
        """The response to a JSON call that must succeed."""
        status, body = self.exchange(post(path, request))
        self.assertEqual(status, 200, body[:300])
        return json.loads(body)

    def count(self, prefix):
        """The number of keys that start with `prefix`."""
        return int(self.call("/v3/kv/range", key=b64(prefix), range_end=b64(prefix + "\x7f"),
                             count_only=True).get("count", 0))

    def channel(self, host="127.0.0.1"):
        """A gRPC channel with its own connection."""
        options = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1),
                   ("grpc.max_receive_message_length", -1)]
        if not self.tls:
            return self.enterContext(grpc.insecure_channel(f"{host}:{self.port}", options))
        files = []
        for name in ("ca.crt", "root.key", "root.crt"):
            with open(self.made(name), "rb") as file:
                files.append(file.read())
        return self.enterContext(grpc.secure_channel(
            f"{host}:{self.port}", grpc.ssl_channel_credentials(*files), options))

    def put(self, channel, key, value=b""):
        """Writes a key over gRPC."""
        etcdrpc.KVStub(channel).Put(etcdrpc.PutRequest(key=key, value=value), timeout=PATIENCE)

    def watch(self, channel, key, **more):
        """Opens a gRPC stream with one watch, and returns the iterator of its responses."""
        method = channel.unary_stream("/etcdserverpb.Watch/Watch",
                                      etcdrpc.WatchRequest.SerializeToString,
                                      etcdrpc.WatchResponse.FromString)
        create = etcdrpc.WatchCreateRequest(key=key, **more)
        return method(etcdrpc.WatchRequest(create_request=create), timeout=20 * PATIENCE)

    def open_files(self):
        """How many files and sockets the member has open."""
        return len(os.listdir(f"/proc/{self.member.process.pid}/fd"))

    def peak_memory(self):
        """The member's highest resident set size so far, in bytes."""
        with open(f"/proc/{self.member.process.pid}/status", encoding="ascii") as status:
            return int(re.search(r"VmHWM:\s*(\d+)", status.read())[1]) << 10
