#!/bin/sh
# sanitized.sh COMMAND...: runs a test of raftd, and fails if a sanitizer reported anything. Tests
# kill and restart members, so a member that aborts could otherwise go unnoticed.
reports=$(mktemp -d) || exit 1
trap 'rm -rf "$reports"' EXIT

# gRPC and protobuf are not instrumented, and share vectors with code that is.
export ASAN_OPTIONS="log_path=$reports/report:detect_container_overflow=0"
export UBSAN_OPTIONS="log_path=$reports/report:print_stacktrace=1"
suppressions=$(dirname "$(readlink -f "$0")")/tsan/suppressions.txt
export TSAN_OPTIONS="log_path=$reports/report:suppressions='$suppressions'"
"$@"
status=$?

for report in "$reports"/report.*; do
  [ -e "$report" ] || break
  cat "$report"
  status=1
done
exit "$status"
