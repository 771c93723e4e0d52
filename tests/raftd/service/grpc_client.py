"""A gRPC client for the whole etcd API. It never retries, so tests see every error.

python3-etcd3's messages lack learners, watch IDs and progress requests, so these are built from
the project's .proto files.
"""

import queue
import subprocess
import sys
import threading
from pathlib import Path
from typing import NamedTuple

from cluster import PATIENCE

try:
    import grpc
    from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
except ImportError:
    print("skipped: python3-grpcio or python3-protobuf is not installed")
    sys.exit(77)

PROTO_FOLDER = Path(__file__).resolve().parents[3] / "code/raftd/proto"
ALL_KEYS = {"key": b"\0", "range_end": b"\0"}
CHANNEL_OPTIONS = [
    ("grpc.enable_http_proxy", 0),
    ("grpc.enable_retries", 0),
    ("grpc.max_receive_message_length", -1),
    ("grpc.use_local_subchannel_pool", 1),  # one connection per client
    ("grpc.initial_reconnect_backoff_ms", 100),
    ("grpc.max_reconnect_backoff_ms", 100),
]


class Method(NamedTuple):
    path: str
    request: type
    response: type


class Error(NamedTuple):
    code: str
    message: str


class RequestFailed(RuntimeError):
    def __init__(self, error):
        super().__init__(f"{error.code}: {error.message}")
        self.error = error


def load_methods():
    compiled = subprocess.run(
        ["protoc", "--include_imports", "--descriptor_set_out=/dev/stdout", "rpc.proto",
         "lock.proto"], cwd=PROTO_FOLDER, stdout=subprocess.PIPE, check=True).stdout
    pool = descriptor_pool.DescriptorPool()
    if hasattr(message_factory, "GetMessageClass"):
        class_of = message_factory.GetMessageClass
    else:  # Debian's protobuf
        class_of = message_factory.MessageFactory(pool).GetPrototype
    methods = {}
    for file in descriptor_pb2.FileDescriptorSet.FromString(compiled).file:
        pool.Add(file)
        for service in pool.FindFileByName(file.name).services_by_name.values():
            for method in service.methods:
                methods[method.name] = Method(f"/{service.full_name}/{method.name}",
                                              class_of(method.input_type),
                                              class_of(method.output_type))
    return methods


METHODS = load_methods()


def prefix(key):
    """The fields of a request for all keys that start with `key`."""
    return {"key": key, "range_end": key[:-1] + bytes([key[-1] + 1])}


def error_of(rpc_error):
    return Error(rpc_error.code().name, rpc_error.details())


class Stream:
    """A streaming call. A thread reads its responses, so that `receive` can time out."""

    def __init__(self, channel, method, metadata, wait_for_ready=True):
        self.method = method
        self.requests, self.responses = queue.SimpleQueue(), queue.SimpleQueue()
        self.call = channel.stream_stream(
            method.path, method.request.SerializeToString, method.response.FromString)(
                iter(self.requests.get, None), metadata=metadata, wait_for_ready=wait_for_ready)
        threading.Thread(target=self.read, daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def read(self):
        try:
            for response in self.call:
                self.responses.put(response)
            self.responses.put(None)
        except grpc.RpcError as error:
            self.responses.put(error_of(error))

    def send(self, **fields):
        self.requests.put(self.method.request(**fields))

    def finish_sending(self):
        self.requests.put(None)

    def receive(self, timeout=PATIENCE):
        """The next response, or None if the stream has ended. Raises RequestFailed."""
        try:
            response = self.responses.get(timeout=timeout)
        except queue.Empty:
            raise TimeoutError(f"no response from {self.method.path} in {timeout} s") from None
        if isinstance(response, Error):
            raise RequestFailed(response)
        return response

    def close(self):
        self.finish_sending()
        self.call.cancel()


class Client:
    """A connection to one member. Keyword arguments are the fields of the request."""

    def __init__(self, url, credentials=None, timeout=PATIENCE):
        address = url.partition("://")[2]
        self.channel = (grpc.secure_channel(address, credentials, CHANNEL_OPTIONS) if credentials
                        else grpc.insecure_channel(address, CHANNEL_OPTIONS))
        self.timeout = timeout

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def unary(self, method):
        return self.channel.unary_unary(method.path, method.request.SerializeToString,
                                        method.response.FromString)

    def attempt(self, name, /, metadata=(), **fields):
        """The response, or an Error."""
        method = METHODS[name]
        try:
            return self.unary(method)(method.request(**fields), self.timeout, metadata,
                                      wait_for_ready=True)
        except grpc.RpcError as error:
            return error_of(error)

    def call(self, name, /, metadata=(), **fields):
        """The response. Raises RequestFailed."""
        response = self.attempt(name, metadata, **fields)
        if isinstance(response, Error):
            raise RequestFailed(response)
        return response

    def start(self, name, /, **fields):
        """Sends a request and returns a future for its response."""
        method = METHODS[name]
        return self.unary(method).future(method.request(**fields), self.timeout,
                                         wait_for_ready=True)

    def stream(self, name, metadata=(), wait_for_ready=True):
        return Stream(self.channel, METHODS[name], metadata, wait_for_ready)

    def close(self):
        self.channel.close()
