"""The run of a scenario, recorded by the program while the book is made."""

import hashlib
import os
import subprocess
import tempfile
from functools import lru_cache
from pathlib import Path

SECONDS = 30
NO_PLAYER = "built without the HTML player"


class RunFailed(Exception):
    """The message says what was run and what it said."""


@lru_cache
def fingerprint(program, _changed, _size):
    """The program has megabytes, and is asked for several times a figure."""
    return hashlib.sha256(program.read_bytes()).digest()


def record(program, scenario, ending, cache, options=()):
    """What `program` writes as a trace with this ending when it runs `scenario`. A run is repeated
    only if the program or the scenario has changed. With options that choose another node than the
    scenario's own, a rule may break."""
    if not program.exists():
        raise RunFailed(f"there is no {program}; build it first (./learn book does)")
    if not scenario.exists():
        raise RunFailed("there is no such file")
    said = "\0".join(options).encode()
    version = fingerprint(program, program.stat().st_mtime_ns, program.stat().st_size)
    key = hashlib.sha256(version + scenario.read_bytes() + said).hexdigest()[:20]
    kept = cache / f"{key}{ending}"
    if kept.exists():
        return kept.read_text(encoding="utf-8")
    cache.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=cache) as folder:
        fresh = Path(folder) / f"trace{ending}"
        run(program, scenario, fresh, options)
        os.replace(fresh, kept)
    return kept.read_text(encoding="utf-8")


def run(program, scenario, trace, options=()):
    command = [str(program), "run", str(scenario), "--trace", str(trace), *options]
    try:
        done = subprocess.run(command, capture_output=True, encoding="utf-8", timeout=SECONDS,
                              env={**os.environ, "NO_COLOR": "1"})
    except subprocess.TimeoutExpired:
        raise RunFailed(f"the run did not end within {SECONDS} seconds")
    accepted = (0, 1) if options else (0,)
    if done.returncode not in accepted or not trace.exists():
        said = (done.stderr.strip() or done.stdout.strip()).splitlines()[-12:]
        raise RunFailed(f"the run ended with exit code {done.returncode}:\n" + "\n".join(said))


class Recorded:
    """One run in all the forms in which the book shows it. A form is read when it is wanted, for
    Sphinx keeps this value with the page."""

    def __init__(self, config, scenario):
        self.scenario = Path(scenario)
        self.program, self.cache = Path(config.raft_program), Path(config.scenario_cache)
        self.form(".txt")  # a run that fails is found now

    def form(self, ending):
        return record(self.program, self.scenario, ending, self.cache)

    picture = property(lambda self: self.form(".svg"))
    words = property(lambda self: self.form(".txt"))

    def page(self):
        """The page that plays it; None if the program was built without the player."""
        try:
            return self.form(".html")
        except RunFailed as problem:
            if NO_PLAYER in str(problem):
                return None
            raise
