#!/usr/bin/python3
"""Prints the CMake commands that divide a build's targets between the default area and the others.

    default_targets.py TABLE TARGET...
"""

import sys
from pathlib import Path

from tiers import DEFAULT, Table, UsageError, matches


def main(table_file: str, *targets: str) -> None:
    table = Table.load(Path(table_file))
    area = table.areas[DEFAULT]
    listed = [target for target in targets if matches(target, [*area.targets, *area.documents])]
    reserved = [target for target in targets
                if target not in listed and table.is_reserved(area.preset, target)]
    print(f"set(default_targets {' '.join(listed)})")
    print(f"set(reserved_targets {' '.join(reserved)})")


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except UsageError as mistake:
        sys.exit(str(mistake))
