#!/usr/bin/python3
"""Three members as processes, and all that can happen to them: they lose each other, in one
direction too, lose packets, are slow, killed, stopped for a while, find their disk full, a sync
failed or their clock set, and are replaced by new ones. Meanwhile clients write and read, and
others watch. Each kind of fault happens at least once, however short the run.

    faults.py RAFTD RAFT [SECONDS] [SEED]

In the end the history must be linearizable (`raft check`), each watch must have been told of each
change once and in order, no write may be missing of which a client was told, none may have happened
twice, no lease may have ended too early, and the stores must be equal. The seed decides what
happens and when; how the members take it also depends on the machine.
"""

import collections
import faulthandler
import itertools
import json
import os
import random
import resource
import shutil
import signal
import sys
import tempfile
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../service"))
from cluster import PATIENCE, Cluster, insist  # noqa: E402
from faulty_machine import FaultyMachine  # noqa: E402

try:
    import etcd3  # noqa: F401
except ImportError:
    print("skipped: python3-etcd3 is not installed")
    sys.exit(77)

from clients import Client, Tenant, Watcher, objections  # noqa: E402
from network import Network  # noqa: E402


class Faults:
    """What can happen. The network stays as it is made until it is healed; all else is over when
    its function returns."""

    def __init__(self, cluster, network, seed):
        self.cluster, self.network = cluster, network
        self.random = random.Random(seed)
        self.happened = collections.Counter()
        self.names = (f"new-{number}" for number in itertools.count(1))
        self.of_the_network = [self.cut_off, self.deaf, self.slow, self.lossy]
        self.kinds = [*self.of_the_network, self.broken, self.killed, self.frozen, self.full_disk,
                      self.failed_sync, self.clock_jump, self.replaced]
        self.deck = []

    def one(self):
        """One of them, or two at once, and a while of peace."""
        self.deck = self.deck or self.random.sample(self.kinds, len(self.kinds))
        fault = self.deck.pop()
        if fault != self.replaced and self.random.random() < 0.3:
            self.begin(self.random.choice(self.of_the_network))
        self.begin(fault)
        if fault in self.of_the_network:
            self.wait(5)
        self.network.heal()
        time.sleep(self.random.choice([0.1, 0.5, 2]))
        for member in self.cluster.members:
            if member.process.poll() is not None:
                raise AssertionError(f"{member.name} has ended by itself: {member.log()[-2000:]}")

    def begin(self, fault):
        """Does it, and counts it."""
        self.happened[fault.__name__.replace("_", " ")] += 1
        fault()

    def some(self, counts=(1,)):
        """Some members, and the others."""
        chosen = self.random.sample(self.cluster.members, self.random.choice(counts))
        return chosen, [m for m in self.cluster.members if m not in chosen]

    def wait(self, longest):
        """For a while: mostly a short one."""
        time.sleep(longest * self.random.random() ** 2)

    def cut_off(self):
        """One member and the others do not hear each other, from now on."""
        one, others = self.some()
        self.network.cut(one, others)
        self.network.cut(others, one)

    def deaf(self):
        """From now on what one says is not heard, or it hears nothing."""
        one, others = self.some()
        self.network.cut(*self.random.choice([(one, others), (others, one)]))

    def slow(self):
        """From now on everything takes longer."""
        self.network.delay(self.cluster.members, self.random.choice([0.01, 0.05, 0.3]))

    def lossy(self):
        """From now on some packets are lost."""
        self.network.lose(self.cluster.members, self.random.choice([0.05, 0.2, 0.5]))

    def broken(self):
        """All connections break, more than once."""
        for _ in range(self.random.randint(1, 5)):
            self.network.break_connections()
            self.wait(0.5)

    def killed(self):
        """One member, two or all die, and come back."""
        victims, _ = self.some((1, 1, 1, 2, 3))
        for member in victims:
            member.stop(signal.SIGKILL)
        self.wait(3)
        for member in victims:
            member.start()

    def frozen(self):
        """One member or two stand still, and know nothing of it."""
        victims, _ = self.some((1, 1, 2))
        for member in victims:
            member.process.send_signal(signal.SIGSTOP)
        self.wait(4)
        for member in victims:
            member.process.send_signal(signal.SIGCONT)

    def full_disk(self):
        """One member cannot write any more, and has to stop. Then there is space again."""
        (member,), _ = self.some()
        resource.prlimit(member.process.pid, resource.RLIMIT_FSIZE, (1, 1))
        self.start_again_when_stopped(member)

    def failed_sync(self):
        """One member cannot know what is on its disk, and has to stop as well."""
        (member,), _ = self.some()
        self.cluster.machines[member].fail_next_sync()
        self.start_again_when_stopped(member)

    def start_again_when_stopped(self, member):
        """As systemd would."""
        self.wait(1)
        self.network.heal()  # or it may never have anything to write
        if (code := member.ended()) != 1:
            raise AssertionError(f"{member.name} ended with {code} when its disk failed")
        member.start()

    def clock_jump(self):
        """The members disagree about the time of day, by seconds or by a day, and go on so."""
        for member in self.cluster.members:
            wrong_by = self.random.choice([-1, 1]) * self.random.choice([5, 3600, 86400])
            self.cluster.machines[member].set_clock(wrong_by)

    def replaced(self):
        """One member is gone for good, and a new one takes its place."""
        (gone,), others = self.some()
        gone.stop(signal.SIGKILL)

        def remove():  # an attempt without an answer may have done it
            if row := self.cluster.list().get(gone.name):
                self.cluster.etcdctl("member", "remove", row[0])
        insist(remove)
        self.cluster.members = others
        self.cluster.add(next(self.names)).start()
        insist(self.all_vote)

    def all_vote(self):
        """An error as long as somebody is a learner."""
        for name, row in self.cluster.list().items():
            if not name or row[5] == "true":
                raise RuntimeError(f"'{name}' does not vote yet")


class OnANetwork(Cluster):
    """A cluster whose members reach each other through a network of ours."""

    def __init__(self, network, *words, **more):
        self.network, self.machines = network, {}
        super().__init__(*words, **more)

    def meet(self, member):
        self.network.stand_before(member)
        self.machines[member] = FaultyMachine(member)


class Run:
    """Clients of a cluster to which things happen, and what becomes of it."""

    def __init__(self, cluster, seed):
        chance = random.Random(seed)
        self.cluster = cluster
        self.clients = [Client(cluster, chance.random(), [f"k{n}" for n in range(5)])
                        for _ in range(6)]
        self.tenant = Tenant(cluster, chance.random())
        self.watchers = [Watcher(cluster, chance.random()) for _ in range(3)]
        self.faults = Faults(cluster, cluster.network, chance.random())
        self.last = 0  # revision
        self.hashes = set()

    def go_on(self, seconds):
        """Lets things happen for so long."""
        writers = [*self.clients, self.tenant]
        for thread in writers + self.watchers:
            thread.start()
        end = time.monotonic() + seconds
        try:
            while time.monotonic() < end or len(self.faults.happened) < len(self.faults.kinds):
                self.faults.one()
        finally:
            for thread in writers:
                thread.ends = True
            for thread in writers:
                thread.join()

    def come_to_rest(self):
        """Waits until everybody knows everything, or has had time enough for it."""
        cluster = self.cluster
        cluster.leader()
        insist(lambda: cluster.etcdctl("put", "end", "end"))
        self.last = json.loads(cluster.etcdctl("get", "end", "-w", "json"))["header"]["revision"]
        latecomers = [Watcher(cluster, 0, stays_at=member) for member in cluster.members]
        self.watchers += latecomers
        for watcher in latecomers:
            watcher.start()
        end = time.monotonic() + PATIENCE
        while time.monotonic() < end and any(not watcher.told or watcher.told[-1][0] < self.last
                                             for watcher in self.watchers):
            time.sleep(0.05)
        rows = cluster.etcdctl("endpoint", "hashkv", "--rev", str(self.last)).splitlines()
        self.hashes = {row.split(", ")[1] for row in rows}

    def stop(self):
        """All of it."""
        for watcher in self.watchers:
            watcher.stop()
            # A lease may have ended since.
            watcher.told = [told for told in watcher.told if told[0] <= self.last]
        self.cluster.stop(signal.SIGKILL)

    def wrong(self, raft):
        """What should not have been."""
        truth = self.watchers[0].told
        if [told[0] for told in truth] != list(range(2, self.last + 1)):
            yield "the first watch was not told of each revision once and in order"
        for watcher in self.watchers[1:]:
            if watcher.told != truth:
                yield f"a watch was told {len(watcher.told)} changes, and the first {len(truth)}"
        values = [value for _, _, value in truth if value]
        if len(set(values)) < len(values):
            yield "what was written once has been written twice"
        known = {revision: (key, value) for revision, key, value in truth}
        for client in self.clients:
            for revision, change in client.changes.items():
                if known.get(revision) != change:
                    yield f"written was {change} at {revision}, and there is {known.get(revision)}"
        if len(self.hashes) != 1:
            yield "the stores are different"
        yield from self.tenant.wrong
        yield from objections(raft, self.clients, self.cluster.folder)

    def summary(self):
        """What has happened."""
        asked = [operation for client in self.clients for operation in client.history]
        unknown = sum(operation["return"] is None for operation in asked)
        connections = sum(watcher.connections for watcher in self.watchers)
        happened = ", ".join(f"{n} x {fault}" for fault, n in self.faults.happened.items())
        return (f"{happened}\n{len(asked)} requests, {unknown} of them of unknown outcome; a lease "
                f"renewed {self.tenant.renewals} times\n{self.last - 1} changes, of which "
                f"{len(self.watchers)} watches were told over {connections} connections")


def main(raftd, raft, seconds=60, seed=1):
    """The exit code."""
    faulthandler.dump_traceback_later(float(seconds) + 200)  # shows where a stuck run is
    folder = tempfile.mkdtemp()
    cluster = OnANetwork(Network(), os.path.abspath(raftd), folder, "--snapshot-count", "1000",
                         "--heartbeat-interval", "50", "--election-timeout", "500")
    run = Run(cluster, int(seed))
    cluster.start()
    try:
        cluster.leader()
        run.go_on(float(seconds))
        run.come_to_rest()
    finally:
        run.stop()
    wrong = list(run.wrong(os.path.abspath(raft)))
    print(run.summary())
    if wrong:
        print("\n".join(["wrong:", *wrong[:20], f"the logs and the history are in {folder}"]))
        return 1
    print("linearizable, nothing lost, nothing twice, and the stores are equal")
    shutil.rmtree(folder)
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
