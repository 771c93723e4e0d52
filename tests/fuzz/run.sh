#!/bin/sh
# Fuzzes the scenario parser, the gate, the recovery of a log and of a snapshot, and whatever reads
# what others have written, each for so many seconds (60 if nothing is said), two at a time. The first
# inputs are the scenarios of this project, and what lies in corpus/; what the fuzzer learns is kept
# in the build directory and used again the next time. Exits with 0 if nothing was found, with 1
# otherwise.
#
#   tests/fuzz/run.sh [SECONDS]
set -eu
source=$(cd "$(dirname "$0")/../.." && pwd)
seconds=${1:-60}
build=$source/build/fuzz

case $seconds in
  '' | *[!0-9]* | 0)
    echo "usage: tests/fuzz/run.sh [SECONDS]" >&2
    exit 1
    ;;
esac

# Runs a command; shows what it said only if it fails.
quietly() {
  log=$1
  shift
  "$@" >"$log" 2>&1 && return
  cat "$log" >&2
  exit 1
}

mkdir -p "$build/findings"
rm -f "$build/found"
for target in parser gate recovery snapshot datagram trace history http http2 identity members names options token request peer; do
  mkdir -p "$build/corpus-$target"
done
(cd "$source" && quietly "$build/configure.log" cmake --preset asan)
quietly "$build/build.log" cmake --build "$source/build/asan" --target fuzzers

# Every scenario file, and every example of the reference page.
find "$source/diagrams" "$source/tests" -name '*.raft' -type f | sort >"$build/scenarios"
number=0
while read -r file; do
  number=$((number + 1))
  cp "$file" "$build/corpus-parser/scenario-$number"
done <"$build/scenarios"
awk -v to="$build/corpus-parser/example-" '
  /^```/ { inside = !inside; if (inside) file = to (++number); else close(file); next }
  inside { print > file }' "$source/docs/scenario-language.md"

# A liar lets a server commit five entries, takes four of them back, lets it win, and asks for a
# change of members.
printf '%b' '\0000\0006\0001\0001\0002\0000\0000\0005\0005' \
  '\0001\0003\0000\0001\0003\0001\0001\0003\0001\0001\0003\0001\0001\0003\0001' \
  '\0006\0001\0002\0002\0000\0000\0000\0001\0002\0003\0000' \
  '\0001\0006\0001\0003\0001\0000\0004\0017' >"$build/corpus-gate/taken-back"

for folder in "$source"/tests/fuzz/corpus/*; do
  cp "$folder"/* "$build/corpus-$(basename "$folder")/"
done

# Each event that there is, as the fuzzer of traces has it: without number, time and clock.
sed -nE 's/^\{"seq":[0-9]+,"t":[0-9]+,(.*)\}$/\1/; T; s/,"clock":\[[0-9,]*\]//; p' \
  "$source/tests/analysis/trace/every_kind.jsonl" |
  awk -v to="$build/corpus-trace/event-" '{ file = to NR; print > file; close(file) }'
cp "$source/tests/analysis/trace/every_kind.jsonl" "$build/corpus-trace/"

# fuzz TARGET LONGEST_INPUT [OPTION...]
fuzz() {
  target=$1
  longest=$2
  shift 2
  log=$build/$target.log
  if [ ! -x "$source/build/asan/bin/fuzz-$target" ]; then
    echo "skipped: fuzz-$target is not built (./learn doctor lists the packages that raftd needs)"
    return 0
  fi
  if "$source/build/asan/bin/fuzz-$target" -max_total_time="$seconds" -max_len="$longest" -timeout=10 \
    -verbosity=0 -print_final_stats=1 -artifact_prefix="$build/findings/$target-" "$@" \
    "$build/corpus-$target" >"$log" 2>&1; then
    inputs=$(sed -n 's/^stat::number_of_executed_units: *//p' "$log")
    echo "fuzz-$target: $inputs inputs in ${seconds}s, nothing found"
  else
    tail -n 40 "$log" >&2
    echo "fuzz-$target: FOUND SOMETHING; the whole log is $log" >&2
    touch "$build/found"
  fi
}

{
  fuzz parser 4096 -dict="$source/tests/fuzz/scenario.dict"
  fuzz gate 1024
  fuzz recovery 2048
  fuzz snapshot 2048
  fuzz datagram 2048 -malloc_limit_mb=1
  fuzz trace 8192
  fuzz peer 2048 -malloc_limit_mb=1
  fuzz http2 1024
} &
fuzz history 2048
fuzz request 1024
fuzz http 1024 -close_fd_mask=2
fuzz identity 1024
fuzz members 1024
fuzz names 1024
fuzz options 1024 -close_fd_mask=3
fuzz token 1024 -close_fd_mask=2
wait
[ ! -e "$build/found" ]
