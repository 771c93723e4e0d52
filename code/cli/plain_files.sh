# shellcheck shell=bash disable=SC2034 # the scripts that source this file use the variable
# Finds the files of the chapters' programs.

# The directory of code/plain/ for each chapter, from chapter 2 on.
PLAIN_VERSIONS=('' '' election replication safety membership cluster storage compaction clients
  availability store security final testing)

# real_file FILE: follows the files that only include an earlier chapter's.
real_file() {
  local code forward='^#include "([.][.]/[^"]*)"[[:space:]]*$'
  code=$(LC_ALL=C sed '/^\/\//d' "$1")
  if [[ $code =~ $forward && -f ${1%/*}/${BASH_REMATCH[1]} ]]; then
    real_file "${1%/*}/${BASH_REMATCH[1]}"
  else
    printf '%s\n' "$1"
  fi
}
