#!/bin/sh
# Runs Sphinx with warnings as errors. Sphinx warns about a page only when it reads it, so a second
# run would pass with the fault still there. After a failure, this reads every page again.
#
#   run-sphinx.sh SPHINX DOCTREES ARGUMENT...
set -eu
sphinx=$1 doctrees=$2
shift 2

[ -e "$doctrees/passed" ] || set -- -E "$@"
rm -f "$doctrees/passed"
"$sphinx" -q -W --keep-going -c docs -d "$doctrees" "$@"
touch "$doctrees/passed"
