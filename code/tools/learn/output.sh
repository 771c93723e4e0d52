# shellcheck shell=bash disable=SC2034 # other files use these variables
# Messages, errors and excerpts of logs.

BOLD='' DIM='' RED='' GREEN='' PLAIN=''
# The tutor reads the output of --build-for, whose progress goes to standard error.
if [[ (-t 1 || (${1:-} == --build-for && -t 2)) && -z ${NO_COLOR:-} && ${TERM:-dumb} != dumb ]]; then
  BOLD=$'\e[1m' DIM=$'\e[2m' RED=$'\e[31m' GREEN=$'\e[32m' PLAIN=$'\e[0m'
fi
LOG_DIR=build/logs
FAILURE_CODE=1
exec 3>&1 # progress messages go to this descriptor

# For commands that start a program whose output may be piped.
reserve_stdout() { exec 3>&2; }

say() { # say LINE...: prints them, with ./learn spelled as the user typed it
  local line original=./learn
  for line; do
    line=${line//"$original"/"$TYPED_NAME"}
    printf '%s\n' "$line" >&3
  done
}

show_error() { say "$RED$1$PLAIN" "${@:2}" 3>&2; }

fail() {
  show_error "$@"
  exit "$FAILURE_CODE"
}

usage_error() {
  say "$@" 3>&2
  exit 2
}

reject_extra_arguments() { # reject_extra_arguments COMMAND_SO_FAR [ARGUMENT...]
  (($# == 1)) || usage_error "./learn $1: unexpected argument '$2'." \
    "Run ./learn ${1%% *} --help for usage."
}

user_path() { # user_path FILE: a path in the checkout that works from the caller's directory
  [[ $CALLER_DIR == "$CHECKOUT" ]] || printf %s "$CHECKOUT/"
  echo "$1"
}

indented_list() { fold -sw 76 <<<"$*" | sed 's/^/  /'; }

strip_control_characters() { LC_ALL=C tr -d '\000-\010\013-\037\177'; }

show_log_excerpt() { # show_log_excerpt LOG: its first errors, or else its end
  local problem='(error|ERROR|warning|WARNING|FAILED):?'
  {
    echo
    if grep -qaE "$problem" "$1"; then
      grep -anE -A6 "$problem" "$1" | head -n 40
    else
      tail -c 8000 "$1" | tail -n 25
    fi | head -c 8000 | strip_control_characters || true # head may close the pipe early
    echo
    echo "Full log: $(user_path "$1")"
  } >&2
}
