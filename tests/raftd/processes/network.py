"""A network between members that can be cut, in one direction too, be slow and lose packets. Each
member is reached through a port of ours. Each calls from a loopback address of its own
(service/faulty_machine.c), so the members need not know of it."""

import asyncio
import collections
import ipaddress
import random
import threading


class Way:
    """From one member to another."""

    def __init__(self):
        self.cut = False  # what is said waits meanwhile, as TCP would say it again
        self.delay = 0  # seconds
        self.loss = 0  # the chance that a packet is lost


class Network(threading.Thread):
    """The ports and what passes them, in a thread of its own."""

    def __init__(self):
        super().__init__(daemon=True)
        self.loop = asyncio.new_event_loop()
        self.ways = collections.defaultdict(Way)  # by the names of both
        self.callers = {}  # the names of the members, by the addresses from which they call
        self.connections = set()
        self.bytes = 0
        self.start()

    def run(self):
        self.loop.run_forever()

    def stand_before(self, member):
        """From now on others reach this member through the network, at another address."""
        member.heard_at = member.peer_url
        address = str(ipaddress.ip_address("127.0.1.1") + len(self.callers))
        self.callers[address] = member.name
        member.variables["CALLS_FROM"] = address

        async def listen():
            return await asyncio.start_server(
                lambda reader, writer: self.connect(member, reader, writer), "127.0.0.1", 0)
        server = asyncio.run_coroutine_threadsafe(listen(), self.loop).result()
        port = server.sockets[0].getsockname()[1]
        member.peer_url = f"http://127.0.0.1:{port}"

    async def connect(self, callee, reader, writer):
        """A connection from one member to another, until either hangs up."""
        caller = self.callers[writer.get_extra_info("peername")[0]]
        port = int(callee.heard_at.rsplit(":", 1)[1])
        try:
            there = await asyncio.open_connection("127.0.0.1", port)
        except OSError:
            writer.transport.abort()
            return
        both = {writer, there[1]}
        self.connections |= both
        await asyncio.gather(self.carry(reader, there[1], self.ways[caller, callee.name]),
                             self.carry(there[0], writer, self.ways[callee.name, caller]))
        self.connections -= both

    async def carry(self, reader, writer, way):
        """Carries what one side says to the other."""
        try:
            while data := await reader.read(1 << 16):
                if way.delay:
                    await asyncio.sleep(way.delay)
                timeout = 0.2  # TCP sends a lost packet again, and all behind it waits
                while random.random() < way.loss:
                    await asyncio.sleep(timeout)
                    timeout = min(2 * timeout, 2)
                while way.cut:
                    await asyncio.sleep(0.01)
                self.bytes += len(data)
                writer.write(data)
                await writer.drain()
        except OSError:
            pass
        writer.close()

    def cut(self, speakers, listeners):
        """Nothing that the ones say reaches the others."""
        for speaker in speakers:
            for listener in listeners:
                self.ways[speaker.name, listener.name].cut = True

    def delay(self, members, seconds):
        """What these say to each other takes so much longer."""
        for speaker in members:
            for listener in members:
                self.ways[speaker.name, listener.name].delay = seconds

    def lose(self, members, share):
        """So many of the packets between these are lost."""
        for speaker in members:
            for listener in members:
                self.ways[speaker.name, listener.name].loss = share

    def heal(self):
        """All hear each other again."""
        for way in list(self.ways.values()):
            way.cut, way.delay, way.loss = False, 0, 0

    def break_connections(self):
        """Each connection ends with an error; what was under way is lost."""
        def abort():
            for writer in self.connections:
                writer.transport.abort()
        self.loop.call_soon_threadsafe(abort)
