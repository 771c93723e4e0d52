"""Installs the linters and type checkers that are missing."""

import fcntl
import json
import os
import re
import shutil
import sys
import time
from importlib.util import find_spec
from pathlib import Path

from commands import LintError, Skipped, failure, output, run

HERE = Path(__file__).resolve().parent
NODE_MODULES = HERE / "node_modules"

# Debian packages, each with the command, Python module or header that it provides.
COMMANDS = {"git": "git", "clang-format-22": "clang-format-22", "clang-tidy-22": "clang-tidy-22",
            "clang-22": "clang-22", "shellcheck": "shellcheck"}
MODULES = {"python3-flake8": "flake8", "python3-mypy": "mypy"}
# clang-tidy also parses programs that the default tests don't build, so it needs their headers.
HEADERS = {"libnghttp2-dev": Path("/usr/include/nghttp2/nghttp2.h"),
           "libraft-dev": Path("/usr/include/raft/uv.h"), "libuv1-dev": Path("/usr/include/uv.h")}
MIN_NODE = 26
ACTIONLINT_VERSION = "1.7.12"


def run_apt(command: list[str]) -> None:
    """Waits for apt's locks. The option DPkg::Lock::Timeout would cover only some of them."""
    shown = ""
    while holder := re.search("Could not get lock.*", error := failure(run(command, HERE))):
        if holder[0] != shown:
            shown = holder[0]
            print(f"Waiting for another program to finish using apt.\n  {shown}", flush=True)
        time.sleep(2)
    if error:
        raise LintError(f"`{' '.join(command)}` failed:\n{error}")


def update_and_install(apt_get: list[str], install: list[str]) -> None:
    try:
        run_apt([*apt_get, "update"])
    except LintError as error:  # one dead repository is enough for this
        print(f"{error}\nContinuing with the package lists that apt-get has.", flush=True)
    run_apt([*apt_get, *install])


def install_debian_packages() -> None:
    missing = [package for package, command in COMMANDS.items() if not shutil.which(command)]
    missing += [package for package, module in MODULES.items() if not find_spec(module)]
    missing += [package for package, header in HEADERS.items() if not header.exists()]
    if not missing:
        return
    sudo = [] if os.geteuid() == 0 else ["sudo"]
    install = ["install", "-y", "--no-install-recommends", *missing]
    if not all(shutil.which(command) for command in [*sudo, "apt-get"]) or (
            sudo and not sys.stdin.isatty() and run(["sudo", "-n", "true"], HERE).returncode != 0):
        raise LintError("Required tools are missing. On Debian, run this as root:\n"
                        f"  apt-get {' '.join(install)}")
    print("Installing Debian packages:", *missing, flush=True)
    apt_get = [*sudo, "env", "DEBIAN_FRONTEND=noninteractive", "LC_ALL=C", "apt-get"]
    checkout = os.open(HERE.parents[2], os.O_RDONLY)
    try:
        fcntl.flock(checkout, fcntl.LOCK_EX)  # ./learn holds this lock while it runs apt-get
        update_and_install(apt_get, install)
    finally:
        os.close(checkout)


def require_node() -> None:
    """Debian's own Node.js is too old, so apt-get cannot help."""
    if not shutil.which("node") or not shutil.which("npm") or int(
            output(["node", "--version"], HERE).lstrip("v").split(".")[0]) < MIN_NODE:
        raise LintError(f"The linters need Node.js {MIN_NODE} or newer, with npm. "
                        "See docs/install.md.")


def install_npm_packages() -> None:
    require_node()
    lock = (HERE / "package-lock.json").read_bytes()
    installed = NODE_MODULES / ".installed-lock.json"
    if installed.is_file() and installed.read_bytes() == lock:
        return
    packages = json.loads(lock)["packages"][""]["devDependencies"]
    print(f"Installing npm packages in {NODE_MODULES}:", *packages, flush=True)
    output(["npm", "ci", "--include=dev", "--ignore-scripts", "--no-audit", "--no-fund"], HERE)
    installed.write_bytes(lock)


def install_actionlint() -> Path:
    """Returns the program. Debian has no package of it, so it comes from conda-forge."""
    if found := shutil.which("actionlint"):
        return Path(found)
    prefix = HERE.parents[2] / f"build/tools/actionlint-{ACTIONLINT_VERSION}"
    if not (prefix / "complete").exists():
        if not shutil.which("micromamba"):
            raise Skipped("actionlint is not on PATH, and neither is micromamba, which would "
                          "install it. Install one of them to check the workflows.")
        print(f"Installing actionlint from conda-forge in {prefix}", flush=True)
        shutil.rmtree(prefix, ignore_errors=True)
        output(["micromamba", "create", "--yes", "--prefix", prefix,
                "--override-channels", "--channel", "conda-forge",
                f"actionlint={ACTIONLINT_VERSION}"], HERE)
        (prefix / "complete").touch()
    return prefix / "bin/actionlint"
