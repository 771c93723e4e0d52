#!/usr/bin/env bash
# Prints the absolute path of zig, for zig.cmake: the one that the variable ZIG names, or zig 0.15
# on PATH. Without either, it installs conda-forge's zig into build/tools/zig (about 600 MB).
#
#   code/tools/packaging/find_zig.sh          print the path
#   code/tools/packaging/find_zig.sh --check  install nothing, and print nothing if zig would be installed
#
# Exit status: 0 done, 1 failed, 77 neither zig nor a program that can install it.
set -euo pipefail

version=0.15
CHECKOUT=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
installed=$CHECKOUT/build/tools/zig
# shellcheck source=../learn/conda.sh
source "$CHECKOUT/code/tools/learn/conda.sh"

found() {
  if [[ $1 == /* ]]; then echo "$1"; else echo "$PWD/$1"; fi
  exit 0
}

if [[ -n ${ZIG:-} ]]; then
  if zig=$(command -v "$ZIG"); then found "$zig"; fi
  echo "ZIG is '$ZIG', which is not a program. Set it to the path of zig, or unset it." >&2
  exit 1
fi
if zig=$(command -v zig) && [[ $("$zig" version) == "$version".* ]]; then found "$zig"; fi
[[ ! -e $installed/complete ]] || found "$installed/bin/zig"

find_conda >/dev/null || {
  echo "Cross-compiling needs zig $version. Put it on PATH, or install micromamba to get it." >&2
  exit 77
}
[[ ${1:-} != --check ]] || exit 0
conda_create "$installed" "zig=$version" >&2 || exit 1
touch "$installed/complete"
found "$installed/bin/zig"
