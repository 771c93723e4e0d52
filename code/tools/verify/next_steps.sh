# shellcheck shell=bash disable=SC2154 # the script `run` sets the variables
# Leads on from a failed test: to the line of a crash, and to a comparison with the book's program.
# suite.h describes that test in $work/failure.

# print_crash_lines PROGRAM STACK SIGNAL: the reader's innermost lines, and then the section that
# shows the function that crashed. An operator or a lambda counts as part of its caller, but a more
# distant caller's section is about something else. It runs in a subshell, because --mine's scripts
# set variables.
print_crash_lines() (
  # shellcheck source=code/tools/learn/output.sh
  source "$root/code/tools/learn/output.sh"
  # shellcheck source=code/tools/learn/mine_reports.sh
  source "$root/code/tools/learn/mine_reports.sh"
  MINE_RUN=$work/crash MINE_FOLDER=$folder MINE_FOLDER_NAME=$folder
  mkdir "$MINE_RUN" && ln "$1" "$MINE_RUN/raft-mine" && ln "$2" "$MINE_RUN/stack" || exit
  frames=$(mine_frames "$3" 2>/dev/null)
  lines=$(show_mine_frames "$frames")
  [[ -n $lines ]] || exit
  echo "$lines"
  crashed=$(FOLDER="$folder/" awk '
    index($0, ENVIRON["FOLDER"]) == 1 && name != "" && name != "operator" { print name; exit }
    { name = $0; sub(/[[(].*/, "", name); sub(/operator[^A-Za-z_0-9].*/, "operator", name)
      sub(/.*[^A-Za-z_0-9]/, "", name) }' <<<"$frames")
  if [[ -n $crashed ]] && section=$(section_that_shows "$crashed"); then
    echo "  Reread:   $section"
  fi
)

# Debug information would slow every compile, so a crashed test is built and run again.
add_crash_lines() {
  local test stack crashed lines signal=ABRT
  local debug=(-g1 "$root/exercises/tutor/crash_handler.cpp")
  grep -qE '^  Got: +(a crash|an endless loop|no memory left)' "$work/report" || return 0
  [[ $(uname) == Linux ]] && command -v addr2line >/dev/null || return 0
  ! grep -q '^  Got: *an endless loop' "$work/report" || signal=XCPU
  read -r test _ <"$work/failure"

  echo "Your code crashed or did not stop. Compiling it again, to find the line."
  compile "$program" "${debug[@]}" || return 0
  [[ ! -f client ]] || compile client "${debug[@]}" || return 0
  step env "RAFT_VERIFY_RUN=$test" "EXERCISE_STACK_FILE=$work/tests.$program.stack" "./$program"
  stack=$(find "$work" -name '*.stack' -size +0 | head -n 1)
  crashed=${stack%.stack}
  [[ -n $stack ]] && lines=$(print_crash_lines "${crashed##*.}" "$stack" "$signal") || return 0
  # The test's own section need not be about the code that crashed.
  printf '%s\n' "$(sed '/^  Reread: /,$d' "$work/report")" "$lines" >"$work/report"
}

# ./learn compare has the book's Raft up to chapter 10, and none of its drivers.
can_be_compared() { # can_be_compared TEST TARGET
  ((chapter <= 10)) && [[ $2 == headers && $1 != the_driver_* ]]
}

suggest_next_command() {
  local learn test target purpose='find the faulty line'
  [[ -f $root/learn ]] || return 0 # ./learn compare needs a clone
  learn=${name% verify}
  [[ $learn != "$name" ]] || printf -v learn %q "$root/learn"
  read -r test target _ <"$work/failure"
  if can_be_compared "$test" "$target"; then
    ! grep -q '^  Expected: it returns' "$work/report" || purpose='look for the cause'
    printf '\n%s\n' "To $purpose, compare this test's steps with the book's program:"
    printf '  %s compare %s %s --mine=%q\n' "$learn" "$chapter" "$test" "$typed_folder"
  else
    printf '\n%s\n' "After your next edit, run:"
    printf '  %s verify %s %q\n' "$learn" "$chapter" "$typed_folder"
  fi
}
