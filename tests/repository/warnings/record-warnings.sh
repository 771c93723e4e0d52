#!/bin/sh
# A compiler launcher: runs the compiler, and keeps a copy of its diagnostics in OBJECT.warnings.
# A warning then does not stop a reader's build, but the test build.warnings fails on it. Adding
# -Werror for the tests instead would compile everything a second time.
#
#   record-warnings.sh COMPILER ARGUMENT...
object='' previous=''
for argument; do
  [ "$previous" != -o ] || object=$argument
  previous=$argument
done
[ -n "$object" ] || exec "$@"

"$@" 2>"$object.warnings"
status=$?
cat "$object.warnings" >&2
exit $status
