"""The same streaming call at raftd and at etcd."""

import functools
from collections import deque


class Streams:
    def __init__(self, test, at, method):
        self.test, self.at = test, at
        self.targets = test.targets(at)
        self.streams = [test.enterContext(side.client(member).stream(method))
                        for side, member in self.targets]
        self.skipped = [deque(), deque()]
        # For raftd and for etcd, a function that returns the next response.
        self.receivers = [functools.partial(self.next_response, index) for index in (0, 1)]

    def send(self, **fields):
        """Sends the request when both members have applied all earlier writes."""
        for (side, member), stream in zip(self.targets, self.streams):
            side.catch_up(member)
            stream.send(**fields)

    def finish_sending(self):
        for stream in self.streams:
            stream.finish_sending()

    def read(self, index):
        side, member = self.targets[index]
        response = self.streams[index].receive()
        return response if response is None else side.normalized(response, member)

    def next_response(self, index):
        return self.skipped[index].popleft() if self.skipped[index] else self.read(index)

    def receive(self):
        return [receive() for receive in self.receivers]

    def same(self):
        """Asserts that the next responses are equal, and returns one of them."""
        raftd, etcd = self.receive()
        self.test.assert_same(raftd, etcd, f"at {self.at}")
        return etcd

    def wait_for(self, condition):
        """Like `same`, for the next responses that meet the condition. Others stay to be read."""
        found = []
        for index, skipped in enumerate(self.skipped):
            while not condition(response := self.read(index)):
                skipped.append(response)
            found.append(response)
        self.test.assert_same(*found, f"at {self.at}")
