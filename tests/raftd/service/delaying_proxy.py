"""A TCP proxy on loopback that adds latency, and a cluster whose peer traffic passes through it."""

import asyncio
import contextlib
import threading

from cluster import Cluster


class DelayingProxy:
    """Delays each byte by `delay` seconds in each direction, without limiting throughput."""

    def __init__(self):
        self.delay = 0
        self.connections = set()  # asyncio keeps only weak references to tasks
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def listen(self, target_port):
        """Returns a new port whose connections are forwarded to `target_port`."""
        def accept(reader, writer):
            task = self.loop.create_task(self.connect(target_port, reader, writer))
            self.connections.add(task)
            task.add_done_callback(self.connections.discard)
        server = asyncio.run_coroutine_threadsafe(
            asyncio.start_server(accept, "127.0.0.1", 0), self.loop).result()
        return server.sockets[0].getsockname()[1]

    async def connect(self, port, reader, writer):
        with contextlib.closing(writer), contextlib.suppress(OSError):
            target_reader, target_writer = await asyncio.open_connection("127.0.0.1", port)
            await asyncio.gather(self.forward(reader, target_writer),
                                 self.forward(target_reader, writer))

    async def forward(self, reader, writer):
        in_flight = asyncio.Queue()

        async def receive():
            with contextlib.suppress(OSError):
                while data := await reader.read(1 << 16):
                    in_flight.put_nowait((self.loop.time() + self.delay, data))
            in_flight.put_nowait(None)

        async def send():
            with contextlib.closing(writer), contextlib.suppress(OSError):
                while chunk := await in_flight.get():
                    due, data = chunk
                    await asyncio.sleep(due - self.loop.time())
                    writer.write(data)
                    await writer.drain()

        await asyncio.gather(receive(), send())


class DelayedCluster(Cluster):
    """Set `proxy.delay` to move the members apart."""

    def __init__(self, *arguments, **options):
        self.proxy = DelayingProxy()
        super().__init__(*arguments, **options)

    def meet(self, member):
        member.heard_at = member.peer_url
        port = self.proxy.listen(int(member.peer_url.rpartition(":")[2]))
        member.peer_url = f"http://127.0.0.1:{port}"
