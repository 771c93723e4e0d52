#!/usr/bin/env bash
# Does it work on another Debian? Makes a root of that release with debootstrap, in build/roots/, takes
# the sources there, and runs ./learn in it, which installs what is missing, builds and runs.
#
#   tests/portability/run.sh                  Debian 13 (trixie): the program, and a scenario
#   tests/portability/run.sh trixie test      any release that debootstrap knows, any words for ./learn
#   tests/portability/run.sh trixie ''        ./learn without arguments
#   RAFT_ROOT=DIR tests/portability/run.sh    keep the root in DIR
#
# It takes an administrator, a network and some GB of disk. A second run goes on from
# there; rm -rf build/roots begins anew.
set -euo pipefail
root=${RAFT_ROOT:+$(realpath -m "$RAFT_ROOT")}
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.."

case ${1:-} in
  -h | --help) sed -n '2,/^set/{s/^# \{0,1\}//;/^set/d;p}' tests/portability/run.sh && exit ;;
  -*) echo "tests/portability/run.sh $1: a release's name comes first; --help says more" >&2 && exit 2 ;;
esac
release=${1:-trixie}
words=("${@:2}")
((${#words[@]} > 0)) || words=(run diagrams/02-election/first-leader.raft)
[[ -n ${words[0]} ]] || words=()
root=${root:-$PWD/build/roots/$release}

((EUID == 0)) || { echo "Only root may make and enter a root: sudo $0" >&2 && exit 1; }
command -v debootstrap >/dev/null ||
  { echo "debootstrap is missing: apt-get install debootstrap" >&2 && exit 1; }

if [[ ! -e $root/complete ]]; then
  if [[ -n ${RAFT_ROOT:-} && -n $(ls -A "$root" 2>/dev/null) ]]; then
    echo "$root is neither empty nor a finished root. Set RAFT_ROOT to another directory." >&2
    exit 2
  fi
  rm -rf "$root"
  mkdir -p "$root"
  debootstrap --variant=minbase "$release" "$root"
  touch "$root/complete"
fi
mkdir -p "$root/raft"
git ls-files -z | tar --null --files-from=- --create | tar --extract --directory "$root/raft"

# apt and npm reach the network as they do outside: same resolver, proxy and extra certificates.
cp --dereference --remove-destination /etc/resolv.conf /etc/hosts "$root/etc/"
variables=(PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8)
for name in http_proxy https_proxy no_proxy CI CCACHE_DISABLE; do
  [[ -z ${!name:-} ]] || variables+=("$name=${!name}")
done
if [[ -f ${NODE_EXTRA_CA_CERTS:-} ]]; then
  cp "$NODE_EXTRA_CA_CERTS" "$root/etc/extra-ca.crt"
  variables+=(NODE_EXTRA_CA_CERTS=/etc/extra-ca.crt)
fi

# Chromium needs /dev/shm, and the tests of the shell need pseudo-terminals.
# What is mounted here is seen by nobody else, and gone when the command ends.
# shellcheck disable=SC2016
exec unshare --mount --fork sh -euc '
  mount -t proc proc "$0/proc"
  mount -t sysfs -o ro sysfs "$0/sys"
  mount -t tmpfs tmpfs "$0/dev/shm"
  mount -t devpts -o newinstance,ptmxmode=666 devpts "$0/dev/pts"
  exec chroot "$0" env -i -C /raft "$@"' "$root" "${variables[@]}" ./learn "${words[@]}"
