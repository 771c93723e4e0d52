"""Packs the native build in RAFT_BUILD as an archive, and checks its files and license notices.

The archive stays at RAFT_ARCHIVE for unpacked_test.py. A single page stands in for the book, which
is slow to build. tests/tools/portability/archive.sh tests the cross-compiled archives.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[3]
BUILD = Path(os.environ["RAFT_BUILD"])
sys.path.insert(0, str(ROOT / "code/tools/packaging"))

import archive  # noqa: E402
import notices  # noqa: E402


def write(file, text):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text, encoding="utf-8")


class Packing(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.book, cls.output = folder / "the book", folder / "the packages"
        cls.addClassCleanup(os.umask, os.umask(0o077))
        write(cls.book / "index.html", "the book")
        write(cls.book / ".buildinfo", "")
        for system in ("linux-x86_64", "linux-arm64"):
            write(cls.output / f"raft-book-0.1-{system}.tar.gz", "older")
        with mock.patch.dict(os.environ, DESTDIR=str(folder / "elsewhere")):
            cls.file = archive.pack(BUILD, cls.book, "linux-x86_64", {"fmt": "its license"},
                                    cls.output)
        shutil.copyfile(cls.file, os.environ["RAFT_ARCHIVE"])
        cls.tar = cls.enterClassContext(tarfile.open(cls.file))
        cls.top = cls.file.name.removesuffix(".tar.gz")
        cls.names = {name.removeprefix(cls.top + "/") for name in cls.tar.getnames()} - {cls.top}

    def test_it_replaces_only_the_older_archive_for_the_same_system(self):
        version = subprocess.check_output([BUILD / "bin/raft", "--version"],
                                          encoding="utf-8").split()[1]
        self.assertEqual({file.name for file in self.output.iterdir()},
                         {f"raft-book-{version}-linux-x86_64.tar.gz",
                          "raft-book-0.1-linux-arm64.tar.gz"})

    def test_one_directory_has_the_program_its_files_the_book_and_the_licenses(self):
        self.assertEqual({name for name in self.names if not name.startswith("share/raft-book/")},
                         {"README.txt", "raft", "bin", "bin/raft", "book", "book/index.html",
                          "licenses", "licenses/fmt.txt", "share", "share/raft-book"})

    def test_every_scenario_exercise_and_plain_source_is_packed(self):
        for pattern in ("diagrams/**/*.raft", "tests/sim/bugs/*.raft",
                        "exercises/*/*/exercise.toml", "exercises/own-raft/levels/*/*",
                        "code/plain/*/*", "code/tools/cli/copy.sh", "code/tools/cli/plain_files.sh",
                        "code/tools/verify/run", "code/tools/verify/*.awk", "code/tools/verify/*.h",
                        "code/tools/verify/*.cpp", "chapters/*/chapter.md",
                        "code/tools/verify/*.sh", "code/tools/learn/output.sh",
                        "code/tools/learn/mine_reports.sh", "exercises/tutor/crash_handler.cpp",
                        "code/chapter_versions.txt"):
            expected = {f"share/raft-book/{file.relative_to(ROOT)}" for file in ROOT.glob(pattern)}
            self.assertTrue(expected, pattern)
            self.assertEqual(expected - self.names, set())

    def test_the_packagers_account_and_umask_leave_no_trace(self):
        self.assertEqual({(entry.uid, entry.gid, entry.uname, entry.gname) for entry in self.tar},
                         {(0, 0, "", "")})
        self.assertEqual({entry.mode for entry in self.tar if entry.isdir()}, {0o755})
        programs = {Path(entry.name).name: entry.mode for entry in self.tar
                    if entry.isfile() and entry.mode != 0o644}
        self.assertEqual(programs, dict.fromkeys(
            ("raft", "main.py", "ask", "certify", "run", "copy.sh"), 0o755))

    def test_a_failure_keeps_the_last_archive_and_leaves_nothing_else(self):
        before = {file: file.read_bytes() for file in self.output.iterdir()}
        with self.assertRaisesRegex(ValueError, "Run ./learn book"):
            archive.pack(BUILD, self.output, "linux-x86_64", {}, self.output)
        with mock.patch.object(archive, "normalized", side_effect=OSError("disk full")), \
                self.assertRaisesRegex(OSError, "disk full"):
            archive.pack(BUILD, self.book, "linux-x86_64", {}, self.output)
        self.assertEqual({file: file.read_bytes() for file in self.output.iterdir()}, before)

    def test_only_the_readme_for_macos_mentions_the_quarantine(self):
        self.assertIn("com.apple.quarantine", archive.readme("1.0", "macos-arm64"))
        self.assertNotIn("quarantine", archive.readme("1.0", "linux-arm64"))


class Notices(unittest.TestCase):
    def setUp(self):
        """Creates the files of a conda environment with zig, and of Debian's libraries."""
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.prefix = self.folder / "an environment"
        self.zig = self.prefix / "bin/zig"
        write(self.zig, f"#!/bin/sh\necho '.lib_dir = \"{self.prefix}/lib\",'\n")
        self.zig.chmod(0o755)
        for file in ("libcxx/LICENSE.TXT", "libcxxabi/LICENSE.TXT", "libunwind/LICENSE.TXT",
                     "libc/musl/COPYRIGHT", "libc/wasi/LICENSE"):
            write(self.prefix / "lib" / file, file)
        self.install_with_conda("zig")
        for package in ("libfmt-dev", "nlohmann-json3-dev", "libcli11-dev", "furo"):
            write(self.folder / "doc" / package / "copyright", f"Debian's {package}")
        self.enterContext(mock.patch.multiple(notices, DEBIAN_DOCS=self.folder / "doc",
                                              NODE_MODULES=self.folder / "node_modules"))
        self.enterContext(mock.patch.dict(os.environ, CONDA_PREFIX=""))

    def install_with_conda(self, package):
        cached = self.folder / "cache" / package
        write(cached / "info/licenses/source/LICENSE", f"conda's {package}")
        write(self.prefix / f"conda-meta/{package}-1.0-0.json",
              json.dumps({"extracted_package_dir": str(cached)}))

    def test_each_linked_library_has_the_notice_of_the_package_that_supplied_it(self):
        self.install_with_conda("fmt")
        self.assertEqual(notices.of_program(self.zig)["fmt"], "Debian's libfmt-dev")
        os.environ["CONDA_PREFIX"] = str(self.prefix)
        found = notices.of_program(self.zig)
        self.assertEqual([found[name] for name in ("fmt", "cli11", "zig", "musl")],
                         ["conda's fmt", "Debian's libcli11-dev", "conda's zig",
                          "libc/musl/COPYRIGHT"])
        self.assertIn("SIL", found["fonts"])

    def test_a_missing_notice_of_a_linked_library_is_an_error(self):
        shutil.rmtree(self.folder / "cache")
        shutil.rmtree(self.folder / "doc/libcli11-dev")
        with self.assertRaisesRegex(ValueError, "the license of cli11, zig,"):
            notices.of_program(self.zig)

    def test_the_book_has_the_notices_of_its_installed_parts(self):
        write(self.folder / "node_modules/acorn/LICENSE", "npm's acorn")
        self.assertEqual(notices.of_book(), {"furo": "Debian's furo", "acorn": "npm's acorn"})

    def test_the_archives_credit_everything_that_the_debian_packages_credit(self):
        text = (ROOT / "code/tools/packaging/debian.cmake").read_text(encoding="utf-8")
        lists = re.findall(r"CPACK_RAFT_CONTAINS_CODE_OF([^)]*)", re.sub("#.*", "", text))
        self.assertEqual(set(" ".join(lists).split()),
                         {*notices.HEADER_LIBRARIES.values(), *notices.BOOK_PARTS.values()})


if __name__ == "__main__":
    unittest.main()
