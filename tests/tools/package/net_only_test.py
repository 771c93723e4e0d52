"""Configures a build with RAFT_NET_ONLY, and checks what it would compile and provide.

The environment names the tools (CMAKE, CXX). counter_test.py builds and uses such an installation.
"""

import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
OPTIONS = ["-DRAFT_NET_ONLY=ON", *(f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON"
                                   for name in ("fmt", "nlohmann_json", "CLI11", "GTest"))]


def cmake(*arguments):
    done = subprocess.run([os.environ["CMAKE"], *arguments], stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, encoding="utf-8", check=False)
    return done.returncode, " ".join(done.stdout.split())


class NetOnly(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.build = cls.folder / "build"
        status, output = cmake("-S", ROOT, "-B", cls.build, *OPTIONS)
        assert status == 0, output

    def test_only_the_library_s_wing_is_compiled_optimized_and_position_independent(self):
        entries = json.loads((self.build / "compile_commands.json").read_bytes())
        built = [entry["command"] for entry in entries]
        for command in built:
            self.assertRegex(
                command, r" -o CMakeFiles/raft-(core|server|simulated-disk|replica|net|testing)\.")
            self.assertRegex(command, r" -O[23] .*-fPIC ")
        self.assertIn("raft-net.dir", " ".join(built))
        self.assertNotRegex((self.build / "CMakeCache.txt").read_text(encoding="utf-8"),
                            r"(?m)^\w*PYTHON\w*:")

    def test_a_component_that_was_not_installed_is_named(self):
        package = self.folder / "package"
        shutil.copytree(self.build / "package", package)
        for name in ("core", "server", "store"):  # the store is left from an earlier installation
            (package / f"raft-{name}.cmake").write_text(
                f"add_library(raft::{name} INTERFACE IMPORTED)", encoding="utf-8")
        for component, expected in (
                ("store", "raft::store was not installed. Build and install Raft without"),
                ("nett", "nett does not exist. The installed components are core, server, net.")):
            (self.folder / "CMakeLists.txt").write_text(
                "cmake_minimum_required(VERSION 4.4)\nproject(user NONE)\n"
                f"find_package(raft REQUIRED COMPONENTS server {component})", encoding="utf-8")
            status, output = cmake("-S", self.folder, "-B", self.folder / "user",
                                   f"-Draft_DIR={package}")
            self.assertNotEqual(status, 0)
            self.assertIn(expected, output)

    def test_a_missing_dependency_is_an_error(self):
        status, output = cmake("-S", ROOT, "-B", self.folder / "without-openssl", *OPTIONS,
                               "-DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON")
        self.assertNotEqual(status, 0)
        self.assertIn("raft::net needs Boost's headers and OpenSSL 3. Install them", output)


if __name__ == "__main__":
    unittest.main()
