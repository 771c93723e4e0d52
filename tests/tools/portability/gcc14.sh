#!/usr/bin/env bash
# Checks the C++ sources with g++ 14 or later, the compiler of Debian 13, without generating code.
#
#   tests/tools/portability/gcc14.sh                   every source of the release build in build/
#   tests/tools/portability/gcc14.sh chapters/ tests/  only the units with one of these texts in a path
#
# Build first: some sources include generated headers. The compiler is the first g++ 14 or later
# on PATH. Without one, micromamba installs conda-forge's g++ 14 into build/tools/ (about 900 MB).
#
# Exit status: 0 no diagnostics, 1 errors or warnings, 2 bad usage, 77 no suitable compiler.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../../.."

case ${1:-} in
  -h | --help) sed -n '2,/^set/{s/^# \{0,1\}//;/^set/d;p}' tests/tools/portability/gcc14.sh && exit ;;
  -*) echo "tests/tools/portability/gcc14.sh: unknown option $1; see --help" >&2 && exit 2 ;;
esac
if [[ ! -f build/compile_commands.json ]]; then
  echo "build/compile_commands.json is missing. Run ./learn test first." >&2
  exit 2
fi

check_with() { exec python3 -B tests/tools/portability/syntax_check.py build "$@"; }

for compiler in g++-14 g++ $(compgen -c g++- | sort -uV); do
  version=$("$compiler" -dumpversion 2>/dev/null) || continue
  if ((${version%%[!0-9]*} >= 14)); then check_with "$compiler" "$@"; fi
done

prefix=$PWD/build/tools/gcc14
if [[ ! -e $prefix/complete ]]; then
  if ! command -v micromamba >/dev/null; then
    echo "Skipped: there is no g++ 14 or later on PATH, and no micromamba to install one." >&2
    echo "Install either of them, or run this check on Debian 13." >&2
    exit 77
  fi
  echo "Installing g++ 14 from conda-forge into build/tools/gcc14"
  rm -rf "$prefix"
  package=gxx_impl_linux-$(uname -m | sed s/x86_64/64/)
  micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge \
    "$package=14.2"
  touch "$prefix/complete"
fi
# This compiler has its own C and C++ libraries. Only the other headers come from the system.
compiler="$(printf %q "$prefix/bin/$(uname -m)-conda-linux-gnu-g++") -idirafter /usr/include"
check_with "$compiler -idirafter /usr/include/$(g++ -print-multiarch)" "$@"
