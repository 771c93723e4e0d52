#!/usr/bin/env bash
# Tests the Linux archives of ./learn package, on an x86-64 machine. It uses the x86-64 archive as an
# ordinary user in a minimal Debian root, and the arm64 archive under qemu-user. Both must write the
# same traces as the native build.
#
#   tests/tools/portability/archive.sh              test both archives
#   tests/tools/portability/archive.sh SYSTEM       test only linux-x86_64 or linux-arm64
#
#   RAFT_ARCHIVES    the directory with the archives (default: build/packages)
#   RAFT_NATIVE      the native raft, built from the same sources (default: build/bin/raft)
#   RAFT_CLEAN_ROOT  a minimal root (default: build/roots/bookworm-clean). The test runs in a
#                    temporary copy beside it, so it stays clean.
#
# The script needs python3. linux-x86_64 also needs root privileges, debootstrap and network access,
# and linux-arm64 needs qemu-user.
set -euo pipefail
archives=${RAFT_ARCHIVES:+$(realpath -m "$RAFT_ARCHIVES")}
native=${RAFT_NATIVE:+$(realpath -m "$RAFT_NATIVE")}
clean_root=${RAFT_CLEAN_ROOT:+$(realpath -m "$RAFT_CLEAN_ROOT")}
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../../.."
archives=${archives:-$PWD/build/packages}
native=${native:-$PWD/build/bin/raft}
clean_root=${clean_root:-$PWD/build/roots/bookworm-clean}

usage() { sed -n '2,/^set/{s/^# \{0,1\}//;/^set/d;p}' tests/tools/portability/archive.sh; }
case $#:${1:-} in
  0:) systems=(linux-x86_64 linux-arm64) ;;
  1:linux-x86_64 | 1:linux-arm64) systems=("$1") ;;
  1:-h | 1:--help) usage && exit ;;
  *) usage >&2 && exit 2 ;;
esac

# shellcheck source=root.sh
source tests/tools/portability/root.sh
cannot_start() { echo "$1" >&2 && exit 2; }
fail() { echo "FAILED: $1" >&2 && exit 1; }

[[ -x $native ]] || cannot_start "$native is missing. Run ./learn nodes to build it."
declare -A files
for system in "${systems[@]}"; do
  found=("$archives"/raft-book-*-"$system".tar.gz)
  [[ ${#found[@]} == 1 && -f ${found[0]} ]] ||
    cannot_start "$archives must contain exactly one $system archive. Run ./learn package $system"
  files[$system]=${found[0]}
done
[[ -z ${files[linux-x86_64]:-} ]] || require_root_tools
[[ -z ${files[linux-arm64]:-} ]] || command -v qemu-aarch64 >/dev/null ||
  cannot_start "qemu-aarch64 is missing: apt-get install qemu-user"

work=$(mktemp -d)
root=''
trap 'rm -rf --one-file-system "$work" ${root:+"$root"}' EXIT

as_root() { run_in_root "$root" /srv/test DEBIAN_FRONTEND=noninteractive "$@"; }
as_student() { run_in_root_as student "$root" /srv/student "$@"; }

test_in_minimal_root() { # test_in_minimal_root ARCHIVE
  local output
  create_root bookworm "$clean_root"
  root=$(mktemp -d "$clean_root.XXXXXX")
  cp -a "$clean_root/." "$root"
  mkdir "$root/srv/test"
  cp "$1" "$root/srv/test/archive.tar.gz"
  cp --parents tests/tools/package/{installed,unpacked}_test.py tests/exercises/own_raft_pipe/election.py \
    "$root/srv/test"
  chmod -R a+rX "$root/srv/test"
  as_root useradd --create-home --home-dir /srv/student student

  if as_student sh -c 'command -v c++ || command -v python3'; then
    fail "the clean root has a compiler or Python"
  fi
  as_student tar -xzf /srv/test/archive.tar.gz --strip-components=1
  as_student ./raft demo 2 >/dev/null || fail "a demo does not run without Python"
  output=$(as_student ./raft exercise 2>&1) || true
  [[ $output == *"need Python 3.11"* ]] || fail "without Python, the tutor printed: $output"
  as_student cp bin/raft copy
  output=$(as_student ./copy own-raft --command true --level 1 2>&1) || true
  [[ $output == *"run the original"* ]] || fail "a copy of raft printed: $output"

  as_root sh -c 'apt-get update && apt-get install --yes --no-install-recommends python3' \
    >"$work/apt.log" 2>&1 || { tail -n 30 "$work/apt.log" >&2 && fail "installing Python"; }
  as_student RAFT_ARCHIVE=/srv/test/archive.tar.gz \
    python3 -B /srv/test/tests/tools/package/unpacked_test.py -v
  as_student RAFT_PREFIX=/srv/student \
    python3 -B /srv/test/tests/tools/package/installed_test.py -v Exercises
}

# The tutor is left out, because it starts raft itself, without the emulator.
test_under_qemu() { # test_under_qemu RAFT
  (
    cd "$work"
    qemu-aarch64 "$1" demo all >/dev/null || fail "the demos under qemu"
    qemu-aarch64 "$1" run diagrams/02-election || fail "the scenarios under qemu"
    qemu-aarch64 "$1" campaign --seeds 4 --jobs 2 || fail "the fuzzer under qemu"
  )
  qemu-aarch64 "$1" own-raft --command 'python3 -B tests/exercises/own_raft_pipe/election.py' --level 1 |
    grep -F '"passed":true,"runs":' >/dev/null || fail "level 1 of a Python Raft under qemu"
}

commands=()
for system in "${systems[@]}"; do
  echo "Testing ${files[$system]##*/}"
  top=$work/$system
  mkdir "$top"
  tar -xzf "${files[$system]}" -C "$top" --strip-components=1
  for file in book/_static/playground/raft-module.js licenses/{libcxx,musl,fmt,cli11}.txt; do
    [[ -s $top/$file ]] || fail "the archive has no $file"
  done
  if grep -rlF "$PWD/code/" "$top" >&2 || grep -lzxF "$PWD" "$top/bin/raft" >&2; then
    fail "these files contain the path of the checkout"
  fi
  python3 -B tests/book/links.py "$top/book" || fail "the book has broken links"
  if [[ $system == linux-x86_64 ]]; then
    test_in_minimal_root "${files[$system]}"
    commands+=("${top@Q}/raft")
  else
    test_under_qemu "$top/raft"
    commands+=("qemu-aarch64 ${top@Q}/raft")
  fi
done
python3 -B tests/tools/portability/same_traces.py "$native" "${commands[@]}" || fail "the traces differ"
echo "The archives work: ${systems[*]}"
