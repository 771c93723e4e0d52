#!/usr/bin/env bash
# Copies the whole program as it stands at the end of a chapter. It never replaces a file.
#
#     code/tools/cli/copy.sh CHAPTER [FOLDER]
#
# It must run on macOS's bash 3.2.
set -eo pipefail -o noclobber

name=${RAFT_PROGRAM_NAME:-$0}
usage="Usage: $name CHAPTER [FOLDER], with a chapter from 2 to 14."
root=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=code/tools/cli/plain_files.sh
source "$root/code/tools/cli/plain_files.sh"

usage_error() {
  printf '%s\n' "$name: $1" "$usage" >&2
  exit 2
}

fail() {
  printf '%s\n' "$name: $1" "${@:2}" >&2
  exit 1
}

default_folder() {
  local my=$root/my
  [[ -f $root/learn ]] || my=${RAFT_EXERCISES_DIR:-$HOME/raft-exercises} # an installation
  my=${my#"$(pwd -P)"/}
  if ((chapter == 14)); then echo "$my/fuzzer"; else echo "$my/database"; fi
}

exists() { [[ -e $1 || -L $1 ]]; }

# Copying only the other files would mix two chapters, so one conflict stops the whole copy.
report_conflicts() { # report_conflicts NAME...
  local spare=$folder-$chapter number=2
  [[ ${folder##*/} != . && ${folder##*/} != .. ]] || spare=$folder/chapter-$chapter
  local unused=$spare
  while exists "$unused"; do unused=$spare-$((number++)); done
  fail "nothing was copied, because it would replace your work." \
    "These files in $folder differ from chapter $chapter's:" \
    "$(fold -sw 76 <<<"$*" | sed 's/^/  /')" \
    "Rename that folder and try again, or copy into a new one:" \
    "  $name $chapter $(printf %q "$unused")"
}

show_build_commands() {
  local file
  printf '  cd %q\n' "$folder"
  for file in main.cpp server.cpp client.cpp; do
    [[ -f $version/$file ]] || continue
    sed -nE 's|^// +(g\+\+ .*)code/plain/[a-z]+/|  \1|p' "$folder/$file"
  done
}

if [[ ${1:-} == -h || ${1:-} == --help ]]; then
  printf '%s\n' "$usage" "Copies that chapter's finished program, and never replaces a file."
  exit
fi
(($# > 0)) || usage_error "the chapter is missing."
(($# <= 2)) || usage_error "unexpected argument '$3'."
[[ $1 =~ ^(0?[2-9]|1[0-4])$ ]] || usage_error "there is no program for chapter '$1'."
chapter=${1#0}
folder=${2-$(default_folder)}
[[ -n $folder ]] || usage_error "the folder's name is empty."
[[ $folder != -* ]] || usage_error "unknown option '$folder'."
[[ $folder == / ]] || folder=${folder%/}

version=$root/code/plain/${PLAIN_VERSIONS[chapter]}
files=("$version"/*.h "$version"/*.cpp)
((chapter < 6 || chapter > 13)) || files+=("$root/code/plain/cluster/ask")
((chapter < 12 || chapter > 13)) || files+=("$root/code/plain/security/certify")

missing=() conflicts=()
for file in "${files[@]}"; do
  file=$(real_file "$file")
  copy=$folder/${file##*/}
  if ! exists "$copy"; then
    missing+=("$file")
  elif [[ ! -f $copy ]] || ! cmp -s "$file" "$copy"; then
    conflicts+=("${file##*/}")
  fi
done
((${#conflicts[@]} == 0)) || report_conflicts "${conflicts[@]}"

if ((${#missing[@]} == 0)); then
  echo "$folder already has chapter $chapter's program."
  exit
fi
if ! mkdir -p "$folder" 2>/dev/null || [[ ! -w $folder ]]; then
  fail "cannot write to a folder named $folder. Choose another name."
fi
for file in "${missing[@]}"; do
  copy=$folder/${file##*/}
  # Unlike cp, this makes a writable file even if the original is read-only.
  cat "$file" >"$copy" || fail "cannot write $copy. Free some space, delete it, and try again."
  [[ ${file##*/} == *.* ]] || chmod +x "$copy"
done
echo "Copied chapter $chapter's program to $folder. To build it:"
show_build_commands
