"""The parts of manual_test.py, which runs the commands in the operations manual."""

TIMEOUT = 60  # seconds for one block, for a service to start or stop, and for a series of retries


class Failure(Exception):
    """A page is malformed, or its commands do not behave as it describes."""
