"""The checks, and the files that each one applies to."""

import json
import os
import re
import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import clang_tidy
from commands import failure, run
from install import HERE, NODE_MODULES, install_actionlint

SUFFIXES = {".c": "c++", ".cpp": "c++", ".h": "c++", ".hpp": "c++", ".py": "python", ".sh": "shell",
            ".js": "javascript", ".mjs": "javascript", ".cjs": "javascript"}
SHEBANGS = {rb"python[\d.]*": "python", rb"(ba|da)?sh": "shell"}
TEST_INFRASTRUCTURE = ("tests/repository/lint/", "tests/repository/runner/")
TSC_ERROR = re.compile(r"^(?:(?P<file>.+?)\(\d+,\d+\): )?error TS.*(?:\n .*)*", re.MULTILINE)

# A job returns its findings, or "" if there are none.
Job = Callable[[], str]


def language(file: Path) -> str | None:
    if file.match(".github/workflows/*.y*ml"):
        return "workflow"
    if file.suffix in SUFFIXES:
        return SUFFIXES[file.suffix]
    with file.open("rb") as stream:
        first_line = stream.readline(200)
    return next((name for interpreter, name in SHEBANGS.items()
                 if re.match(rb"#!.*[/ ]" + interpreter + rb"\s", first_line)), None)


def is_test(name: str) -> bool:
    return bool(re.search(r"(_test\.py|\.test\.[cm]?js)$", name)) or (
        name.startswith("tests/") and not name.startswith(TEST_INFRASTRUCTURE))


def linter(*command: str | Path) -> Callable[[Path, Sequence[str], Path], list[Job]]:
    """For a tool that takes all files at once and reports on no others."""
    return lambda root, names, _: [lambda: failure(run([*command, "--", *names], root))]


def actionlint(root: Path, names: Sequence[str], scratch: Path) -> list[Job]:
    return linter(install_actionlint(), "-oneline", "-no-color")(root, names, scratch)


def mypy(root: Path, names: Sequence[str], _: Path) -> list[Job]:
    """One job per folder, because scripts in different folders may have the same module name."""
    def check(folder: str) -> str:
        files = [name for name in names if os.path.dirname(name) == folder]
        cache = root / "build/lint/mypy" / folder
        # As in Python, a script's own folder comes before those in mypy.ini.
        environment = {**os.environ, "MYPYPATH": folder}
        return failure(run([sys.executable, "-m", "mypy", "--config-file", HERE / "mypy.ini",
                            "--cache-dir", cache, "--", *files], root, environment))

    return [partial(check, folder) for folder in sorted({os.path.dirname(name) for name in names})]


def tsc(root: Path, names: Sequence[str], scratch: Path) -> list[Job]:
    def check() -> str:
        project = scratch / "tsconfig.json"
        project.write_text(json.dumps({"extends": str(HERE / "tsconfig.json"),
                                       "files": [str(root / name) for name in names]}),
                           encoding="utf-8")
        result = run([NODE_MODULES / ".bin/tsc", "--checkJs", "--project", project], root)
        errors = list(TSC_ERROR.finditer(result.stdout))
        if not errors:
            return failure(result)
        # Drop errors in imported JavaScript files; keep those about the configuration.
        return "\n".join(error[0] for error in errors
                         if error["file"] in names or not (error["file"] or "").endswith("js"))

    return [check]


@dataclass(frozen=True)
class Check:
    name: str
    language: str
    jobs: Callable[[Path, Sequence[str], Path], Sequence[Job]]  # root, file names, scratch folder
    includes_tests: bool = True

    def applies_to(self, root: Path, name: str) -> bool:
        return language(root / name) == self.language and (self.includes_tests or not is_test(name))


CHECKS = (
    Check("clang-format", "c++", linter("clang-format-22", "--dry-run", "--Werror",
                                        f"--style=file:{HERE.parents[2] / '.clang-format'}")),
    Check("clang-tidy", "c++", clang_tidy.jobs),
    Check("flake8", "python", linter(sys.executable, "-m", "flake8", "--isolated", "--jobs=1",
                                     "--max-line-length=100")),
    Check("shellcheck", "shell", linter("shellcheck", "--norc", "--format=gcc",
                                        "--external-sources", "--source-path=SCRIPTDIR")),
    Check("eslint", "javascript", linter(NODE_MODULES / ".bin/eslint", "--max-warnings=0",
                                         "--config", HERE / "eslint.config.mjs")),
    Check("actionlint", "workflow", actionlint),
    Check("mypy", "python", mypy, includes_tests=False),
    Check("tsc", "javascript", tsc, includes_tests=False),
)
ANALYZER = Check("clang-analyzer", "c++", partial(clang_tidy.jobs, analyzer=True))
