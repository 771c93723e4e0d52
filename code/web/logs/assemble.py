#!/usr/bin/python3
"""Bundles the log checker of docs/logs.md as log-checker.js and log-checker.css.

The script contains the worker and the WebAssembly module, because a page that was opened from a
file may not fetch others.
"""

import argparse
import base64
import gzip
import json
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--esbuild", required=True, help="the program")
    parser.add_argument("--module", type=Path, required=True, help="logs.wasm")
    parser.add_argument("--output", type=Path, required=True, help="the output folder")
    args = parser.parse_args()

    def bundled(name: str) -> str:
        return subprocess.check_output(
            [args.esbuild, HERE / name, "--bundle", "--minify", "--format=iife", "--target=es2022",
             "--charset=utf8", "--log-level=warning"], encoding="utf-8")

    module = base64.b64encode(gzip.compress(args.module.read_bytes(), mtime=0)).decode()
    assets = json.dumps({"module": module, "worker": bundled("worker.js")})
    files = {"log-checker.css": bundled("page.css"),
             "log-checker.js": f"globalThis.raftLogChecker={assets};\n{bundled('page.js')}"}
    args.output.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        (args.output / name).write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
