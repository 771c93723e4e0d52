#!/usr/bin/python3
"""Tests the Dockerfile and the dev container without a container engine.

Runs the Dockerfile's instructions in a new debootstrap root, and copies the tracked files there as
the workspace. Then runs the commands of devcontainer.json, and ./learn with the given arguments, as
the image's user. Needs root privileges, debootstrap, network access and about 4 GB of disk space.

Not tested: Docker's base image, its isolation and init process, port forwarding, and editors.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import dockerfile
from dockerfile import Instruction, Unsupported

REPOSITORY = Path(__file__).resolve().parents[2]
WORKSPACE = "/workspaces/raft"
LIFECYCLE = ("onCreateCommand", "updateContentCommand", "postCreateCommand")
# These matter only to an editor or a container engine.
IGNORED = ("name", "init", "runArgs", "forwardPorts", "portsAttributes", "customizations")


@dataclass(frozen=True)
class DevContainer:
    dockerfile: Path
    context: Path
    user: str
    volumes: list[str]  # mount points
    commands: list[str]


def read_devcontainer(file: Path) -> DevContainer:
    config = json.loads(file.read_text(encoding="utf-8").replace("${containerWorkspaceFolder}",
                                                                 WORKSPACE))
    build, mounts = config["build"], config.get("mounts", [])
    unknown = config.keys() - {"build", "remoteUser", "mounts", *LIFECYCLE, *IGNORED}
    unknown |= build.keys() - {"dockerfile", "context"}
    unknown |= {mount["type"] for mount in mounts} - {"volume"}
    if unknown:
        raise Unsupported(f"{file}: cannot reproduce {', '.join(sorted(unknown))}. Add support "
                          "for it to tests/portability/container.py.")
    return DevContainer(dockerfile=(file.parent / build["dockerfile"]).resolve(),
                        context=(file.parent / build["context"]).resolve(),
                        user=config["remoteUser"],
                        volumes=[mount["target"] for mount in mounts],
                        commands=[config[name] for name in LIFECYCLE if name in config])


def call(*words: str | Path) -> None:
    """Runs a function of root.sh, or a program."""
    subprocess.run(["bash", "-euo", "pipefail", "-c", 'source tests/portability/root.sh; "$@"',
                    sys.argv[0], *words], cwd=REPOSITORY, stdin=subprocess.DEVNULL, check=True)


def run_as(user: str, root: Path, directory: str, *command: str) -> None:
    function = ["run_in_root"] if user == "root" else ["run_in_root_as", user]
    call(*function, root, directory, "env", *command)


def build_image(instructions: list[Instruction], context: Path, root: Path) -> None:
    user, directory = "root", "/"
    variables: list[str] = []
    for step in instructions:
        print(f"==> {step.keyword} {step.argument}", flush=True)
        match step.keyword:
            case "FROM":
                call("create_root", step.argument.removeprefix("debian:"), root)
                # As in Debian's image, installing a package must not start its service.
                policy = root / "usr/sbin/policy-rc.d"
                policy.write_text("#!/bin/sh\nexit 101\n", encoding="utf-8")
                policy.chmod(0o755)
            case "ARG" | "ENV":
                variables.append(step.argument)
            case "COPY":
                source, target = step.argument.split()
                destination = root / target.lstrip("/")
                destination.mkdir(parents=True, exist_ok=True)
                if (context / source).is_dir():
                    shutil.copytree(context / source, destination, dirs_exist_ok=True)
                else:
                    shutil.copy(context / source, destination)
            case "RUN":
                run_as(user, root, directory, *variables, "/bin/sh", "-c", step.argument)
            case "USER":
                user = step.argument
            case "WORKDIR":
                directory = step.argument
                call("run_in_root", root, "/", "mkdir", "-p", directory)
            case "CMD":
                pass  # a dev container replaces it


def run_devcontainer(container: DevContainer, variables: list[str], root: Path,
                     arguments: list[str]) -> None:
    call("copy_sources", f"{root}{WORKSPACE}")
    call("run_in_root", root, "/", "chown", "-R", f"{container.user}:", WORKSPACE)
    for target in container.volumes:  # a new volume is an empty mount that belongs to root
        call("mkdir", "-p", f"{root}{target}")
        call("mount", "--bind", f"{root}{target}", f"{root}{target}")
    packages = (root / "var/lib/dpkg/status").read_bytes()
    for command in container.commands:
        print(f"==> {command}", flush=True)
        run_as(container.user, root, WORKSPACE, *variables, "/bin/sh", "-c", command)
    if (root / "var/lib/dpkg/status").read_bytes() != packages:
        sys.exit("The commands of devcontainer.json installed packages that the image should have.")
    print("==> ./learn", *arguments, flush=True)
    run_as(container.user, root, WORKSPACE, *variables, "./learn", *arguments)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--root", type=Path, default=REPOSITORY / "build/roots/container",
                        help="new directory for the root (default: build/roots/container)")
    parser.add_argument("arguments", nargs=argparse.REMAINDER, help="arguments for ./learn")
    options = parser.parse_args()
    root = options.root.resolve()
    container = read_devcontainer(REPOSITORY / ".devcontainer/devcontainer.json")
    instructions = dockerfile.parse(container.dockerfile)
    dockerfile.check_sources(instructions, container.context)
    if root.exists():
        parser.error(f"{root} already exists. Delete it, or choose another directory with --root.")
    call("require_root_tools")
    # In a private mount namespace, the volumes disappear when this script ends.
    if not os.environ.pop("RAFT_UNSHARED", ""):
        os.execvpe("unshare", ["unshare", "--mount", sys.executable, "-B", *sys.argv],
                   {**os.environ, "RAFT_UNSHARED": "1"})
    build_image(instructions, container.context, root)
    variables = [step.argument for step in instructions if step.keyword == "ENV"]
    run_devcontainer(container, variables, root, options.arguments)


if __name__ == "__main__":
    try:
        main()
    except Unsupported as error:
        sys.exit(str(error))
    except subprocess.CalledProcessError as error:
        sys.exit(f"The last step failed with exit status {error.returncode}.")
    except KeyboardInterrupt:
        sys.exit(130)
