"""Two ways to simulate the manual's network. Neither can reach another host.

A network has two methods. `addresses(name)` maps the addresses and ports in the manual to those
that the machine uses, and `launcher(name)` is the prefix that runs a command on the machine.
"""

import subprocess

from cluster import free_ports
from manual import TIMEOUT, Failure

HOSTS = {"infra1": "10.0.0.1", "infra2": "10.0.0.2", "infra3": "10.0.0.3",
         "admin": "10.0.0.100", "etcd": "10.0.0.101"}
NEW_ADDRESSES = {"infra1": "10.0.1.1", "infra2": "10.0.1.2", "infra3": "10.0.1.3"}
ETCD_HOST = "etcd.example.com"
PROBE_ADDRESS = "127.0.0.1:2381"


class Loopback:
    """Gives each machine a loopback address, and replaces the ports with free ones."""

    def __init__(self):
        client, peer, *probes = free_ports(2 + len(HOSTS))
        self.probe_ports = dict(zip(HOSTS, probes))
        self.shared = {host: host.replace("10.0.", "127.0.1", 1)
                       for host in (*HOSTS.values(), *NEW_ADDRESSES.values())}
        self.shared |= {ETCD_HOST: self.shared[HOSTS["etcd"]],
                        ":2379": f":{client}", ":2380": f":{peer}"}

    def addresses(self, name):
        return self.shared | {PROBE_ADDRESS: f"127.0.0.1:{self.probe_ports[name]}"}

    def launcher(self, name):
        return []


class Namespaces:
    """Gives each machine a network namespace with the manual's own address and ports. The bridge
    between them is in one more namespace, so the host's network is unchanged. Requires root."""

    def __init__(self, cleanup):
        self.pids = {name: create_namespace(cleanup) for name in ("switch", *HOSTS)}
        self.ip("switch", "link add name bridge0 up type bridge")
        for name, host in HOSTS.items():
            self.ip("switch", f"link add name {name} up master bridge0 type veth"
                              f" peer name eth0 netns {self.pids[name]}")
            self.ip(name, f"address add {host}/16 dev eth0")
            if name in NEW_ADDRESSES:
                self.ip(name, f"address add {NEW_ADDRESSES[name]}/16 dev eth0")
            self.ip(name, "link set dev eth0 up")
            self.ip(name, "link set dev lo up")

    def ip(self, name, arguments):
        subprocess.run([*self.launcher(name), "ip", *arguments.split()], check=True,
                       timeout=TIMEOUT)

    def addresses(self, name):
        unchanged = (*HOSTS.values(), *NEW_ADDRESSES.values(), ":2379", ":2380", PROBE_ADDRESS)
        return {address: address for address in unchanged} | {ETCD_HOST: HOSTS["etcd"]}

    def launcher(self, name):
        return ["nsenter", "--net", "--target", str(self.pids[name])]


def create_namespace(cleanup):
    """Returns the ID of a process in a new network namespace. It exits when its input closes."""
    holder = cleanup.enter_context(subprocess.Popen(
        ["unshare", "--net", "sh", "-c", "echo ready; exec cat"],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE))
    # Until unshare has succeeded, the process is still in the host's namespace.
    if holder.stdout.readline() != b"ready\n":
        raise Failure("cannot create a network namespace; run as root, or omit --namespaces")
    return holder.pid
