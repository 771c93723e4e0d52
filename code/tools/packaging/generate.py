"""Writes manual pages and bash completion for the installed programs, from their --help."""

import argparse
import os
import subprocess
from pathlib import Path

from completion import bash_completion
from help_text import read_command
from man_page import man_page, page_name

PROGRAMS = ("raft", "raftd", "raft-member-sim")


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=Path, required=True, help="where the programs are now")
    parser.add_argument("--data", required=True, help="final directory of the data files")
    parser.add_argument("--destdir", default="", help="staging directory, as in DESTDIR")
    parser.add_argument("--version", required=True)
    parser.add_argument("--output", type=Path, required=True, help="gets man1/ and completions/")
    return parser.parse_args()


def main() -> None:
    arguments = parse_arguments()
    staged_data = os.path.realpath(arguments.destdir + arguments.data)

    def help_of(words: tuple[str, ...]) -> str:
        # The packager's variables, such as RAFT_PROGRAM_NAME, must not change the text.
        # Neither must the program's path, which it would repeat in its examples.
        done = subprocess.run([*words, "--help"], executable=arguments.bin / words[0], check=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, encoding="utf-8",
                              env={name: value for name, value in os.environ.items()
                                   if name in ("PATH", "HOME", "LD_LIBRARY_PATH")})
        return done.stdout.replace(staged_data, arguments.data)

    def write(name: str, text: str) -> None:
        file = arguments.output / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")

    installed = [name for name in PROGRAMS if (arguments.bin / name).exists()]
    for name in installed:
        program = read_command((name,), help_of)
        write(f"completions/{name}", bash_completion(program, arguments.data))
        for command in program.walk():
            related = [page_name(child) for child in command.children.values()]
            if command is program:
                related += [other for other in installed if other != name]
            else:
                related.append("-".join(command.words[:-1]))
            write(f"man1/{page_name(command)}.1",
                  man_page(command, related, arguments.version, arguments.data))


if __name__ == "__main__":
    main()
