"""A counter stays exact while its leaders are killed, and its clients retry at other replicas.

    request_ids_test.py KEY_LIST
"""

import itertools
import os
import random
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

from key_list import ReplicaTest, eventually

FOUNDERS = (1, 2, 3)
KILLS = 100
CLIENTS = 6


class Kills(ReplicaTest):
    program = Path(sys.argv[1]).resolve()

    def call(self, number, line):
        """Returns an empty text if the process dies."""
        with self.locks[number]:
            try:
                return self.replicas[number].call(line)
            except BrokenPipeError:
                return ""

    def run_client(self, name):
        choices = random.Random(name)
        for sequence in itertools.count():
            key = f"{name}.{sequence}"
            eventually(lambda: self.attempt(choices.choice(FOUNDERS), key))
            if self.finished.is_set():
                return

    def attempt(self, number, key):
        result = self.call(number, f"once {key}")
        if result.isdigit():
            self.results[key] = int(result)
        else:
            self.failures.append(result)
        return result.isdigit()

    def kill_leader(self):
        number = eventually(lambda: int(self.call(random.choice(FOUNDERS), "leader") or 0))
        victim = self.replicas[number]
        victim.kill()
        with self.locks[number]:
            victim.wait()
            self.replicas[number] = self.start("kills", number, FOUNDERS)

    def test_each_command_is_applied_once(self):
        self.enterContext(mock.patch.dict(os.environ, KEY_LIST_HEARTBEAT="20"))
        self.replicas = {number: self.start("kills", number, FOUNDERS) for number in FOUNDERS}
        self.locks = {number: threading.Lock() for number in FOUNDERS}
        self.results, self.failures = {}, []
        self.finished = threading.Event()
        with ThreadPoolExecutor(CLIENTS) as pool:
            clients = [pool.submit(self.run_client, name) for name in range(CLIENTS)]
            try:
                for _ in range(KILLS):
                    goal = len(self.results) + 30
                    eventually(lambda: len(self.results) >= goal)
                    self.kill_leader()
            finally:
                self.finished.set()
            for client in clients:
                client.result()

        print(f"{len(self.results)} commands, {len(self.failures)} retries by clients")
        self.assertGreater(len(self.failures), KILLS // 2)
        in_order = sorted(self.results, key=self.results.get)
        self.assertEqual(sorted(self.results.values()), list(range(1, len(in_order) + 1)))
        for replica in self.replicas.values():
            self.assertEqual(replica.repeat("keys").split(), in_order)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
