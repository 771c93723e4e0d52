# shellcheck shell=bash
# What differs between Linux and macOS, and between versions of bash.

has() { command -v "$1" >/dev/null 2>&1; }
glob_matches() { [[ -e $1 ]]; } # glob_matches UNQUOTED_PATTERN; not every bash has compgen
is_macos() { [[ $OSTYPE == darwin* ]]; }

require_linux() { # require_linux REASON REMEDY
  [[ $OSTYPE == linux* ]] || fail "$1, so this command needs Linux." "$2"
}

read_lines() { # read_lines ARRAY: sets the array to the lines of the input, like mapfile -t
  local input_line
  eval "$1=()"
  while IFS= read -r input_line; do eval "$1+=(\"\$input_line\")"; done
  : "$input_line" # only eval reads it
}

is_at_least() { # is_at_least VERSION MINIMUM: compares the major and minor numbers
  local major minor min_major min_minor
  IFS=. read -r major minor _ <<<"${1%%[!0-9.]*}"
  IFS=. read -r min_major min_minor _ <<<"$2"
  ((10#0$major * 1000 + 10#0$minor >= 10#0$min_major * 1000 + 10#0$min_minor))
}

read_clock() { # read_clock VARIABLE: sets it to microseconds; whole seconds before bash 5
  local microseconds=${EPOCHREALTIME:-${SECONDS}000000}
  printf -v "$1" %d "$((10#${microseconds/[.,]/}))"
}

core_count() { nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 2; }

# Ninja starts more compilers than there are cores, which takes more memory and no less time. Each
# can take 1.5 GB, and Docker's virtual machine may have many cores but little memory.
limit_compilers() {
  local compilers memory_kb=0 bytes
  compilers=$(core_count)
  if is_macos; then
    if bytes=$(sysctl -n hw.memsize 2>/dev/null); then memory_kb=$((bytes / 1024)); fi
  elif [[ -r /proc/meminfo ]]; then
    read -r _ memory_kb _ </proc/meminfo || memory_kb=0
  fi
  while ((memory_kb > 0 && compilers > 1 && compilers * 1500000 > memory_kb)); do
    compilers=$((compilers - 1))
  done
  export CMAKE_BUILD_PARALLEL_LEVEL=${CMAKE_BUILD_PARALLEL_LEVEL:-$compilers}
}

# lock_descriptor_9 wait|try: calls flock(2). With `try`, returns 75 if another process has the
# lock. Any other failure means that there are no locks here. macOS has Perl, but no flock(1).
lock_descriptor_9() {
  if ! has flock; then
    perl -MFcntl=:flock -e 'open(my $lock, "<&=", 9) or exit 1;
      flock($lock, $ARGV[0] eq "try" ? LOCK_EX | LOCK_NB : LOCK_EX)
        or exit($!{EWOULDBLOCK} ? 75 : 1)' "$1"
  elif [[ $1 == try ]]; then
    flock -n -E 75 9
  else
    flock 9
  fi
}

build_is_mounted() { mountpoint -q build 2>/dev/null; } # for example, as a container's volume
