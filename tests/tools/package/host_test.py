"""Runs the programs in host/, which use raft::net beside another Boost and with libc++.

Usage: host_test.py AnotherBoost|Libcxx
The environment names the tools (CMAKE, CXX), the installed package (RAFT_PREFIX), and a directory
that keeps the builds between runs (RAFT_WORK). `./learn test package` fills build/tools.
"""

import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import symbols

ROOT = Path(__file__).resolve().parents[3]
OTHER_BOOST = ROOT / "build/tools/other-boost"
LIBCXX = ROOT / "build/tools/debian-libcxx/llvm-22"
CLANG = "clang++-22"
TIMEOUT = 120  # seconds


def cmake(*arguments: str | Path) -> None:
    done = subprocess.run([os.environ["CMAKE"], *arguments], stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, encoding="utf-8", check=False)
    assert done.returncode == 0, done.stdout


def build(source: Path, name: str, *options: str) -> Path:
    """Builds without optimization, which is quicker and leaves the most to the linker."""
    folder = Path(os.environ["RAFT_WORK"], name)
    cmake("-S", source, "-B", folder, "-G", "Ninja", "-DCMAKE_BUILD_TYPE=None", *options)
    cmake("--build", folder)
    return folder


def require(available: bool, name: str) -> None:
    if not available:
        print(f"skipped: {name} is missing; on Debian, ./learn test package provides it")
        sys.exit(77)


class HostTest(unittest.TestCase):
    def reserve_address(self) -> str:
        reserved = self.enterContext(socket.socket())
        reserved.bind(("127.0.0.1", 0))
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        return f"127.0.0.1:{reserved.getsockname()[1]}"

    def output_of(self, *command: str | Path) -> str:
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run(command, cwd=folder, capture_output=True, encoding="utf-8",
                                  timeout=TIMEOUT, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.strip()


class AnotherBoost(HostTest):
    def test_the_program_and_the_replica_both_work(self) -> None:
        folder = build(ROOT / "tests/tools/package/host", "another-boost",
                       f"-DOTHER_BOOST={OTHER_BOOST}",
                       "-DCMAKE_PREFIX_PATH=" + os.environ["RAFT_PREFIX"])
        header = (OTHER_BOOST / "boost/version.hpp").read_text(encoding="utf-8")
        self.assertEqual([self.output_of(folder / "another-boost", self.reserve_address())],
                         re.findall(r'#define BOOST_LIB_VERSION "(.+)"', header))

    def test_no_symbol_conflicts_with_the_program(self) -> None:
        self.assertEqual(symbols.conflicts(Path(os.environ["RAFT_PREFIX"])), [])


class Libcxx(HostTest):
    prefix: Path
    options: list[str]
    programs: Path

    @classmethod
    def setUpClass(cls) -> None:
        # These flags only select the unpacked libc++. The library must need no others.
        options = [f"-DCMAKE_CXX_COMPILER={CLANG}",
                   f'-DCMAKE_CXX_FLAGS=-nostdinc++ -isystem "{LIBCXX}/include/c++/v1"',
                   f'-DCMAKE_EXE_LINKER_FLAGS=-stdlib=libc++ -static-libstdc++ -L"{LIBCXX}/lib"']
        library = build(ROOT, "libcxx-library", "-DRAFT_NET_ONLY=ON", *options)
        cls.prefix = library / "prefix"
        cmake("--install", library, "--prefix", cls.prefix)
        cls.options = [*options, f"-DCMAKE_PREFIX_PATH={cls.prefix}"]
        cls.programs = build(ROOT / "tests/tools/package/host", "libcxx-host", *cls.options)

    def test_the_example_builds(self) -> None:
        folder = build(ROOT / "examples/counter", "libcxx-counter", *self.options)
        self.assertTrue((folder / "counter").is_file())

    def test_callbacks_may_propose_while_the_replica_is_destroyed(self) -> None:
        for _ in range(3):
            output = self.output_of(self.programs / "destroy", "replica", self.reserve_address())
            self.assertEqual(output, "20 clients finished")

    def test_callbacks_may_post_while_the_event_loop_is_destroyed(self) -> None:
        self.assertEqual(self.output_of(self.programs / "destroy", "loop"), "posted")

    def test_a_peer_may_connect_with_tls_while_the_program_exits(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        certificate, key = folder / "certificate.pem", folder / "key.pem"
        self.output_of("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=a",
                       "-out", certificate, "-keyout", key)
        address = self.reserve_address()
        with subprocess.Popen([self.programs / "global_replica", address, certificate, key],
                              cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            assert process.stdout is not None
            self.assertEqual(process.stdout.readline(), b"exiting\n")
            host, _, port = address.partition(":")
            with socket.create_connection((host, int(port)), TIMEOUT) as peer:
                peer.sendall(b"\x16\x03\x01")  # the beginning of a TLS handshake
                self.assertEqual(peer.recv(1), b"")
        self.assertEqual(process.returncode, 0)

    def test_the_library_uses_libcxx(self) -> None:
        self.assertTrue(any("std::__1::" in name for name in symbols.global_symbols(self.prefix)))

    def test_no_symbol_conflicts_with_the_program(self) -> None:
        self.assertEqual(symbols.conflicts(self.prefix), [])


if __name__ == "__main__":
    if "AnotherBoost" in sys.argv:
        require(OTHER_BOOST.is_dir(), "a second version of Boost")
    if "Libcxx" in sys.argv:
        require(LIBCXX.is_dir() and shutil.which(CLANG) is not None, "clang 22 or its libc++")
    unittest.main()
