"""Makes the tutor and the grader take their macOS branches on Linux, and removes what macOS lacks.

    python3 tests/tools/portability/as_macos.py exercises/grader/grade.py ARGUMENT...
"""

import importlib
import os
import resource
import runpy
import shutil
import sys
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[3]


def pretend():
    """Call this before importing anything from the tutor or the grader."""
    sys.path += [str(ROOT / "exercises/grader"), str(ROOT / "exercises/tutor")]
    system = importlib.import_module("system")  # the standard library must see the real platform
    with mock.patch("sys.platform", "darwin"):
        importlib.reload(system)
    system.PS = shutil.which("ps")
    if not system.PS:
        print("skipped: ps is not installed")
        sys.exit(77)
    del os.sched_getaffinity, os.waitid
    real_setrlimit, real_wait4 = resource.setrlimit, os.wait4

    def setrlimit(kind, limits):
        if kind == resource.RLIMIT_AS:
            raise ValueError("current limit exceeds maximum limit")
        real_setrlimit(kind, limits)

    def wait4(pid, options):
        pid, status, usage = real_wait4(pid, options)
        return pid, status, resource.struct_rusage((*usage[:2], usage.ru_maxrss * 1024, *usage[3:]))

    def reject_linux_interfaces(event, arguments):
        uses_path = event in ("open", "os.listdir", "os.scandir")
        if event == "ctypes.dlsym" or (uses_path and str(arguments[0]).startswith("/proc")):
            raise AssertionError(f"macOS has no {arguments}")

    resource.setrlimit, os.wait4 = setrlimit, wait4
    sys.addaudithook(reject_linux_interfaces)


if __name__ == "__main__":
    pretend()
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
