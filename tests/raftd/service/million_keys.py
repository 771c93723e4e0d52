"""The benchmark `million`: how much requests for all keys of a large store disturb other clients.

Each step returns its duration in seconds, the number of elections, and the longest put of another
client in milliseconds.
"""

import multiprocessing
import time

from grpc_client import METHODS, Client, Error, grpc, prefix

DATA = prefix(b"million/")
VALUE = b"x" * 256
TIMEOUT = 600  # seconds
# The other client keeps going for this many seconds, because work may continue after a response.
AFTERMATH = 2


def put_repeatedly(url, pipe):
    """Runs in its own process, so that receiving a large response cannot delay it."""
    with Client(url, timeout=TIMEOUT) as client:
        client.call("Put", key=b"other", value=VALUE)
        pipe.send("started")
        longest, number = 0, 0
        while not pipe.poll(0.005):
            started, number = time.perf_counter(), number + 1
            while isinstance(client.attempt("Put", key=b"other/%d" % (number % 100), value=VALUE),
                             Error):
                time.sleep(0.01)
            longest = max(longest, time.perf_counter() - started)
        pipe.send(longest)


def fill(client, keys):
    in_flight = []
    for first in range(0, keys, 128):
        in_flight.append(client.start("Txn", success=[
            {"request_put": {"key": b"million/%08d" % number, "value": VALUE}}
            for number in range(first, min(first + 128, keys))]))
        if len(in_flight) == 8:
            in_flight.pop(0).result()
    for request in in_flight:
        request.result()


def read(client, keys):
    # The response is not parsed, which would take processor time from the members.
    method = METHODS["Range"]
    response = client.channel.unary_unary(method.path)(
        method.request(**DATA).SerializeToString(), TIMEOUT)
    if len(response) < keys * len(VALUE):
        raise RuntimeError(f"a response of {len(response)} bytes cannot contain {keys} keys")


def delete(client, keys):
    deleted = client.start("DeleteRange", **DATA).result().deleted
    if deleted != keys:
        raise RuntimeError(f"{deleted} of {keys} keys were deleted")


def compact(client, _):
    revision = client.call("Status").header.revision
    client.start("Compact", revision=revision, physical=True).result()


STEPS = {"fill": fill, "read": read, "delete": delete, "compact": compact}


def highest_term(cluster):
    terms = []
    for member in cluster.members:
        with Client(member.client_url, timeout=TIMEOUT) as client:
            terms.append(client.call("Status").raftTerm)
    return max(terms)


def measure(step, cluster, leader, keys):
    context = multiprocessing.get_context("spawn")  # gRPC does not survive a fork
    pipe, other_end = context.Pipe()
    other = context.Process(target=put_repeatedly, args=(leader.client_url, other_end), daemon=True)
    other.start()
    other_end.close()
    pipe.recv()
    term = highest_term(cluster)
    with Client(leader.client_url, timeout=TIMEOUT) as client:
        started = time.perf_counter()
        try:
            STEPS[step](client, keys)
        except grpc.RpcError as error:  # after a timeout, the cluster still does the work
            print(f"{step} failed at {cluster.raftd}: {error.details()}")
        seconds = time.perf_counter() - started
    time.sleep(AFTERMATH)
    pipe.send("stop")
    longest = pipe.recv()
    other.join()
    return seconds, highest_term(cluster) - term, longest * 1000
