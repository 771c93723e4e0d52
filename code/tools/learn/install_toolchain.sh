#!/usr/bin/env bash
# Installs g++, CMake and Node.js from conda-forge, for use with Debian's libraries.
#
#   install_toolchain.sh [PREFIX]  install into PREFIX/lib/raft-toolchain, with the commands in
#                                  PREFIX/bin (default: /usr/local)
#
# It needs micromamba, mamba or conda, and Debian's libc6-dev and binutils. As root, it installs
# those two. It replaces no command that it did not create. A later run updates the tools in place
# if they are too old.
#
# Exit status: 0 done, 1 failed, 2 bad usage.
set -euo pipefail

here=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=packages.sh
source "$here/packages.sh"
# shellcheck source=conda.sh
source "$here/conda.sh"

usage() { sed -n '2,/^set/s/^# \{0,1\}//p' "$0"; }
fail() { printf '%s\n' "$@" >&2 && exit 1; }

case $#:${1:-} in
  1:-h | 1:--help) usage && exit ;;
  0: | 1:/*) prefix=${1:-/usr/local} ;;
  *) usage >&2 && echo "PREFIX must be an absolute path." >&2 && exit 2 ;;
esac
[[ $prefix != *[!A-Za-z0-9_./+-]* ]] ||
  fail "conda-forge's tools do not work in $prefix, because of a space or punctuation in it."
toolchain=$prefix/lib/raft-toolchain
compilers=(gcc g++ cc c++)
tools=(cmake ctest cpack node npm npx)

check_system() {
  local name
  [[ -f /etc/debian_version ]] || fail "This script is for Debian. See docs/install.md."
  find_conda >/dev/null || fail "This script needs micromamba, mamba or conda on PATH."
  for name in "${compilers[@]}" "${tools[@]}"; do
    [[ ! -e $prefix/bin/$name || $(readlink "$prefix/bin/$name") == "$toolchain"/* ]] ||
      fail "$prefix/bin/$name already exists. Remove it, or give another prefix."
  done
  if ! mkdir -p "$prefix/bin" "$toolchain" || [[ ! -w $prefix/bin || ! -w $toolchain ]]; then
    fail "Cannot write to $prefix. Run this as root, or give another prefix."
  fi
}

install_debian_packages() {
  if [[ -f /usr/include/stdio.h && -x /usr/bin/ar ]]; then return; fi
  ((EUID == 0)) || fail "First run this as root: apt-get install libc6-dev binutils"
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends libc6-dev binutils
}

# Programs that were built earlier load their C++ runtime from this very path, so an environment is
# updated in place. `install` changes nothing until it has downloaded every package.
install_environment() { # install_environment DIRECTORY SPEC...
  if [[ -d $1/lib ]]; then run_conda install "$@"; else conda_create "$@"; fi ||
    fail "Cannot install ${*:2} in $1. Fix the error above, and run it again."
}

# The compiler links with its own directory, so Node.js's OpenSSL must be in another one.
install_conda_packages() {
  install_environment "$toolchain/gcc" "gxx_impl_linux-${HOSTTYPE/x86_64/64}=$MIN_GCC"
  install_environment "$toolchain/tools" "cmake>=$MIN_CMAKE" "nodejs>=$MIN_NODE"
}

link_commands() {
  local name
  mkdir -p "$toolchain/bin"
  for name in "${compilers[@]}"; do
    # Without --sysroot, it would use conda-forge's C library, and not find Debian's packages.
    printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' \
      "$toolchain/gcc/bin/$HOSTTYPE-conda-linux-gnu-$name" >"$toolchain/bin/$name"
    chmod 755 "$toolchain/bin/$name"
    ln -sf "$toolchain/bin/$name" "$prefix/bin/"
  done
  for name in "${tools[@]}"; do ln -sf "$toolchain/tools/bin/$name" "$prefix/bin/"; done
}

CHECKOUT=$toolchain # run_conda keeps a cache below it
umask 022
check_system
install_debian_packages
install_conda_packages
link_commands
echo "Installed g++, CMake and Node.js in $prefix/bin. It must precede /usr/bin on your PATH."
