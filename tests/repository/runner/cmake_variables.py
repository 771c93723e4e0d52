"""Prints what areas.cmake needs from tiers.toml: cmake_variables.py BUILD_DIRECTORY"""

import sys
from pathlib import Path

from tiers import Table, UsageError


def main(build: str) -> None:
    table = Table.load(Path(__file__).with_name("tiers.toml"))
    # A preset builds in a directory of its name. Any other build has the areas of `release`.
    areas = table.in_preset(Path(build).name) or table.in_preset("release")
    omitted = "|".join(pattern for area in areas for pattern in area.omits)
    for name, values in {
        "AREAS": [area.name for area in table.areas.values() if area.has_tests],
        "PRESET_AREAS": [area.name for area in areas if area.has_tests],
        "CATCH_ALL": [area.name for area in areas if area.catch_all],
        "DOCUMENTS": [document for area in areas if area.catch_all for document in area.documents],
        "OMITTED": [f"^({omitted.replace('.', '[.]').replace('*', '.*')})$"],
    }.items():
        print(f'set(RAFT_{name} "{";".join(values)}" CACHE INTERNAL "")')


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except UsageError as mistake:
        sys.exit(str(mistake))
