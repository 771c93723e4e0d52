"""A network namespace that has addresses other than loopback, and reaches no other host."""

import contextlib
import fcntl
import os
import shutil
import socket
import struct
import subprocess
import sys

# These ranges are reserved for documentation. A connection to either also comes from it.
IPV4 = "192.0.2.1"
IPV6 = "2001:db8::1"

SIOCSIFFLAGS, SIOCSIFADDR, IFF_UP = 0x8914, 0x8916, 1
INSIDE = "RAFT_TEST_PRIVATE_NETWORK"


def enter() -> list[str]:
    """Restarts this script in the namespace. Returns its addresses other than loopback."""
    if INSIDE not in os.environ:
        unshare = ["unshare", "--net", "--map-root-user"]
        if not shutil.which("unshare") or subprocess.run([*unshare, "true"],
                                                         check=False).returncode != 0:
            print("skipped: cannot create a network namespace")
            sys.exit(77)
        os.execvpe("unshare", [*unshare, sys.executable, "-B", *sys.argv],
                   os.environ | {INSIDE: "1"})
    # System calls instead of `ip`, which a minimal system lacks.
    with socket.socket() as ipv4:
        fcntl.ioctl(ipv4, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))
        fcntl.ioctl(ipv4, SIOCSIFADDR,
                    struct.pack("16sH2x4s16x", b"lo:1", socket.AF_INET, socket.inet_aton(IPV4)))
    # The kernel may have no IPv6.
    with contextlib.suppress(OSError), socket.socket(socket.AF_INET6) as ipv6:
        fcntl.ioctl(ipv6, SIOCSIFADDR, struct.pack(
            "16sIi", socket.inet_pton(socket.AF_INET6, IPV6), 128, socket.if_nametoindex("lo")))
        return [IPV4, IPV6]
    return [IPV4]
