"""Reserves the ports that the fixtures store as their members' addresses."""

import contextlib
import errno
import socket
import sys
import time
from collections.abc import Iterable, Iterator

DEADLINE = 300  # seconds; a closed connection can occupy a port for a minute
# Like the ports, this name belongs to the network namespace, and is freed when its process ends.
TURN = "\0raftd stored-data check"


@contextlib.contextmanager
def reserved(ports: Iterable[int]) -> Iterator[None]:
    """Keeps the loopback ports bound. A server can still listen on them.

    They are in Linux's ephemeral range, so an outgoing connection could take an unbound one as its
    source port. Two runs can bind the same port, so they also take turns. Raises TimeoutError if a
    port stays in use.
    """
    with contextlib.ExitStack() as sockets:
        if sys.platform == "linux":
            turn = sockets.enter_context(socket.socket(socket.AF_UNIX))
            bind_when_free(turn, TURN, "another stored-data test is still running")
        for port in ports:
            reservation = sockets.enter_context(socket.socket())
            reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            bind_when_free(reservation, ("127.0.0.1", port), f"another program uses port {port}")
        yield


def bind_when_free(reservation: socket.socket, address: str | tuple[str, int], why: str) -> None:
    deadline = time.monotonic() + DEADLINE
    while True:
        try:
            reservation.bind(address)
            return
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise
        if time.monotonic() > deadline:
            raise TimeoutError(f"{why}; stop it and run the test again")
        time.sleep(0.2)
