"""Measures a run's time as if it had a core to itself. own-raft/pipe/stopwatch.h does the same for
each reply, in the simulator."""

from dataclasses import dataclass

# A wait for a core or for the disk can be endless too, so it counts, but this many times slower.
MAX_SLOWDOWN = 20


@dataclass
class Stopwatch:
    """Adds the CPU time to the time in which every thread slept. Neither depends on the load."""

    cpu_seconds: float = 0.0
    busy_seconds: float = 0.0
    idle_seconds: float = 0.0

    def add(self, elapsed: float, cpu_seconds: float, is_busy: bool) -> None:
        """Takes the time since the last sample, and the CPU time since the start."""
        self.cpu_seconds = cpu_seconds
        if is_busy:
            self.busy_seconds += elapsed
        else:
            self.idle_seconds += elapsed

    @property
    def seconds(self) -> float:
        return self.idle_seconds + max(self.cpu_seconds, self.busy_seconds / MAX_SLOWDOWN)
