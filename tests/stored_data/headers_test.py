"""Every header path of an earlier release still exists, in the source tree and when installed."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from raft_program import HERE, ROOT

RELEASES = sorted(file.parent.name for file in HERE.glob("*/headers.txt"))

# These belong to programs, not to the libraries, and were never installed.
NOT_INSTALLED = ("cli", "member", "member_sim", "plain", "plain_host", "playground", "service",
                 "tutor")

# The internals of raftd's first member, which code/member/ replaces. No library offered them.
REPLACED = {f"code/service/{name}.h" for name in """
    answering asked auth_service backup_call calls_under_way cluster_service deciding_thread
    election_service joining key_value_service lease_keeper lease_service lock_service logins
    maintenance_service member member_parts observation on_behalf outcome peer_service peers
    queue_call reading stream watch_desk watch_service""".split()}
# These replaced private functions of gRPC inside raftd, and were in no library either.
REPLACED |= {"code/service/rpc/callback_threads.h", "code/service/tls/tls_endpoint.h"}
# The same goes for --mine's comparison of whole runs, which a comparison of single steps replaces.
REPLACED |= {"code/cli/console/demo_comparison.h", "code/cli/mine/divergence.h"}
# And for raftd's own check of incarnations, which the library's replaces.
REPLACED |= {"code/service/incarnations.h", "code/service/datadir/incarnations.h",
             "code/service/datadir/inventory.h"}


def headers(release: str) -> list[str]:
    return (HERE / release / "headers.txt").read_text(encoding="utf-8").split()


def library_headers(release: str) -> list[str]:
    """The paths by which a user of the installed package includes them."""
    return [path.replace("code/", "raft/", 1) for path in headers(release)
            if path.startswith("code/") and path.split("/")[1] not in NOT_INSTALLED]


class Headers(unittest.TestCase):
    def succeeds(self, *command: str | Path, stdin: str = "") -> None:
        done = subprocess.run(command, input=stdin, encoding="utf-8", capture_output=True,
                              check=False)
        self.assertEqual(done.returncode, 0, done.stderr)

    def compiles(self, include: Path, paths: list[str]) -> None:
        self.succeeds(os.environ["CXX"], "-std=c++2b", "-fsyntax-only", "-I", include, "-x", "c++",
                      "-", stdin="".join(f'#include "{path}"\n' for path in paths))

    def test_source_tree(self) -> None:
        for release in RELEASES:
            missing = {path for path in headers(release) if not (ROOT / path).is_file()}
            self.assertEqual(missing - REPLACED, set())

    def test_the_program_headers_of_the_first_release_compile(self) -> None:
        self.compiles(ROOT / "code", [path.removeprefix("code/") for path in headers("7a99c81")
                                      if path.startswith("code/cli/")])

    def test_installed_package(self) -> None:
        with tempfile.TemporaryDirectory() as prefix:
            self.succeeds(os.environ["CMAKE"], "--install", os.environ["RAFT_BUILD"],
                          "--component", "library", "--prefix", prefix)
            include = Path(prefix, "include")
            paths = sorted({path for release in RELEASES for path in library_headers(release)})
            self.assertEqual([path for path in paths if not (include / path).is_file()], [])
            self.compiles(include, paths)


if __name__ == "__main__":
    unittest.main()
