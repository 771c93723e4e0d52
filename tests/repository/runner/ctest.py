"""Runs ctest, and reads the result of each test."""

import os
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

from areas import Selection
from results import Outcome, Result
from skips import results_of

# By default ctest keeps 1 KiB of a passing test's output, which would hide the skips in it.
OUTPUT_BYTES = str(16 << 20)


def usable_cores() -> int:
    if hasattr(os, "sched_getaffinity"):  # macOS lacks it
        return len(os.sched_getaffinity(0))
    return os.cpu_count() or 1


def run(selection: Selection) -> list[Result]:
    # The user's environment and a preset's `jobs` both take precedence.
    environment = {"CTEST_PARALLEL_LEVEL": str(usable_cores()), **os.environ}
    environment.pop("RAFT_CI_OMIT", None)  # the runner's own tests must not see it
    with tempfile.TemporaryDirectory() as folder:
        junit = Path(folder, "junit.xml")
        done = subprocess.run(["ctest", *selection.ctest_options(), "--output-junit", str(junit),
                               "--test-output-size-passed", OUTPUT_BYTES,
                               "--test-output-size-failed", OUTPUT_BYTES],
                              env=environment, check=False)
        cases = ElementTree.parse(junit).findall("testcase") if junit.exists() else []
    results = [result for case in cases for result in results_of_case(case)]
    failed = any(result.outcome is Outcome.FAILED for result in results)
    if not cases or (done.returncode != 0 and not failed):
        results.append(Result(selection.name, Outcome.FAILED,
                              "ctest found no test, or did not finish."))
    return results


def results_of_case(case: ElementTree.Element) -> Iterator[Result]:
    name, status, output = case.attrib["name"], case.get("status"), case.findtext("system-out", "")
    message = "".join(child.get("message", "") for child in case)
    if status == "run":
        return results_of(name, Outcome.PASSED, output)
    # ctest also marks a test as skipped when its program is missing or its fixture has failed.
    if status == "disabled" or message.startswith("SKIP_"):
        return results_of(name, Outcome.SKIPPED, output)
    return results_of(name, Outcome.FAILED, f"{output}\n{message}")
