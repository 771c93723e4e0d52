# shellcheck shell=bash disable=SC2034 # the scripts that source this file use the variable
# Finds the files of the chapters' programs.

# The directory of code/plain/ for each chapter, from chapter 2 on.
PLAIN_VERSIONS=()
read_plain_versions() {
  local chapter version
  while read -r chapter version; do
    [[ $chapter != [0-9]* ]] || PLAIN_VERSIONS[chapter]=$version
  done <"$(dirname "${BASH_SOURCE[0]}")/../../chapter_versions.txt"
}
read_plain_versions || exit 2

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
