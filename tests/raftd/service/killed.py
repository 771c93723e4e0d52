#!/usr/bin/python3
"""Members are killed again and again while clients write. Whatever a client was told was written
must be there in the end, on every member, and the members must be equal.

    killed.py RAFTD [KILLS] [SEED]

Each write is of a key of its own, so that one whose client was told nothing may have happened or
not. Other clients meanwhile share a few keys, and their history must be linearizable. Needs
python3-etcd3, and raft beside raftd: it judges that history, and what the members have recorded.
"""

import atexit
import os
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time

from cluster import Cluster

try:
    import etcd3
except ImportError:
    print("skipped: python3-etcd3 is not installed")
    sys.exit(77)

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../processes"))
from clients import Client, objections  # noqa: E402


class Writer(threading.Thread):
    """A client that writes until it is told to end, to whichever member answers."""

    def __init__(self, number, cluster, seed):
        super().__init__()
        self.number, self.cluster = number, cluster
        self.random = random.Random(seed)
        self.written, self.unknown = [], 0
        self.ends = False

    def run(self):
        count = 0
        while not self.ends:
            port = int(self.random.choice(self.cluster.members).client_url.rsplit(":", 1)[1])
            client = etcd3.client(port=port, timeout=3)
            try:
                for _ in range(self.random.randint(1, 200)):
                    if self.ends:
                        break
                    count += 1
                    key = f"{self.number}/{count}"
                    client.put(key, key)
                    self.written.append(key)
            except etcd3.exceptions.Etcd3Exception:
                self.unknown += 1
                time.sleep(0.02)
            finally:
                client.close()


def missing(member, written):
    """The keys that were written and are not there, as this member sees it."""
    client = etcd3.client(port=int(member.client_url.rsplit(":", 1)[1]), timeout=10)
    found = set()
    for number in {key.split("/")[0] for key in written}:
        found |= {meta.key.decode() for _, meta in client.get_prefix(number + "/")}
    client.close()
    return set(written) - found


def judged(raft, folder):
    """Whether the members have kept to the invariants of Raft, as far as can be seen."""
    traces = [entry.path for entry in os.scandir(os.path.join(folder, "trace"))
              if entry.stat().st_size > 0]  # one may have been killed before its first word
    return subprocess.run([raft, "judge", *traces], check=False, timeout=300).returncode == 0


def main(raftd, kills=20, seed=1):
    chance = random.Random(int(seed))
    folder = tempfile.mkdtemp()
    cluster = Cluster(os.path.abspath(raftd), folder, "--snapshot-count", "2000",
                      "--trace", "trace")
    atexit.register(cluster.stop, signal.SIGKILL)
    cluster.start()
    cluster.leader()
    writers = [Writer(n, cluster, chance.random()) for n in range(2)]
    sharers = [Client(cluster, chance.random(), [f"k{n}" for n in range(5)]) for _ in range(3)]
    for client in writers + sharers:
        client.daemon = True
        client.start()
    for _ in range(int(kills)):
        time.sleep(chance.uniform(0, 2))
        victims = chance.sample(cluster.members, chance.choice([1, 1, 1, 2, 3]))
        for member in victims:
            member.stop(signal.SIGKILL)
        time.sleep(chance.choice([0, 0.1, 2]))
        for member in victims:
            member.start()
    cluster.leader()
    for client in writers + sharers:
        client.ends = True
    for client in writers + sharers:
        client.join()
    written = [key for writer in writers for key in writer.written]
    lost = {member.name: missing(member, written) for member in cluster.members}
    hashes = {row.split(", ")[1] for row in cluster.etcdctl("endpoint", "hashkv").splitlines()}
    codes = cluster.stop()
    unknown = sum(writer.unknown for writer in writers)
    print(f"{kills} times killed, {len(written)} writes answered and {unknown} not: "
          f"{len(set().union(*lost.values()))} lost, "
          f"and the stores are {'equal' if len(hashes) == 1 else 'different'}")
    raft = os.path.join(os.path.dirname(cluster.raftd), "raft")
    wrong = objections(raft, sharers, folder)
    print(f"{sum(len(client.history) for client in sharers)} requests for shared keys:",
          *wrong or ["linearizable"], flush=True)
    sound = judged(raft, folder) and not wrong
    if any(lost.values()) or len(hashes) > 1 or any(codes) or not sound:
        print(f"wrong; the logs are in {folder}")
        return 1
    shutil.rmtree(folder)
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
