"""Reserves the ports that the fixtures store as their members' addresses."""

import contextlib
import errno
import socket
import time
from collections.abc import Iterable, Iterator

DEADLINE = 120  # seconds; a closed connection can occupy a port for a minute


@contextlib.contextmanager
def reserved(ports: Iterable[int]) -> Iterator[None]:
    """Keeps the loopback ports bound. A server can still listen on them.

    They are in Linux's ephemeral range, so an outgoing connection could take an unbound one as its
    source port. Raises TimeoutError if a port stays in use.
    """
    deadline = time.monotonic() + DEADLINE
    with contextlib.ExitStack() as sockets:
        for port in ports:
            reservation = sockets.enter_context(socket.socket())
            reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            while not try_bind(reservation, port):
                if time.monotonic() > deadline:
                    raise TimeoutError(f"port {port} is in use; stop the program that uses it and "
                                       "run the test again")
                time.sleep(1)
        yield


def try_bind(reservation: socket.socket, port: int) -> bool:
    try:
        reservation.bind(("127.0.0.1", port))
    except OSError as error:
        if error.errno != errno.EADDRINUSE:
            raise
        return False
    return True
