"""Lists and runs the tests of a CMake test preset."""

import json
import os
import re
import subprocess
import tempfile
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

from results import Outcome, Result
from skips import results_of

# By default ctest keeps 1 KiB of a passing test's output, which would hide the skips in it.
OUTPUT_BYTES = str(16 << 20)


@dataclass(frozen=True)
class Test:
    name: str
    labels: Sequence[str]
    skip_patterns: Sequence[str]  # its SKIP_REGULAR_EXPRESSION


def list_tests(preset: str) -> list[Test]:
    """The tests, in the order in which ctest numbers them."""
    listing = subprocess.check_output(["ctest", "--preset", preset, "--show-only=json-v1"])
    tests = []
    for test in json.loads(listing)["tests"]:
        properties = {entry["name"]: entry["value"] for entry in test.get("properties", [])}
        tests.append(Test(test["name"], properties.get("LABELS", []),
                          properties.get("SKIP_REGULAR_EXPRESSION", [])))
    return tests


def usable_cores() -> int:
    if hasattr(os, "sched_getaffinity"):  # macOS lacks it
        return len(os.sched_getaffinity(0))
    return os.cpu_count() or 1


def run(preset: str, tests: Sequence[Test], selected: Collection[str]) -> list[Result]:
    # Selecting by number avoids CMake's limits on the size of a regular expression.
    numbers = [str(number) for number, test in enumerate(tests, 1) if test.name in selected]
    # The user's environment and a preset's `jobs` both take precedence.
    environment = {"CTEST_PARALLEL_LEVEL": str(usable_cores()), **os.environ}
    with tempfile.TemporaryDirectory() as folder:
        junit = Path(folder, "junit.xml")
        subprocess.run(["ctest", "--preset", preset, "-I", ",".join(["0,0,0", *numbers]),
                        "--output-junit", str(junit), "--test-output-size-passed", OUTPUT_BYTES,
                        "--test-output-size-failed", OUTPUT_BYTES], env=environment, check=False)
        cases = ElementTree.parse(junit).findall("testcase") if junit.exists() else []
    reported = {case.get("name") for case in cases}
    by_name = {test.name: test for test in tests}
    return [result for case in cases
            for result in results_of_case(by_name[case.attrib["name"]], case)] + [
        Result(name, Outcome.FAILED, "ctest did not report a result for this test.")
        for name in selected if name not in reported]


def results_of_case(test: Test, case: ElementTree.Element) -> Iterator[Result]:
    name, status, output = test.name, case.get("status"), case.findtext("system-out", "")
    message = "".join(child.get("message", "") for child in case)
    if status == "run":
        return results_of(name, Outcome.PASSED, output)
    # ctest also marks a test as skipped when its program is missing or its fixture has failed.
    if status == "disabled" or message.startswith("SKIP_"):
        matching = [line for line in output.splitlines()
                    if any(re.search(pattern, line) for pattern in test.skip_patterns)]
        return results_of(name, Outcome.SKIPPED, output, matching[0] if matching else "")
    return results_of(name, Outcome.FAILED, f"{output}\n{message}")
