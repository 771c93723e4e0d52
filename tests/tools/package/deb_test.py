"""Makes the Debian packages from a finished build, and checks their metadata and files.

The environment names the build tree (RAFT_BUILD) and cpack (CPACK). The packages stay unpacked in
RAFT_UNPACKED for installed_test.py. A single page stands in for the book, which is slow to build.
"""

import gzip
import json
import os
import platform
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BUILD = Path(os.environ["RAFT_BUILD"])
UNPACKED = Path(os.environ["RAFT_UNPACKED"])


def output(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding="utf-8",
                          **options).stdout


def make_package(kind, folder, **variables):
    (folder / "site").mkdir(exist_ok=True)
    (folder / "site/index.html").write_text("the book", encoding="utf-8")
    config = folder / f"{kind}.cmake"
    config.write_text(f"""
        include([==[{BUILD}/code/tools/packaging/{kind}.cmake]==])
        list(TRANSFORM CPACK_INSTALLED_DIRECTORIES REPLACE .*/site [==[{folder}/site]==])
    """, encoding="utf-8")
    environment = {name: value for name, value in os.environ.items() if not name.startswith("DEB")}
    output(os.environ["CPACK"], "--config", config,
           "-B", folder / "staging", "-D", f"CPACK_OUTPUT_FILE_PREFIX={folder / kind}",
           "-D", "CPACK_DEBIAN_COMPRESSION_TYPE=none",
           env=environment | variables, umask=0o077)
    [package] = (folder / kind).glob("*.deb")
    return package


def field(package, name):
    return output("dpkg-deb", "--field", package, name).strip()


class Packages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.packages = {kind: make_package(kind, cls.folder)
                        for kind in ("programs", "library", "book")}
        shutil.rmtree(UNPACKED, ignore_errors=True)
        for package in cls.packages.values():
            output("dpkg-deb", "--extract", package, UNPACKED)

    def test_every_program_reports_the_same_version(self):
        version = output(UNPACKED / "usr/bin/raft", "--version").split()[1]
        for program in (UNPACKED / "usr/bin").iterdir():
            self.assertEqual(output(program, "--version").split(), [program.name, version])

    def test_file_names_have_the_version_and_the_release(self):
        version = output(BUILD / "bin/raft", "--version").split()[1]
        system = platform.freedesktop_os_release()
        release = system["ID"].replace("debian", "deb") + system.get("VERSION_ID", ".")
        for kind, name in (("programs", "raft-book"), ("library", "libraft-book-dev"),
                           ("book", "raft-book-doc")):
            self.assertIn(f"{name}_{version}+{release}", self.packages[kind].name)

    def test_the_programs_depend_on_their_shared_libraries_and_python(self):
        for name in ("libc6 ", "libgrpc++", "libjose", "libreadline", "python3 "):
            self.assertIn(name, field(self.packages["programs"], "Depends"))

    def test_the_programs_load_the_packaged_runtime_and_search_nowhere_else(self):
        for program in (UNPACKED / "usr/bin").iterdir():
            self.assertEqual(output("patchelf", "--print-rpath", program).strip(),
                             "$ORIGIN/../lib/raft-book")
            loaded = output("ldd", program)
            for name in ("libstdc++.so.6", "libgcc_s.so.1"):
                self.assertIn(f"{name} => {program.parent}/../lib/raft-book/{name} ", loaded)

    def test_no_package_depends_on_a_cpp_runtime_that_debian_lacks(self):
        for package in self.packages.values():
            self.assertNotIn("libstdc++", field(package, "Depends"))

    def test_the_maintainer_comes_from_the_environment(self):
        self.assertEqual(field(self.packages["book"], "Maintainer"), "Unnamed packager")
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for variables in ({"DEBFULLNAME": "Zoë O'Test", "DEBEMAIL": "test@example.org"},
                          {"DEBEMAIL": "Zoë O'Test <test@example.org>"}):
            self.assertEqual(field(make_package("book", folder, **variables), "Maintainer"),
                             "Zoë O'Test <test@example.org>")

    def test_the_copyright_files_have_the_licenses_of_included_code_and_fonts(self):
        for name, holders in (("raft-book", ["Cincinnati", "Lohmann", "SIL", "GPL-3", "libgcc"]),
                              ("libraft-book-dev", ["Lohmann"]), ("raft-book-doc", ["SIL"])):
            text = (UNPACKED / "usr/share/doc" / name / "copyright").read_text(encoding="utf-8")
            self.assertTrue(text.startswith((ROOT / "LICENSE").read_text(encoding="utf-8")))
            self.assertEqual([holder for holder in holders if holder not in text], [], name)

    def test_installing_runs_no_script_and_so_starts_no_service(self):
        for kind, package in self.packages.items():
            control = self.folder / f"control-{kind}"
            output("dpkg-deb", "--control", package, control)
            if kind == "programs":  # CPack adds this for any shared library
                self.assertEqual((control / "triggers").read_bytes().split(),
                                 [b"activate-noawait", b"ldconfig"])
                (control / "triggers").unlink()
            self.assertEqual({file.name for file in control.iterdir()}, {"control", "md5sums"})
        unit = UNPACKED / "usr/lib/systemd/system/raftd.service"
        self.assertIn("\nExecStart=/usr/bin/raftd ", unit.read_text(encoding="utf-8"))

    def test_files_belong_to_root_and_are_readable_whatever_the_umask(self):
        for package in self.packages.values():
            for line in output("dpkg-deb", "--contents", package).splitlines()[1:]:
                self.assertRegex(line, r"^(drwxr-xr-x|-rwxr-xr-x|-rw-r--r--) root/root .* \./usr/")

    def test_the_book_is_where_its_description_says(self):
        page = "/usr/share/doc/raft-book/html/index.html"
        self.assertIn(page, field(self.packages["book"], "Description"))
        self.assertEqual(Path(f"{UNPACKED}{page}").read_text(encoding="utf-8"), "the book")

    def test_no_file_is_in_two_packages(self):
        files = [line.split(" ./")[1] for package in self.packages.values()
                 for line in output("dpkg-deb", "--contents", package).splitlines()
                 if line.startswith("-")]
        self.assertEqual(len(files), len(set(files)))

    def test_every_scenario_and_exercise_is_packaged(self):
        for pattern in ("diagrams/**/*.raft", "tests/sim/bugs/*.raft",
                        "exercises/*/*/exercise.toml", "exercises/[0-9]*/**/*.raft",
                        "exercises/own-raft/levels/*/*"):
            expected, found = ({file.relative_to(top) for file in top.glob(pattern)}
                               for top in (ROOT, UNPACKED / "usr/share/raft-book"))
            self.assertEqual(found, expected)

    def test_no_file_names_the_checkout_or_the_staging_directory(self):
        # This build keeps the source paths of assertions. PackagingPreset checks that they go.
        source_path = re.escape(os.fsencode(ROOT)) + rb"/[\w./-]+\.(h|cc|cpp)\0"
        for file in filter(Path.is_file, UNPACKED.rglob("*")):
            content = file.read_bytes()
            content = gzip.decompress(content) if file.suffix == ".gz" else content
            if file.suffix == ".a" or file.parent.name == "bin":
                content = re.sub(source_path, b"", content)
            for folder in (ROOT / "code", BUILD, self.folder):
                self.assertFalse(os.fsencode(folder) in content, f"{file} names {folder}")


class PackagingPreset(unittest.TestCase):
    """./learn package builds with this preset. To save a second build, we compile one library."""

    def test_no_source_path_is_absolute(self):
        build = Path(self.enterContext(tempfile.TemporaryDirectory()))
        cmake = Path(os.environ["CPACK"]).with_name("cmake")
        output(cmake, "--preset", "debian", "-B", build, cwd=ROOT)
        output("ninja", "-C", build, "-t", "query", "raft-program", "raftd", "raft-member-sim",
               "raft-net", "raft-store", "raft-tools", "raft-bugs")
        output(cmake, "--build", build, "--target", "raft-core")
        library = (build / "lib/libraft-core.a").read_bytes()
        self.assertTrue(b"code/raft/core/" in library, "no assertion names its source file")
        self.assertFalse(os.fsencode(ROOT / "code") in library)
        for unit in json.loads((build / "compile_commands.json").read_bytes()):
            self.assertIn(f"-ffile-prefix-map={ROOT}/=", shlex.split(unit["command"]))


if __name__ == "__main__":
    unittest.main()
