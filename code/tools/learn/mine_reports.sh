# shellcheck shell=bash
# --mine: explains why the reader's code did not compile, crashed or ran forever, and which of its
# settings have no effect.

mine_verify_command() { printf '  ./learn verify %s %q' "$MINE_CHAPTER" "$MINE_FOLDER_NAME"; }

suggest_mine_tests() {
  if is_mine_library; then
    say "The exercise's tests may narrow it down:" "  ./learn exercise run $LIBRARY_EXERCISE"
  else
    say "The chapter's tests may narrow it down:" "$(mine_verify_command)"
  fi
}

describe_required_code() {
  if is_mine_library; then
    echo "It needs the struct raft::mine::Raft in $LIBRARY_COPY, with the library's fields, a"
    echo "definition of each function, and the library's or the exercise's constructor."
  else
    echo "It needs all of chapter $MINE_CHAPTER, with the book's names and types. To check, run:"
    mine_verify_command
  fi
}

report_mine_compile_error() { # report_mine_compile_error LOG
  local error full_log
  error=$(grep -a -m 1 -E 'error: |undefined reference' "$1") || true
  full_log="Full log: $(user_path "$1")"
  if [[ $error == "$MINE_FOLDER"/* ]]; then
    show_error "Your code does not compile:" ""
    # The first error with its line of code. The others often follow from it.
    grep -a -m 1 -A 2 -F -- "$error" "$1" | sed -nE '1s/^/  /p; 2,$s/^ *[0-9]* \|/  &/p' |
      cut -c 1-400 | strip_control_characters >&2
    usage_error "" "Correct it, and run the command again. $full_log"
  elif [[ $error == *'static assertion failed'* && $error == */cli/mine/* ]]; then
    show_error "The simulator cannot carry your messages, because they differ from the book's."
    usage_error "In $MINE_FOLDER_NAME/raft.h, ${error##*: }." \
      "Use chapter $MINE_CHAPTER's messages, or run this program with its own driver."
  elif grep -aqE '^FAILED: .*((version|node|test).cpp|bin/raft.*-mine)' "$1" && [[ -n $error ]]; then
    show_error "The simulator cannot use your code in $MINE_FOLDER_NAME:"
    usage_error "" "$(indented_list "$(cut -c 1-400 <<<"${error#*error: }")")" "" \
      "$(describe_required_code)" "$full_log"
  fi
  show_log_excerpt "$1"
  exit 4
}

show_mine_frames() { # show_mine_frames FRAMES: the innermost lines that are the reader's
  local place file line shown='' word='at' count=0
  while IFS= read -r place && ((count < 4)); do
    place=${place% (discriminator*}
    file=${place%:*} line=${place##*:}
    [[ $file == "$MINE_FOLDER"/* && $line == [1-9]* && $shown != *"<$place>"* ]] || continue
    printf '  %s %s\n' "$word" "$MINE_FOLDER_NAME${place#"$MINE_FOLDER"}"
    LC_ALL=C sed -n "${line}s/^[[:space:]]*/      /p" "$file" | strip_control_characters
    shown+="<$place>" word='called from' count=$((count + 1))
  done <<<"$1"
}

is_closing_brace() { # is_closing_brace PLACE: one line from addr2line
  local place=${1% (discriminator*}
  [[ $place == "$MINE_FOLDER"/* && ${place##*:} == [1-9]* ]] || return 1
  [[ $(LC_ALL=C sed -n "${place##*:}p" "${place%:*}") =~ ^[[:space:]]*[}][[:space:]]*(//|$) ]]
}

# The watchdog can interrupt any instruction, and g++ gives some, such as an implicit constructor
# call, the line of the function's closing brace. This moves those addresses back to a statement.
statement_addresses() {
  local address place
  addr2line -ape "$MINE_RUN/raft-mine" <"$MINE_RUN/stack" | while IFS=': ' read -r address place; do
    while is_closing_brace "$place"; do
      printf -v address '%#x' $((address - 4))
      place=$(addr2line -e "$MINE_RUN/raft-mine" "$address")
    done
    echo "$address"
  done
}

mine_frames() { # mine_frames SIGNAL: each frame's function and place, innermost first
  if [[ $1 == XCPU ]]; then statement_addresses; else cat "$MINE_RUN/stack"; fi |
    addr2line -Cfi -e "$MINE_RUN/raft-mine"
}

# The program saved its replay before we knew the reason. See code/tools/cli/console/crash_replay.cpp.
add_reason_to_replay() { # add_reason_to_replay REASON ADVICE
  local page unknown='"text":"Your code stopped here.","advice":""'
  page=$(LC_ALL=C sed -n 's/^Replay up to that step: //p' "$MINE_RUN/crash")
  [[ $page == *.html && -f $page ]] || return 0
  LC_ALL=C sed "/id=\"diagnosis\"/s/$unknown/\"text\":\"$1\",\"advice\":\"$2\"/" \
    <"$page" >"$MINE_RUN/replay" && cat "$MINE_RUN/replay" >"$page"
}

# report_mine_crash SIGNAL: exits with 1, unless the signal came from outside.
report_mine_crash() {
  [[ $1 =~ ^(ABRT|BUS|FPE|ILL|SEGV|TRAP|XCPU)$ ]] || return 0
  local frames places problem="crashed with SIG$1" remedy='Check the values that it uses.'
  frames=$(mine_frames "$1" 2>/dev/null) || true
  places=$(show_mine_frames "$frames")
  case $1:${frames%%"$MINE_FOLDER"/*} in # the calls inside the reader's innermost line
    XCPU:*)
      problem='seems to be in an endless loop'
      remedy="Check that each pass of the loop gets closer to its end."
      ;;
    ABRT:*'::operator[]('* | ABRT:*'::at('* | ABRT:*'::back('* | ABRT:*'::front('*)
      problem='used an index that is out of range'
      remedy="Check the index, and the comparison that should guard it."
      ;;
    ABRT:*std::optional*)
      problem='read an empty std::optional'
      remedy="Check that it has a value first."
      ;;
    FPE:*) problem='divided by zero' ;;
    SEGV:*) remedy='Look for a null pointer, a dangling reference or an endless recursion.' ;;
  esac
  if [[ -z $places && -n $frames ]]; then
    problem='left a server in a state that the simulator cannot continue from'
    remedy="Look for a wrong index or server ID, or an index that never advances."
  fi
  add_reason_to_replay "Your code $problem." "$remedy" || true
  echo >&2
  show_error "Your code $problem."
  [[ -z $places ]] || printf '\n%s\n\n' "$places" >&2
  say "$remedy" "" 3>&2
  [[ ! -s $MINE_RUN/crash ]] || printf '%s\n\n' "$(<"$MINE_RUN/crash")" >&2
  suggest_mine_tests 3>&2
  exit 1
}

setting_defaults() { # setting_defaults FILE PATTERN: each matching field's name and initial value
  local type='[[:space:]]*([[:alnum:]_:]+[[:space:]]+)+'
  LC_ALL=C sed -nE "s/^$type($2)[[:space:]]*[={]([^;}]*).*/\2\3/p" "$(real_file "$1")" |
    LC_ALL=C tr -d " \t'" | LC_ALL=C sort
}

report_replaced_setting() { # report_replaced_setting FILE PATTERN DESCRIPTION [STATEMENT]
  local mine
  [[ -f $MINE_FOLDER/$1 ]] || return 0
  mine=$(setting_defaults "$MINE_FOLDER/$1" "$2")
  [[ -z $mine || $mine == "$(setting_defaults "code/plain/availability/$1" "$2")" ]] ||
    say "The simulator replaces $3.${4:+ Use the scenario statement \"$4\".}" 3>&2
}

report_replaced_settings() {
  report_replaced_setting raft.h 'election_timeout_min|election_timeout_max|heartbeat_interval' \
    "the timeouts in your Settings" timing
  report_replaced_setting raft.h max_entries_per_message "your max_entries_per_message" batch
  report_replaced_setting replica.h snapshot_interval "your snapshot_interval" snapshots
  report_replaced_setting sessions.h limit "your limit on sessions with 8"
}
