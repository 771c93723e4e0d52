#!/usr/bin/python3
"""How ./learn chooses, creates and uses its private environment. PATH has only fake build tools
and the few standard commands that macOS has too."""

import fcntl
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
STANDARD_COMMANDS = """awk bash cat cksum cp cut dirname env fold getconf grep head ln mkdir perl
    nice readlink rm rmdir sed sh sleep tail touch tr true""".split()

ENVIRONMENT_YML = """\
channels:
  - conda-forge
dependencies:
  # A comment.
  - gxx>=16,<17  # [linux]
  - cmake  # needed everywhere
  - etcd  # [linux64]
  - coreutils  # [osx]
"""
AREAS = """
[kinds.default]
description = "passes"
needs = ["book", "service", "node"]

[kinds.sanitized]
description = "needs Debian's clang"
needs = ["clang"]
skip_without = ["clang"]

[kinds.lint]
description = "needs Debian's linters"
needs = ["linters"]
skip_without = ["linters"]

[folders]
"""

# The same scripts are the system's tools and, when the fake conda copies them, the environment's.
BUILD_TOOLS = {
    "cmake": """
        case $1 in
          --version) case $0 in "$SYSTEM"/*) v=$SYSTEM_CMAKE ;; esac
             echo "cmake version ${v:-4.4.0}" ;;
          --preset) [ ! -e build/CMakeCache.txt ] || echo "reused the cache" >>"$CALLS"
             echo "CMAKE_HOME_DIRECTORY:INTERNAL=$PWD" >build/CMakeCache.txt
             touch build/build.ninja ;;
          *) [ ! -e build/.ninja_log ] || echo "reused the objects" >>"$CALLS"
             mkdir -p build/bin; touch build/.ninja_log
             for name in raft raft-demo raft-run; do cp "$FAKES/program" build/bin/$name; done ;;
        esac""",
    "g++": """
        case $1 in
          -dump*) case $0 in "$SYSTEM"/*) echo "${SYSTEM_GCC:-16.1.0}" ;; *) echo 16.2.0 ;; esac ;;
          -std=*) cp "$FAKES/program" "$4" ;;
        esac""",
    "node": 'case $0 in "$SYSTEM"/*) v=$SYSTEM_NODE ;; esac; echo "v${v:-26.0.0}"',
    "ctest": """
        while [ "$1" != --output-junit ]; do shift; done
        echo "<testsuite><testcase name='passes' status='run'/></testsuite>" >"$2"
        """,
    **dict.fromkeys(("ninja", "esbuild", "npm", "zig", "doxygen", "dot", "sphinx-build"), ""),
}
# Like micromamba, it ignores CONDA_REGISTER_ENVS.
CONDA = """
    prefix=$4
    mkdir -p "$HOME/.conda" && echo "$prefix" >>"$HOME/.conda/environments.txt"
    [ "$1" != create ] || rm -rf "$prefix"
    mkdir -p "$prefix/conda-meta" && cp -R "$FAKES/environment/." "$prefix"
    [ ! -e offline ] || { echo "error: download failed"; exit 1; }
    [ ! -e slow ] || { rm slow; sleep 60; }
    shift 7
    for spec; do touch "$prefix/conda-meta/$spec.json"; done
"""


def write_script(path, body):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f'#!/bin/sh\necho "$0 $*" >>"$CALLS"\n{body}\n', encoding="utf-8")
    path.chmod(0o755)


class Checkout(unittest.TestCase):
    """A machine with micromamba, and without apt-get or a compiler."""

    def setUp(self):
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.root, self.system, self.home = (self.top / name for name in ("raft", "bin", "user"))
        for folder in ("code/tools/learn", "tests/repository/runner"):
            shutil.copytree(ROOT / folder, self.root / folder)
        shutil.copy(ROOT / "learn", self.root)
        shutil.copy(ROOT / "code/chapter_versions.txt", self.root / "code")
        self.write("environment.yml", ENVIRONMENT_YML)
        self.write("tests/repository/runner/areas.toml", AREAS)
        self.write("chapters/06-cluster/demo.cpp")
        self.write("exercises/tutor/main.py", "import sys; print(sys.executable)")
        packages = (ROOT / "code/tools/learn/packages.sh").read_text(encoding="utf-8")
        self.write("code/tools/learn/packages.sh", packages.replace("/usr/bin/python3", "/absent"))
        self.home.mkdir()
        self.install("micromamba", CONDA)
        for name in STANDARD_COMMANDS:
            (self.system / name).symlink_to(shutil.which(name))
        self.prepare_fakes(self.top / "fakes")
        self.variables = {"PATH": str(self.system), "SYSTEM": str(self.system),
                          "HOME": str(self.home), "CALLS": str(self.top / "calls"),
                          "FAKES": str(self.top / "fakes"), "OSTYPE": "linux-gnu",
                          "HOSTTYPE": "x86_64"}
        self.calls()

    def prepare_fakes(self, fakes):
        write_script(fakes / "program", 'echo "ran with $(command -v cmake)"; env >"$FAKES/env"')
        for name, body in BUILD_TOOLS.items():
            write_script(fakes / "environment/bin" / name, body)
        (fakes / "environment/bin/python3").symlink_to(sys.executable)
        for header in ("fmt/core.h", "nlohmann/json.hpp", "CLI/CLI.hpp"):
            self.write(fakes / "environment/include" / header)
        for module in ("breathe", "myst_parser", "sphinx_copybutton", "furo"):
            self.write(fakes / f"environment/lib/python3.0/site-packages/{module}/__init__.py")

    def write(self, name, text=""):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, encoding="utf-8")

    def install(self, name, body=""):
        write_script(self.system / name, body)

    def install_build_tools(self):
        for name in ("g++", "cmake", "ninja"):
            self.install(name, BUILD_TOOLS[name])

    def install_apt(self, gcc="4:16.1.0-3", node="26.0.0+dfsg-1"):
        self.install("apt-get")
        self.install("dpkg")
        self.install("sudo", '[ "$1" = -n ] || exec "$@"')
        self.install("apt-cache", f"""shift; for name; do echo "$name:"; case $name in
            g++) echo "  Candidate: {gcc}" ;; nodejs) echo "  Candidate: {node}" ;;
            *) echo "  Candidate: 99.0-1" ;; esac; done""")

    def learn(self, *arguments, code=0, user=None, **variables):
        """Returns everything that it printed."""
        done = subprocess.run(["./learn", *arguments], cwd=self.root, user=user, encoding="utf-8",
                              env={**self.variables, **variables}, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=120)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def start(self, *arguments):
        process = subprocess.Popen(
            ["./learn", *arguments], cwd=self.root, env=self.variables, encoding="utf-8",
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)
        self.enterContext(process)
        self.addCleanup(process.terminate)
        return process

    def calls(self):
        """The calls of fake tools since the last time."""
        file = self.top / "calls"
        text = file.read_text(encoding="utf-8") if file.exists() else ""
        file.write_text("", encoding="utf-8")
        return text

    def installed_specs(self):
        return re.findall(r" create .* conda-forge (.*)", self.calls())

    def assert_private(self, output):
        self.assertIn(f"ran with {self.root}/build/environment/bin/cmake\n", output)


class Choice(Checkout):
    def test_without_apt_get_it_creates_the_environment_once_from_conda_forge_only(self):
        self.assert_private(self.learn("run"))
        self.assertIn(f"micromamba create --yes --prefix {self.root}/build/environment "
                      "--override-channels --channel conda-forge gxx>=16,<17 cmake etcd\n",
                      self.calls())
        self.assert_private(self.learn("run"))
        self.assertEqual(self.installed_specs(), [])

    def test_verify_keeps_the_readers_compiler(self):
        self.write("code/tools/verify/run", 'echo "$RAFT_ENVIRONMENT, $CXX"')
        self.learn("run")
        self.assertIn("conda, g++ -Issl", self.learn("verify", "12", CXX="g++ -Issl"))

    def test_a_system_that_suffices_is_used(self):
        self.install_build_tools()
        self.assertIn(f"ran with {self.system}/cmake", self.learn("run"))
        self.assertEqual(self.installed_specs(), [])

    def test_debian_packages_are_never_built_in_the_environment(self):
        for name in ("dpkg", "dpkg-shlibdeps"):
            self.install(name)
        self.assertIn("libjose-dev", self.learn("package", "library", code=1))
        self.assertEqual(self.installed_specs(), [])
        self.learn("run")
        self.assertIn("RAFT_ENVIRONMENT=system", self.learn("package", "library", code=1))

    def test_apt_get_is_preferred_where_it_is_permitted(self):
        self.install_apt()
        self.learn("run", code=4)  # the fake installs nothing
        calls = self.calls()
        self.assertIn("apt-get install -y --no-install-recommends g++ cmake ", calls)
        self.assertNotIn("micromamba", calls)

    def test_a_user_without_root_gets_the_environment(self):
        self.install_apt()
        self.install("sudo", "exit 1")
        user = 65534 if os.geteuid() == 0 else None
        for folder in (self.top, self.root, self.home, self.top / "fakes", self.top / "calls"):
            folder.chmod(0o777)
        output = self.learn("run", user=user)
        self.assertIn("only root can install them", output)
        self.assert_private(output)
        self.assertNotIn("apt-get", self.calls())

    def test_old_packages_are_not_installed(self):
        for version, reason in (("4:14.2.0-1", "g++ 14.2.0-1 is too old"),
                                ("(none)", "no package g++")):
            self.install_apt(gcc=version)
            output = self.learn("run")
            self.assertIn(reason, output)
            self.assert_private(output)
            self.assertNotIn("apt-get install", self.calls())
            self.learn("clean")

    def test_an_old_compiler_or_python_is_replaced(self):
        self.install_build_tools()
        self.assert_private(self.learn("run", SYSTEM_GCC="15.2.0"))
        self.learn("clean")
        self.learn(SYSTEM_GCC="15.2.0")
        self.assertIn("environment/bin/g++ -std=c++23", self.calls())
        self.learn("clean")
        self.install("python3", "exit 1")
        self.assertIn("build/environment/bin/python3\n", self.learn("exercise"))

    def test_an_old_cmake_is_replaced(self):
        self.install_build_tools()
        self.assert_private(self.learn("run", SYSTEM_CMAKE="4.3.9"))

    def test_an_old_node_is_replaced_only_for_the_tests(self):
        self.install_build_tools()
        self.install("node", BUILD_TOOLS["node"])
        (self.system / "python3").symlink_to(sys.executable)
        self.learn("run", SYSTEM_NODE="25.9.0")
        self.assertEqual(self.installed_specs(), [])
        for command in ("doctor", "test"):
            self.assertIn("Node.js 25.9.0 is too old: 26 or newer is needed", self.learn(
                command, code=1, SYSTEM_NODE="25.9.0", RAFT_ENVIRONMENT="system"))
        self.assertIn("is too old", self.learn("test", SYSTEM_NODE="25.9.0"))
        self.assertEqual(len(self.installed_specs()), 1)

    def test_apt_get_installs_libraries_beside_tools_from_elsewhere(self):
        self.install_apt(gcc="4:12.2.0-3", node="18.20.4+dfsg-1")
        for name in ("g++", "cmake", "node", "npm"):
            self.install(name, BUILD_TOOLS[name])
        (self.system / "python3").symlink_to(sys.executable)
        self.learn("setup", code=1)  # the fake installs nothing
        calls = self.calls()
        installed = re.search("apt-get install (.*)", calls)[1].split()
        self.assertIn("ninja-build", installed)
        self.assertEqual({"g++", "cmake", "nodejs", "npm"} & set(installed), set())
        self.assertNotIn("micromamba", calls)

    def test_apt_get_installs_no_old_node(self):
        self.install_apt(node="18.20.4+dfsg-1")
        self.install_build_tools()
        (self.system / "python3").symlink_to(sys.executable)
        self.assertIn("nodejs 18.20.4+dfsg-1 is too old", self.learn("test"))
        self.assertNotIn("apt-get install", self.calls())

    def test_no_message_recommends_debians_old_tools(self):
        self.install_apt(gcc="4:12.2.0-3")
        self.install("sudo", "exit 1")
        (self.system / "micromamba").unlink()
        for folder in (self.top, self.root, self.top / "calls"):
            folder.chmod(0o777)
        for user in (None, 65534 if os.geteuid() == 0 else None):
            for arguments in ([], ["doctor"]):
                output = self.learn(*arguments, code=1, user=user)
                self.assertIn("needs g++ 16 and CMake 4.4", output)
                self.assertNotRegex(output, r"apt-get install .*(g\+\+|cmake|nodejs)")

    def test_old_tools_do_not_move_a_debian_package_into_the_environment(self):
        self.install_build_tools()
        self.install("dpkg")
        self.install("dpkg-query", 'for name; do echo "$name installed"; done')
        output = self.learn("package", "library", code=1, SYSTEM_GCC="12.2.0")
        self.assertIn("g++ 12.2.0 is too old", output)
        self.assertEqual(self.installed_specs(), [])

    def test_the_first_run_switches_before_it_builds_the_simulator(self):
        self.install_build_tools()  # enough for the demo, but not for the book
        self.assertIn("Done.", self.learn())
        calls = self.calls()
        self.assertRegex(calls, rf"(?s){self.system}/g\+\+ -std.*plain-raft.*micromamba create")
        self.assertNotIn(f"{self.system}/cmake --build", calls)
        self.assertRegex(calls, "(?s)npm install --prefix build/tools/editor.*--target book-text")

    def test_it_is_not_created_for_a_command_that_it_cannot_serve(self):
        self.assertIn("chromium", self.learn("book", "pdf", code=1))
        self.assertEqual(self.installed_specs(), [])
        self.learn("run")
        self.assertRegex(self.learn("book", "pdf", code=1), "does not have:\n  chromium\n")

    def test_the_variable_forces_the_choice(self):
        self.assertIn("no apt-get", self.learn("run", code=4, RAFT_ENVIRONMENT="system"))
        self.assertIn("conda or system", self.learn("run", code=2, RAFT_ENVIRONMENT="pixi"))
        self.assertEqual(self.installed_specs(), [])
        self.install_build_tools()
        self.assert_private(self.learn("run", RAFT_ENVIRONMENT="conda"))

    def test_mamba_and_conda_work_too(self):
        (self.system / "micromamba").rename(self.system / "mamba")
        self.assert_private(self.learn("run"))
        self.learn("clean")
        (self.system / "mamba").unlink()
        write_script(self.top / "conda", CONDA.replace('echo "$prefix" >>', ": >>"))
        self.assert_private(self.learn("run", CONDA_EXE=str(self.top / "conda")))
        self.assertEqual(list(self.home.iterdir()), [])

    def test_without_any_of_them_three_lines_say_how_to_get_one(self):
        (self.system / "micromamba").unlink()
        advice = self.learn("run", code=4, RAFT_ENVIRONMENT="conda")
        self.assertEqual(len(advice.splitlines()), 3)
        self.assertIn("micromamba, mamba or conda", advice)
        self.assertIn(advice, self.learn(code=1))
        self.assertIn(advice, self.learn("doctor", code=1))

    def test_help_installs_nothing(self):
        for arguments in (["--help"], ["test", "--help"], ["run", "--help"], ["clean"]):
            self.learn(*arguments, RAFT_ENVIRONMENT="conda")
        self.assertEqual(self.calls(), "")


class Maintenance(Checkout):
    def test_a_failed_or_interrupted_installation_is_repeated(self):
        self.write("offline")
        self.assertRegex(self.learn("run", code=4), "(?s)download failed.*again to resume")
        (self.root / "offline").rename(self.root / "slow")
        process = self.start("run")
        while (self.root / "slow").exists() and process.poll() is None:
            time.sleep(0.02)
        process.terminate()
        self.assertEqual(process.wait(timeout=60), 128 + signal.SIGTERM)
        self.assertEqual(list(self.home.iterdir()), [])
        self.assertIn("incomplete", self.learn("doctor", code=1))
        self.assert_private(self.learn("run"))
        self.assertEqual(len(self.installed_specs()), 3)

    def test_a_changed_list_updates_the_environment_and_the_build(self):
        self.learn("run")
        self.write("environment.yml", ENVIRONMENT_YML.replace("A comment", "Another"))
        self.calls()
        self.learn("run")
        self.assertIn("reused the objects", self.calls())
        self.write("environment.yml", ENVIRONMENT_YML.replace("etcd", "jq"))
        self.assertIn("updating the environment", self.learn("run"))
        self.assertNotIn("reused", self.calls())
        self.assertFalse((self.root / "build/environment/conda-meta/etcd.json").exists())

    def test_a_switch_reuses_neither_the_cmake_cache_nor_the_objects(self):
        self.install_build_tools()
        for mode, tools in (("system", self.system), ("conda", self.root / "build/environment/bin"),
                            ("system", self.system)):
            self.learn("run", RAFT_ENVIRONMENT=mode)
            calls = self.calls()
            self.assertIn(f"{tools}/cmake --preset release", calls)
            self.assertNotIn("reused", calls)

    def test_a_moved_checkout_gets_a_new_environment(self):
        self.learn("run")
        self.root = self.root.rename(self.top / "moved")
        self.assert_private(self.learn("run"))
        self.assertEqual(len(self.installed_specs()), 2)

    def test_a_mistake_in_the_list_is_reported_with_its_line(self):
        for line in ("  - pip:", "  - defaults::jq", "  - jq  # [win]"):
            self.write("environment.yml", f"{ENVIRONMENT_YML}{line}\n")
            self.assertIn("environment.yml:9: ", self.learn("run", code=4))
        self.assertEqual(self.installed_specs(), [])

    def test_the_real_list_has_a_compiler_for_linux_only(self):
        shutil.copy(ROOT / "environment.yml", self.root)
        self.install("xcode-select")
        for system in ("linux-gnu", "darwin24"):
            self.learn("run", OSTYPE=system)
        linux, macos = ({re.split("[<>=]", spec)[0] for spec in specs.split()}
                        for specs in self.installed_specs())
        self.assertLessEqual({"cmake", "ninja", "python"}, linux & macos)
        self.assertIn("gxx", linux - macos)

    def test_the_home_directory_does_not_change(self):
        self.learn("run")
        self.assertEqual(list(self.home.iterdir()), [])
        exported = (self.top / "fakes/env").read_text(encoding="utf-8")
        for name in ("XDG_CACHE_HOME", "CCACHE_DIR", "npm_config_cache"):
            self.assertIn(f"{name}={self.root}/build/cache", exported)
        self.learn("clean")
        registry = self.home / ".conda/environments.txt"
        self.write(registry, "/opt/one\n/opt/two\n")
        self.learn("run")
        self.assertEqual(registry.read_text(encoding="utf-8"), "/opt/one\n/opt/two\n")

    def test_a_path_with_spaces_gets_a_link_into_the_cache(self):
        self.root = self.root.rename(self.top / "it's my raft")
        output = self.learn("run")
        first = (self.root / "build/environment").resolve()
        self.assertEqual(first.parent, self.home / ".cache/raft-book")
        self.assertIn(f"ran with {first}/bin/cmake", output)
        self.root = Path(shutil.copytree(self.root, self.top / "a copy", symlinks=True))
        self.learn("run")
        self.learn("clean")
        self.assertEqual(list(first.parent.iterdir()), [first])
        self.assertTrue((first / "created-from.txt").exists())
        self.assertIn("Set XDG_CACHE_HOME", self.learn("run", code=4, HOME=str(self.root)))


class Reports(Checkout):
    def test_doctor_and_setup_say_what_the_environment_lacks(self):
        self.assertIn("creates it with micromamba", self.learn("doctor", code=1))
        self.assertEqual(self.installed_specs(), [])
        self.assertRegex(self.learn("setup"), "(?s)environment is ready.*skipped.*valgrind")
        report = self.learn("doctor")
        self.assertRegex(report, r"(?s)uses the private environment.*website: chromium.*g\+\+ 16.2")
        self.assertNotRegex(report, "install these|installs these|For the playground|For the book")
        (self.root / "build/environment/include/fmt/core.h").unlink()
        self.assertIn("For the raft program: libfmt-dev", self.learn("doctor", code=1))

    def test_areas_that_need_debian_are_named_as_skipped(self):
        report = self.learn("test", "--all")
        self.assertRegex(report, r"\(sanitized\): not installed: libclang-rt-22-dev\n")
        self.assertRegex(report, r"\(lint\): not installed: Debian's linters\n")
        self.assertEqual(report.splitlines()[-1], "1 passed, 0 failed, 2 skipped")


@unittest.skipUnless(all(map(os.path.exists, ("/etc/debian_version", "/usr/include/stdio.h",
                                              "/usr/bin/ar"))), "needs Debian's C library")
class ToolchainScript(Checkout):
    def run_script(self, prefix, code=0):
        done = subprocess.run([self.root / "code/tools/learn/install_toolchain.sh", prefix],
                              env={**self.variables, "PATH": f"{self.system}:{os.defpath}"},
                              cwd=self.top, capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr

    def test_the_compiler_uses_debians_libraries_and_a_second_run_updates_it(self):
        write_script(self.top / "fakes/environment/bin/x86_64-conda-linux-gnu-g++", "")
        for verb in ("create", "install"):
            self.run_script(self.top / "local")
            self.assertEqual(re.findall(rf" {verb} .* conda-forge (.*)", self.calls()),
                             ["gxx_impl_linux-64=16", "cmake>=4.4 nodejs>=26"])
        for name in ("g++", "cmake", "node"):
            subprocess.run([self.top / "local/bin" / name, "--version"], env=self.variables,
                           check=True, stdout=subprocess.DEVNULL)
        self.assertIn("-g++ --sysroot=/ --version\n", self.calls())

    def test_a_second_run_deletes_no_runtime_even_if_the_download_fails(self):
        self.run_script(self.top / "local")
        runtimes = [self.top / "local/lib/raft-toolchain" / name / "lib/libstdc++.so.6"
                    for name in ("gcc", "tools")]
        for runtime in runtimes:
            runtime.touch()
        self.run_script(self.top / "local")
        (self.top / "offline").touch()
        self.assertIn("run it again", self.run_script(self.top / "local", code=1))
        self.assertEqual([runtime.exists() for runtime in runtimes], [True, True])

    def test_it_rejects_a_bad_prefix_and_replaces_no_other_command(self):
        self.assertIn("absolute path", self.run_script("local", code=2))
        self.assertIn("a space", self.run_script(self.top / "my tools", code=1))
        self.install("cmake")
        self.assertIn("bin/cmake already exists", self.run_script(self.top, code=1))
        self.assertEqual(self.calls(), "")


class MacOS(Checkout):
    def setUp(self):
        super().setUp()
        self.variables.update(OSTYPE="darwin24", HOSTTYPE="arm64")
        self.install("xcode-select")

    def test_the_first_run_uses_its_packages_and_its_memory(self):
        self.install("sysctl", "echo 2000000000")
        self.assertIn("Done.", self.learn())
        self.assertEqual(self.installed_specs(), ["cmake coreutils"])
        self.assertIn("CMAKE_BUILD_PARALLEL_LEVEL=1\n",
                      (self.top / "fakes/env").read_text(encoding="utf-8"))

    def test_a_missing_compiler_is_reported_before_the_download(self):
        self.install("xcode-select", "exit 2")
        self.assertIn("xcode-select --install", self.learn("run", code=4))
        self.assertEqual(self.installed_specs(), [])

    def test_raftd_and_debian_packages_need_linux(self):
        for command in ("serve", "bench service", "package programs"):
            self.assertIn("needs Linux", self.learn(*command.split(), code=1))
        self.assertEqual(self.installed_specs(), [])

    def test_it_waits_for_the_lock_without_the_flock_command(self):
        lock = os.open(self.root, os.O_RDONLY)
        self.addCleanup(os.close, lock)
        fcntl.flock(lock, fcntl.LOCK_EX)
        process = self.start("run")
        self.assertIn("Waiting for another", process.stdout.readline())
        self.assertEqual(self.installed_specs(), [])
        fcntl.flock(lock, fcntl.LOCK_UN)
        self.assert_private(process.communicate(timeout=120)[0])

    def test_it_finds_the_checkout_through_links(self):
        (self.top / "first").symlink_to(self.root / "learn")
        (self.home / "learn").symlink_to("../first")
        self.root = self.home
        self.assertIn("./learn demo N", self.learn("--help"))

    def test_the_scripts_use_nothing_that_needs_bash_4_or_gnu_tools(self):
        newer = (r"mapfile|readarray|coproc|(declare|local) -\w*[Agn]|exec \{|\|&|&>>|;;?&|wait -n"
                 r"|\$\{\w+(,|\^|@\w)|\[-1\]|\[\[ -v |readlink -f|realpath|sort -\w*V|sed -i"
                 r"|grep -\w*P|stat -c|date -d")
        for file in (ROOT / "learn", *(ROOT / "code/tools/learn").glob("*.sh")):
            for number, line in enumerate(file.read_text(encoding="utf-8").splitlines(), 1):
                self.assertNotRegex(re.sub(r"(^| )# .*", "", line), newer, f"{file}:{number}")


if __name__ == "__main__":
    unittest.main()
