"""Continuous writes to a cluster, with a record of which ones were acknowledged, and when."""

import itertools
import threading
import time

DEADLINE = 120  # seconds; only a stuck cluster takes this long
# The leader keeps 1,024 entries before its snapshot, which it takes every 100 entries. After this
# many writes through each of two servers, the third can catch up only from the snapshot.
WRITES_WHILE_DOWN = 600


class Load:
    """One thread for each server. `write(server, name)` returns whether it was acknowledged."""

    def __init__(self, servers, write):
        self.acknowledged = []  # the server, the write's name and the time
        self.stopping = threading.Event()
        self.threads = [threading.Thread(target=self.run, args=(number, server, write), daemon=True)
                        for number, server in enumerate(servers)]
        for thread in self.threads:
            thread.start()

    def run(self, number, server, write):
        for count in itertools.count():
            name = f"{number}/{count}"
            if write(server, name):
                self.acknowledged.append((server, name, time.monotonic()))
            else:
                time.sleep(0.02)
            if self.stopping.is_set():
                return

    def wait_for_writes(self, servers, count):
        """Returns when each of these servers has acknowledged `count` more writes."""
        start = len(self.acknowledged)
        deadline = time.monotonic() + DEADLINE
        for server in servers:
            while sum(by is server for by, _, _ in self.acknowledged[start:]) < count:
                if time.monotonic() > deadline:
                    raise TimeoutError(f"{server.name} acknowledges no writes")
                time.sleep(0.05)

    def stop(self):
        self.stopping.set()
        for thread in self.threads:
            thread.join()

    def summary(self):
        times = sorted(at for _, _, at in self.acknowledged)
        longest = max(after - before for before, after in itertools.pairwise(times))
        return f"{len(times)} writes acknowledged, at most {longest * 1000:.0f} ms apart"
